package io.gavel.reporter;

import io.gavel.database.PostgresDatabase;
import io.gavel.engine.ReportedVenue;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.reporter.ledger.Day;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Holds the reports against the engine and against beancount. -Dreport.seeds=N takes more flows. */
@Tag("slow")
class SeededFlowTest
{
    private static final String[] ALL_DAYS = {"to", "today"};

    @TempDir
    private Path directory;

    static LongStream seeds()
    {
        return LongStream.rangeClosed(1, Long.getLong("report.seeds", 2));
    }

    /** The ledger sees events that a restore then loses. */
    private static void run(final SeededVenue flow, final ReportedLedger ledger)
    {
        flow.run(700);
        flow.venue.advance(Duration.ofSeconds(1));
        final ReportedVenue.Backup backup = flow.venue.backUp();
        flow.run(150);
        ledger.reports();
        flow.venue.restore(backup);
        flow.run(700);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldCloseEveryStatementOnTheEnginesBalance(final long seed) throws IOException
    {
        final SeededVenue flow = new SeededVenue(seed);
        try (ReportedLedger ledger = new ReportedLedger(flow.venue, directory))
        {
            run(flow, ledger);
            assertBooksAgree(flow, ledger);
        }
    }

    @Test
    void shouldDoTheSameInPostgreSql() throws Exception
    {
        final SeededVenue flow = new SeededVenue(1);
        final SeededVenue twin = new SeededVenue(1);
        try (PostgresServer server = new PostgresServer();
            ReportedLedger inFile = new ReportedLedger(twin.venue, directory.resolve("file"));
            ReportedLedger ledger = new ReportedLedger(flow.venue, new Reporter.Context().source(flow.venue)
                .directory(directory).database(new PostgresDatabase(server.newSchema()))))
        {
            run(flow, ledger);
            run(twin, inFile);
            for (final Kind kind : Kind.values())
            {
                assertEquals(inFile.text(kind, Query.of(ALL_DAYS), Format.CSV),
                    ledger.text(kind, Query.of(ALL_DAYS), Format.CSV), kind::label);
            }
            assertBooksAgree(flow, ledger);
        }
    }

    private static void assertBooksAgree(final SeededVenue flow, final ReportedLedger ledger) throws IOException
    {
        final Map<String, BigDecimal> balances = new TreeMap<>();
        final Set<String> kinds = new TreeSet<>();
        final List<Day> days;
        try (LedgerReader reader = ledger.reports().open())
        {
            days = reader.days();
        }
        for (final Day day : days)
        {
            for (final Map<String, String> row : ledger.rows(Kind.STATEMENT, "day", day.date() + "." + day.part()))
            {
                final BigDecimal amount = row.get("amount").isEmpty() ? BigDecimal.ZERO : number(row, "amount");
                final BigDecimal sum =
                    balances.merge(row.get("account") + " " + row.get("asset"), amount, BigDecimal::add);
                assertEquals(0, sum.compareTo(number(row, "balance")), () -> day + " " + row);
                kinds.add(row.get("kind"));
            }
        }
        assertTrue(kinds.containsAll(List.of("BUST", "CORRECTION", "FEE", "FEE_EARNED", "RESTORE", "TRANSFER", "SPLIT",
            "CASH_IN_LIEU", "DIVIDEND")), kinds::toString);
        final List<String> symbols = List.of("USD", "ACME", "F", "BTC", "1INCH");
        for (int accountId = 1; accountId <= SeededVenue.ACCOUNTS; accountId++)
        {
            for (int assetId = 1; assetId <= SeededVenue.ASSETS; assetId++)
            {
                final String key = accountId + " " + symbols.get(assetId - 1);
                assertEquals(flow.venue.balance(accountId, assetId),
                    balances.getOrDefault(key, BigDecimal.ZERO).unscaledValue().longValueExact(), key);
            }
        }

        final Map<String, BigDecimal> nets = new TreeMap<>();
        final List<Map<String, String>> settlement = ledger.rows(Kind.SETTLEMENT, ALL_DAYS);
        settlement.forEach(row -> nets.merge(row.get("day") + row.get("asset"), number(row, "net"), BigDecimal::add));
        assertEquals(Set.of(0), nets.values().stream().map(BigDecimal::signum).collect(Collectors.toSet()));
        assertEquals(sum(settlement, "fees_earned"), sum(ledger.rows(Kind.FEES, ALL_DAYS), "fees"));

        final Reconciliation reconciliation = Reconciliation.withEngine(flow.venue.snapshot());
        flow.run(50);
        final StringWriter text = new StringWriter();
        ledger.reports().reconcile(reconciliation, Query.of(), heading -> Format.TABLE.sheet(heading, text)).end();
        assertTrue(text.toString().matches("(?s).*\nreconciled: \\d\\d balances, 0 breaks\n"), text::toString);
    }

    @Test
    void shouldWriteAJournalInWhichBeancountFindsTheSameGains() throws Exception
    {
        shouldAgreeWithBeancountInEachFlow(1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void shouldAgreeWithBeancountInEachFlow(final long seed) throws Exception
    {
        Prerequisites.requireProgram("bean-check", "beancount");
        final SeededVenue flow = new SeededVenue(seed);
        try (ReportedLedger ledger = new ReportedLedger(flow.venue, directory))
        {
            run(flow, ledger);
            final String middle = LocalDate.parse("2026-03-02").plusDays(seed % 2 * 9).toString();
            final Path journal = Files.writeString(directory.resolve("books.beancount"),
                ledger.text(Kind.JOURNAL, Query.of("from", middle), Format.TABLE));

            // Each lot's basis is rounded to the cent here, and each sale's gain there.
            final Map<String, BigDecimal> ours = new TreeMap<>();
            final Map<String, BigDecimal> slack = new TreeMap<>();
            for (final Map<String, String> row : ledger.rows(Kind.TAX, "from", middle))
            {
                if (!"unknown".equals(row.get("gain")))
                {
                    final String key = "Income:Account" + row.get("account") + ":Gains," +
                        (row.get("trade_id").isEmpty() ? row.get("date_sold") : row.get("trade_id"));
                    ours.merge(key, number(row, "gain"), BigDecimal::add);
                    slack.merge(key, new BigDecimal("0.01"), BigDecimal::add);
                }
            }
            final Map<String, BigDecimal> theirs = gainsByBeancount(journal);
            assertTrue(ours.size() > 50, ours::toString);
            assertTrue(ours.keySet().containsAll(theirs.keySet()), theirs::toString);
            ours.forEach((key, gain) -> assertTrue(
                gain.subtract(theirs.getOrDefault(key, BigDecimal.ZERO)).abs().compareTo(slack.get(key)) <= 0,
                () -> key + ": " + gain + " here, " + theirs.get(key) + " there"));
        }
    }

    /** By account and trade; those of splits by account and date. Any complaint of beancount is a line that fails. */
    private static Map<String, BigDecimal> gainsByBeancount(final Path journal) throws Exception
    {
        final Process query = new ProcessBuilder("bean-query", "--format", "csv", journal.toString(),
            "SELECT account, date, narration, number, currency WHERE account ~ ':Gains'")
            .redirectErrorStream(true).start();
        final List<String> lines = new String(query.getInputStream().readAllBytes(), UTF_8).lines().toList();
        assertEquals(0, query.waitFor());
        assertEquals("account,date,narration,number,currency", lines.get(0), () -> String.join("\n", lines));
        final Map<String, BigDecimal> gains = new TreeMap<>();
        for (final String line : lines.subList(1, lines.size()))
        {
            final String[] cells = line.strip().split(" *, *");
            assertEquals("USD", cells[4], line);
            gains.merge(cells[0] + "," + (cells[2].startsWith("trade") ? cells[2].split(" ")[1] : cells[1]),
                new BigDecimal(cells[3]).negate(), BigDecimal::add);
        }
        return gains;
    }

    @Test
    void shouldLeaveTheSameFilesHoweverOftenItIsStopped() throws IOException
    {
        final SeededVenue flow = new SeededVenue(7);
        flow.run(400);
        flow.venue.closeDay();
        final Map<String, String> lived = files(flow.venue, "lived");

        final Random random = new Random(7);
        for (long seq = 1; seq < flow.venue.eventSeq(); seq += 1 + random.nextInt(60))
        {
            final long lastSeq = seq;
            try (ReportedLedger ledger = new ReportedLedger(flow.venue,
                new Reporter.Context().directory(directory.resolve("stopped")).source(flow.venue.upTo(() -> lastSeq))))
            {
                await().pollInterval(Duration.ofMillis(1)).until(() -> ledger.reporter.eventSeq() == lastSeq);
            }
        }

        assertEquals(lived, files(flow.venue, "stopped"));
        assertTrue(lived.size() > 12, lived::toString);
    }

    /** The SHA-256 of each file of the days, which its day's list has too. */
    private Map<String, String> files(final ReportedVenue venue, final String name) throws IOException
    {
        final Path days = directory.resolve(name).resolve(Reporter.DAYS);
        try (ReportedLedger ledger = new ReportedLedger(venue, directory.resolve(name));
            LedgerReader reader = ledger.reports().open())
        {
            final long over = reader.days().stream().filter(Day::isOver).count();
            await().until(() -> ledger.reporter.filedDays() == over);
        }
        final Map<String, String> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(days))
        {
            for (final Path file : files.filter(each -> each.toString().endsWith(".gz")).toList())
            {
                final String hash = HexFormat.of().formatHex(
                    assertDoesNotThrow(() -> MessageDigest.getInstance("SHA-256")).digest(Files.readAllBytes(file)));
                assertTrue(Files.readAllLines(file.resolveSibling("SHA256SUMS"))
                    .contains(hash + "  " + file.getFileName()));
                hashes.put(days.relativize(file).toString(), hash);
            }
        }
        return hashes;
    }

    private static BigDecimal number(final Map<String, String> row, final String column)
    {
        return new BigDecimal(row.get(column));
    }

    private static BigDecimal sum(final List<Map<String, String>> rows, final String column)
    {
        return rows.stream().map(row -> number(row, column)).reduce(BigDecimal.ZERO, BigDecimal::add).setScale(4);
    }
}
