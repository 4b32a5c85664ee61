package io.gavel.engine.timer;

/**
 * The timers that the state machine has asked for: one of each kind counts, for the earliest moment that is wanted.
 * Each has an id of its own, never moved and never used again: one that is overtaken is cancelled, and passed over
 * where it comes all the same.
 */
public final class Timers
{
    /** Kinds, by whose work goes on, or ends, at the time; all are below COUNT, a power of two. */
    public static final int MASS_CANCELS = 1;
    public static final int EXPIRY = 2;
    public static final int CALENDAR = 3;
    public static final int PHASES = 4;
    public static final int CONNECTIONS = 5;
    public static final int GROUP_STEPS = 6;
    public static final int INDICATIVES = 7;
    public static final int CORPORATE_ACTION = 8;
    /** Ends a pass, which keeps the id itself: a logon must not change the business hash. */
    public static final int PASS = 14;
    /** Only leaves an entry in the log. It is not kept here, as it would change the business hash. */
    public static final int PULSE = 15;
    public static final int COUNT = 16;

    /** Time between two slices of the same work. */
    public static final long SLICE_PAUSE_NS = 1_000_000;

    private static final int KIND_BITS = 4;

    // Log time; 0 where none is asked for.
    private final long[] deadlinesNs = new long[COUNT];
    private final long[] ids = new long[COUNT];
    private long sequence;

    /** Asks for a timer, unless an earlier one of its kind is asked for already. */
    public void want(final int kind, final long deadlineNs, final TimerListener output)
    {
        if (0 == deadlinesNs[kind] || deadlineNs < deadlinesNs[kind])
        {
            if (0 != deadlinesNs[kind])
            {
                output.onTimerUnwanted(ids[kind]);
            }
            deadlinesNs[kind] = deadlineNs;
            ids[kind] = ++sequence << KIND_BITS | kind;
            output.onTimerWanted(ids[kind], deadlineNs);
        }
    }

    /** A timer is due: gives its kind, which is to be asked for anew, or 0 where it is no longer asked for. */
    public int fired(final long timerId)
    {
        final int kind = (int)timerId & COUNT - 1;
        if (0 == deadlinesNs[kind] || timerId != ids[kind])
        {
            return PASS == kind ? PASS : 0;
        }
        deadlinesNs[kind] = 0;
        return kind;
    }

    /** The last kind that a snapshot has a row for. That of corporate actions has one from its first use on. */
    public int lastKind()
    {
        return 0 == ids[CORPORATE_ACTION] ? INDICATIVES : CORPORATE_ACTION;
    }

    /** When a timer is due: log time, 0 where none is asked for. */
    public long deadlineNs(final int kind)
    {
        return deadlinesNs[kind];
    }

    public long id(final int kind)
    {
        return ids[kind];
    }

    public long sequence()
    {
        return sequence;
    }

    /** Puts the count back as a snapshot has it. */
    public void restoreSequence(final long count)
    {
        sequence = count;
    }

    /** Puts a timer back as a snapshot has it; the cluster has it in its own part of the snapshot. */
    public void restore(final int kind, final long timerId, final long deadlineNs)
    {
        ids[kind] = timerId;
        deadlinesNs[kind] = deadlineNs;
    }
}
