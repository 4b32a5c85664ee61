package io.gavel.cluster.metrics;

import io.gavel.engine.Venue;

import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/** The largest figure among a table's rows, as of the last whole round. Each call looks at a few more rows. */
final class Largest implements ToLongFunction<Venue>
{
    private static final int ROWS_PER_LOOK = 64;

    private final ToIntFunction<Venue> count;
    private final Figure figure;
    private int nextRow;
    private long leading;
    private long largest;

    interface Figure
    {
        long of(Venue venue, int row);
    }

    Largest(final ToIntFunction<Venue> count, final Figure figure)
    {
        this.count = count;
        this.figure = figure;
    }

    @Override
    public long applyAsLong(final Venue venue)
    {
        final int rows = count.applyAsInt(venue);
        for (final int end = Math.min(rows, nextRow + ROWS_PER_LOOK); nextRow < end; nextRow++)
        {
            leading = Math.max(leading, figure.of(venue, nextRow));
        }
        if (nextRow >= rows)
        {
            largest = leading;
            leading = 0;
            nextRow = 0;
        }

        return Math.max(largest, leading);
    }
}
