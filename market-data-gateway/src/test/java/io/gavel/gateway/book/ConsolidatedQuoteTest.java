package io.gavel.gateway.book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.book.OutsideMarket.Condition;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.republish.Republisher;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.PhaseReason;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.EventStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsolidatedQuoteTest
{
    private static final int AAPL = 7;
    private static final long SEED = Long.getLong("consolidated.seed", 1);
    private static final List<TradingPhase> PHASES =
        List.of(TradingPhase.HALTED, TradingPhase.VOLATILITY_AUCTION, TradingPhase.CLOSED);
    private static final List<String> REASONS = List.of("HALTED", "AUCTION", "CLOSED");

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final EventEncoder events = new EventEncoder();
    private final Republisher republisher =
        new Republisher(null, Clock.fixed(Instant.parse("2026-01-05T12:00:00Z"), ZoneOffset.UTC));
    private final OutsideMarkets outside = republisher.outside();
    private long nowNs = EventEncoder.FIRST_TIME_NS;
    private BigDecimal volume = BigDecimal.ZERO;
    private BigDecimal notional = BigDecimal.ZERO;

    /** A venue as the test knows it. Without a port it is our own, with one order at each price. */
    private final class Venue
    {
        private final Map<Side, TreeMap<Long, Long>> book =
            Map.of(Side.BUY, new TreeMap<>(Comparator.reverseOrder()), Side.SELL, new TreeMap<>());
        private final Map<Side, ConsolidatedQuote.Level> best = new HashMap<>();
        private final String name;
        private final BigDecimal tick;
        private final BigDecimal lot;
        private final OutsideMarket port;
        private Condition condition = Condition.STALE;
        private TradingPhase phase = TradingPhase.CONTINUOUS;

        Venue(final String name, final String tick, final String lot)
        {
            this.name = name;
            this.tick = new BigDecimal(tick);
            this.lot = new BigDecimal(lot);
            port = OutsideMarkets.HOME.equals(name) ? null : outside.list(name, "AAPL", this.tick, this.lot);
        }

        void changeLevel()
        {
            final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
            // Few prices and sizes, which all venues have, so that many are equal.
            final long ticks = steps(new BigDecimal("0.05"), 2_000 + random.nextInt(4) + (Side.BUY == side ? -1 : 1),
                tick) + random.nextInt(8) / 7;
            final long lots = steps(BigDecimal.TEN, Math.max(0, random.nextInt(5) - 2), lot);
            final Long before = 0 == lots ? book.get(side).remove(ticks) : book.get(side).put(ticks, lots);
            final long orderId = 2 * ticks + side.ordinal();
            if (null != port)
            {
                port.level(side, ticks, lots);
                port.commit(nowNs);
            }
            else if (null != before)
            {
                book.get(side).remove(ticks);
                events.at(nowNs).deleted(AAPL, orderId, before);
            }
            else if (lots > 0)
            {
                events.at(nowNs).added(AAPL, orderId, side, ticks, lots);
            }
            publish();
            final Map.Entry<Long, Long> first = book.get(side).firstEntry();
            final ConsolidatedQuote.Level old = best.get(side);
            if (null == first)
            {
                best.remove(side);
            }
            else if (null == old || !old.equals(level(first, old.timeNs())))
            {
                best.put(side, level(first, null == port ? republisher.market("AAPL").timeNs() : nowNs));
            }
        }

        private ConsolidatedQuote.Level level(final Map.Entry<Long, Long> level, final long timeNs)
        {
            return new ConsolidatedQuote.Level(name, tick.multiply(BigDecimal.valueOf(level.getKey())),
                lot.multiply(BigDecimal.valueOf(level.getValue())), timeNs);
        }

        void changePhase()
        {
            phase = random.nextInt(3) > 0 ? TradingPhase.CONTINUOUS : PHASES.get(random.nextInt(PHASES.size()));
            if (null == port)
            {
                events.at(nowNs).phase(AAPL, phase, PhaseReason.OPERATOR, 0);
                publish();
                return;
            }
            port.phase(phase);
            port.commit(nowNs);
        }

        void changeCondition()
        {
            condition = random.nextInt(3) > 0 ? Condition.CURRENT :
                null == port || random.nextBoolean() ? Condition.STALE : Condition.GAPPED;
            if (null == port)
            {
                republisher.onStateChange(Condition.CURRENT == condition ? FeedState.LIVE : FeedState.DISCONNECTED, 0);
                return;
            }
            port.condition(condition);
        }

        void trade(final long tradeId)
        {
            final long ticks = steps(BigDecimal.ONE, 100, tick) + random.nextInt(9);
            final long lots = 1 + random.nextInt(500);
            port.trade(tradeId, ticks, lots, Side.BUY);
            if (0 == random.nextInt(4))
            {
                assertTrue(port.bust(tradeId));
                assertFalse(port.bust(tradeId));
            }
            else
            {
                volume = volume.add(lot.multiply(BigDecimal.valueOf(lots)));
                notional = notional.add(lot.multiply(tick).multiply(BigDecimal.valueOf(lots * ticks)));
            }
            port.commit(nowNs);
        }

        String reason()
        {
            return Condition.CURRENT != condition ? condition.name() :
                TradingPhase.CONTINUOUS == phase ? null : REASONS.get(PHASES.indexOf(phase));
        }
    }

    private static long steps(final BigDecimal unit, final long count, final BigDecimal step)
    {
        return unit.multiply(BigDecimal.valueOf(count)).divide(step).longValueExact();
    }

    private void publish()
    {
        final byte[] batch = events.batch();
        if (batch.length > 1)
        {
            EventStream.forEachEvent(
                new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length, republisher::onEvent);
        }
    }

    private ConsolidatedQuote quote()
    {
        return outside.quote(republisher.consolidated("AAPL"));
    }

    @Test
    void shouldEqualANaiveRecomputationAfterEveryUpdate()
    {
        compareAfterEveryUpdate(3_000);
    }

    @Test
    @Tag("long")
    void shouldEqualANaiveRecomputationAfterEveryUpdateAtLength()
    {
        compareAfterEveryUpdate(20_000);
    }

    private void compareAfterEveryUpdate(final int steps)
    {
        final List<Venue> venues = List.of(new Venue("EAST", "0.05", "10"), new Venue("HOME", "0.01", "1"),
            new Venue("NORTH", "0.025", "0.001"), new Venue("WEST", "0.0001", "2.5"));
        events.instrument(AAPL, "AAPL", 1);
        publish();
        final Set<String> seen = new HashSet<>();
        for (int step = 0; step < steps; step++)
        {
            nowNs += 1_000_000L * random.nextInt(2);
            final Venue venue = venues.get(random.nextInt(venues.size()));
            final int kind = random.nextInt(20);
            if (0 == kind)
            {
                venue.changePhase();
            }
            else if (1 == kind)
            {
                venue.changeCondition();
            }
            else if (2 == kind && null != venue.port)
            {
                venue.trade(step);
            }
            else
            {
                venue.changeLevel();
            }
            assertIsNaive(venues, "seed " + SEED + ", step " + step);
            seen.add(quote().isLocked() ? "locked" : quote().isCrossed() ? "crossed" : "normal");
            seen.add(null == quote().bid() ? "none" : quote().bid().venue());
        }
        assertEquals(Set.of("locked", "crossed", "normal", "none", "EAST", "HOME", "NORTH", "WEST"), seen);
    }

    private void assertIsNaive(final List<Venue> venues, final String where)
    {
        final ConsolidatedQuote quote = quote();
        for (int i = 0; i < venues.size(); i++)
        {
            final ConsolidatedQuote.Venue told = quote.venues().get(i);
            assertEquals(venues.get(i).reason(), Objects.toString(told.exclusion(), null), where);
            assertEquals(venues.get(i).best.get(Side.BUY), told.bid(), where);
            assertEquals(venues.get(i).best.get(Side.SELL), told.ask(), where);
        }
        final ConsolidatedQuote.Level bid = naiveBest(venues, Side.BUY, where);
        final ConsolidatedQuote.Level ask = naiveBest(venues, Side.SELL, where);
        assertEquals(bid, quote.bid(), where);
        assertEquals(ask, quote.ask(), where);
        final int spread = null == bid || null == ask ? 1 : ask.price().subtract(bid.price()).signum();
        assertEquals(List.of(0 == spread, spread < 0), List.of(quote.isLocked(), quote.isCrossed()), where);
        assertEquals(0, volume.compareTo(quote.volume()), where);
        assertEquals(0 == volume.signum() ? null : notional.divide(volume, 8, RoundingMode.DOWN), quote.vwap(), where);
        assertEquals(venues.stream().noneMatch(venue -> Condition.CURRENT == venue.condition),
            republisher.isStale(republisher.market("ALL:AAPL")), where);
    }

    /** Also compares the side of the consolidated market's book. */
    private ConsolidatedQuote.Level naiveBest(final List<Venue> venues, final Side side, final String where)
    {
        final List<ConsolidatedQuote.Level> levels = new ArrayList<>();
        venues.stream().filter(venue -> null == venue.reason() && venue.best.containsKey(side))
            .forEach(venue -> levels.add(venue.best.get(side)));
        levels.sort(Comparator.comparingLong(ConsolidatedQuote.Level::timeNs));
        levels.sort(Comparator.comparingDouble(level -> -level.size().doubleValue()));
        levels.sort(Comparator.comparingDouble(level -> level.price().doubleValue() * (Side.BUY == side ? -1 : 1)));
        final Market all = republisher.market("ALL:AAPL");
        assertEquals(levels.stream().map(level -> all.instrument().toTicks(level.price()) + " " +
            all.instrument().toLots(level.size())).sorted().toList(),
            all.book().orders(side).stream().map(order -> order.priceTicks() + " " + order.lots()).sorted().toList(),
            where);
        return levels.isEmpty() ? null : levels.get(0);
    }

    @Test
    void shouldKeepOtherVenuesWhereOurOwnBeginsAnew()
    {
        events.instrument(AAPL, "AAPL", 1).added(AAPL, 1, Side.BUY, 10_001, 5);
        publish();
        republisher.onStateChange(FeedState.LIVE, 0);
        assertEquals("HOME", quote().bid().venue());
        final OutsideMarket east = outside.list("EAST", "AAPL", 2, 0);
        east.level(Side.BUY, 10_000, 5);
        east.condition(Condition.CURRENT);
        assertEquals("HOME", quote().bid().venue());

        republisher.onStateChange(FeedState.DISCONNECTED, -1);
        republisher.onBegin(Checkpoint.BEGINNING);

        assertEquals(List.of("EAST"), quote().venues().stream().map(ConsolidatedQuote.Venue::name).toList());
        assertEquals("EAST", quote().bid().venue());
        assertFalse(republisher.quote("EAST:AAPL").stale());
        assertTrue(republisher.markets().all().isEmpty());
    }

    @Test
    void shouldLeaveOutOurTradesThatComeLate()
    {
        outside.list("EAST", "AAPL", 2, 0);
        events.instrument(AAPL, "AAPL", 1).added(AAPL, 1, Side.BUY, 10_001, 5);
        publish();
        republisher.onStateChange(FeedState.LIVE, 0);
        events.executed(AAPL, 1, Side.SELL, 10_001, 1, 4);
        publish();

        republisher.onStateChange(FeedState.CATCHING_UP, 0);
        events.executed(AAPL, 1, Side.SELL, 10_001, 2, 2);
        publish();

        assertEquals(BigDecimal.ONE, quote().volume());
    }

    @Test
    void shouldLeaveOurVenueOutWhileItHasNoLeader()
    {
        outside.list("EAST", "AAPL", 2, 0);
        events.instrument(AAPL, "AAPL", 1).added(AAPL, 1, Side.BUY, 10_001, 5);
        publish();
        republisher.onStateChange(FeedState.LIVE, 0);

        republisher.leaderless(() -> true);
        republisher.doWork();
        assertEquals(null, quote().bid());

        republisher.leaderless(() -> false);
        republisher.doWork();
        assertEquals("HOME", quote().bid().venue());
    }

    @Test
    void shouldBeLiveWithoutAVenueWhileAnOutsideMarketIsCurrent()
    {
        republisher.withoutVenue();
        final OutsideMarket east = outside.list("EAST", "AAPL", 2, 0);
        for (final Condition condition : List.of(Condition.STALE, Condition.CURRENT, Condition.GAPPED))
        {
            east.condition(condition);
            republisher.doWork();
            assertEquals(Condition.CURRENT == condition, republisher.isLive(), condition.name());
        }
    }

    @Test
    void shouldBoundABook()
    {
        final OutsideMarket east = outside.list("EAST", "AAPL", 2, 0);
        for (int i = 0; i <= OutsideMarket.LEVELS_MAX; i++)
        {
            east.level(Side.BUY, 1 + i, 1);
        }
        assertEquals(OutsideMarket.LEVELS_MAX, east.market().book().orderCount());
        assertEquals(0, east.market().book().level(Side.BUY, 1).lots());
        assertSame(east, outside.list("EAST", "AAPL", 2, 0));
        assertThrows(IllegalArgumentException.class, () -> east.level(Side.BUY, 0, 1));
        assertThrows(IllegalArgumentException.class, () -> east.level(Side.BUY, 1, -1));
        assertThrows(IllegalArgumentException.class,
            () -> east.trade(1, OutsideMarket.PRICE_TICKS_MAX, 1L << 56, null));
        assertThrows(IllegalArgumentException.class, () -> outside.list("ALL", "AAPL", 2, 0));
        assertThrows(IllegalArgumentException.class, () -> outside.list("EAST", "A\"B", 2, 0));
        assertThrows(IllegalArgumentException.class, () -> outside.list("EAST", "AAPL", 13, 0));
    }

    @Test
    void shouldReadListingsThatAKillCutOff(@TempDir final Path directory) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("outside.markets"), "1\nEAST:A 5 7\nEAST:LONGER 50");
        new OutsideListings(directory).list("WEST:A", 1, 2);

        final OutsideListings again = new OutsideListings(directory);
        assertEquals(again.of("EAST:A").get(0).instrumentId() + 1, again.of("WEST:A").get(0).instrumentId());
        assertEquals(List.of(), again.of("EAST:LONGER"));

        Files.writeString(file, "2\n");
        assertThrows(UnknownFormatException.class, () -> new OutsideListings(directory));
    }
}
