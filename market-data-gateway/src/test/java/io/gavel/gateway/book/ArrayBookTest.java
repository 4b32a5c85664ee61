package io.gavel.gateway.book;

import io.gavel.schema.Side;
import io.gavel.venue.Listing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ArrayBookTest
{
    private static final long SEED = Long.getLong("seed", 32);

    private final Listing listing = new OutsideMarkets().list("EAST", "AAPL", 2, 0).instrument();
    private final ArrayBook actual = new ArrayBook(listing);
    private final OrderBook expected = new OrderBook(listing);

    @Test
    void shouldShowAndTellWhatABookOfOrdersDoes()
    {
        compareWithABookOfOrders(2_000);
    }

    @Test
    @Tag("long")
    void shouldShowAndTellWhatABookOfOrdersDoesAtLength()
    {
        compareWithABookOfOrders(10_000);
    }

    private void compareWithABookOfOrders(final int steps)
    {
        final List<String> told = new ArrayList<>();
        final List<String> toldExpected = new ArrayList<>();
        actual.follow((side, order) -> told.add(side + " " + order));
        expected.follow((side, order) -> toldExpected.add(side + " " + order));
        final SplittableRandom random = new SplittableRandom(SEED);
        for (int step = 0; step < steps; step++)
        {
            final int orderId = random.nextInt(300);
            final Side side = 0 == orderId % 2 ? Side.BUY : Side.SELL;
            final long priceTicks = 1 + random.nextInt(40);
            if (0 == random.nextInt(500))
            {
                truncate(side, random.nextInt(20));
            }
            move(orderId, side, priceTicks, random.nextInt(5));

            final String where = "seed " + SEED + ", step " + step;
            assertEquals(expected.orders(side), actual.orders(side), where);
            assertEquals(expected.levels(side, 7), actual.levels(side, 7), where);
            assertEquals(expected.level(side, priceTicks), actual.level(side, priceTicks), where);
            assertEquals(expected.bestLevel(side), actual.bestLevel(side), where);
            assertEquals(expected.orderCount(), actual.orderCount(), where);
        }
        assertEquals(toldExpected, told);
    }

    private void truncate(final Side side, final int orders)
    {
        final List<BookOrder> all = expected.orders(side);
        for (int i = all.size() - 1; i >= orders; i--)
        {
            expected.delete(all.get(i).orderId());
        }
        actual.truncate(side, orders);
    }

    // A book of orders can't raise a quantity in place, so that is not tried.
    private void move(final long orderId, final Side side, final long priceTicks, final long lots)
    {
        final BookOrder known =
            expected.orders(side).stream().filter(order -> order.orderId() == orderId).findAny().orElse(null);
        if (null != known && known.priceTicks() == priceTicks)
        {
            if (lots < known.lots())
            {
                expected.reduce(orderId, known.lots() - lots, lots);
            }
            actual.move(orderId, side, priceTicks, Math.min(lots, known.lots()), null);
            return;
        }
        if (null != known)
        {
            expected.delete(orderId);
        }
        if (lots > 0)
        {
            expected.add(orderId, side, priceTicks, lots);
        }
        actual.move(orderId, side, priceTicks, lots, null);
    }
}
