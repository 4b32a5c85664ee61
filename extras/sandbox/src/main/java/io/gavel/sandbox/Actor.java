package io.gavel.sandbox;

/** Acts on the venue's time. It runs on the thread that moves the clock, and may wait for its clients' answers. */
@FunctionalInterface
public interface Actor
{
    /** The time of an actor that wants no further turn. */
    long NEVER = Long.MAX_VALUE;

    /**
     * Takes a turn. Times are nanoseconds since 1970. An actor that throws gets no further turn.
     *
     * @param untilNs where this advance of the clock ends; nowNs while the clock runs by itself.
     * @return the time of its next turn.
     */
    long step(long nowNs, long untilNs);
}
