package io.gavel.chaos.drill;

import io.gavel.chaos.drill.catalog.DrillCatalog;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each failure that a drill makes is named by one runbook, and each runbook names a drill. */
class RunbooksTest
{
    // Breaks no venue: it is the simulation of one.
    private static final Set<String> WITHOUT_A_RUNBOOK = Set.of("simulation");
    private static final Set<String> WITHOUT_A_DRILL = Set.of(
        "DNS is down", "A machine's clock is wrong", "The venue's clock is ahead", "Another server's clock was ahead",
        "Shared memory was deleted", "Messages are given up", "Messages are late", "The notifier's database is away",
        "No gateway watches some price alerts",
        "A withdrawal is stuck", "The emergency logon was used", "A safeguard of staff logons was loosened");
    // It breaks nothing, so CapacityOnNodesTest runs its commands in place of a drill.
    private static final String RUN_BY_A_TEST = "A bound is near";
    private static final Path CONSOLE = Path.of("../ops/console/src/main/java/io/gavel/ops/console");
    private static final List<String> PARTS = List.of("What you see", "What is safe", "What to do", "It is over when");

    @Test
    void shouldHaveARunbookForEachDrillAndADrillForEachRunbook() throws IOException
    {
        final List<String> named = new ArrayList<>();
        for (final List<String> runbook : runbooks())
        {
            final List<String> drills =
                found("`(.+?)`", String.join(" ", found("(?m)^Drills: (.*)", String.join("\n", runbook))));
            assertEquals(RUN_BY_A_TEST.equals(runbook.get(0)), drills.isEmpty(),
                "the drills are missing in the runbook " + runbook.get(0));
            named.addAll(drills);
        }
        assertEquals(
            DrillCatalog.all().stream().map(Drill::name).filter(name -> !WITHOUT_A_RUNBOOK.contains(name)).sorted()
                .toList(),
            named.stream().sorted().toList());
    }

    @Test
    void shouldSayWhatIsSeenWhatIsSafeWhatToTypeAndWhenItIsOver() throws IOException
    {
        for (final List<String> runbook : runbooks())
        {
            final String text = String.join("\n", runbook);
            for (final String part : PARTS)
            {
                assertFalse(found("(?m)^- (" + part + "): ", text).isEmpty(),
                    "'" + part + "' is missing in the runbook " + runbook.get(0));
            }
        }
    }

    @Test
    void shouldNameTheConsolesWayByViewsAndButtonsThatItHas() throws IOException
    {
        final StringBuilder console = new StringBuilder();
        try (Stream<Path> sources = Files.list(CONSOLE))
        {
            for (final Path source : sources.filter(Files::isRegularFile).toList())
            {
                console.append(Files.readString(source));
            }
        }
        for (final List<String> runbook : runbooks())
        {
            final String way = String.join(" ",
                found("(?m)^- In the console: (.*(\n  .*)*)", String.join("\n", runbook)));
            final List<String> labels = found("\\*\\*(.+?)\\*\\*", way);
            assertFalse(labels.isEmpty(), "the console's way is missing in the runbook " + runbook.get(0));
            labels.forEach(label -> assertTrue(console.indexOf('"' + label + '"') >= 0,
                "the runbook " + runbook.get(0) + " names '" + label + "', which the console does not have"));
        }
    }

    @Test
    void shouldHaveEachDrillThatTheConsoleOffers() throws IOException
    {
        final List<String> offered = found("\"(\\w+(-\\w+)+)\"", Files.readString(CONSOLE.resolve("DrillsView.java")));
        assertFalse(offered.isEmpty());
        offered.forEach(name -> assertTrue(DrillCatalog.named(name).isPresent(), name));
    }

    private static List<String> found(final String pattern, final String text)
    {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
    }

    /** The lines of each that has a drill, its name first. */
    private static List<List<String>> runbooks() throws IOException
    {
        final String text = Files.readString(Path.of("../docs/operating/runbooks.md")) +
            Files.readString(Path.of("../docs/shards/failures.md"));

        return found("(?ms)^### (.*?)(?=^#|\\z)", text).stream()
            .map(runbook -> runbook.lines().toList())
            .filter(lines -> !WITHOUT_A_DRILL.contains(lines.get(0)))
            .toList();
    }
}
