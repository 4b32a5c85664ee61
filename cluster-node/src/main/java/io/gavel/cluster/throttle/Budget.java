package io.gavel.cluster.throttle;

import io.gavel.engine.session.MessageGroup;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** How many useless messages one participant may still send, in each group. The service's thread counts them. */
final class Budget
{
    /** What a participant may send at once. */
    static final int BURST = 10_000;

    /** What each useful command adds. */
    static final int EARNED = 2;

    /** A throttled group is free again with this many. */
    static final int FREE_AT = 100;

    private static final int GROUPS = MessageGroup.values().length;
    private static final int STEPS_PER_SECOND = 10;
    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(1) / STEPS_PER_SECOND;

    final int participantId;

    // By group. Below 0 for what was on its way when the throttle began.
    private final int[] balances = new int[GROUPS];
    private long refilledNs;
    private boolean isFull = true;
    // A bit for each group.
    private volatile int throttledGroups;

    // These two are of the consensus module's thread.
    private final int[] passed = new int[GROUPS];
    private long secondEndNs = Long.MIN_VALUE;

    Budget(final int participantId, final long logTimeNs)
    {
        this.participantId = participantId;
        refilledNs = logTimeNs;
        Arrays.fill(balances, BURST);
    }

    boolean isFull()
    {
        return isFull;
    }

    boolean isThrottled()
    {
        return 0 != throttledGroups;
    }

    void spend(final MessageGroup group)
    {
        final int index = group.ordinal();
        isFull = false;
        balances[index] = Math.max(-BURST, balances[index] - 1);
        if (balances[index] <= 0)
        {
            throttledGroups |= 1 << index;
        }
    }

    void refill(final long logTimeNs, final DiskRoom room)
    {
        final long steps = (logTimeNs - refilledNs) / STEP_NS;
        if (steps > 0)
        {
            refilledNs += steps * STEP_NS;
            add(steps * room.messagesPerSecond / STEPS_PER_SECOND);
        }
    }

    void add(final long messages)
    {
        int throttled = throttledGroups;
        isFull = true;
        for (int index = 0; index < GROUPS; index++)
        {
            balances[index] = (int)Math.min(BURST, balances[index] + messages);
            isFull &= BURST == balances[index];
            if (balances[index] >= FREE_AT)
            {
                throttled &= ~(1 << index);
            }
        }
        if (throttled != throttledGroups)
        {
            throttledGroups = throttled;
        }
    }

    /**
     * Whether a message may go into the log. A throttled group still gets its messages for each second, so a program
     * that has been mended works at once. For the consensus module's thread.
     */
    boolean admits(final MessageGroup group, final long nowNs, final DiskRoom room)
    {
        final int index = group.ordinal();
        if (0 == (throttledGroups & 1 << index))
        {
            return true;
        }
        if (nowNs >= secondEndNs)
        {
            secondEndNs = nowNs + TimeUnit.SECONDS.toNanos(1);
            Arrays.fill(passed, 0);
        }
        // To cancel, a client has to connect, and to ask for its orders.
        final int passesMin = MessageGroup.ORDERS == group ? 0 : 1;
        if (passed[index] >= Math.max(passesMin, room.messagesPerSecond))
        {
            return false;
        }
        passed[index]++;

        return true;
    }
}
