package io.gavel.benchmarks.alerts;

import io.gavel.ops.cli.Output;
import org.junit.jupiter.api.Test;

import java.util.BitSet;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class HandOverTest
{
    @Test
    void shouldCountWhatIsLostTwiceOrWrong()
    {
        final HandOver handOver = new HandOver();
        final BitSet met = new BitSet();
        met.set(1, 5);
        for (final int alertId : new int[]{1, 2, 2, 7})
        {
            handOver.onTrigger(Output.object().put("alertId", alertId).put("timeNs", System.nanoTime()), true);
        }
        handOver.onTrigger(Output.object().put("alertId", 3).put("timeNs", System.nanoTime()), false);

        final HandOver.Count count = handOver.count(met, 1_000);

        assertEquals(List.of(1L, 1L, 2L), List.of((long)count.lost(), count.twice(), count.wrong()));
        assertEquals(0.005, count.perSecond());
        assertFalse(count.isRight());
    }
}
