package io.gavel.ops.trading;

import io.gavel.client.ScriptedVenue;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Caller;
import io.gavel.schema.RejectReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OpenOutcomesTest
{
    private static final String DEPOSIT = "account deposit 3 12.5 USD";

    private final ScriptedVenue venue = new ScriptedVenue();
    private final String members = TestCluster.freeMembers(1).toString();

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "account deposit 3 12.5 USD, --key",
        "account withdraw 3 12.5 USD, --key",
        "account transfer 3 4 12.5 USD, --key",
        "corporate-action split LOTS 2:1, --key",
        "corporate-action dividend LOTS 0.25 --payer 1 --in USD, --key",
        "order new LOTS buy 100 10 --account 3, --cl-ord-id",
    })
    void shouldNotSendAgainWhatGotNoAnswerUntilItIsGivenAnId(final String command, final String option)
        throws IOException
    {
        giveUpOn(command);

        final Run again = run(command);
        assertEquals(1, venue.commandCount(), again::toString);
        assertEquals(1, again.status());
        assertTrue(again.err().contains("may have been carried out") && again.err().contains(option), again::err);

        venue.answerWith(RejectReason.NOT_PERMITTED);
        run(command + " " + option + " 7");
        run(command);
        assertEquals(3, venue.commandCount());
    }

    @Test
    void shouldKnowARequestByWhatItDoes() throws IOException
    {
        giveUpOn(DEPOSIT);

        assertEquals(1, run("account deposit 3 12.50 USD").status());
        assertEquals(0, run("account deposit 4 12.5 USD").status());
        assertEquals(0, run("account withdraw 3 12.5 USD").status());
    }

    @Test
    void shouldSendAgainWhatWasAnsweredOrNeverSent() throws IOException
    {
        assertEquals(0, run(DEPOSIT).status());
        assertEquals(0, run(DEPOSIT).status());
        assertEquals(run("account deposit 3 1 NONE"), run("account deposit 3 1 NONE"));
        assertEquals(2, venue.commandCount());
    }

    @Test
    void shouldWarnAndGoOnWhereNoNoteCanBeKept() throws IOException
    {
        Files.createFile(home.resolve(".config"));

        final Run run = run(DEPOSIT);
        assertEquals(0, run.status(), run::err);
        assertTrue(run.err().contains("a repeat without --key would be carried out again"), run::err);
    }

    private void giveUpOn(final String command) throws IOException
    {
        venue.loseNextAnswer(Thread.currentThread()::interrupt);
        final Run run = run(command);
        Thread.interrupted();
        assertNotEquals(0, run.status());
        assertEquals(1, venue.commandCount(), run::toString);
    }

    private Run run(final String command) throws IOException
    {
        final String reason = command.startsWith("order") ? "" : " --why test";
        return Run.against(venue, new Caller(Map.of("HOME", home.toString()), false, null, null),
            Run.words(command + reason + " --members " + members));
    }
}
