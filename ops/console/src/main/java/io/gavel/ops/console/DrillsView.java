package io.gavel.ops.console;

import io.gavel.http.ApiException;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.schema.Role;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The reports of past drills, and a new one on a scratch venue. */
final class DrillsView implements View
{
    // Those that need nothing of the machine but its processors.
    private static final Field DRILL = Field.choice("drill", "Drill", "leader-kill", "follower-kill", "two-nodes-kill",
        "all-nodes-kill", "kill-during-snapshot", "rolling-restart", "leader-pause", "gateway-kill", "broker-kill",
        "flipped-byte-in-log", "rebuild-node-under-load", "backup-restore");

    private final DrillRunner runner;

    DrillsView(final Console.Settings settings)
    {
        runner = new DrillRunner(settings.drillCommand,
            settings.drillReports == null ? settings.directory.resolve("drills") : settings.drillReports);
    }

    @Override
    public String title()
    {
        return "Drills";
    }

    @Override
    public List<Action> actions()
    {
        return List.of(new Action("drill", "Run a drill", Role.OPERATOR, List.of(DRILL), this::plan));
    }

    private Action.Plan plan(final Call call)
    {
        final String drill = call.text("drill");
        if (!DRILL.choices().contains(drill))
        {
            throw ApiException.invalidParameter("drill: expected one of " + DRILL.choices());
        }
        runner.requireIdle();
        return new Action.Plan("The drill " + drill + " runs on a scratch venue that it starts and removes itself.",
            List.of("It sends nothing to this venue.",
            "It keeps the console's machine busy for a minute or more. A node on that machine may slow down."), null,
            () -> "The drill was started as process " + runner.start(drill) + ". This page shows how it goes.");
    }

    @Override
    public Page page(final Call call) throws IOException
    {
        if (call.has("report"))
        {
            return report(call.text("report"));
        }
        final Page page = new Page(title(), 2).buttons(Cell.button("Run a drill", "drill"));
        runner.current().ifPresent(run ->
        {
            final boolean isRunning = run.exitStatus() == null;
            page.banner(isRunning ? Tone.PLAIN : run.exitStatus() == 0 ? Tone.GOOD : Tone.BAD, "The drill " +
                run.name() + (isRunning ? " is running." : run.exitStatus() == 0 ? " passed." : " failed."), List.of());
            page.panel("Its output").listing(run.output());
        });
        final Page.Panel reports = page.panel("Reports").empty("No drill has left a report here.")
            .columns("Time (UTC)", "Command", "Result", "#Lost", "#Duplicated", "#Unresolved", "#Diverged", "");
        for (final JsonNode report : runner.reports())
        {
            reports.row(Instant.ofEpochMilli(report.path("timeMs").asLong()),
                report.path("command").asString(report.path("id").asString()), result(report), report.get("lost"),
                report.get("duplicated"), report.get("unresolved"), report.get("diverged"),
                Cell.link("Report", "drills", "report", report.path("id").asString()));
        }
        return page;
    }

    private Page report(final String id) throws IOException
    {
        final JsonNode report = runner.reports().stream().filter(each -> id.equals(each.path("id").asString()))
            .findFirst().orElseThrow(() -> new ApiException(404, "NOT_FOUND", "there is no such report"));
        final Page page = new Page("Report of a drill", 0);
        final List<String> faults = new ArrayList<>();
        Stream.of("failures", "faults").flatMap(name -> report.findValues(name).stream())
            .forEach(list -> list.forEach(fault -> faults.add(fault.asString())));
        page.panel("Run").fact("Result", result(report))
            .fact("Run it again by", report.path("command").stringValue(null))
            .listing(String.join("\n", faults)).note(report.path("unreadable").stringValue(null));
        for (final JsonNode drill : report.path("drills"))
        {
            final JsonNode rounds = drill.path("rounds");
            final JsonNode seconds = drill.path("firstNewAnswerSeconds");
            final Page.Panel panel = page.panel(drill.path("name").asString()).fact("Result", result(drill))
                .fact("Rounds", rounds.size()).fact("Commands", Units.count(drill.path("commands").asLong()))
                .fact("Longest wait for a new answer, s", seconds.get("maximum")).fact("Bound, s", seconds.get("bound"))
                .columns("Time in the last round", "What happened")
                .note(drill.path("skipped").asString(drill.path("description").asString()));
            rounds.path(rounds.size() - 1).path("timeline").forEach(
                entry -> panel.row(Units.count(entry.path("atMs").asLong()) + " ms", entry.path("text").asString()));
        }
        return page;
    }

    private static Cell result(final JsonNode run)
    {
        return !run.has("passed") ? Cell.badge(run.has("skipped") ? "Skipped" : "Unreadable", Tone.WARN) :
            run.path("passed").asBoolean() ? Cell.badge("Passed", Tone.GOOD) : Cell.badge("Failed", Tone.BAD);
    }

    @Override
    public void close()
    {
        runner.close();
    }
}
