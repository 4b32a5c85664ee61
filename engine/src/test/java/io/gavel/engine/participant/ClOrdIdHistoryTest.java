package io.gavel.engine.participant;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Random;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import org.agrona.collections.LongArrayList;
import org.junit.jupiter.api.Test;

class ClOrdIdHistoryTest
{
    private final ClOrdIdHistory history = new ClOrdIdHistory();

    @Test
    void shouldKnowWhatWasUsedTodayInTheOrderOfUse()
    {
        final long seed = Long.getLong("engine.seed", 20_200_130);
        final Random random = new Random(seed);
        final long[] hashes = random.longs(50_000).distinct().toArray();
        for (int day = 0; day < 3; day++)
        {
            for (int i = 0; i < hashes.length; i++)
            {
                assertFalse(history.contains(hashes[i]), "seed " + seed);
                history.add(hashes[i]);
                assertTrue(history.contains(hashes[i]) && history.contains(hashes[random.nextInt(i + 1)]));
            }
            assertEquals(hashes.length, history.count());
            final LongArrayList told = new LongArrayList();
            history.forEach(told::addLong);
            assertArrayEquals(hashes, told.toLongArray(), "seed " + seed);
            for (int i = 0; i < hashes.length; i++)
            {
                assertTrue(history.contains(hashes[i]), "seed " + seed);
                assertFalse(history.contains(hashes[i] ^ 1L << 40), "half of a hash is no hash");
            }
            history.beginDay();
            assertEquals(0, history.count());
            assertFalse(Arrays.stream(hashes).anyMatch(history::contains));
        }
    }

    @Test
    void shouldTakeNoMoreThanItsBoundUntilTheNextDay()
    {
        for (long hash = 0; hash < Limits.CL_ORD_IDS_PER_DAY_MAX; hash++)
        {
            assertFalse(history.isFull());
            history.add(hash);
        }
        assertTrue(history.isFull());
        assertThrows(InvariantViolation.class, () -> history.add(-1));
        assertTrue(history.contains(0) && history.contains(Limits.CL_ORD_IDS_PER_DAY_MAX - 1));
        history.beginDay();
        assertFalse(history.isFull());
        history.add(-1);
        assertTrue(history.contains(-1));
        assertFalse(history.contains(0));
    }
}
