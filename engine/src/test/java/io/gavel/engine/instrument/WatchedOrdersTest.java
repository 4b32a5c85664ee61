package io.gavel.engine.instrument;

import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.id.Ids;
import io.gavel.engine.order.Orders;
import io.gavel.engine.rule.Limits;
import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WatchedOrdersTest
{
    private final Ids participants = new Ids(0);
    private final Orders orders = new Orders(participants);
    private final WatchedOrders watched = new WatchedOrders(orders);

    private void add(final int slot, final long entrySeq)
    {
        add(slot, 0, entrySeq, true, 100, 0);
    }

    private void add(
        final int slot, final int owner, final long entrySeq, final boolean isBuy, final long stop, final long trail)
    {
        orders.begin(slot, new ClOrdId(), owner, 0, 1, isBuy ? 0 : 1, entrySeq);
        orders.instruct(slot, 0, stop, trail, 0, 0, 0, 0);
        watched.add(slot);
    }

    private List<Integer> slots()
    {
        return IntStream.of(watched.slotsByEntry()).boxed().toList();
    }

    private long stop(final int slot)
    {
        watched.refresh(slot);
        return orders.stopTicks(slot);
    }

    @Test
    void shouldKeepTheOrderOfEntryWhateverComesBack()
    {
        for (int slot = 1; slot <= 20; slot++)
        {
            add(slot, slot);
        }
        for (int slot = 4; slot <= 20; slot++)
        {
            watched.remove(slot);
        }
        watched.remove(2);
        watched.remove(2);
        assertEquals(List.of(1, 3), slots());
        add(9, 9);
        add(2, 2);
        assertEquals(List.of(1, 2, 3, 9), slots());
    }

    @Test
    void shouldHaveRoomForSoManyOfAllAndOfOne()
    {
        for (int i = 0; i < Limits.WATCHED_PER_PARTICIPANT_MAX; i++)
        {
            assertTrue(watched.hasRoomFor(7));
            add(i, 7, i, true, 100, 0);
        }
        assertFalse(watched.hasRoomFor(7));
        for (int i = watched.count(); i < Limits.WATCHED_MAX; i++)
        {
            assertTrue(watched.hasRoomFor(8));
            add(i, 9, i, false, 100, 0);
        }
        assertFalse(watched.hasRoomFor(8));
    }

    @Test
    void shouldFollowInTheFavourOfTheOrderOnly()
    {
        add(1, 1, 1, false, 90, 5);
        add(2, 1, 2, true, 110, -250);
        watched.follow(100);
        assertEquals(List.of(95L, 103L), List.of(stop(1), stop(2)));
        assertTrue(watched.isAnyReached(95) && !watched.isAnyReached(96));
        assertTrue(watched.isAnyReached(103) && !watched.isAnyReached(102));
        watched.follow(99);
        assertEquals(List.of(95L, 102L), List.of(stop(1), stop(2)));
        watched.follow(101);
        assertEquals(List.of(96L, 102L), List.of(stop(1), stop(2)));
    }

    @Test
    void shouldTriggerWhatALookAtEachOrderWouldWhileItGrowsAndShrinks()
    {
        final SplittableRandom random = new SplittableRandom(Long.getLong("watched.seed", 1));
        // By slot, 0 for none. Even slots buy.
        final long[] stops = new long[6_000];
        long price = 100_000;
        int most = 0;
        for (int step = 0; step < 120_000; step++)
        {
            final int slot = random.nextInt(stops.length);
            final boolean isGrowing = 0 == step / 30_000 % 2;
            if (0 == step % 50)
            {
                price += random.nextInt(-100, 101);
                trade(stops, price);
            }
            else if (0 == stops[slot] && isGrowing)
            {
                final long[] trails = {0, random.nextInt(1, 5_000), -random.nextInt(1, 500)};
                stops[slot] = price + (0 == slot % 2 ? 1 : -1) * random.nextInt(1, 5_000);
                add(slot, 0, step, 0 == slot % 2, stops[slot], trails[random.nextInt(3)]);
            }
            else if (0 != stops[slot] && (!isGrowing || 0 == step % 7))
            {
                watched.remove(slot);
                assertEquals(stops[slot], orders.stopTicks(slot));
                stops[slot] = 0;
            }
            else if (0 != stops[slot] && 1 == step % 7)
            {
                assertEquals(stops[slot], stop(slot));
            }
            most = Math.max(most, watched.count());
        }
        assertTrue(most > 4_096 && watched.count() < 256, most + " at most, and now " + watched.count());
    }

    private void trade(final long[] stops, final long price)
    {
        watched.follow(price);
        final Map<Integer, Long> triggered = new HashMap<>();
        while (watched.isAnyReached(price))
        {
            final int slot = watched.pollReached(price);
            triggered.put(slot, orders.stopTicks(slot));
        }
        final Map<Integer, Long> expected = new HashMap<>();
        for (int slot = 0; slot < stops.length; slot++)
        {
            final boolean isBuy = 0 == slot % 2;
            if (0 != stops[slot] && (isBuy ? price >= stops[slot] : price <= stops[slot]))
            {
                expected.put(slot, stops[slot]);
                stops[slot] = 0;
            }
            else if (0 != stops[slot] && 0 != orders.trail(slot))
            {
                final long next = WatchedOrders.trailed(isBuy, price, orders.trail(slot));
                stops[slot] = isBuy ? Math.min(next, stops[slot]) : Math.max(next, stops[slot]);
            }
        }
        assertEquals(expected, triggered);
    }
}
