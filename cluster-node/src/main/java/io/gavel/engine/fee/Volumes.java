package io.gavel.engine.fee;

import java.util.Arrays;

/** Minor units by the participant's index. Each stays from 0 to 2^58, so that 31 of them add up in a long. */
public final class Volumes
{
    private static final long VOLUME_MAX = 1L << 58;

    private long[] minor = {};

    public long get(final int index)
    {
        return index < minor.length ? minor[index] : 0;
    }

    /** No participant from this index on has a volume. */
    public int end()
    {
        return minor.length;
    }

    public void set(final int index, final long volumeMinor)
    {
        if (index >= minor.length)
        {
            minor = Arrays.copyOf(minor, Math.max(index + 1, 2 * minor.length));
        }
        minor[index] = Math.max(0, Math.min(VOLUME_MAX, volumeMinor));
    }

    /** Adds an amount of up to 2^62, or takes it away. */
    void add(final int index, final long deltaMinor)
    {
        set(index, get(index) + deltaMinor);
    }

    void addAll(final Volumes more)
    {
        for (int id = more.end() - 1; id >= 0; id--)
        {
            add(id, more.get(id));
        }
    }
}
