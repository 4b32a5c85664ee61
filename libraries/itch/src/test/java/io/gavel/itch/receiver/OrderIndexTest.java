package io.gavel.itch.receiver;

import io.gavel.itch.receiver.BookSide.Order;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

class OrderIndexTest
{
    @ParameterizedTest
    @ValueSource(longs = { 1, 4, 1L << 20, -1L << 48 })
    void shouldFindWhatAMapFinds(final long stride)
    {
        final SplittableRandom random = new SplittableRandom(stride);
        final Map<Long, Order> expected = new HashMap<>();
        final OrderIndex index = new OrderIndex();
        for (int step = 0; step < 100_000; step++)
        {
            final long reference = stride * random.nextInt(10_000);
            assertSame(expected.get(reference), index.find(reference));
            assertEquals(expected.containsKey(reference), index.has(reference));
            if (expected.containsKey(reference))
            {
                index.remove(expected.remove(reference));
            }
            else
            {
                expected.put(reference, index.add(reference, 1));
            }
        }
        assertEquals(expected.size(), index.size());
    }
}
