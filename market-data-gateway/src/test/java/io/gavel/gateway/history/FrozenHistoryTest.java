package io.gavel.gateway.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.candle.CandleInterval;
import io.gavel.database.Sql;
import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.book.CorporateActions;
import io.gavel.gateway.book.Markets;
import io.gavel.gateway.book.OutsideListings;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Trade;
import io.gavel.released.FrozenArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("frozen")
class FrozenHistoryTest
{
    private static final Map<String, List<String>> TRADES = Map.of(
        "113992e2", List.of("3: 30 at 10000, 1798208937807499053", "1: 30 at 10000, 1798208932792278477",
            "4: 125 at 600000, 1798208939971755671", "2: 125 at 600000, 1798208934864895931"),
        "96832047", List.of("3: 30 at 10000, 1798440849589595770", "1: 30 at 10000, 1798440833437936878",
            "4: 125 at 600000, 1798440854261026150", "2: 125 at 600000, 1798440841436632121"));
    private static final Map<String, Long> MATCH_ID_AFTER_RESTORE =
        Map.of("9e918651", 2_300_000_005L, "a00d52fb", 410_000_005L, "560c011bd", 1_910_000_005L);
    private static final Map<String, Long> RENAMED_NS =
        Map.of("9e918651", 1798716606960609749L, "a00d52fb", 1798945899664961705L, "560c011bd", 1799406203325425238L);

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047"})
    void shouldOpenAReleasedFile(final String release, @TempDir final Path directory) throws IOException, SQLException
    {
        FrozenArchive.unpack(release + "/gateway.tar.gz", directory);
        assertOpensWhole(release, new SqliteStore(directory.resolve(History.FILE_NAME)));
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

    @ParameterizedTest
    @ValueSource(strings = {"9e918651", "a00d52fb", "560c011bd"})
    void shouldOpenTheHistoryOfARestoredVenue(final String release, @TempDir final Path directory)
        throws IOException, SQLException
    {
        FrozenArchive.unpack(release + "/gateway.tar.gz", directory);
        assertOpensRestored(release, new SqliteStore(directory.resolve(History.FILE_NAME)));
    }

    static void assertOpensRestored(final String release, final HistoryStore store) throws SQLException
    {
        try (Connection connection = store.connect())
        {
            assertTrue(store.claim(connection));
            assertEquals(FrozenStores.reached(release), HistoryStore.REACHED.read(connection));
            final HistoryReader reader = new HistoryReader(connection);
            assertEquals(List.of(MATCH_ID_AFTER_RESTORE.get(release), 4L),
                reader.trades(2, 0, Long.MAX_VALUE, Long.MAX_VALUE, 10).stream().map(Trade::matchId).toList());
            final var renamed = reader.corporateActions(new CorporateActions.Range(2, 0, 10)).get(0);
            assertEquals(List.of(RENAMED_NS.get(release), 3, "AAPL", "APEX"),
                List.of(renamed.timeNs(), renamed.assetId(), renamed.asset(), renamed.newAsset()));
        }
    }

    @ParameterizedTest
    @CsvSource({"9e918651, 46", "a00d52fb, 45", "560c011bd, 49"})
    void shouldGoOnWithTheRollOfDaysThatAReleaseStored(
        final String release, final long eventSeq, @TempDir final Path directory) throws IOException, SQLException
    {
        FrozenArchive.unpack(release + "-shards/gateway.tar.gz", directory);
        final HistoryStore store = new SqliteStore(directory.resolve(History.FILE_NAME));
        try (Connection connection = store.connect())
        {
            assertTrue(store.claim(connection));
            assertEquals(List.of(eventSeq), Sql.numbers(connection, "SELECT event_seq FROM day_roll"));
            final DayRolls rolls = DayRolls.read(connection);
            // 09:30 in New York, in winter and in summer.
            for (final String roll : List.of("2027-01-04T14:30:00Z", "2027-07-01T13:30:00Z"))
            {
                final long rollNs = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.parse(roll));
                final long date = TimeUnit.NANOSECONDS.toDays(rollNs);
                assertEquals(List.of(date - 1, date), List.of(rolls.dateOf(rollNs - 1), rolls.dateOf(rollNs)), roll);
            }
        }
    }

    static void assertOpensWhole(final String release, final HistoryStore store) throws SQLException
    {
        try (Connection connection = store.connect())
        {
            assertTrue(store.claim(connection));
            assertEquals(FrozenStores.reached(release), HistoryStore.REACHED.read(connection));
            final HistoryReader reader = new HistoryReader(connection);
            assertEquals(TRADES.get(release),
                Stream.of(1, 2).flatMap(id -> reader.trades(id, 0, Long.MAX_VALUE, Long.MAX_VALUE, 10).stream())
                    .map(each -> each.matchId() + ": " + each.lots() + " at " + each.priceTicks() + ", " +
                        each.timeNs()).toList());
            final long endSeconds = FrozenStores.reached(release).timeNs() / 1_000_000_000;
            for (final CandleInterval interval : List.of(CandleInterval.MINUTE, CandleInterval.DAY))
            {
                final List<Candle> candles = reader.candles(1, interval, 0, endSeconds, 10).rows();
                assertEquals(10_000, candles.get(0).closeTicks());
                assertEquals(List.of(60L, 600_000L, 2L),
                    Stream.<ToLongFunction<Candle>>of(Candle::volumeLots, Candle::notionalLow, Candle::trades)
                        .map(field -> candles.stream().mapToLong(field).sum()).toList());
            }
            if (!"113992e2".equals(release))
            {
                assertChangedTradesAndCorporateActions(reader, endSeconds);
            }
        }
    }

    private static void assertChangedTradesAndCorporateActions(final HistoryReader reader, final long endSeconds)
    {
        assertEquals(List.of("CASH_DIVIDEND 1:1 0.25", "SPLIT 3:2 13"), reader.corporateActions().stream()
            .map(each -> each.type() + " " + each.newShares() + ":" + each.oldShares() + " " + each.cash()).toList());
        // Of three trades one was busted, and one corrected to 7 at 19.50.
        final Candle day = reader.candles(3, CandleInterval.DAY, 0, endSeconds, 1).rows().get(0);
        assertEquals(List.of(11L, 7 * 1_950 + 4 * 2_000L), List.of(day.volumeLots(), day.notionalLow()));
        assertEquals(1_333,
            reader.adjusted(3).candles(3, CandleInterval.DAY, 0, endSeconds, 1).rows().get(0).closeTicks());
    }
}
