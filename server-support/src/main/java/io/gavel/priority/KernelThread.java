package io.gavel.priority;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** A thread of this process as Linux shows it. So the JVM's own threads are among them. */
record KernelThread(int id)
{
    private static final String TASKS = "/proc/self/task/";
    private static final String SLEEPS = "\nvoluntary_ctxt_switches:";

    /** Since the thread began: how long it has had a core, how long it has waited for one, and how often it slept. */
    record Times(long runNs, long waitNs, long sleeps)
    {
        private static final int SPINNING_PERCENT = 90;
        // A garbage collection puts even a spinning thread to sleep.
        private static final int SPINNING_SLEEPS_MAX = 2;

        Times since(final Times before)
        {
            return new Times(runNs - before.runNs, waitNs - before.waitNs, sleeps - before.sleeps);
        }

        /** On a busy machine, a thread that sleeps between its tasks also waits for a core most of the time. */
        boolean hasSpun(final long periodNs)
        {
            final long busyNs = sleeps > SPINNING_SLEEPS_MAX ? runNs : runNs + waitNs;
            return busyNs > periodNs * SPINNING_PERCENT / 100;
        }
    }

    static KernelThread current() throws IOException
    {
        return new KernelThread(Integer.parseInt(
            Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName().toString()));
    }

    static Set<KernelThread> all() throws IOException
    {
        final String[] ids = new File(TASKS).list();
        if (null == ids)
        {
            throw new IOException("cannot list " + TASKS);
        }

        final Set<KernelThread> threads = new HashSet<>();
        for (final String id : ids)
        {
            threads.add(new KernelThread(Integer.parseInt(id)));
        }
        return threads;
    }

    /** Its first 15 bytes; empty if the thread has ended. A new thread has its parent's name until it has run. */
    Optional<String> name() throws IOException
    {
        return read("comm");
    }

    /** Empty if the thread has ended, or the kernel does not count them. */
    Optional<Times> times() throws IOException
    {
        final Optional<Long> sleeps = read("status").flatMap(KernelThread::sleeps);
        return read("schedstat").map(text -> text.split(" ")).flatMap(fields ->
            sleeps.map(count -> new Times(Long.parseLong(fields[0]), Long.parseLong(fields[1]), count)));
    }

    private static Optional<Long> sleeps(final String status)
    {
        final int at = status.indexOf(SLEEPS);
        return at < 0 ? Optional.empty() :
            status.substring(at + SLEEPS.length()).lines().findFirst().map(count -> Long.valueOf(count.strip()));
    }

    private Optional<String> read(final String file) throws IOException
    {
        try (InputStream in = new FileInputStream(TASKS + id + "/" + file))
        {
            return Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).strip());
        }
        catch (final FileNotFoundException e)
        {
            return Optional.empty();
        }
        catch (final IOException e)
        {
            if (new File(TASKS + id).exists())
            {
                throw e;
            }
            return Optional.empty();
        }
    }
}
