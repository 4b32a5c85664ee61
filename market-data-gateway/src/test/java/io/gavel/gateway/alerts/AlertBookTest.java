package io.gavel.gateway.alerts;

import io.gavel.gateway.alerts.Condition.Kind;
import io.gavel.gateway.book.Trade;
import io.gavel.venue.Listing;
import org.agrona.collections.LongArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class AlertBookTest
{
    private static final int SEEDS = Integer.getInteger("flow.seeds", 50);
    private static final int STEPS = 400;
    private static final int INSTRUMENTS = 2;

    record Traded(int instrumentId, long priceTicks, long lots, long timeNs)
    {
    }

    @Test
    void shouldMeetWhatAListOfAllConditionsMeets()
    {
        compareWithAList(5);
    }

    @Test
    @Tag("long")
    void shouldMeetWhatAListOfAllConditionsMeetsAtLength()
    {
        compareWithAList(SEEDS);
    }

    @Test
    void shouldGiveAlertsBackWhereARestoreHasLostASuccessor()
    {
        final AlertBook book = new AlertBook();
        final Condition condition = TradeTape.at(Kind.AT_OR_ABOVE, 100);
        final Listing share = TradeTape.SHARE;
        book.add(condition, 7);
        book.follow(new Listing(2, "AAPL", share.base(), share.quote(), share.tickSize(), 1), List.of(share),
            id -> condition);
        book.forgetSuccessors(id -> condition);

        assertEquals(Set.of(), meet(book, List.of(), new Traded(2, 100, 1, 1)));
        assertEquals(Set.of(7L), meet(book, List.of(), new Traded(1, 100, 1, 2)));
    }

    private void compareWithAList(final int seeds)
    {
        for (int seed = 0; seed < seeds; seed++)
        {
            final Random random = new Random(seed);
            final AlertBook book = new AlertBook();
            final Map<Long, Condition> list = new LinkedHashMap<>();
            final List<Traded> trades = new ArrayList<>();
            long timeNs = TimeUnit.DAYS.toNanos(1);
            for (long step = 1; step < STEPS; step++)
            {
                final int choice = random.nextInt(10);
                if (choice < 5)
                {
                    final Condition condition = condition(random);
                    book.add(condition, step);
                    list.put(step, condition);
                }
                else if (choice < 6)
                {
                    final long id = 1 + random.nextInt((int)step);
                    final Condition condition = list.remove(id);
                    if (null != condition)
                    {
                        book.remove(condition, id);
                    }
                }
                else
                {
                    timeNs += TimeUnit.SECONDS.toNanos(random.nextInt(0 == random.nextInt(20) ? 600 : 10));
                    final Traded trade = new Traded(
                        random.nextInt(INSTRUMENTS), 90 + random.nextInt(20), 1 + random.nextInt(9), timeNs);
                    assertEquals(meet(list, trades, trade), meet(book, trades, trade),
                        "seed " + seed + ", step " + step);
                    trades.add(trade);
                }
            }
        }
    }

    static Condition condition(final Random random)
    {
        final Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        final int minutes = kind.hasWindow() ? Condition.WINDOWS_MINUTES.get(random.nextInt(3)) : 0;
        final long level = switch (kind)
        {
            case MOVES -> (1 + random.nextInt(20)) * (long)Condition.PARTS_OF_PERCENT;
            case AVERAGE_CROSSES -> (95 + random.nextInt(10)) * (long)Condition.PARTS_OF_TICK;
            default -> 88 + random.nextInt(24);
        };
        return new Condition(random.nextInt(INSTRUMENTS), "S", kind, minutes, "", level);
    }

    private static TreeSet<Long> meet(final AlertBook book, final List<Traded> before, final Traded trade)
    {
        final LongArrayList met = new LongArrayList();
        book.onTrade(trade.instrumentId, last(before, trade),
            new Trade(0, trade.priceTicks, trade.lots, null, trade.timeNs), met);
        return new TreeSet<>(met);
    }

    private static long last(final List<Traded> before, final Traded trade)
    {
        return before.stream().filter(each -> each.instrumentId == trade.instrumentId)
            .reduce((first, second) -> second).map(Traded::priceTicks).orElse(0L);
    }

    private static TreeSet<Long> meet(
        final Map<Long, Condition> list, final List<Traded> before, final Traded trade)
    {
        final TreeSet<Long> met = new TreeSet<>();
        list.forEach((id, condition) ->
        {
            if (condition.instrumentId() == trade.instrumentId && isMet(condition, before, trade))
            {
                met.add(id);
            }
        });
        list.keySet().removeAll(met);
        return met;
    }

    static boolean isMet(final Condition condition, final List<Traded> before, final Traded trade)
    {
        final List<Traded> with = new ArrayList<>(before);
        with.add(trade);
        return switch (condition.kind())
        {
            case AT_OR_ABOVE -> trade.priceTicks >= condition.level();
            case AT_OR_BELOW -> trade.priceTicks <= condition.level();
            case CROSSES -> isCrossed(last(before, trade), trade.priceTicks, condition.level());
            case MOVES -> window(with, trade.instrumentId, condition.minutes()).stream()
                .anyMatch(each -> 100 * Math.abs(trade.priceTicks - each.priceTicks) * Condition.PARTS_OF_PERCENT >=
                    condition.level() * each.priceTicks);
            case AVERAGE_CROSSES -> isCrossed(average(window(before, trade.instrumentId, condition.minutes())),
                average(window(with, trade.instrumentId, condition.minutes())), condition.level());
        };
    }

    private static boolean isCrossed(final long before, final long now, final long level)
    {
        return before > 0 && (before < level && now >= level || before > level && now <= level);
    }

    /** The trades of the sixtieth of the window in which the last one was, and of the 59 before. */
    private static List<Traded> window(final List<Traded> trades, final int instrumentId, final int minutes)
    {
        final long partNs = TimeUnit.MINUTES.toNanos(minutes) / 60;
        final List<Traded> all = trades.stream().filter(each -> each.instrumentId == instrumentId).toList();
        return all.stream().filter(
            each -> each.timeNs / partNs > all.get(all.size() - 1).timeNs / partNs - 60).toList();
    }

    private static long average(final List<Traded> trades)
    {
        final long lots = trades.stream().mapToLong(Traded::lots).sum();
        return 0 == lots ? 0 : trades.stream()
            .map(each -> BigInteger.valueOf(each.priceTicks * Condition.PARTS_OF_TICK).multiply(
                BigInteger.valueOf(each.lots))).reduce(BigInteger.ZERO, BigInteger::add)
            .divide(BigInteger.valueOf(lots)).longValueExact();
    }
}
