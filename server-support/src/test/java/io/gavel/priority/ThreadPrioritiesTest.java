package io.gavel.priority;

import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.process.Threads;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Reads from outside what the kernel has given to the threads of a child process. */
@EnabledOnOs(OS.LINUX)
class ThreadPrioritiesTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int NICE_FIELD = 19;
    private static final int REAL_TIME_PRIORITY_FIELD = 40;

    @TempDir
    private Path dir;

    /** Its thread of the order path spins or sleeps in turns, and each byte of input changes that. */
    static final class Server
    {
        private static volatile boolean isSpinning;

        public static void main(final String[] args) throws IOException
        {
            ThreadPriorities.start(new ThreadTable("""
                server order-path orders
                server engine     matching
                server client     answers
                server background reports
                """, "server"));
            Stream.of("matching", "answers", "reports", "unlisted").forEach(name -> start(name, false));
            start("orders", true);
            while (System.in.read() >= 0)
            {
                isSpinning = !isSpinning;
            }
        }

        private static void start(final String name, final boolean maySpin)
        {
            Threads.daemons(name).newThread(() ->
            {
                while (true)
                {
                    LockSupport.parkNanos(maySpin && isSpinning ? 0 : 20_000_000);
                }
            }).start();
        }
    }

    @Test
    void shouldPutTheOrderPathFirstOnlyWhileItDoesNotSpin() throws Exception
    {
        assumeTrue(hasRight(), "real-time priority takes root, or CAP_SYS_NICE");
        try (Subprocess server = server(List.of()))
        {
            awaitField(server, "orders", REAL_TIME_PRIORITY_FIELD, 11);
            awaitField(server, "matching", REAL_TIME_PRIORITY_FIELD, 10);
            final int firstNice = field(server, "unlisted", NICE_FIELD);
            assertEquals(Math.min(19, firstNice + 10), field(server, "reports", NICE_FIELD));
            assertEquals(firstNice, field(server, "answers", NICE_FIELD));
            assertEquals(0, field(server, "answers", REAL_TIME_PRIORITY_FIELD));

            toggleSpinning(server);
            awaitField(server, "orders", REAL_TIME_PRIORITY_FIELD, 0);
            assertEquals(10, field(server, "matching", REAL_TIME_PRIORITY_FIELD));

            toggleSpinning(server);
            awaitField(server, "orders", REAL_TIME_PRIORITY_FIELD, 11);
        }
    }

    @Test
    void shouldLetTheOthersGiveWayWithoutAnyRight() throws Exception
    {
        try (Subprocess server = server(hasRight() ? List.of("setpriv", "--bounding-set=-sys_nice") : List.of()))
        {
            final int firstNice = stat(Path.of("/proc/thread-self"), NICE_FIELD);
            awaitField(server, "reports", NICE_FIELD, Math.min(19, firstNice + 10));
            awaitField(server, "answers", NICE_FIELD, Math.min(19, firstNice + 5));

            assertEquals(firstNice, field(server, "orders", NICE_FIELD));
            assertEquals(firstNice, field(server, "unlisted", NICE_FIELD));
            assertEquals(0, field(server, "orders", REAL_TIME_PRIORITY_FIELD));
        }
    }

    private static boolean hasRight() throws IOException, InterruptedException
    {
        return 0 == new Subprocess("chrt", "--rr", "12", "true").call(PATIENCE).status();
    }

    // With so many cores, one spinning thread is within the process's budget.
    private Subprocess server(final List<String> prefix) throws IOException
    {
        return new Jvm(Server.class, "-Xmx32m", Jvm.SHORT_LIVED, "-XX:ActiveProcessorCount=16").process()
            .behind(prefix).environment(Map.of(Priorities.VARIABLE, "on")).log(dir.resolve("log")).start();
    }

    private static void toggleSpinning(final Subprocess server) throws IOException
    {
        server.process().getOutputStream().write(1);
        server.process().getOutputStream().flush();
    }

    private static void awaitField(final Subprocess server, final String thread, final int field, final int expected)
    {
        await().atMost(PATIENCE).ignoreExceptions()
            .untilAsserted(() -> assertEquals(expected, field(server, thread, field), server.logged()));
    }

    private static int field(final Subprocess server, final String thread, final int field) throws IOException
    {
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + server.pid() + "/task")))
        {
            for (final Path task : tasks.toList())
            {
                if (thread.equals(Files.readString(task.resolve("comm")).strip()))
                {
                    return stat(task, field);
                }
            }
        }
        throw new IOException("no thread is called " + thread);
    }

    /** Fields count from 1, and the second is the name in brackets. */
    private static int stat(final Path task, final int field) throws IOException
    {
        final String line = Files.readString(task.resolve("stat"));
        return Integer.parseInt(line.substring(line.lastIndexOf(')') + 2).split(" ")[field - 3]);
    }
}
