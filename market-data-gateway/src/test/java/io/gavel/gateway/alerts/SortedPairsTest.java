package io.gavel.gateway.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.agrona.collections.LongArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SortedPairsTest
{
    private static final int SEEDS = 20;
    private static final int STEPS = 20_000;

    private record Pair(long key, long id) implements Comparable<Pair>
    {
        @Override
        public int compareTo(final Pair other)
        {
            return key != other.key ? Long.compare(key, other.key) : Long.compare(id, other.id);
        }
    }

    @Test
    void shouldBeATreeSetOfPairs()
    {
        compareWithATreeSet(2);
    }

    @Test
    @Tag("long")
    void shouldBeATreeSetOfPairsAtLength()
    {
        compareWithATreeSet(SEEDS);
    }

    private void compareWithATreeSet(final int seeds)
    {
        for (int seed = 0; seed < seeds; seed++)
        {
            final Random random = new Random(seed);
            // Few keys have long queues of ids, many keys short ones.
            final int keys = 1 << random.nextInt(12);
            final SortedPairs pairs = new SortedPairs();
            final TreeSet<Pair> tree = new TreeSet<>();
            for (int step = 0; step < STEPS; step++)
            {
                final String at = "seed " + seed + ", step " + step;
                final long key = random.nextInt(keys);
                final long id = random.nextInt(2_000);
                final int choice = random.nextInt(1_000);
                if (choice < 700)
                {
                    assertEquals(tree.add(new Pair(key, id)), pairs.add(key, id), at);
                }
                else if (choice < 980)
                {
                    assertEquals(tree.remove(new Pair(key, id)), pairs.remove(key, id), at);
                }
                else if (choice < 990)
                {
                    final long toKey = key + random.nextInt(1 + keys / 8);
                    final int max = 1 + random.nextInt(1_000);
                    final List<Pair> taken = tree
                        .subSet(new Pair(key, Long.MIN_VALUE), new Pair(toKey + 1, Long.MIN_VALUE)).stream()
                        .limit(max).toList();
                    final LongArrayList ids = new LongArrayList();
                    pairs.take(key, toKey, max, ids);
                    assertEquals(taken.stream().map(Pair::id).toList(), new ArrayList<>(ids), at);
                    taken.forEach(tree::remove);
                }
                else
                {
                    final LongArrayList ids = new LongArrayList();
                    pairs.ids(key, id, 10, ids);
                    assertEquals(tree.subSet(new Pair(key, Long.MIN_VALUE), new Pair(key + 1, Long.MIN_VALUE)).size(),
                        pairs.size(key), at);
                    assertEquals(tree.subSet(new Pair(key, id + 1), new Pair(key + 1, Long.MIN_VALUE)).stream()
                        .limit(10).map(Pair::id).toList(), new ArrayList<>(ids), at);
                }
                assertEquals(tree.size(), pairs.size(), at);
            }
        }
    }
}
