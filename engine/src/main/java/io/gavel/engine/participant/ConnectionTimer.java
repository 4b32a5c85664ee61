package io.gavel.engine.participant;

/** A time after which the orders of a connection, or of a trader, are cancelled. */
public final class ConnectionTimer
{
    /** As a duration on a further shard: a client has turned it off, which no copy from shard 0 may undo. */
    public static final long CLEARED = -1;

    /** How long it runs: at most 0 where it is not used. */
    public long durationNs;

    /** When it is over: log time, 0 where it does not run. */
    public long deadlineNs;

    /** Its place among those that run. */
    public int position;
}
