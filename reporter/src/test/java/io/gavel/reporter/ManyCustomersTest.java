package io.gavel.reporter;

import io.gavel.database.Database;
import io.gavel.engine.ReportedVenue;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.schema.RejectReason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.ProgressHandler;

import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Costs are the steps of SQLite's virtual machine. */
@Tag("slow")
class ManyCustomersTest
{
    private static final int FEW = 500;
    // Enough for more sums than stay in the heap, and for a full segment of entries.
    private static final int MANY = 11_000;

    private final ReportedVenue venue = new ReportedVenue("2026-03-02T09:00:00Z");
    private final int share = venue.addAsset("ACME", 0);
    private final int acme = venue.addInstrument("ACME", share, ReportedVenue.USD, ReportedVenue.CENT, 1);
    private final int seller = venue.addAccount(venue.addTrader("seller"));
    private long steps;

    @TempDir
    private Path directory;

    @Test
    void shouldReportOfOneAtTheSameCostAmongManyAndOfAllInFull() throws IOException
    {
        venue.adjust(seller, share, MANY);
        addCustomers(0, FEW);
        final Map<Kind, Long> amongFew = costsOfOne();
        final ReportedVenue.Backup backup = venue.backUp();
        venue.advance(Duration.ofMinutes(6));
        addCustomers(FEW, MANY);
        assertEquals(RejectReason.NONE, venue.split(share, 2, 1, "1", seller));
        costsOfOne().forEach((kind, cost) ->
            assertTrue(cost < 2 * amongFew.get(kind), kind + ": " + cost + " after " + amongFew.get(kind)));

        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            final List<Map<String, String>> sums = ledger.rows(Kind.SETTLEMENT);
            assertEquals(2 * (MANY + 1), sums.size());
            assertEquals(ledger.rows(Kind.SETTLEMENT, "participant", "seller"),
                List.of(sums.get(MANY), sums.get(2 * MANY + 1)));
            assertEquals("DEPOSIT\nBUY\nBUY\nTRANSFER\nSPLIT\nCLOSING\nCLOSING\n",
                ReportedLedger.lines(ledger.rows(Kind.STATEMENT, "participant", "c7"), "kind"));

            venue.restore(backup);
            addCustomers(FEW, FEW + 1);
            assertEquals("DEPOSIT\nBUY\nBUY\nTRANSFER\nSPLIT\n" + "RESTORE\n".repeat(5) + "CLOSING\nCLOSING\n",
                ReportedLedger.lines(ledger.rows(Kind.STATEMENT, "account", "-1"), "kind"));
        }
    }

    private void addCustomers(final int first, final int end)
    {
        for (int i = first; i < end; i++)
        {
            final int account = venue.addAccount(venue.addTrader("c" + i));
            venue.adjust(account, ReportedVenue.USD, 1_000);
            venue.trade(account, seller, acme, 1, 100);
            venue.transfer(account, seller, ReportedVenue.USD, 1);
        }
    }

    private Map<Kind, Long> costsOfOne() throws IOException
    {
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            final Reports reports = new Reports(counting(ledger.reports().database()), null);
            final Map<Kind, Long> costs = new EnumMap<>(Kind.class);
            for (final Kind kind : Kind.values())
            {
                steps = 0;
                reports.write(kind, Query.of("participant", "c7"), Format.CSV, Writer.nullWriter());
                costs.put(kind, steps);
            }
            return costs;
        }
    }

    private Database counting(final Database database)
    {
        final ProgressHandler counter = new ProgressHandler()
        {
            @Override
            protected int progress()
            {
                steps++;
                return 0;
            }
        };
        return (Database)Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{Database.class},
            (proxy, method, arguments) ->
            {
                final Object result = method.invoke(database, arguments);
                if (result instanceof Connection connection)
                {
                    ProgressHandler.setHandler(connection, 1, counter);
                }
                return result;
            });
    }
}
