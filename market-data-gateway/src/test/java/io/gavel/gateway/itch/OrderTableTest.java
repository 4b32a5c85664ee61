package io.gavel.gateway.itch;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;

class OrderTableTest
{
    private static final long SEED = Long.getLong("seed", 32);

    @Test
    void shouldFindWhatAMapFindsWhileOrdersComeAndGo()
    {
        final SplittableRandom random = new SplittableRandom(SEED);
        final long[] orderIds = random.longs(2_000).toArray();
        final Map<Long, Long> references = new LinkedHashMap<>();
        final OrderTable table = new OrderTable();
        for (long reference = 1; reference <= 200_000; reference++)
        {
            // The table is small for a long time, so that many runs wrap around its end.
            final long orderId = orderIds[random.nextInt((int)(1 + reference / 101))];
            final int slot = table.find(orderId);
            assertEquals(references.get(orderId), OrderTable.NONE == slot ? null : table.reference(slot));
            if (OrderTable.NONE == slot)
            {
                table.add(orderId, reference, 1, true, 100, 5);
                references.put(orderId, reference);
            }
            else
            {
                table.leave(slot, 0);
                references.remove(orderId);
            }
        }

        final OrderTable copy = table.copy();
        assertEquals(List.copyOf(references.keySet()),
            Arrays.stream(copy.slotsByReference()).mapToObj(copy::orderId).toList());
    }
}
