package io.gavel.benchmarks.engine;

import java.util.Arrays;
import org.agrona.collections.IntArrayList;

/** The numbers of the orders that are open, of which any can be drawn. */
final class OpenOrderList
{
    private final IntArrayList numbers = new IntArrayList();
    // By number: where it is above.
    private int[] places = new int[1_024];

    void add(final int number)
    {
        if (number >= places.length)
        {
            places = Arrays.copyOf(places, Math.max(number + 1, 2 * places.length));
        }
        places[number] = numbers.size();
        numbers.addInt(number);
    }

    void remove(final int number)
    {
        places[numbers.getInt(numbers.size() - 1)] = places[number];
        numbers.fastUnorderedRemove(places[number]);
    }

    int size()
    {
        return numbers.size();
    }

    int get(final int index)
    {
        return numbers.getInt(index);
    }
}
