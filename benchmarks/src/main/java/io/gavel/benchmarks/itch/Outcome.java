package io.gavel.benchmarks.itch;

import io.gavel.itch.receiver.ItchBook;
import io.gavel.schema.Side;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a feed must leave.
 *
 * @param levels the shares of each {@link #level}.
 */
record Outcome(Map<Long, Long> levels, long tradedShares)
{
    /** The price field of one tick: a cent, in ITCH's four decimals. */
    static final long TICK_UNITS = 100;

    static Outcome of(final List<ItchBook> books, final long tradedShares)
    {
        final Map<Long, Long> levels = new HashMap<>();
        for (final ItchBook book : books)
        {
            for (final Side side : List.of(Side.BUY, Side.SELL))
            {
                book.forEachOrder(side, (reference, price, shares) ->
                    levels.merge(level(book.stock().locate(), Side.BUY == side, price), shares, Long::sum));
            }
        }
        return new Outcome(levels, tradedShares);
    }

    /** Names a price level. */
    static long level(final int locate, final boolean isBuy, final long price)
    {
        return price << Short.SIZE + 1 | (long)locate << 1 | (isBuy ? 1 : 0);
    }
}
