package io.gavel.engine.row;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MarkedRowsTest
{
    @Test
    void shouldFindWhatASortedSetFinds()
    {
        final Random random = new Random(1);
        final MarkedRows marked = new MarkedRows();
        final TreeSet<Integer> model = new TreeSet<>(List.of(MarkedRows.END));
        for (int i = 0; i < 10_000; i++)
        {
            final int row = random.nextInt(1 << random.nextInt(28));
            final int next = marked.next(row);
            assertEquals(model.ceiling(row), next);
            if (MarkedRows.END == next || random.nextBoolean())
            {
                marked.set(row, true);
                model.add(row);
            }
            else
            {
                marked.set(next, false);
                model.remove(next);
            }
        }
        assertEquals(MarkedRows.END, marked.next(MarkedRows.END));
    }
}
