package io.gavel.engine;

import io.gavel.engine.book.OrderPool;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.RejectReason;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static io.gavel.engine.SmallVenue.OPERATOR;
import static io.gavel.schema.RejectReason.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The ids of epochs that know nothing of each other. */
class LineageTest
{
    private static final int BEHAVIOUR = 13;
    private static final long SECOND_NS = 1_000_000_000;
    private static final int ORDERS = 1_280;

    private final SmallVenue small = new SmallVenue(Behaviour.EIGHTH);
    private final Set<Long> given = new HashSet<>();
    private final Exchange backup = new Exchange(small, BEHAVIOUR);
    private long nowNs = SECOND_NS;

    LineageTest()
    {
        small.exchange = backup;
        pass(0);
        small.connect(OPERATOR);
        small.send(OPERATOR, small.encoder.addAsset(small.seq(OPERATOR), "USD", 4));
        small.addInstrument();
    }

    @Test
    void shouldShareNoOrderIdAmongRestoresOfOneBackupWithinThreeWeeks()
    {
        final Random random = new Random(1);
        while (nowNs < TimeUnit.DAYS.toNanos(21))
        {
            restore(backup, 0);
            useOrderIds();
            pass(random.nextInt(3));
            useOrderIds();
            pass(random.nextInt(3) > 0 ? 0 : random.nextInt(100_000));
        }
    }

    @Test
    void shouldShareNoOrderIdWhicheverCopyOfThePeriodIsRestored()
    {
        final Random random = new Random(2);
        final List<Exchange> copies = new ArrayList<>(List.of(backup));
        for (int i = 0; i < 70; i++)
        {
            restore(copies.get(random.nextInt(copies.size())), 0);
            useOrderIds();
            copies.add(copy(small.exchange));
            useOrderIds();
        }
    }

    @Test
    void shouldRetireFewSlotsAndFreeThemAtTheNextRestore()
    {
        restore(backup, 0);
        for (int second = 0; second < 100; second++)
        {
            useOrderIds();
            pass(1);
        }
        final int retired = small.venue().pool().retiredCount();
        assertTrue(retired > 0 && retired <= 62, "expected 10 * (1 + 1 + 1/2 + ... + 1/99), actual=" + retired);
        small.exchange = copy(small.exchange);
        small.venue().capacity().measure(small.venue());
        assertEquals(retired * Table.ORDER_BYTES, small.venue().capacity().liveBytes(Table.ORDERS));

        final int slots = small.venue().pool().slotCount();
        restore(small.exchange, 0);
        useOrderIds();
        assertEquals(slots, small.venue().pool().slotCount());
    }

    @Test
    void shouldShareNoAccountOrInstrumentAmongNumberedRestoresOfOneBackup()
    {
        for (int number = 1; number <= 3; number++)
        {
            restore(backup, number);
            small.exchange = copy(small.exchange);
            for (int i = 0; i < 256; i++)
            {
                assertEquals(NONE, list());
                assertTrue(given.add((long)small.venue().instruments().lastId()));
                assertEquals(NONE, small.send(OPERATOR, small.encoder.addAccount(small.seq(OPERATOR), OPERATOR)));
                assertTrue(given.add(small.venue().accounts().ids().next() - 1L));
            }
        }
    }

    @Test
    void shouldBeginNoEpochForLeadersThatWereRestoredOneByOne()
    {
        restore(backup, 2);
        for (final int number : new int[]{1, 3, 2})
        {
            lead(1, number);
        }

        assertEquals(1, small.venue().lineage().events().restores().size());
        assertEquals(3, small.venue().lineage().restoreNumber());
    }

    @Test
    void shouldSkipAtMostHalfOfTheInstrumentsIdsAndRefuseBeyondTheLast()
    {
        restore(backup, Lineage.RESTORES_MAX);
        assertEquals(NONE, list());
        assertEquals(Limits.INSTRUMENTS_MAX / 2 + 2, small.venue().instruments().lastId());

        small.venue().instruments().ids().skipTo(Limits.INSTRUMENTS_MAX);
        assertEquals(NONE, list());
        assertEquals(RejectReason.TOO_MANY, list());
    }

    private RejectReason list()
    {
        final String symbol = "N" + small.venue().instruments().count();
        return small.send(
            OPERATOR, small.encoder.addInstrument(small.seq(OPERATOR), symbol, 2, 1, CommandEncoder.TICK, 1));
    }

    private void useOrderIds()
    {
        final OrderPool pool = small.venue().pool();
        for (int i = 0; i < ORDERS; i++)
        {
            final int slot = pool.allocate();
            assertTrue(given.add(pool.orderId(slot)), "an order id came again");
            pool.free(slot);
        }
    }

    private void pass(final long seconds)
    {
        nowNs += seconds * SECOND_NS;
        small.exchange.onNewLeadershipTerm(nowNs, BEHAVIOUR, Restores.NONE);
    }

    private void restore(final Exchange from, final int number)
    {
        small.exchange = copy(from);
        lead(small.venue().lineage().events().restores().size() + 1, number);
    }

    private void lead(final int restores, final int number)
    {
        nowNs += SECOND_NS;
        small.exchange.onNewLeadershipTerm(nowNs, BEHAVIOUR, Restores.leftOpen(restores));
        small.notice(new NodeNotice(1L << 30, 1L << 30, false, number));
        small.send(OPERATOR, small.encoder.resume(0, 0));
    }

    private Exchange copy(final Exchange from)
    {
        final Exchange copy = new Exchange(small, BEHAVIOUR);
        from.writeSnapshot(copy::onSnapshotRecord);
        return copy;
    }
}
