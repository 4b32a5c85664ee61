package io.gavel.priority;

import io.gavel.process.Linux;

import java.io.IOException;

/** One thread, and the priority that it has been given. */
final class ClassedThread
{
    /** A new thread may not have its own name at the first look. */
    private static final int NAME_LOOKS = 2;
    private static final int SPINNING_PERCENT = 90;
    /** So a thread that keeps spinning is without its priority for most of the time, also on a busy machine. */
    private static final int CALM_PERIODS_MIN = 3;

    private final KernelThread thread;
    private int looks;
    // Null while the table has no row for it.
    private ThreadClass threadClass;
    // Null until it has been measured.
    private Long runNs;
    private int calmPeriods;
    private boolean isRealTime;

    ClassedThread(final KernelThread thread)
    {
        this.thread = thread;
    }

    /**
     * Finds a new thread's class, and gives it the nice value of that.
     *
     * @param firstNice with which the process began.
     */
    void classify(final ThreadTable table, final Priorities priorities, final int firstNice) throws IOException
    {
        if (looks == NAME_LOOKS)
        {
            return;
        }

        looks++;
        threadClass = thread.name().flatMap(table::classOf).orElse(null);
        if (null != threadClass)
        {
            // Without the right, this fails if a thread of a lower class has started this one. It then stays as low.
            Linux.setNice(thread.id(), firstNice + threadClass.nice(priorities));
        }
    }

    /** Whether further looks change nothing while the thread sleeps. */
    boolean isSettled(final boolean mayGetRealTime)
    {
        final boolean awaitsRealTime = mayGetRealTime && isOnOrderPath() && calmPeriods < CALM_PERIODS_MIN;
        return NAME_LOOKS == looks && !awaitsRealTime;
    }

    boolean isOnOrderPath()
    {
        return null != threadClass && threadClass.isOnOrderPath();
    }

    /**
     * Notes whether it has filled a core in the period that has just ended, and gives the time for which it has run.
     * Its wait for a core does not count: a thread that is starved never gets to sleep, and needs its priority most.
     */
    long measureRunNs(final long periodNs) throws IOException
    {
        final Long beforeNs = runNs;
        runNs = thread.runNs().orElse(null);
        if (null == beforeNs || null == runNs)
        {
            calmPeriods = 0;
            return 0;
        }

        final long spentNs = runNs - beforeNs;
        final boolean hasSpun = spentNs > periodNs * SPINNING_PERCENT / 100;
        calmPeriods = hasSpun ? 0 : Math.min(CALM_PERIODS_MIN, calmPeriods + 1);
        return spentNs;
    }

    /** Gives or takes real-time priority. Only a thread of the order path that does not fill a core gets it. */
    void allowRealTime(final boolean isAllowed)
    {
        final boolean isDue = isAllowed && isOnOrderPath() && CALM_PERIODS_MIN == calmPeriods;
        if (isDue && !isRealTime)
        {
            isRealTime = Linux.setRealTime(thread.id(), threadClass.realTimePriority());
        }
        else if (!isDue && isRealTime)
        {
            Linux.setOrdinary(thread.id());
            isRealTime = false;
        }
    }
}
