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

    /** How long it has had a core since it began; empty if the thread has ended, or the kernel does not count that. */
    Optional<Long> runNs() throws IOException
    {
        return read("schedstat").map(text -> Long.valueOf(text.substring(0, text.indexOf(' '))));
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
