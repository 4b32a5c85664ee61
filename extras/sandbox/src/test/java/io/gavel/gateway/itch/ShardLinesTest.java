package io.gavel.gateway.itch;

import io.gavel.gateway.book.CheckpointFile;
import io.gavel.gateway.book.Markets;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.republish.Republisher;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.Snapshots;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** What each shard's own gateway makes of a venue in which instruments have moved, changed and ended. */
@Timeout(60)
class ShardLinesTest
{
    private static Sandbox sandbox;

    @BeforeAll
    static void trade()
    {
        sandbox = Sandbox.startWithShards(Sandbox.START, 0, 2);
        sandbox.list(Market.of("STAYS").mid("10.00"));
        sandbox.list(Market.of("FAR").shard(1).mid("20.00").depth(5));
        sandbox.list(Market.of("MOVES").mid("30.00"));
        sandbox.list(Market.of("ENDS").shard(1).mid("40.00"));
        done(sandbox.operatorClient().shards().move("MOVES", 1));
        await(sandbox.operatorClient().shards().settled());
        done(sandbox.operator().instruments().delist("ENDS"));
        done(sandbox.operator().corporateActions().changeSymbol("FAR", "NEAR", 1));
        await(sandbox.operatorClient().shards().settled());
    }

    @AfterAll
    static void close()
    {
        sandbox.close();
    }

    private static void replay(final int shardId, final EventListener listener)
    {
        final Projection.Stream stream = sandbox.events(shardId).apply(Checkpoint.BEGINNING, listener);
        while (stream.poll() > 0)
        {
            Thread.onSpinWait();
        }
        stream.close();
    }

    @Test
    void shouldPutEachLocateOnOneLineOnly()
    {
        final List<List<String>> expected =
            List.of(List.of("1 STAYS", "3 MOVES delisted"), List.of("2 NEAR", "4 ENDS delisted", "5 MOVES"));
        for (int shardId = 0; shardId < 2; shardId++)
        {
            final TranslatedEvents replayed = new TranslatedEvents();
            replay(shardId, replayed::onEvent);
            final TranslatedEvents late = new TranslatedEvents();
            late.translator.onSnapshot(Snapshots.of(sandbox, shardId));

            for (final TranslatedEvents line : List.of(replayed, late))
            {
                assertEquals(expected.get(shardId), line.translator.state().directory().stream()
                    .map(stock -> stock.locate() + " " + stock.listing()
                    .symbol() + (stock.isDelisted() ? " delisted" : ""))
                    .toList());
                assertEquals(0, line.counters.omitted.get());
            }
        }
    }

    @Test
    void shouldHaveNoMarketForAnotherShardsSymbol(@TempDir final Path directory)
    {
        final List<List<String>> expected = List.of(List.of("STAYS"), List.of("NEAR", "MOVES", "ENDS"));
        for (int shardId = 0; shardId < 2; shardId++)
        {
            final Republisher replayed = new Republisher();
            replay(shardId, replayed);
            final Markets late = new Republisher().markets();
            late.read(Snapshots.of(sandbox, shardId));
            new CheckpointFile(directory, replayed.markets()).close(() -> new Checkpoint(1, 0));
            final Markets restarted = new Republisher().markets();
            new CheckpointFile(directory, restarted).restore();

            for (final Markets markets : List.of(replayed.markets(), late, restarted))
            {
                assertEquals(expected.get(shardId), Stream.of("STAYS", "FAR", "NEAR", "MOVES", "ENDS")
                    .filter(symbol -> null != markets.market(symbol)).toList());
                assertEquals(0 == shardId ? 3 : 5, markets.lastOwn("MOVES").instrument().instrumentId());
                assertEquals(shardId, markets.shardId());
            }
        }
    }
}
