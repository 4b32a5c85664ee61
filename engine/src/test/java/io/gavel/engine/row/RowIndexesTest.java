package io.gavel.engine.row;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RowIndexesTest
{
    @Test
    void shouldKeepNoLeafForEachRowThatOutlivesItsNeighbours() throws Exception
    {
        final SortedRows sorted = new SortedRows();
        IntStream.range(0, 20_000).forEach((row) -> sorted.add(row, (each) -> each < row));
        IntStream.range(0, 20_000).filter((row) -> 0 != row % 500)
            .forEach((row) -> sorted.remove((each) -> each < row));

        final List<Integer> left = new ArrayList<>();
        sorted.walk((each) -> false, left::add);
        assertEquals(IntStream.range(0, 40).mapToObj((i) -> 500 * i).toList(), left);
        final Field leaves = SortedRows.class.getDeclaredField("leaves");
        leaves.setAccessible(true);
        assertEquals(1, ((List<?>)leaves.get(sorted)).size());
    }

    @Test
    void shouldAgreeWithASortedSetWhileRowsComeAndGo()
    {
        final Random random = new Random(1);
        final TreeSet<Integer> model = new TreeSet<>();
        final SortedRows sorted = new SortedRows();
        final HashIndex hashed = new HashIndex();
        for (int step = 0; step < 20_000 || !model.isEmpty(); step++)
        {
            final int row = step < 20_000 ? random.nextInt(9_000) : model.first();
            if (model.remove(row))
            {
                sorted.remove((each) -> each < row);
                hashed.remove(row);
            }
            else
            {
                model.add(row);
                sorted.add(row, (each) -> each < row);
                hashed.add(row, row / 3);
            }
            final TreeSet<Integer> alike = new TreeSet<>();
            for (int each = hashed.first(row / 3); HashIndex.NIL != each; each = hashed.next(each))
            {
                alike.add(each);
            }
            assertEquals(model.subSet(row / 3 * 3, row / 3 * 3 + 3), alike);
            final List<Integer> next = new ArrayList<>();
            sorted.walk((each) -> each < row, (each) -> each < row + 9 && next.add(each));
            assertEquals(List.copyOf(model.subSet(row, row + 9)), next);
        }
    }
}
