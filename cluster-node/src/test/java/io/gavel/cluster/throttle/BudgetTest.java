package io.gavel.cluster.throttle;

import io.gavel.engine.session.MessageGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.concurrent.TimeUnit;

import static io.gavel.engine.session.MessageGroup.CANCELS;
import static io.gavel.engine.session.MessageGroup.ORDERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BudgetTest
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Budget budget = new Budget(1, 0);
    private long nowNs;

    @ParameterizedTest
    @CsvSource({ "AMPLE, 100", "NEARLY_FULL, 10", "RESERVE, 0" })
    void shouldLetAFloodHaveItsBurstAndThenOnlyItsRate(final DiskRoom room, final int perSecond)
    {
        assertEquals(10_000, flood(ORDERS, 10_000, 0, room));
        assertTrue(budget.isThrottled());

        assertEquals(60 * perSecond, flood(ORDERS, 600_000, SECOND_NS / 10_000, room), perSecond);
    }

    @ParameterizedTest
    @EnumSource(names = { "CANCELS", "EXITS", "KILLS", "QUERIES", "RESUMES" })
    void shouldLeaveAWayToCancelInTheReserve(final MessageGroup group)
    {
        flood(group, 10_000, 0, DiskRoom.RESERVE);

        assertEquals(60, flood(group, 60_000, SECOND_NS / 1_000, DiskRoom.RESERVE), 1);
    }

    @Test
    void shouldLeaveCancelsAloneInAFloodOfOrders()
    {
        flood(ORDERS, 50_000, 0, DiskRoom.AMPLE);

        assertEquals(9_999, flood(CANCELS, 9_999, 0, DiskRoom.AMPLE));
    }

    @Test
    void shouldNeverThrottleSomebodyWithOneUsefulCommandInThree()
    {
        for (int i = 0; i < 1_000_000; i++)
        {
            budget.spend(ORDERS);
            budget.spend(ORDERS);
            budget.add(Budget.EARNED);
            assertFalse(budget.isThrottled());
        }
    }

    @Test
    void shouldEndTheThrottleOnceWhatWasOnItsWayIsPaidFor()
    {
        for (int i = 0; i < Budget.BURST + 1_000; i++)
        {
            budget.spend(ORDERS);
        }

        budget.refill(10 * SECOND_NS, DiskRoom.AMPLE);
        assertTrue(budget.isThrottled());
        budget.refill(11 * SECOND_NS, DiskRoom.AMPLE);
        assertFalse(budget.isThrottled());
    }

    /** Gives how many of the messages were admitted. */
    private int flood(final MessageGroup group, final int count, final long gapNs, final DiskRoom room)
    {
        int admitted = 0;
        for (int i = 0; i < count; i++, nowNs += gapNs)
        {
            if (budget.admits(group, nowNs, room))
            {
                admitted++;
                budget.refill(nowNs, room);
                budget.spend(group);
            }
        }

        return admitted;
    }
}
