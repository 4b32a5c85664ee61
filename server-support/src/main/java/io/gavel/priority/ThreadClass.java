package io.gavel.priority;

/** Who waits for a thread. That decides how soon it gets a core. */
enum ThreadClass
{
    /** Every order waits for it. */
    ORDER_PATH(11, 0),

    /** On the order path too, but behind the others: a snapshot's pause must not hold up the heartbeats. */
    ENGINE(10, 0),

    /** A client waits for it. */
    CLIENT(0, 5),

    /** Nobody waits for it at once. */
    BACKGROUND(0, 10);

    /** Higher than that of any class. */
    static final int GUARD_PRIORITY = 12;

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
     * What is added to the nice value with which the process began. That needs no right. Where the order path can go
     * first, a client's thread keeps its place, as it would only fall behind other programs.
     */
    int nice(final Priorities priorities)
    {
        return CLIENT == this && Priorities.REAL_TIME == priorities ? 0 : nice;
    }
}
