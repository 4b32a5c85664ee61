package io.gavel.ops.manual;

import io.gavel.ops.Run;
import org.junit.jupiter.api.Tag;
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
    private static final Pattern LOGON_VARIABLE = Pattern.compile(" \\$(DAVE|ERIN|OLGA|OTTO)\\b");
    // A fenced or an indented block of code, or a command within a sentence.
    private static final Pattern OUTSIDE_OF_SAMPLES =
        Pattern.compile("(?m)^ *```.*|^ {4}\\S.*|(?<=`)(?:\\./)?gavel [^`]+");

    @Test
    @Tag("optional")
    void shouldUnderstandEveryCommand() throws IOException
    {
        final List<String> faults = new ArrayList<>();
        final Set<String> commands = new TreeSet<>();
        for (final Path page : pages())
        {
            final String text = Files.readString(page).replace("\\\n", "");
            COMMAND.matcher(LOGON_VARIABLE.matcher(text).replaceAll("")).results()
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
        assertTrue(withSamples.containsAll(guide()), "a page of the guide has no samples");
        guide().forEach(withSamples::remove);
        assertEquals(
            Set.of("operating/backup.md", "operating/fix-member.md", "operating/market.md",
                "operating/access.md", "operating/capacity.md", "operating/command-line.md", "operating/compliance.md",
                "operating/corporate-actions.md", "operating/market-file.md", "operating/reports.md",
                "operating/symbols.md", "operating/monitor.md", "operating/retention.md", "operating/funding.md",
                "operating/repair.md"),
            withSamples, "let SamplesTest, WalkTest or GuideTest follow a new page, and name it");
    }

    @Test
    void shouldShowNoCommandInTheGuideThatGuideTestDoesNotRun() throws IOException
    {
        final List<String> names = new ArrayList<>(List.of(GuideTest.README));
        pages().stream().map(page -> Sample.DOCS.relativize(page).toString())
            .filter(name -> name.startsWith("guide/")).forEach(names::add);
        assertEquals(Set.copyOf(guide()), Set.copyOf(names.subList(1, names.size())), "let GuideTest follow each page");

        // Those are the README's commands for developers: the one runs this test, and the other the benchmarks.
        final List<String> run = new ArrayList<>(List.of("./gavel test", "./gavel bench venue"));
        final List<String> shown = new ArrayList<>();
        for (final String name : names)
        {
            Sample.of(name).forEach(sample -> run.add(sample.command()));
            final String rest = Sample.without(Files.readString(Sample.DOCS.resolve(name)));
            OUTSIDE_OF_SAMPLES.matcher(rest).results().forEach(found -> shown.add(found.group()));
        }
        shown.removeIf(command -> run.stream().anyMatch(each -> each.contains(command)));
        assertEquals(List.of(), shown);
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

    private static List<String> guide()
    {
        return Stream.of(List.of(GuideTest.OVERVIEW), GuideTest.ON_ONE_MACHINE, GuideTest.ON_THREE_HOSTS)
            .flatMap(List::stream).toList();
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
