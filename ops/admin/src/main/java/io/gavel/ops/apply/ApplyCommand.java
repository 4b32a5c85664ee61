package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.ops.action.ProposalChanges;
import io.gavel.ops.capacity.NodeCapacity;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Reason;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.schema.Role;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Makes a venue match a file. */
@Command(
    name = "apply",
    description = "Set up the venue's instruments, accounts, fees and so on from a YAML or CSV file.",
    footer = {"",
        "The command checks the whole file, and shows what it will change before it changes anything. Settings that",
        "the file does not mention stay as they are. docs/operating/market-file.md describes the file."})
public final class ApplyCommand extends VenueCommand
{
    private static final int SHOWN_MAX = 20;

    @Parameters(index = "0", paramLabel = "FILE", description = "YAML, or a list whose name ends in .csv or .tsv.")
    private Path file;

    @Option(names = "--list", paramLabel = "NAME",
        description = "Read FILE as CSV of this list, such as participants (default for CSV: instruments).")
    private String list;

    @Option(names = "--dry-run", description = "Show every line of the plan, and change nothing.")
    private boolean isDryRun;

    @Option(names = "--secrets", paramLabel = "DIR",
        description = "The folder with the passwords of new participants and FIX sessions. Missing passwords are " +
        "made and stored there (default: secrets beside FILE).")
    private Path secrets;

    @Mixin
    private Reason.Optional reason;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final MarketFile market = read();
        try (GavelClient client = venue.connectOperator(output))
        {
            final Role role = VenueOptions.await(client.self()).role();
            if (role != Role.OPERATOR && !isDryRun)
            {
                throw new CommandFailure(venue.operatorName(output) + " is " + role + ": only an OPERATOR may apply");
            }
            final Plan plan = Plan.of(market, client, secrets == null ? file.resolveSibling("secrets") : secrets);
            if (plan.mistakes().size() > 1)
            {
                plan.mistakes().stream().limit(isDryRun ? Long.MAX_VALUE : SHOWN_MAX).forEach(output::progress);
            }
            plan.refuseMistakes();
            refuseBalancesUnderControl(plan, client);
            if (plan.size() > 0)
            {
                requireRoom(plan);
            }
            show(plan);
            if (!isDryRun && plan.size() > 0)
            {
                reason.announce(output, venue, "The plan's " + plan.summary() + " will be made.");
                plan.run(reason.of(client.operator()));
                ShardCalls.tellLagging(client, output);
            }
            output.print(document(plan), plan.size() == 0 ? "nothing to do" :
                isDryRun ? plan.summary() + " planned, and none made" : plan.summary() + " made");
            return 0;
        }
    }

    // Only the plan that opens an account pays into it. So no later run would make up for a proposal that is missing.
    private static void refuseBalancesUnderControl(final Plan plan, final GavelClient client)
        throws InterruptedException
    {
        if (plan.steps().containsKey(Step.Stage.BALANCES) && ProposalChanges.isControlOn(client))
        {
            throw new CommandFailure("under two-person control, apply pays no opening balances: take those of new " +
                "accounts out of the file, and book each by ./gavel funding deposit or ./gavel account deposit; " +
                "nothing was changed");
        }
    }

    private void requireRoom(final Plan plan) throws IOException, InterruptedException
    {
        VenueStatus.ask(venue.members(output), null).answers().stream().filter(NodeStatus::isLeader)
            .map(NodeCapacity::of).filter(capacity -> !capacity.bounds().isEmpty()).findFirst()
            .ifPresentOrElse(new Growth(plan)::requireRoom,
                () -> output.progress("the venue's room was not checked, as no leader's status port told of it"));
    }

    private MarketFile read() throws IOException
    {
        output.refuseIf(!Files.isReadable(file) || Files.isDirectory(file),
            file + ": no such file, or no permission to read it");
        if (list == null && !file.toString().toLowerCase(Locale.ROOT).matches(".*\\.[ct]sv"))
        {
            return MarketFile.read(file);
        }
        return MarketFile.read(file, list == null ? Section.INSTRUMENTS : Stream.of(Section.values())
            .filter(section -> section.key.equalsIgnoreCase(list)).findFirst().orElseThrow(() -> output.wrongArgument(
                "--list " + list + ": expected one of " + Stream.of(Section.values()).map(each -> each.key).toList())));
    }

    private void show(final Plan plan)
    {
        final List<String> lines = new ArrayList<>();
        plan.steps().forEach((stage, steps) ->
        {
            final int shown = isDryRun ? steps.size() : Math.min(SHOWN_MAX, steps.size());
            steps.subList(0, shown).forEach(step -> lines.add("  " + step.sentence));
            if (shown < steps.size())
            {
                lines.add("  ... and " + (steps.size() - shown) + " more " + stage.noun + ", which --dry-run shows");
            }
        });
        plan.notes().forEach(note -> lines.add("note: " + note));
        lines.forEach((output.json() ? output.err() : output.out())::println);
        output.out().flush();
        output.err().flush();
    }

    private ObjectNode document(final Plan plan)
    {
        final ObjectNode document = Output.object().put("dryRun", isDryRun);
        final ArrayNode changes = document.putArray("changes");
        plan.steps().values().forEach(steps -> steps.forEach(step -> changes.add(step.sentence)));
        plan.notes().forEach(document.putArray("notes")::add);
        return document;
    }
}
