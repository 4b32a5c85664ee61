package io.gavel.priority;

/** Who waits for a thread. That decides how soon it gets a core. */
enum ThreadClass
{
    /** Every order waits for it. */
    ORDER_PATH(11, 0, 0),

    /** On the order path too, but behind the others: a snapshot's pause must not hold up the heartbeats. */
    ENGINE(10, 0, 0),

    /** A client waits for it. */
    CLIENT(0, -5, 5),

    /** Nobody waits for it at once. */
    BACKGROUND(0, 10, 10);

    /** Higher than that of any class. */
    static final int GUARD_PRIORITY = 12;

    private final int realTimePriority;
    private final int niceWithRight;
    private final int niceWithoutRight;

    ThreadClass(final int realTimePriority, final int niceWithRight, final int niceWithoutRight)
    {
        this.realTimePriority = realTimePriority;
        this.niceWithRight = niceWithRight;
        this.niceWithoutRight = niceWithoutRight;
    }

    boolean isOnOrderPath()
    {
        return realTimePriority > 0;
    }

    int realTimePriority()
    {
        return realTimePriority;
    }

    /** What is added to the nice value with which the process began, if it may lower that value. */
    int niceWithRight()
    {
        return niceWithRight;
    }

    /** The same if it may not. The order path can then only go first by the others' giving way. */
    int niceWithoutRight()
    {
        return niceWithoutRight;
    }
}
