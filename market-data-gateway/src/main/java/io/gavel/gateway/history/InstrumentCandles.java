package io.gavel.gateway.history;

import io.gavel.candle.CandleInterval;
import io.gavel.gateway.book.Trade;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The two newest candles of each interval, and the averages, of one instrument as its trades come. For one thread.
 */
final class InstrumentCandles
{
    private static final CandleInterval[] INTERVALS = CandleInterval.values();

    final TradingDay day;

    // By interval; only spans with a trade.
    private final Candle[] newest = new Candle[INTERVALS.length];
    private final Candle[] before = new Candle[INTERVALS.length];
    private final RecentSeconds seconds = new RecentSeconds();
    private long lastMatchId;

    // The trades of one second that are not yet in the others.
    private Candle open;
    private long openDate;

    InstrumentCandles()
    {
        this(new TradingDay(), 0);
    }

    /** One that goes on behind a trade, once it is given the candles up to there. */
    InstrumentCandles(final TradingDay day, final long lastMatchId)
    {
        this.day = day;
        this.lastMatchId = lastMatchId;
    }

    void restore(final CandleInterval interval, final Candle newestCandle, final Candle candleBefore)
    {
        newest[interval.ordinal()] = newestCandle;
        before[interval.ordinal()] = candleBefore;
    }

    void restore(final Candle second)
    {
        seconds.add(second);
    }

    /** Takes a trade in, unless it is here. */
    void add(final Trade trade, final DayRolls rolls)
    {
        if (trade.matchId() <= lastMatchId)
        {
            return;
        }
        lastMatchId = trade.matchId();
        final long date = day.dateOf(trade.matchId(), rolls.dateOf(trade.timeNs()));
        final Candle candle = Candle.of(TimeUnit.NANOSECONDS.toSeconds(trade.timeNs()), trade);
        if (null != open && open.timeSeconds() == candle.timeSeconds() && openDate == date)
        {
            open = open.followedBy(candle);
        }
        else
        {
            merge();
            open = candle;
            openDate = date;
        }
    }

    private void merge()
    {
        if (null == open)
        {
            return;
        }
        for (final CandleInterval interval : INTERVALS)
        {
            final int i = interval.ordinal();
            final long start = interval.startOf(
                interval.isOfDays() ? TimeUnit.DAYS.toSeconds(openDate) : open.timeSeconds());
            if (null != newest[i] && newest[i].timeSeconds() == start)
            {
                newest[i] = newest[i].followedBy(open);
            }
            else
            {
                before[i] = newest[i];
                newest[i] = open.at(start);
            }
        }
        seconds.add(open);
        open = null;
    }

    /** The candle of a time, and the one before it; fewer where the first trade came later. */
    List<Candle> newest(final CandleInterval interval, final long nowSeconds)
    {
        merge();
        final List<Candle> result = new ArrayList<>(2);
        final int i = interval.ordinal();
        if (interval.isOfDays())
        {
            add(result, before[i]);
            add(result, newest[i]);
        }
        else
        {
            final long start = interval.startOf(nowSeconds);
            add(result, at(i, start - interval.seconds()));
            add(result, at(i, start));
        }
        return result;
    }

    private static void add(final List<Candle> result, final Candle candle)
    {
        if (null != candle)
        {
            result.add(candle);
        }
    }

    private Candle at(final int interval, final long start)
    {
        final Candle last =
            null != newest[interval] && newest[interval].timeSeconds() <= start ? newest[interval] : before[interval];
        if (null == last || last.timeSeconds() > start)
        {
            return null;
        }
        return last.timeSeconds() == start ? last : Candle.empty(start, last.closeTicks());
    }

    /** The averages up to the begin of a second. */
    Average average(final AverageWindow window, final long nowSeconds)
    {
        merge();
        return seconds.average(window, nowSeconds);
    }
}
