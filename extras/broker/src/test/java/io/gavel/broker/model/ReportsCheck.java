package io.gavel.broker.model;

import io.gavel.client.Account;
import io.gavel.client.AccountSummary;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.projection.Retention;
import io.gavel.reporter.Kind;
import io.gavel.reporter.Reports;
import io.gavel.reporter.ledger.Ledger;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Rows;
import io.gavel.sandbox.Sandbox;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Holds the reporter's statements and tax lots of one sandbox against {@link NaiveBooks} and {@link NaiveLots}. */
final class ReportsCheck implements AutoCloseable
{
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final BigDecimal QUANTITY_SLACK = new BigDecimal("1e-9");

    private final Sandbox sandbox;
    private final Path directory;

    private ReportsCheck(final Sandbox sandbox, final Path directory)
    {
        this.sandbox = sandbox;
        this.directory = directory;
    }

    /** Its ledger gets a new folder in the directory, which other checks may share. Closing deletes that folder. */
    static ReportsCheck follow(final Sandbox sandbox, final Path directory)
    {
        try
        {
            return new ReportsCheck(sandbox, Files.createTempDirectory(Files.createDirectories(directory), "reports"));
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Checks the whole history so far. The sandbox is open, and nothing moves a balance meanwhile.
     *
     * @return how many sales of lots it has compared.
     */
    int verify()
    {
        sandbox.clock().catchUp();
        final NaiveBooks books = new NaiveBooks(sandbox);
        writeLedger();
        final Reports reports = Reports.at(directory.toString());
        checkStatements(books, rows(reports, Kind.STATEMENT, Query.of("to", "today")));
        int sales = 0;
        for (final int currencyId : books.quoteIds)
        {
            sales += checkLots(new NaiveLots(books, currencyId),
                rows(reports, Kind.TAX, Query.of("to", "today", "currency", books.symbols.get(currencyId))));
        }
        return sales;
    }

    // A whole reporter would also write and sync each day's files, which takes most of its time.
    private void writeLedger()
    {
        final long eventSeq = sandbox.eventSeq();
        try (Ledger ledger = new Ledger(
            new SqliteDatabase(directory.resolve(Ledger.FILE_NAME)), sandbox.events(), TIMEOUT, new KeepsAll()))
        {
            ledger.ask(eventSeq, TIMEOUT.toNanos(), reader -> eventSeq).join();
            assertTrue(ledger.eventSeq() >= eventSeq, "the ledger has stopped at event " + ledger.eventSeq());
        }
    }

    private void checkStatements(final NaiveBooks books, final List<Map<String, String>> rows)
    {
        final Map<String, BigDecimal> lines = new TreeMap<>();
        final Map<String, BigDecimal> balances = new TreeMap<>();
        final Map<String, BigDecimal> closing = new TreeMap<>();
        for (final Map<String, String> row : rows)
        {
            final String holding = row.get("account") + " " + row.get("assetId") + " " + row.get("asset");
            if ("CLOSING".equals(row.get("kind")))
            {
                add(closing, holding, new BigDecimal(row.get("balance")));
                continue;
            }
            final BigDecimal amount = new BigDecimal(row.get("amount"));
            add(lines, String.join(" ", holding, row.get("time"), row.get("kind"), row.get("trade_id")), amount);
            add(balances, holding, amount);
            assertEquals(0, new BigDecimal(row.get("balance"))
                .compareTo(balances.getOrDefault(holding, BigDecimal.ZERO)), () -> "the balance of " + row);
        }
        assertSame("statement line", books.statementLines(), lines);
        assertSame("closing balance", balances, closing);

        final Map<String, BigDecimal> engine = new TreeMap<>();
        for (final AccountSummary account : sandbox.operatorClient().accounts().join())
        {
            for (final Account.Balance held : sandbox.operatorClient().account(account.accountId()).join().balances())
            {
                add(engine, books.holding(account.accountId(), held.asset().assetId()), held.balance());
            }
        }
        assertSame("balance of the engine", engine, closing);
    }

    /** Keeps sums comparable: without zeros at their end, and without those that are 0. */
    static void add(final Map<String, BigDecimal> sums, final String key, final BigDecimal amount)
    {
        sums.compute(key, (same, before) ->
        {
            final BigDecimal sum = null == before ? amount : before.add(amount);
            return 0 == sum.signum() ? null : sum.stripTrailingZeros();
        });
    }

    private static void assertSame(
        final String what, final Map<String, BigDecimal> expected, final Map<String, BigDecimal> actual)
    {
        expected.forEach((key, amount) -> assertEquals(amount, actual.get(key), () -> what + " " + key));
        actual.forEach((key, amount) -> assertEquals(expected.get(key), amount, () -> what + " " + key));
    }

    private static int checkLots(final NaiveLots lots, final List<Map<String, String>> rows)
    {
        final Map<String, NaiveLots.Sold> actual = new TreeMap<>();
        for (final Map<String, String> row : rows)
        {
            final String[] description = row.get("description").split(" ", 2);
            final NaiveLots.Sold sold = new NaiveLots.Sold(
                new BigDecimal(description[0]), known(row.get("proceeds")), known(row.get("basis")), 1);
            assertEquals(null == sold.proceeds() || null == sold.basis() ? null :
                sold.proceeds().subtract(sold.basis()), known(row.get("gain")), () -> "the gain of " + row);
            actual.merge(String.join(" ", row.get("account"), description[1], row.get("trade_id"),
                row.get("date_acquired"), row.get("date_sold"), row.get("term"), sold.unknowns()), sold,
                NaiveLots.Sold::plus);
        }
        final TreeSet<String> keys = new TreeSet<>(actual.keySet());
        keys.addAll(lots.sales.keySet());
        for (final String key : keys)
        {
            final NaiveLots.Sold expected = lots.sales.get(key);
            final NaiveLots.Sold found = actual.get(key);
            assertTrue(null != expected && null != found &&
                isNear(expected.quantity(), found.quantity(), QUANTITY_SLACK) &&
                isNear(expected.proceeds(), found.proceeds(), lots.slack(expected)) &&
                isNear(expected.basis(), found.basis(), lots.slack(expected)),
                () -> "tax lot " + key + ": expected " + expected + ", actual " + found);
        }
        return keys.size();
    }

    private static BigDecimal known(final String cell)
    {
        return "unknown".equals(cell) ? null : new BigDecimal(cell);
    }

    private static boolean isNear(final BigDecimal expected, final BigDecimal actual, final BigDecimal slack)
    {
        return null == expected ? null == actual : expected.subtract(actual).abs().compareTo(slack) <= 0;
    }

    /** An empty cell is an empty text. */
    private static List<Map<String, String>> rows(final Reports reports, final Kind kind, final Query query)
    {
        final List<Map<String, String>> rows = new ArrayList<>();
        reports.run(kind, query, heading -> new Rows()
        {
            @Override
            public void add(final Object... cells)
            {
                final Map<String, String> row = new HashMap<>();
                for (int i = 0; i < cells.length; i++)
                {
                    row.put(heading.columns().get(i).replace(">", ""), Objects.toString(cells[i], ""));
                }
                rows.add(row);
            }

            @Override
            public void note(final String sentence)
            {
                // Notes only add rows up.
            }
        });
        return rows;
    }

    @Override
    public void close()
    {
        IoUtil.delete(directory.toFile(), false);
    }

    private static final class KeepsAll implements Ledger.Surroundings
    {
        @Override
        public Retention eventsKept()
        {
            return new Retention(0, 0);
        }

        @Override
        public int filedDayId()
        {
            return 0;
        }

        @Override
        public void checkRoom()
        {
            // A full disk fails the commit.
        }

        @Override
        public RuntimeException stop(final String cause)
        {
            return new IllegalStateException(cause);
        }
    }
}
