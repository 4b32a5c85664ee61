package io.gavel.ops.manual;

import io.gavel.ops.Run;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParameterException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every command that a page shows is understood, and no page has samples that nobody runs. */
class CommandsTest
{
    // The launcher reads the arguments of test, and other modules those of drill and bench.
    private static final Pattern COMMAND =
        Pattern.compile("(?m)^(?:\\$ | *)(?:\\./| {4})gavel (?!test|drill|bench)([a-z].*?)(?: +[#|<>&].*)?$");

    @Test
    void shouldUnderstandEveryCommand() throws IOException
    {
        final List<String> faults = new ArrayList<>();
        final Set<String> commands = new TreeSet<>();
        for (final Path page : pages())
        {
            COMMAND.matcher(Files.readString(page).replace("\\\n", "")).results()
                .forEach(command -> commands.add(command.group(1)));
        }
        for (final String command : commands)
        {
            try
            {
                Run.parse(Run.words(command.replace('\'', '"')));
            }
            catch (final ParameterException e)
            {
                faults.add(command + ": " + e.getMessage());
            }
        }
        assertEquals("", String.join("\n", faults));
        assertTrue(commands.size() > 100, commands::toString);
    }

    @Test
    void shouldHaveSamplesOnlyOnThePagesThatATestFollows() throws IOException
    {
        final Set<String> withSamples = new TreeSet<>();
        for (final Path page : pages())
        {
            if (Files.readString(page).contains("```console"))
            {
                withSamples.add(Sample.DOCS.relativize(page).toString());
            }
        }
        assertEquals(
            Set.of("start.md", "tutorial.md", "operating/backup.md", "operating/fix-member.md", "operating/market.md",
                "operating/access.md", "operating/capacity.md", "operating/command-line.md", "operating/compliance.md",
                "operating/corporate-actions.md", "operating/market-file.md", "operating/reports.md",
                "operating/symbols.md", "operating/monitor.md", "operating/retention.md", "operating/funding.md",
                "operating/repair.md"),
            withSamples, "let SamplesTest or WalkTest follow a new page, and name it here");
    }

    @Test
    void shouldLetOnlyWhatVariesDifferFromASample()
    {
        final Sample sample = Sample.in("""
            <!-- varies: node \\d -->
            ```console
            $ ./gavel order
            order 7  by node 1 at 2026-01-05T14:00:00Z
            ...
            paid 320.14
            ```
            """).get(0);
        assertTrue(sample.matches("order 88 by node 2 at 2027-02-06T15:01:02.3Z\npaid 320.14\n"));
        assertTrue(sample.matches("order 88 by node 2 at 2027-02-06T15:01:02.3Z\na\nb\npaid 320.14\n"));
        assertFalse(sample.matches("order 88 by node 2 at 2027-02-06T15:01:02.3Z\npaid 320.15\n"));
        assertFalse(sample.matches("order 88 by node 2 at 2027-02-06T15:01:02.3Z\npaid 320.14\nan error\n"));
        assertFalse(sample.matches("order 88 by node 2 at 2027-02-06\ngavel order: it failed\npaid 320.14\n"));
    }

    /** All but the generated reference of the commands. */
    private static List<Path> pages() throws IOException
    {
        try (Stream<Path> files = Files.walk(Sample.DOCS))
        {
            return files.filter(file -> file.toString().endsWith(".md") && !file.endsWith("reference/commands.md"))
                .toList();
        }
    }
}
