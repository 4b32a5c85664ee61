package io.gavel.cluster.throttle;

import java.util.concurrent.TimeUnit;

/** How much room a node's disk has, and so how much of it a flood may take. */
public enum DiskRoom
{
    AMPLE(100, 100),
    /** The venue refuses new orders. */
    NEARLY_FULL(10, 1_000),
    /** What is left is for cancels and for staff. */
    RESERVE(0, 3_000);

    /** Useless messages that a participant may send in each group, once he has used his burst up. */
    final int messagesPerSecond;
    /** The shortest time between two entries of the log that stand for a session's throttled commands. */
    final long holdNs;

    DiskRoom(final int messagesPerSecond, final long holdMs)
    {
        this.messagesPerSecond = messagesPerSecond;
        holdNs = TimeUnit.MILLISECONDS.toNanos(holdMs);
    }
}
