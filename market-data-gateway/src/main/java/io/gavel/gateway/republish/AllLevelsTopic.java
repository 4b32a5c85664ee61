package io.gavel.gateway.republish;

import io.gavel.gateway.book.BookLevel;
import io.gavel.gateway.book.BookOrder;
import io.gavel.gateway.book.Market;
import io.gavel.schema.Side;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * All levels of a book. An update has each level that was touched, even if it is as before again. So it also fits a
 * book that was fetched between two updates.
 */
final class AllLevelsTopic extends Topic
{
    private final BookSide bids = new BookSide(Side.BUY, Comparator.reverseOrder());
    private final BookSide asks = new BookSide(Side.SELL, Comparator.naturalOrder());
    private final BiConsumer<Side, BookOrder> follower =
        (side, order) -> (Side.BUY == side ? bids : asks).touchedTicks.add(order.priceTicks());
    private StreamMessages.Sides<BookLevel> changes;

    /** One side as of the last update, and the prices that were touched since. */
    private final class BookSide
    {
        private final Side side;
        private final Map<Long, BookLevel> levels;
        private final Set<Long> touchedTicks;

        BookSide(final Side side, final Comparator<Long> bestFirst)
        {
            this.side = side;
            levels = new TreeMap<>(bestFirst);
            touchedTicks = new TreeSet<>(bestFirst);
            market.book().levels(side, Integer.MAX_VALUE).forEach(level -> levels.put(level.priceTicks(), level));
        }

        List<BookLevel> advance()
        {
            final List<BookLevel> rows = touchedTicks.stream().map(ticks -> market.book().level(side, ticks)).toList();
            rows.forEach(level -> levels.compute(level.priceTicks(), (ticks, old) -> 0 == level.lots() ? null : level));
            touchedTicks.clear();
            return rows;
        }
    }

    AllLevelsTopic(final Market market, final Key key, final long epoch, final StreamMessages messages)
    {
        super(market, key, epoch, messages);
        market.book().follow(follower);
    }

    @Override
    boolean advance()
    {
        changes = new StreamMessages.Sides<>(bids.advance(), asks.advance());
        return !changes.isEmpty();
    }

    @Override
    void close()
    {
        market.book().unfollow(follower);
    }

    @Override
    byte[] writeSnapshot(final StreamMessages.Head head)
    {
        final StreamMessages.Sides<BookLevel> all =
            new StreamMessages.Sides<>(List.copyOf(bids.levels.values()), List.copyOf(asks.levels.values()));
        return messages.levels(head, all, all);
    }

    @Override
    byte[] writeChange(final StreamMessages.Head head)
    {
        return messages.levels(head, LevelsTopic.levels(market, BookText.CHECKED_LEVELS), changes);
    }
}
