package io.gavel.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gavel.engine.rule.Behaviour;
import io.gavel.venue.EventStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs src/test/resources/golden: in each file, blocks of commands above a line of dashes and what they cause below it,
 * all against one venue. {@code -Dgolden.rewrite=true} writes what the exchange does now into the files, for review.
 * It leaves the older scripts alone, because what an earlier behaviour does must never change.
 */
class GoldenScriptTest
{
    private static final EventStream.EventConsumer NO_READER = (templateId, buffer, offset, length, eventSeq) -> {};

    @TestFactory
    Stream<DynamicTest> shouldDoWhatTheScriptsSay() throws IOException
    {
        return GoldenFiles.all().stream().map(
            (file) -> DynamicTest.dynamicTest(GoldenFiles.name(file), () -> check(file)));
    }

    @ParameterizedTest
    @ValueSource(strings = { "build 12", "term 12" })
    void shouldRefuseAChoiceOfBehaviourInAScriptOfToday(final String line)
    {
        final GoldenScript venue = GoldenScript.atNewestBehaviour(NO_READER);

        assertThrows(IllegalArgumentException.class, () -> venue.run(line));
    }

    @Test
    void shouldRefuseTwoBlocksWithoutABlankLineBetweenThem()
    {
        final GoldenScript venue = GoldenScript.atNewestBehaviour(NO_READER);

        assertThrows(AssertionError.class, () -> play(venue, "open 1 0\n----\n1 resume\n----\n"));
    }

    private static void check(final Path file) throws IOException
    {
        final String expected = Files.readString(file);
        final GoldenScript venue = GoldenFiles.venueFor(file, NO_READER);
        final String actual = play(venue, expected);
        final boolean isOlder = file.startsWith(GoldenFiles.OLDER);
        if (!isOlder)
        {
            assertEquals(Behaviour.NEWEST, venue.venue().behaviour().version());
        }
        if (Boolean.getBoolean("golden.rewrite") && !isOlder)
        {
            Files.writeString(file, actual);
        }
        else
        {
            assertEquals(expected, actual, file.toString());
        }
    }

    private static String play(final GoldenScript venue, final String script)
    {
        final StringBuilder out = new StringBuilder();
        for (final String block : script.strip().split("\n\n+"))
        {
            // A rewrite would otherwise take the second block's commands for events, and delete them.
            assertEquals(block.indexOf("\n----"), block.lastIndexOf("\n----"),
                "expected a blank line between two blocks, actual\n" + block);
            final List<String> events = new ArrayList<>();
            for (final String line : block.split("\n"))
            {
                if (line.startsWith("----"))
                {
                    break;
                }
                out.append(line).append('\n');
                events.addAll(venue.run(line));
            }
            out.append("----\n");
            events.forEach((event) -> out.append(event).append('\n'));
            out.append('\n');
        }
        return out.substring(0, out.length() - 1);
    }
}
