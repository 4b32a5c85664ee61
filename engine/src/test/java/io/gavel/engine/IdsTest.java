package io.gavel.engine;

import io.gavel.engine.id.Ids;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.rule.Limits;
import org.junit.jupiter.api.Test;

import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class IdsTest
{
    @Test
    void shouldAgreeWithASortedSetOverAllRestores()
    {
        final Random random = new Random(1);
        final Ids ids = new Ids(1);
        final TreeSet<Long> given = new TreeSet<>();
        for (long restores = 1; restores <= Lineage.RESTORES_MAX; restores++)
        {
            final long firstId = restores * Ids.BLOCK + restores * 4_000_000;
            ids.skipTo(ids.nextIn(firstId));
            assertEquals(firstId, ids.unusedSkip());
            for (int left = random.nextInt(4); left > 0; left--)
            {
                final int id = ids.add();
                assertTrue(given.add((long)id));
                assertEquals(given.size(), ids.index(id));
                assertEquals(id + 1, ids.nextIn(firstId));
            }
        }

        assertArrayEquals(given.stream().mapToInt(Long::intValue).toArray(), ids.all());
        for (final long id : given)
        {
            for (final long near : new long[]{id - 1, id, id + 1, -id, id + (1L << 32), ids.index((int)id)})
            {
                assertEquals(given.contains(near), ids.has(near));
                assertEquals(given.headSet(near, true).size(), ids.countUpTo(near));
            }
        }
    }

    @Test
    void shouldLeaveOutTheWholeBlockOfARunThatAShardBroughtBack()
    {
        final Ids ids = new Ids(0);
        ids.add();
        ids.skipTo(2 * Ids.BLOCK + 10);
        ids.add();

        assertEquals(3 * Ids.BLOCK + 20, ids.nextIn(Ids.BLOCK + 20));
    }

    @Test
    void shouldNeitherGoBackNorOverflow()
    {
        final Ids ids = new Ids(1);
        ids.add();

        assertFalse(ids.canSkipTo(1) || ids.canSkipTo(3) || ids.canSkipTo(Integer.MAX_VALUE));
        assertEquals(2, ids.nextIn(Integer.MAX_VALUE));
    }

    @Test
    void shouldHaveABlockThatNoTableOutgrows()
    {
        assertTrue(Ids.BLOCK >= Math.max(Limits.ACCOUNTS_MAX, Math.max(Limits.PARTICIPANTS_MAX, Limits.ASSETS_MAX)));
    }

    @Test
    void shouldSkipAllIdsThatATableOfTenMillionMayHaveLost()
    {
        final Ids ids = new Ids(1);
        IntStream.range(0, 10_000_000).forEach((i) -> ids.add());

        for (long restores = 1; restores <= 62; restores++)
        {
            final long firstId = restores * Ids.BLOCK + restores;
            final int id = ids.nextIn(firstId, true);
            assertTrue(id > ids.next() - 10_000_000 + (1 << 25) - 2);
            ids.skipTo(id);
            assertEquals(ids.add() + 1, ids.nextIn(firstId, true));
        }
        assertTrue(ids.canSkipTo(ids.nextIn(254L * Ids.BLOCK + 254, true)));
    }
}
