package io.gavel.priority;

/** Who waits for a thread. That decides how soon it gets a core. */
enum ThreadClass
{
    /** Every order waits for it. */
    ORDER_PATH(11, 0),

    /** On the order path too, but behind the others: a snapshot's pause must not hold up the heartbeats. */
    ENGINE(10, 0),

    /** A client gateway's garbage collector. All of the gateway stands still until that is done. */
    COLLECTOR(0, 5),

    /** A client gateway's thread, which REST and FIX orders pass. */
    ORDER_ENTRY(0, 5),

    /** A client waits for it. */
    CLIENT(0, 5),

    /** Nobody waits for it at once. */
    BACKGROUND(0, 10);

    /** Higher than that of any class. */
    static final int GUARD_PRIORITY = 12;

    private static final int COLLECTOR_RAISED_NICE = -20;
    private static final int ORDER_ENTRY_RAISED_NICE = -5;

    private final int realTimePriority;
    private final int nice;

    ThreadClass(final int realTimePriority, final int nice)
    {
        this.realTimePriority = realTimePriority;
        this.nice = nice;
    }

    boolean isOnOrderPath()
    {
        return realTimePriority > 0;
    }

    int realTimePriority()
    {
        return realTimePriority;
    }

    /**
     * What is added to the nice value with which the process began. Adding to it needs no right. With the right, nodes
     * usually have real-time priority, so order entry can go before all ordinary threads.
     */
    int nice(final Priorities priorities)
    {
        if (Priorities.REAL_TIME != priorities)
        {
            return nice;
        }
        return switch (this)
        {
            case COLLECTOR -> COLLECTOR_RAISED_NICE;
            case ORDER_ENTRY -> ORDER_ENTRY_RAISED_NICE;
            default -> nice;
        };
    }
}
