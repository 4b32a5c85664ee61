package io.gavel.engine.fee;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FeeScheduleTest
{
    @Test
    void shouldFindTheMostThatAnAmountPaysForWithItsFee()
    {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 100_000; i++)
        {
            final long amountMinor = i < 1_000 ? i : random.nextLong((1L << 62) + 1) >>> random.nextInt(62);
            final int rate = 0 == i % 5 ? 0 : random.nextInt(FeeSchedule.RATE_MAX + 1);
            final long notionalMinor = FeeSchedule.notionalWithin(amountMinor, rate);
            assertTrue(notionalMinor + FeeSchedule.feeMinor(notionalMinor, rate) <= amountMinor &&
                notionalMinor + 1 + FeeSchedule.feeMinor(notionalMinor + 1, rate) > amountMinor,
                () -> notionalMinor + " of " + amountMinor + " at " + rate);
        }
    }
}
