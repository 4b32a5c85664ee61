package io.gavel.gateway.book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.format.DiskPace;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.schema.Side;
import io.gavel.syncs.UnsyncedBytes;
import io.gavel.venue.Listing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Markets that go on from a file. */
class CheckpointFileTest
{
    @TempDir
    Path directory;

    private final List<byte[]> batches = new ArrayList<>();
    private final MarketsRecorder alive = new MarketsRecorder();
    private long eventSeq;

    private Checkpoint place()
    {
        // In these tests a position is a number of batches.
        return new Checkpoint(eventSeq, batches.size(), 1);
    }

    private void apply(final EventEncoder events)
    {
        final byte[] batch = events.batch();
        batches.add(batch);
        alive.apply(batch);
        eventSeq = events.eventSeq();
    }

    /** All that REST can tell of the markets. */
    private static List<String> answers(final Markets markets)
    {
        return markets.all().stream().map(market -> String.join("\n", List.of(
            market.instrument().toString(), market.quote().toString(), market.state().toString(),
            market.statistics().toString(), market.eventSeq() + " " + market.timeNs() + " " + market.isConsistent(),
            market.book().orders(Side.BUY).toString(), market.book().orders(Side.SELL).toString(),
            market.book().levels(Side.BUY, 1_000).toString(), market.book().levels(Side.SELL, 1_000).toString(),
            market.trades().newest(TradeHistory.CAPACITY).toString(),
            market.auctions().newest(AuctionHistory.CAPACITY).toString()))).toList();
    }

    @Test
    void shouldKeepActionsAndOutsideIdsWithoutAHistory()
    {
        final CorporateActions.Range all = new CorporateActions.Range(0, 0, 10);
        final EventEncoder events = new EventEncoder();
        apply(events.instrument(7, "AAPL", 1).outsideId("US0378331005").dividendBegan(1, 25).actionEnded(1)
            .renameBegan(2, "APPLE"));
        new CheckpointFile(directory, alive.markets).close(this::place);
        final MarketsRecorder restarted = new MarketsRecorder();
        new CheckpointFile(directory, restarted.markets).restore();
        assertEquals(2, restarted.markets.actions(List.of(), all).size());

        apply(events.actionEnded(2));
        restarted.apply(batches.get(1));
        assertEquals(alive.markets.actions(List.of(), all), restarted.markets.actions(List.of(), all));
        assertEquals(List.of("0.25"),
            restarted.markets.actions(List.of(), null).stream().map(each -> each.terms().cash().toString()).toList());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldGoOnAsIfItHadNeverDied(final long seed)
    {
        final RandomEvents events = new RandomEvents(new Random(seed));
        final CheckpointFile file = new CheckpointFile(directory, alive.markets, 0);
        while (batches.size() < 600)
        {
            apply(events.next());
            file.doWork(this::place);
        }
        // A checkpoint is written while events go on: whichever is the last one is the one that counts.
        Awaitility.await().pollInSameThread().until(() ->
        {
            file.doWork(this::place);
            return Files.exists(directory.resolve(CheckpointFile.FILE_NAME));
        });
        for (int i = 0; i < 300; i++)
        {
            apply(events.next());
            file.doWork(this::place);
        }

        final MarketsRecorder restored = new MarketsRecorder();
        final Checkpoint from = new CheckpointFile(directory, restored.markets).restore();
        assertTrue(from.eventSeq() > 0);
        batches.subList((int)from.position(), batches.size()).forEach(restored::apply);
        assertEquals(answers(alive.markets), answers(restored.markets), "seed " + seed);
    }

    @Test
    void shouldWriteAMarketAsItWasWhenTheCheckpointBegan()
    {
        final EventEncoder events = new EventEncoder();
        apply(events.instrument(7, "AAPL", 1).added(7, 1, Side.BUY, 100, 5));
        final List<String> before = answers(alive.markets);
        final CheckpointFile file = new CheckpointFile(directory, alive.markets, 0);
        file.doWork(this::place);
        apply(events.added(7, 2, Side.BUY, 101, 5));
        Awaitility.await().until(() -> Files.exists(directory.resolve(CheckpointFile.FILE_NAME)));

        final MarketsRecorder restored = new MarketsRecorder();
        assertEquals(1, new CheckpointFile(directory, restored.markets).restore().position());
        assertEquals(before, answers(restored.markets));
    }

    @Test
    void shouldSyncALargeFileInSteps() throws IOException
    {
        final EventEncoder events = new EventEncoder();
        apply(events.instrument(7, "AAPL", 1));
        for (int orderId = 1; orderId <= 20_000; orderId++)
        {
            apply(events.added(7, orderId, Side.BUY, 100, 5));
        }

        try (UnsyncedBytes unsynced = new UnsyncedBytes())
        {
            new CheckpointFile(directory, alive.markets).close(this::place);

            assertEquals(DiskPace.STEP_BYTES,
                unsynced.atFirstSyncOf(directory.resolve(CheckpointFile.FILE_NAME + ".tmp")));
        }
        assertEquals(place(), new CheckpointFile(directory, new MarketsRecorder().markets).restore());
    }

    @Test
    void shouldKeepOutsideIds()
    {
        apply(new EventEncoder().instrument(7, "AAPL", 1));
        final Listing listing = alive.markets.market("AAPL").instrument();
        alive.markets.actions().outsideId(listing.base().assetId(), "US0378331005");
        new CheckpointFile(directory, alive.markets).close(this::place);

        final Markets restored = new MarketsRecorder().markets;
        assertEquals(place(), new CheckpointFile(directory, restored).restore());
        assertEquals("US0378331005 null",
            restored.outsideId(listing.base()) + " " + restored.outsideId(listing.quote()));
    }

    @Test
    void shouldBeginAnewWhereAnyByteIsDamagedOrMissing() throws IOException
    {
        apply(new EventEncoder().instrument(7, "AAPL", 1).added(7, 1, Side.BUY, 100, 5));
        new CheckpointFile(directory, alive.markets).close(this::place);
        final Path file = directory.resolve(CheckpointFile.FILE_NAME);
        final byte[] bytes = Files.readAllBytes(file);
        assertEquals(place(), new CheckpointFile(directory, new MarketsRecorder().markets).restore());
        for (int i = 0; i < bytes.length; i += 7)
        {
            final byte[] damaged = bytes.clone();
            damaged[i] ^= 1;
            Files.write(file, damaged);
            if (Long.BYTES - 1 == i)
            {
                // This byte is the version.
                assertThrows(UnknownFormatException.class,
                    new CheckpointFile(directory, new MarketsRecorder().markets)::restore);
            }
            else
            {
                assertRefused(i);
            }
        }
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
        assertRefused(bytes.length - 1);
    }

    private void assertRefused(final int at)
    {
        final MarketsRecorder restored = new MarketsRecorder();
        assertEquals(Checkpoint.BEGINNING, new CheckpointFile(directory, restored.markets).restore(), "byte " + at);
        assertTrue(restored.markets.all().isEmpty());
    }
}
