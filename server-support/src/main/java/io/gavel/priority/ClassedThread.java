package io.gavel.priority;

import io.gavel.priority.KernelThread.Times;
import io.gavel.process.Linux;

import java.io.IOException;

/** One thread, and the priority that it has been given. */
final class ClassedThread
{
    /** A new thread may not have its own name at the first look. */
    private static final int NAME_LOOKS = 2;
    /** The kernel counts a wait only when it ends, so one period alone may make a spinning thread look calm. */
    private static final int CALM_PERIODS_MIN = 3;

    private final KernelThread thread;
    private int looks;
    // Null while the table has no row for it.
    private ThreadClass threadClass;
    private Times times;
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

    boolean isOnOrderPath()
    {
        return null != threadClass && threadClass.isOnOrderPath();
    }

    /** Notes whether it has slept in the period that has just ended, and gives the time for which it has run. */
    long measureRunNs(final long periodNs) throws IOException
    {
        final Times before = times;
        times = thread.times().orElse(null);
        if (null == before || null == times)
        {
            calmPeriods = 0;
            return 0;
        }

        final Times spent = times.since(before);
        calmPeriods = spent.hasSpun(periodNs) ? 0 : Math.min(CALM_PERIODS_MIN, calmPeriods + 1);
        return spent.runNs();
    }

    /** Gives or takes real-time priority. Only a thread of the order path that sleeps now and then gets it. */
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
