package io.gavel.engine.fee;

import java.util.Arrays;

/** An amount for each participant, in minor units. Each stays from 0 to 2^58, so that 31 of them add up in a long. */
public final class Volumes
{
    private static final long VOLUME_MAX = 1L << 58;

    private long[] minor = {};

    public long get(final int participantId)
    {
        return participantId < minor.length ? minor[participantId] : 0;
    }

    /** No participant from this id on has a volume. */
    public int end()
    {
        return minor.length;
    }

    public void set(final int participantId, final long volumeMinor)
    {
        if (participantId >= minor.length)
        {
            minor = Arrays.copyOf(minor, Math.max(participantId + 1, 2 * minor.length));
        }
        minor[participantId] = Math.max(0, Math.min(VOLUME_MAX, volumeMinor));
    }

    /** Adds an amount of up to 2^62, or takes it away. */
    void add(final int participantId, final long deltaMinor)
    {
        set(participantId, get(participantId) + deltaMinor);
    }

    void addAll(final Volumes more)
    {
        for (int id = more.end() - 1; id >= 0; id--)
        {
            add(id, more.get(id));
        }
    }
}
