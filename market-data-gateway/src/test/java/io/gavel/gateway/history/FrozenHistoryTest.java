package io.gavel.gateway.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.book.Markets;
import io.gavel.gateway.book.OutsideListings;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.released.FrozenArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("frozen")
class FrozenHistoryTest
{
    @Test
    void shouldOpenAReleasedFile(@TempDir final Path directory) throws IOException, SQLException
    {
        FrozenArchive.unpack("113992e2/gateway.tar.gz", directory);
        assertOpensWhole(new SqliteStore(directory.resolve(History.FILE_NAME)));
    }

    @Test
    void shouldOpenTheReleasedFilesOfOtherVenues(@TempDir final Path directory) throws IOException, SQLException
    {
        FrozenArchive.unpack("853b9c3b/feeds.tar.gz", directory);
        final Path listings = directory.resolve("outside.markets");
        final String listed = Files.readString(listings);

        new OutsideMarkets(null, new Markets(null), new OutsideListings(directory), Clock.systemUTC())
            .list("EAST", "AAPL", 2, 0);
        assertEquals(listed, Files.readString(listings), "a known market keeps its number");

        final HistoryStore store = new SqliteStore(directory.resolve("outside-history.db"), true);
        try (Connection connection = store.connect())
        {
            assertTrue(store.claim(connection));
            final List<Trade> trades =
                new HistoryReader(connection).trades(19, 0, Long.MAX_VALUE, Long.MAX_VALUE, 100);
            assertEquals(List.of(77L, 7_380L, 2_462_642L), List.of((long)trades.size(),
                trades.stream().mapToLong(Trade::lots).sum(), trades.stream().mapToLong(Trade::priceTicks).sum()));
        }
    }

    static void assertOpensWhole(final HistoryStore store) throws SQLException
    {
        try (Connection connection = store.connect())
        {
            assertTrue(store.claim(connection));
            assertEquals(new Checkpoint(107, 6_400, 1798208944063110626L), HistoryStore.REACHED.read(connection));
            final HistoryReader reader = new HistoryReader(connection);
            assertEquals(List.of("3: 30 at 10000, 1798208937807499053", "1: 30 at 10000, 1798208932792278477",
                "4: 125 at 600000, 1798208939971755671", "2: 125 at 600000, 1798208934864895931"),
                Stream.of(1, 2).flatMap(id -> reader.trades(id, 0, Long.MAX_VALUE, Long.MAX_VALUE, 10).stream())
                    .map(each -> each.matchId() + ": " + each.lots() + " at " + each.priceTicks() + ", " +
                        each.timeNs()).toList());
            for (final CandleInterval interval : List.of(CandleInterval.MINUTE, CandleInterval.DAY))
            {
                final Candle candle = reader.candles(1, interval, 0, 1798208940, 10).rows().get(0);
                assertEquals(List.of(10_000L, 60L, 600_000L, 2L),
                    List.of(candle.closeTicks(), candle.volumeLots(), candle.notionalLow(), candle.trades()));
            }
        }
    }
}
