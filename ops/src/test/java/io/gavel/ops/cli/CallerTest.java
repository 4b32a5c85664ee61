package io.gavel.ops.cli;

import io.gavel.client.ScriptedVenue;
import io.gavel.ops.Run;
import io.gavel.schema.HaltDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What differs between a person at a terminal and a program. */
class CallerTest
{
    private final ScriptedVenue venue = new ScriptedVenue();

    @ParameterizedTest
    @CsvSource({"true, xterm, '', true", "false, xterm, '', false", "true, xterm, 1, false", "true, dumb, '', false"})
    void shouldHaveColourOnlyOnATerminalThatWantsIt(
        final boolean isTerminal, final String term, final String noColor, final boolean hasColour)
    {
        final Caller caller = new Caller(Map.of("TERM", term, "NO_COLOR", noColor), isTerminal, null, null);
        for (final String command : List.of("order new --help", "status --members 127.0.0.1:1024"))
        {
            assertEquals(hasColour, Run.by(caller, Run.words(command)).out().contains("\033["), command);
        }
    }

    @Test
    void shouldSayWhatItWillDoAndAskUntilTheReasonIsGood() throws IOException
    {
        final Run run = Run.against(venue, answering("x".repeat(65), "news pending"), "halt", "LOTS");

        assertTrue(run.err().matches("(?s)At 127.0.0.1:\\d+:\n  LOTS will be halted .*"), run.err());
        assertTrue(venue.lastCommand(new HaltDecoder()).contains("why=news pending"));
        assertEquals("LOTS is halted", run.out().strip());
    }

    @ParameterizedTest
    @CsvSource({
        "kill participant bob, All open orders of participant bob will be cancelled",
        "bust 7 --symbol A, Trade 7 will be reversed",
        "order cancel-all --side buy, Cancel all buy orders for every instrument of every participant",
        "account withdraw 3 5 USD, Take 5 USD out of account 3",
        "account status 3 CLOSED, closing is for good"})
    void shouldNotEvenLogOnWhereThePersonGivesNoReason(final String command, final String plan)
    {
        final Run run = Run.by(answering(""), Run.words(command + " --members 127.0.0.1:1024"));

        assertEquals(1, run.status());
        assertTrue(run.err().contains(plan) && run.err().contains("cancelled, nothing was changed"), run.err());
    }

    private static Caller answering(final String... answers)
    {
        final Iterator<String> next = List.of(answers).iterator();
        return new Caller(Map.of(), true, question -> next.next(), null);
    }
}
