package io.gavel.process;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

/** The calls of Linux that Java lacks. Ask {@link #isThisSystem()} before you make one. */
public final class Linux
{
    private static final int SCHED_OTHER = 0;
    private static final int SCHED_RR = 2;
    private static final int SCHED_RESET_ON_FORK = 0x4000_0000;
    private static final int PRIO_PROCESS = 0;
    private static final int CLOCK_PROCESS_CPUTIME_ID = 2;
    private static final int O_RDONLY_CLOEXEC = 0x8_0000;
    private static final int O_WRONLY_CLOEXEC = 0x8_0001;
    private static final int SYNC_FILE_RANGE_WRITE_AND_WAIT = 7;

    private Linux()
    {
    }

    public static boolean isThisSystem()
    {
        return "Linux".equals(System.getProperty("os.name"));
    }

    /**
     * Lets a thread run before all ordinary ones. Threads that it starts are ordinary again.
     *
     * @param priority from 1 to 99. Threads with the same one take turns.
     * @return false if the process lacks the right, or the thread has ended.
     */
    public static boolean setRealTime(final int threadId, final int priority)
    {
        return setScheduler(threadId, SCHED_RR | SCHED_RESET_ON_FORK, priority);
    }

    /** Takes a thread's real-time priority away. Gives false if the thread has ended. */
    public static boolean setOrdinary(final int threadId)
    {
        // Clearing the flag would take a right that a limit on priorities, RLIMIT_RTPRIO, does not give.
        return setScheduler(threadId, SCHED_OTHER | SCHED_RESET_ON_FORK, 0);
    }

    /** A thread's nice value, from -20 to 19. The higher it is, the less of a busy core the thread gets. */
    public static int nice(final int threadId)
    {
        return Libc.call(_ -> (int)Libc.GETPRIORITY.invokeExact(PRIO_PROCESS, threadId));
    }

    /** Gives false if the value is lower than before and the process lacks the right, or if the thread has ended. */
    public static boolean setNice(final int threadId, final int nice)
    {
        return 0 == Libc.call(_ -> (int)Libc.SETPRIORITY.invokeExact(PRIO_PROCESS, threadId, nice));
    }

    /** How long all threads of this process together have had a core. */
    public static long processRunNs()
    {
        return Libc.call(arena ->
        {
            final MemorySegment time = arena.allocate(JAVA_LONG, 2);
            Libc.CLOCK_GETTIME.invoke(CLOCK_PROCESS_CPUTIME_ID, time);
            return TimeUnit.SECONDS.toNanos(time.getAtIndex(JAVA_LONG, 0)) + time.getAtIndex(JAVA_LONG, 1);
        });
    }

    /** Gives a file's holes their room on the disk. It releases all locks that this process has on the file. */
    public static void allocate(final Path file) throws IOException
    {
        final long length = Files.size(file);
        try (OpenFile open = new OpenFile(file, O_WRONLY_CLOEXEC))
        {
            Libc.callOrThrow("cannot reserve room for " + file,
                (_, errno) -> (int)Libc.FALLOCATE.invokeExact(errno, open.descriptor, 0, 0L, length));
        }
    }

    private static boolean setScheduler(final int threadId, final int policy, final int priority)
    {
        return 0 == Libc.call(arena ->
            (int)Libc.SCHED_SETSCHEDULER.invokeExact(threadId, policy, arena.allocateFrom(JAVA_INT, priority)));
    }

    /** An open file whose changed pages can be sent to the disk a part at a time. */
    public static final class OpenFile implements AutoCloseable
    {
        private final Path path;
        private final int descriptor;

        /** Closing it releases all locks that this process has on the file, so don't open a file that has any. */
        public OpenFile(final Path path) throws IOException
        {
            this(path, O_RDONLY_CLOEXEC);
        }

        private OpenFile(final Path path, final int flags) throws IOException
        {
            this.path = path;
            descriptor = Libc.callOrThrow("cannot open " + path, (arena, errno) ->
                (int)Libc.OPEN.invokeExact(errno, arena.allocateFrom(path.toString()), flags));
        }

        /** Returns when the disk has taken the part's changed pages. That is no sync: a power cut may lose them. */
        public void writeBack(final long offset, final long length) throws IOException
        {
            Libc.callOrThrow("cannot write " + path + " to the disk", (_, errno) -> (int)Libc.SYNC_FILE_RANGE
                .invokeExact(errno, descriptor, offset, length, SYNC_FILE_RANGE_WRITE_AND_WAIT));
        }

        @Override
        public void close()
        {
            Libc.call(_ -> (int)Libc.CLOSE.invokeExact(descriptor));
        }
    }
}
