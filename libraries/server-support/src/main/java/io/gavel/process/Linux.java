package io.gavel.process;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The calls of Linux that Java lacks. They go through JNA, which this module has only as an option, so ask
 * {@link LinuxCalls#areAvailable()} before you use this class.
 */
public final class Linux
{
    private static final int SCHED_OTHER = 0;
    private static final int SCHED_RR = 2;
    private static final int SCHED_RESET_ON_FORK = 0x4000_0000;
    private static final int PRIO_PROCESS = 0;
    private static final int CLOCK_PROCESS_CPUTIME_ID = 2;
    private static final int O_RDONLY_CLOEXEC = 0x8_0000;
    private static final int SYNC_FILE_RANGE_WRITE_AND_WAIT = 7;

    static
    {
        // JNA would unpack itself into the home directory, which a server may lack.
        System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        Native.register("c");
    }

    private Linux()
    {
    }

    /**
     * Lets a thread run before all ordinary ones. Threads that it starts are ordinary again.
     *
     * @param priority from 1 to 99. Threads with the same one take turns.
     * @return false if the process lacks the right, or the thread has ended.
     */
    public static boolean setRealTime(final int threadId, final int priority)
    {
        return 0 == sched_setscheduler(threadId, SCHED_RR | SCHED_RESET_ON_FORK, new int[] {priority});
    }

    /** Takes a thread's real-time priority away. Gives false if the thread has ended. */
    public static boolean setOrdinary(final int threadId)
    {
        // Clearing the flag would take a right that a limit on priorities, RLIMIT_RTPRIO, does not give.
        return 0 == sched_setscheduler(threadId, SCHED_OTHER | SCHED_RESET_ON_FORK, new int[] {0});
    }

    /** A thread's nice value, from -20 to 19. The higher it is, the less of a busy core the thread gets. */
    public static int nice(final int threadId)
    {
        return getpriority(PRIO_PROCESS, threadId);
    }

    /** Gives false if the value is lower than before and the process lacks the right, or if the thread has ended. */
    public static boolean setNice(final int threadId, final int nice)
    {
        return 0 == setpriority(PRIO_PROCESS, threadId, nice);
    }

    /** How long all threads of this process together have had a core. */
    public static long processRunNs()
    {
        final long[] secondsAndNanoseconds = new long[2];
        clock_gettime(CLOCK_PROCESS_CPUTIME_ID, secondsAndNanoseconds);
        return TimeUnit.SECONDS.toNanos(secondsAndNanoseconds[0]) + secondsAndNanoseconds[1];
    }

    /** An open file whose changed pages can be sent to the disk a part at a time. */
    public static final class OpenFile implements AutoCloseable
    {
        private final Path path;
        private final int descriptor;

        /** Closing it releases all locks that this process has on the file, so don't open a file that has any. */
        public OpenFile(final Path path) throws IOException
        {
            this.path = path;
            try
            {
                descriptor = open(path.toString(), O_RDONLY_CLOEXEC);
            }
            catch (final LastErrorException e)
            {
                throw new IOException("cannot open " + path + ": " + e.getMessage(), e);
            }
        }

        /** Returns when the disk has taken the part's changed pages. That is no sync: a power cut may lose them. */
        public void writeBack(final long offset, final long length) throws IOException
        {
            try
            {
                sync_file_range(descriptor, offset, length, SYNC_FILE_RANGE_WRITE_AND_WAIT);
            }
            catch (final LastErrorException e)
            {
                throw new IOException("cannot write " + path + " to the disk: " + e.getMessage(), e);
            }
        }

        @Override
        public void close()
        {
            Linux.close(descriptor);
        }
    }

    private static native int sched_setscheduler(int threadId, int policy, int[] priority);

    private static native int getpriority(int which, int threadId);

    private static native int setpriority(int which, int threadId, int nice);

    private static native int clock_gettime(int clock, long[] time) throws LastErrorException;

    private static native int open(String path, int flags) throws LastErrorException;

    private static native int sync_file_range(int descriptor, long offset, long length, int flags)
        throws LastErrorException;

    private static native int close(int descriptor);
}
