package io.gavel.engine.fee;

import io.gavel.engine.row.PagedLongs;

import java.util.Arrays;
import java.util.List;

/** Minor units by the participant's index. Each stays from 0 to 2^58, so that 31 of them add up in a long. */
public final class Volumes
{
    private static final long VOLUME_MAX = 1L << 58;

    // They are added up when one is read. Only volumes of one column may be changed.
    private final PagedLongs[] columns;

    public Volumes()
    {
        this(new PagedLongs());
    }

    private Volumes(final PagedLongs... columns)
    {
        this.columns = columns;
    }

    /** The sums of the days as they are now, to read only. It visits no participant. */
    static Volumes sumOf(final List<TradedVolumes.Day> days)
    {
        final PagedLongs[] frozen = new PagedLongs[days.size()];
        Arrays.setAll(frozen, (i) -> days.get(i).volumes().columns[0].freeze());

        return new Volumes(frozen);
    }

    /** The volumes as they are now, which another thread may read while these change. */
    public Volumes freeze()
    {
        return 1 == columns.length ? new Volumes(columns[0].freeze()) : this;
    }

    public long get(final int index)
    {
        long sum = 0;
        for (final PagedLongs column : columns)
        {
            sum += column.get(index);
        }

        return Math.min(VOLUME_MAX, sum);
    }

    /** No participant from this index on has a volume. */
    public int end()
    {
        int end = 0;
        for (final PagedLongs column : columns)
        {
            end = Math.max(end, column.size());
        }

        return end;
    }

    public void set(final int index, final long volumeMinor)
    {
        if (volumeMinor != columns[0].get(index))
        {
            columns[0].set(index, Math.max(0, Math.min(VOLUME_MAX, volumeMinor)));
        }
    }

    /** Adds an amount of up to 2^62, or takes it away. */
    void add(final int index, final long deltaMinor)
    {
        set(index, get(index) + deltaMinor);
    }

    void addAll(final Volumes more)
    {
        columns[0].addAll(more.columns[0], VOLUME_MAX);
    }
}
