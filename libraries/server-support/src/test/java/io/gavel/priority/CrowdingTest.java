package io.gavel.priority;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CrowdingTest
{
    private final Crowding crowding = new Crowding();
    private double orderPathShare = Crowding.LARGE_SHARE;
    private long busyTicks;
    private long idleTicks;
    private long diskTicks;

    @Test
    void shouldRiseStepByStepWhileTheCoresAreFullAndFallAsFastAfterAnyTime()
    {
        assertEquals(1.0 / Crowding.STEPS, levelAfter(39, 1, 0));
        for (int period = 0; period < 1_000; period++)
        {
            levelAfter(40, 0, 0);
        }
        assertEquals(1, crowding.level());

        for (int step = Crowding.STEPS - 1; step >= 0; step--)
        {
            assertEquals((double)step / Crowding.STEPS, levelAfter(38, 2, 0));
        }
        assertEquals(0, levelAfter(0, 40, 0));
    }

    @Test
    void shouldFallOnAMachineThatOtherThreadsFill()
    {
        assertEquals(1.0 / Crowding.STEPS, levelAfter(40, 0, 0));
        orderPathShare = Crowding.LARGE_SHARE - 0.01;

        assertEquals(0, levelAfter(40, 0, 0));
        assertEquals(0, levelAfter(40, 0, 0));
    }

    @Test
    void shouldCountAWaitForTheDiskAsIdle()
    {
        assertEquals(0, levelAfter(30, 0, 10));
    }

    @Test
    void shouldStayAtZeroWhereTheKernelCountsNothing()
    {
        assertEquals(0, levelAfter(0, 0, 0));
    }

    private double levelAfter(final int busy, final int idle, final int disk)
    {
        busyTicks += busy;
        idleTicks += idle;
        diskTicks += disk;
        crowding.onPeriod(
            "cpu  " + busyTicks + " 0 0 " + idleTicks + " " + diskTicks + " 0 0 0 " + busyTicks + " 0", orderPathShare);
        return crowding.level();
    }
}
