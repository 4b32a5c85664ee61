package io.gavel.ops.report;

import io.gavel.events.MemoryEvents;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.reporter.Reporter;
import io.gavel.schema.AccountAddedEncoder;
import io.gavel.schema.AssetAddedEncoder;
import io.gavel.schema.BalanceAdjustedEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.ParticipantAddedEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The command on a ledger with one deposit, and no venue. */
class ReportCommandTest
{
    @TempDir
    private static Path directory;

    @BeforeAll
    static void writeLedger() throws IOException
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final List<byte[]> batches = List.of(
            batch(new AssetAddedEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(1).timeNs(1).assetId(1)
                .decimals((short)2).symbol("USD")),
            batch(new ParticipantAddedEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(2).participantId(1)
                .name("alice")),
            batch(new AccountAddedEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(3).accountId(1)
                .participantId(1)),
            batch(new BalanceAdjustedEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(4).accountId(1)
                .timeNs(3_000_000_000L).deltaMinor(1_250).assetId(1)));
        try (Reporter reporter = Reporter.launch(
            new Reporter.Context().directory(directory.resolve("reporter")).source(new MemoryEvents(batches))))
        {
            await().until(() -> 4 == reporter.eventSeq());
        }
    }

    @Test
    void shouldSayHowFarTheEventsOfAnOpenDayGo()
    {
        final Run run = report("statement --day 1970-01-01");

        assertTrue((run.out() + run.err()).contains("events up to 4, at 1970-01-01T00:00:03Z."), run::out);
    }

    private static byte[] batch(final MessageEncoderFlyweight event)
    {
        final byte[] batch = Arrays.copyOf(event.buffer().byteArray(), event.limit() + 1);
        batch[event.limit()] = (byte)0xE7;
        return batch;
    }

    private static Run report(final String line)
    {
        return Run.of(("report " + line.replace("@", directory + "/") + " --reports " + directory.resolve("reporter"))
            .split(" "));
    }

    @Test
    void shouldSuggestTheNearestSymbol()
    {
        final Run run = report("holders --asset UDS");

        assertEquals(2, run.status());
        assertTrue(run.err().contains("did you mean USD?"), run.err());
    }

    @Test
    void shouldPrintATableJsonOrCsv() throws IOException
    {
        assertTrue(report("holders --of alice").out().startsWith("""
            asset  account  participant  balance  assetId
            USD          1  alice          12.50        1
            The day is not over."""));
        assertEquals("12.50",
            Output.JSON.readTree(report("holders --json").out()).at("/rows/0/balance").stringValue(null));
        final Run csv = report("holders --format csv --participant alice");
        assertEquals("asset,account,participant,balance,assetId\nUSD,1,alice,12.50,1\n", csv.out());
        assertTrue(csv.err().startsWith("The day is not over."), csv::err);
    }

    @Test
    void shouldReconcileItsOwnFileAndFailOnABreak() throws IOException
    {
        assertEquals(0, report("holders --output @own.csv").status());
        final Run same = report("reconcile --against @own.csv");
        final Path file = directory.resolve("own.csv");
        Files.writeString(file, Files.readString(file).replace("12.50", "12.49"));
        final Run changed = report("reconcile --against @own.csv");

        assertEquals(List.of(0, 1), List.of(same.status(), changed.status()));
        assertTrue(same.out().endsWith("\nreconciled: 1 balances, 0 breaks\n"), same::out);
        assertTrue(changed.out().endsWith("\nreconciled: 1 balances, 1 breaks\n"), changed::out);
    }

    @Test
    void shouldFailWhereTheCustodianHoldsAnotherAmount() throws IOException
    {
        Files.writeString(directory.resolve("same.csv"), "kind,reference,asset,amount\nbalance,,USD,12.50\n");
        Files.writeString(directory.resolve("less.csv"), "kind,reference,asset,amount\nbalance,,USD,12\n");
        final Run same = report("custody --against @same.csv");
        final Run less = report("custody --against @less.csv");

        assertEquals(List.of(0, 1), List.of(same.status(), less.status()));
        assertTrue(same.out().endsWith("\ncompared: 0 payments, 0 differences\n"), same::out);
        assertTrue(less.out().contains("the file has 0.50 less"), less::out);
    }

    @Test
    void shouldLeaveAFileAsItWasWhereTheReportIsRefused() throws IOException
    {
        final Path file = Files.writeString(directory.resolve("kept.csv"), "as it was");

        assertEquals(2, report("statement --account 9 --output @kept.csv").status());
        assertEquals("as it was", Files.readString(file));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        profits                           | there is no such report, expected one of statement,
        trades --wash-sales all           | trades takes no washSales
        trades --against @x.csv           | is for reconcile and custody only
        custody                           | name it by --against
        custody --last-snapshot           | is for reconcile only
        trades --format xlsx              | expected table, csv, json or html
        trades --json --format csv        | contradict each other
        trades --output @nowhere/x.csv    | expected a file in a directory that exists
        trades --of bob --participant bob | give only one of --of and --participant
        reconcile --day today             | with the engine takes no day
        """)
    void shouldRefuseAWrongArgumentByName(final String line, final String cause)
    {
        final Run run = report(line);

        assertEquals(2, run.status(), run::err);
        assertTrue(run.err().contains(cause), run::err);
    }
}
