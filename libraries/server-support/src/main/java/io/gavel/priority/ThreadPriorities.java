package io.gavel.priority;

import io.gavel.process.Linux;
import io.gavel.process.Threads;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Gives this process's threads the priorities of their classes. One thread looks at all others again and again, as
 * libraries and the JVM start threads of their own. It also guards the machine against those with real-time priority.
 */
public final class ThreadPriorities
{
    /** A process starts at its full speed, and one that ends at once does not load the native library. */
    private static final long FIRST_LOOK_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long GUARD_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** A process that has run for less since the last look is nearly idle, and a look would cost more than its work. */
    private static final long RUN_NS_BETWEEN_LOOKS = TimeUnit.MILLISECONDS.toNanos(15);
    private static final Crowding CROWDING = new Crowding();

    private static volatile Priorities inForce;
    private static volatile boolean forgoesRealTime;
    private static volatile boolean isSuspended;
    private static volatile Thread looker;

    private final ThreadTable table;
    private final Map<KernelThread, ClassedThread> threads = new HashMap<>();
    private final int cores = Runtime.getRuntime().availableProcessors();
    private final RealTimeBudget budget = new RealTimeBudget(cores);
    private long runAtLookNs;
    private boolean hasFailed;

    private ThreadPriorities(final ThreadTable table)
    {
        this.table = table;
    }

    /** For the rest of the process's life. It does nothing for a command that has no row in the table. */
    public static void start(final ThreadTable table)
    {
        if (!table.isEmpty())
        {
            Threads.daemons("priorities").newThread(new ThreadPriorities(table)::run).start();
        }
    }

    /**
     * Gives none of this process's threads real-time priority. Call it before starting an order path that would take
     * too much of the cores with that priority.
     */
    public static void forgoRealTime()
    {
        forgoesRealTime = true;
    }

    /**
     * Takes real-time priority away at once, or allows it again. It is for times in which the order path polls for the
     * work of ordinary threads, which it would otherwise keep from their cores.
     */
    public static void suspend(final boolean suspended)
    {
        final boolean begins = suspended && !isSuspended;
        isSuspended = suspended;
        if (begins)
        {
            LockSupport.unpark(looker);
        }
    }

    /** Empty in a process's first seconds, and in one that has not called {@link #start}. */
    public static Optional<Priorities> inForce()
    {
        return Optional.ofNullable(forgoesRealTime && Priorities.REAL_TIME == inForce ? Priorities.NICE : inForce);
    }

    /**
     * How much the order path has crowded the other threads lately, from 0 to 1. Threads with real-time priority don't
     * notice that by themselves, as they never wait for a core. It is 0 in a process that gives none.
     */
    public static double crowding()
    {
        return CROWDING.level();
    }

    private void run()
    {
        LockSupport.parkNanos(FIRST_LOOK_NS);
        try
        {
            final Priorities possible = Priorities.possible();
            inForce = possible;
            if (Priorities.OFF != possible)
            {
                lookForEver(KernelThread.current(), possible);
            }
        }
        catch (final IOException e)
        {
            inForce = Priorities.OFF;
            warn("threads get no priorities, as /proc cannot be read: " + e);
        }
    }

    private void lookForEver(final KernelThread self, final Priorities priorities)
    {
        final boolean isGuard = Priorities.REAL_TIME == priorities && table.hasOrderPath();
        final int firstNice = Linux.nice(self.id());
        final boolean givesRealTime = isGuard && Linux.setRealTime(self.id(), ThreadClass.GUARD_PRIORITY);
        long periodBeganNs = System.nanoTime();
        looker = Thread.currentThread();
        while (true)
        {
            final long nowNs = System.nanoTime();
            try
            {
                if (takeLook(givesRealTime))
                {
                    classify(priorities, firstNice);
                    if (givesRealTime)
                    {
                        guard(nowNs - periodBeganNs);
                    }
                    hasFailed = false;
                }
            }
            catch (final IOException | RuntimeException e)
            {
                onFailedLook(e);
            }
            periodBeganNs = nowNs;
            LockSupport.parkNanos(table.hasOrderPath() ? GUARD_PERIOD_NS : PERIOD_NS);
        }
    }

    /** Whether a look at the threads is due. If so, it counts as done. */
    private boolean takeLook(final boolean givesRealTime)
    {
        final long runNs = Linux.processRunNs();
        final boolean isSettled = !threads.isEmpty() && 0 == crowding() && !budget.isExceeded() &&
            threads.values().stream().allMatch(thread -> thread.isSettled(givesRealTime));
        if (isSettled && !isSuspended && runNs - runAtLookNs < RUN_NS_BETWEEN_LOOKS)
        {
            return false;
        }
        runAtLookNs = runNs;
        return true;
    }

    private void classify(final Priorities priorities, final int firstNice) throws IOException
    {
        final Set<KernelThread> running = KernelThread.all();
        threads.keySet().retainAll(running);
        for (final KernelThread thread : running)
        {
            threads.computeIfAbsent(thread, ClassedThread::new).classify(table, priorities, firstNice);
        }
    }

    private void guard(final long periodNs) throws IOException
    {
        long runNs = 0;
        for (final ClassedThread thread : threads.values())
        {
            if (thread.isOnOrderPath())
            {
                runNs += thread.measureRunNs(periodNs);
            }
        }
        budget.onPeriod(periodNs, runNs);
        final boolean isAllowed = !forgoesRealTime && !isSuspended && !budget.isExceeded();
        threads.values().forEach(thread -> thread.allowRealTime(isAllowed));
        try (BufferedReader times = Files.newBufferedReader(Crowding.CORE_TIMES))
        {
            CROWDING.onPeriod(times.readLine(), (double)runNs / Math.max(1, periodNs * cores));
        }
    }

    /** As when the process is out of file descriptors. A thread that can't be watched must not keep its priority. */
    private void onFailedLook(final Exception failure)
    {
        threads.values().forEach(thread -> thread.allowRealTime(false));
        if (!hasFailed)
        {
            warn("cannot look at this process's threads for now: " + failure);
        }
        hasFailed = true;
    }

    /** This class loads before the process has chosen its log's format, which the first logger would fix. */
    private static void warn(final String message)
    {
        System.getLogger(ThreadPriorities.class.getName()).log(System.Logger.Level.WARNING, message);
    }
}
