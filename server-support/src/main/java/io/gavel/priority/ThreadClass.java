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
     * What is added to the nice value with which the process began. That needs no right, and keeps the order path ahead
     * while it has no real-time priority.
     */
    int nice()
    {
        return nice;
    }
}
