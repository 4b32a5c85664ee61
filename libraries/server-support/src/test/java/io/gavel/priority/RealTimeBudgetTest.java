package io.gavel.priority;

import org.junit.jupiter.api.Test;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RealTimeBudgetTest
{
    // Of two cores, a period of 200 ms allows 100 ms.
    private final RealTimeBudget budget = new RealTimeBudget(2);

    @Test
    void shouldAllowAQuarterOfTheCoresForEver()
    {
        for (int period = 0; period < 1_000; period++)
        {
            assertFalse(isExceededAfter(100));
        }
    }

    @Test
    void shouldAllowAShortBurstButNoLongOne()
    {
        assertFalse(isExceededAfter(160));
        assertFalse(isExceededAfter(40));
        assertFalse(isExceededAfter(160));
        assertTrue(isExceededAfter(160));
    }

    @Test
    void shouldNotLetThreadsSaveUpWhileTheyAreIdle()
    {
        for (int period = 0; period < 1_000; period++)
        {
            isExceededAfter(0);
        }

        assertTrue(isExceededAfter(200));
    }

    @Test
    void shouldGivePriorityBackSoonAfterALongOverload()
    {
        for (int period = 0; period < 1_000; period++)
        {
            assertTrue(isExceededAfter(400));
        }

        assertTrue(isExceededAfter(50));
        assertFalse(isExceededAfter(50));
    }

    private boolean isExceededAfter(final long runMs)
    {
        budget.onPeriod(MILLISECONDS.toNanos(200), MILLISECONDS.toNanos(runMs));
        return budget.isExceeded();
    }
}
