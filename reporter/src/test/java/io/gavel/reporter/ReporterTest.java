package io.gavel.reporter;

import io.gavel.engine.ReportedVenue;
import io.gavel.events.EventSource;
import io.gavel.events.LostEvents;
import io.gavel.events.LostEventsException;
import io.gavel.events.TypedEvents;
import io.gavel.format.DiskPace;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.Retention;
import io.gavel.reporter.ledger.Ledger;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.syncs.UnsyncedBytes;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReporterTest extends SmallMarket
{
    private Reporter.Context context(final EventSource source)
    {
        return new Reporter.Context().directory(directory.resolve("other")).source(source);
    }

    /** As a feed does whose first events are purged. */
    private EventSource behindSnapshot(final VenueSnapshot snapshot)
    {
        return (from, listener) ->
        {
            if (listener.takesSnapshot())
            {
                listener.onSnapshot(snapshot);
            }
            return venue.apply(from.eventSeq() > snapshot.place().eventSeq() ? from : snapshot.place(), listener);
        };
    }

    @Test
    void shouldNameWhatKeepsItsStatementsStale() throws IOException
    {
        aliceBuys(10, 10_000);
        try (Reporter paused = Reporter.launch(context(venue).freeBytesMin(Long.MAX_VALUE)))
        {
            await().until(() -> paused.problems().contains("it can't write its ledger, and its log says why"));
            assertTrue(paused.problems().getFirst().contains("MiB free"), paused.problems()::toString);
            assertFalse(paused.isReady());
        }
        assertEquals(List.of(), ledger.reporter.problems());
    }

    @Test
    void shouldBeginABlankLedgerWithASnapshotAndSaySo() throws IOException
    {
        venue.setFees(HOUSE, 1_000, 1_000);
        aliceBuys(10, 10_000);
        final VenueSnapshot snapshot = venue.snapshot();
        aliceSells(4, 10_000);
        try (ReportedLedger late = new ReportedLedger(venue, context(behindSnapshot(snapshot))))
        {
            assertEquals(ledger.rows(Kind.HOLDERS), late.rows(Kind.HOLDERS));
            assertEquals("BROUGHT_FORWARD 10\nSELL 6\nCLOSING 6\n", ReportedLedger.lines(
                late.rows(Kind.STATEMENT, "participant", "alice", "asset", "ACME"), "kind", "balance"));
            assertEquals("unknown\n", ReportedLedger.lines(late.rows(Kind.TAX, "account", "1"), "basis"));
            assertTrue(late.text(Kind.TRADES, Query.of(), Format.TABLE).contains("began with a snapshot"));
        }
    }

    @Test
    void shouldGiveLotsBackForABustOfATradeFromBeforeItsSnapshot() throws IOException
    {
        final long matchId = aliceBuys(10, 10_000);
        final VenueSnapshot snapshot = venue.snapshot();
        venue.bust(matchId);
        aliceBuys(1, 100);
        aliceSells(1, 300);
        try (ReportedLedger late = new ReportedLedger(venue, context(behindSnapshot(snapshot))))
        {
            assertEquals("2.00\n", ReportedLedger.lines(late.rows(Kind.TAX, "account", "1"), "gain"));
        }
    }

    @Test
    void shouldSyncADaysLargeFileInSteps() throws IOException
    {
        try (UnsyncedBytes unsynced = new UnsyncedBytes())
        {
            for (int i = 0; i < 2_000; i++)
            {
                aliceBuys(1, 100 + i);
                aliceSells(1, 100 + i);
            }
            on("2008-01-03");
            aliceBuys(1, 100);
            await().atMost(60, TimeUnit.SECONDS).until(() -> ledger.reporter.filedDays() > 0);

            assertEquals(DiskPace.STEP_BYTES,
                unsynced.atFirstSyncOf(directory.resolve("reporter/days/.draft/orders.csv.gz")));
        }
    }

    @Test
    void shouldStopRatherThanSkipAnEvent() throws Exception
    {
        final long lastSeq = venue.eventSeq();
        try (ReportedLedger first = new ReportedLedger(venue, context(venue)))
        {
            first.reports();
        }
        aliceBuys(1, 100);
        final VenueSnapshot snapshot = venue.snapshot();
        aliceBuys(1, 100);

        try (ReportedLedger again = new ReportedLedger(venue, context(behindSnapshot(snapshot))))
        {
            final String reason = again.reporter.stopped().toCompletableFuture().get(60, TimeUnit.SECONDS);
            assertTrue(reason.startsWith("the ledger ends with event " + lastSeq + ", and"), reason);
            assertEquals(lastSeq, again.reporter.eventSeq());
            assertFalse(again.reporter.isReady());
        }
    }

    @Test
    void shouldFollowASecondRestoreOfTheSameBackup() throws IOException
    {
        final ReportedVenue.Backup backup = venue.backUp();
        for (int shares = 1; shares <= 2; shares++)
        {
            aliceBuys(shares, 100);
            ledger.reports();
            venue.restore(backup);
        }
        aliceBuys(3, 100);

        assertEquals("TRADE 1\nRESTORE -1\nTRADE 2\nRESTORE -2\nTRADE 3\n",
            ReportedLedger.lines(ledger.rows(Kind.TRADES), "kind", "quantity"));
    }

    @Test
    void shouldKeepItsLedgerFromAnotherVenue() throws Exception
    {
        final ReportedVenue.Backup backup = venue.backUp();
        aliceBuys(1, 100);
        ledger.reports();
        venue.restore(backup);
        aliceBuys(2, 100);
        final List<Map<String, String>> trades = ledger.rows(Kind.TRADES);
        ledger.close();
        final EventSource other = (from, listener) -> new Projection.Stream()
        {
            @Override
            public int poll()
            {
                throw new LostEventsException(new LostEvents(0, from.eventSeq(), 0, Checkpoint.BEGINNING));
            }

            @Override
            public Checkpoint reached()
            {
                return from;
            }

            @Override
            public void close()
            {
            }
        };

        ledger = new ReportedLedger(venue, context(other).directory(directory.resolve("reporter")));

        assertTrue(ledger.reporter.stopped().toCompletableFuture().get(60, TimeUnit.SECONDS).contains("other events"));
        ledger.close();
        ledger = new ReportedLedger(venue, directory.resolve("reporter"));
        assertEquals(trades, ledger.rows(Kind.TRADES));
    }

    @Test
    void shouldDeleteOldEventsOnlyAndNeverWriteADayAgain() throws IOException
    {
        aliceBuys(1, 100);
        on("2008-01-09");
        final Path day = directory.resolve("other/days/2008-01-02");
        final Reporter.Context context = context(venue).eventsKept(Retention.ofDays(3));
        try (ReportedLedger brief = new ReportedLedger(venue, context))
        {
            await().until(() -> brief.reporter.filedDays() > 0);
            aliceBuys(1, 100);
            try (LedgerReader reader = brief.reports().open())
            {
                assertFalse(reader.events(new LedgerReader.Range(1, 2), new TypedEvents()));
                assertTrue(reader.events(new LedgerReader.Range(2, 3), new TypedEvents()));
            }
            assertEquals(2, brief.rows(Kind.TRADES, "to", "today").size());
        }
        Files.move(day, directory.resolve("archive"));
        on("2008-01-10");
        try (ReportedLedger brief = new ReportedLedger(venue, context))
        {
            await().until(() -> brief.reporter.filedDays() > 1);
            assertFalse(Files.exists(day));
        }

        // As a second reporter of a shared database finds it.
        IoUtil.delete(day.getParent().toFile(), false);
        try (ReportedLedger brief = new ReportedLedger(venue, context))
        {
            await().until(() -> Files.exists(day.resolveSibling("2008-01-09")));
            assertTrue(brief.reporter.isReady());
        }
    }

    @Test
    void shouldRefuseALedgerOfANewerFormat() throws Exception
    {
        ledger.reports();
        ledger.close();
        final Path data = directory.resolve("reporter");
        FrozenStores.execute("jdbc:sqlite:" + data.resolve(Ledger.FILE_NAME), "UPDATE format_version SET version = 2");

        assertThrows(UnknownFormatException.class, () -> new ReportedLedger(venue, data));
        assertThrows(UnknownFormatException.class, () -> Reports.at(data.toString()).open());
    }
}
