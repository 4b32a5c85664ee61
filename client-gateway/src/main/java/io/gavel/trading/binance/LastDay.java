package io.gavel.trading.binance;

import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a symbol has traded in the last 24 hours. The window begins at a whole minute, so it is up to a minute longer.
 * A stream makes it of the minutes before its first whole hour, and of the hours from there on.
 *
 * @param startSeconds since 1970.
 * @param priceBefore  the last price before the window; 0 for none.
 * @param minutes      the sum of all that is not in the hours.
 * @param hours        candles, oldest first.
 */
record LastDay(long startSeconds, BigDecimal priceBefore, Kline minutes, List<Kline> hours)
{
    static final Kline.Interval MINUTE = Kline.Interval.of("1m");
    static final Kline.Interval HOUR = Kline.Interval.of("1h");

    private static final long DAY_SECONDS = 86_400;

    static long startAt(final long nowMs)
    {
        return MINUTE.startOf(nowMs / 1_000) - DAY_SECONDS;
    }

    /** The start of the first whole hour of a window. */
    static long firstHour(final long startSeconds)
    {
        return HOUR.endOf(startSeconds - 1);
    }

    /** @param minutes candles that reach back before the window, where the symbol had a price by then. */
    static LastDay of(final long startSeconds, final Collection<JsonNode> minutes, final Collection<JsonNode> hours)
    {
        final List<Kline> all = MINUTE.join(minutes);
        final BigDecimal priceBefore = all.stream().filter(minute -> minute.start() < startSeconds)
            .map(Kline::close).reduce(BigDecimal.ZERO, (older, newer) -> newer);

        return new LastDay(startSeconds, priceBefore,
            Kline.sum(all.stream().filter(minute -> minute.start() >= startSeconds)), HOUR.join(hours));
    }

    /**
     * The same window with the hours in which a stream has seen more trades. In other hours the history knows better:
     * it counts in the shares after a split, and has the trades of every shard.
     */
    LastDay withHours(final List<Kline> newest)
    {
        final Map<Long, Kline> byStart = new TreeMap<>();
        Stream.concat(hours.stream(), newest.stream()).forEach(hour ->
            byStart.merge(hour.start(), hour, (known, told) -> told.trades() > known.trades() ? told : known));

        return new LastDay(startSeconds, priceBefore, minutes, List.copyOf(byStart.values()));
    }

    /** Without a trade, its prices have no meaning. */
    Kline sum()
    {
        return Kline.sum(Stream.concat(Stream.of(minutes), hours.stream()));
    }
}
