package io.gavel.engine.participant;

/** A time after which the orders of a connection, or of a trader, are cancelled. */
public final class ConnectionTimer
{
    /** How long it runs: 0 where it is not used. */
    public long durationNs;

    /** When it is over: log time, 0 where it does not run. */
    public long deadlineNs;

    /** Its place among those that run. */
    public int position;
}
