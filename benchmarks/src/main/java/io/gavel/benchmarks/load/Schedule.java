package io.gavel.benchmarks.load;

/**
 * When the messages of an open loop are due: evenly, from now on.
 *
 * @param startNs of {@link System#nanoTime()}.
 */
public record Schedule(long messages, double intervalNs, long startNs)
{
    public Schedule(final long messages, final double perSecond)
    {
        this(messages, 1e9 / perSecond, System.nanoTime());
    }

    /** Of a message, counted from 0. */
    public long dueNs(final long message)
    {
        return startNs + (long)(message * intervalNs);
    }

    /** How many messages are due by a time. */
    public long dueBy(final long nowNs)
    {
        return Math.min(messages, 1 + (long)((nowNs - startNs) / intervalNs));
    }
}
