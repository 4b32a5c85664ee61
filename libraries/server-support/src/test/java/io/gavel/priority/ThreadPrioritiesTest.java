package io.gavel.priority;

import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.process.Threads;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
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
@Tag("slow")
class ThreadPrioritiesTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int NICE_FIELD = 19;
    private static final int CORE_FIELD = 39;
    private static final int REAL_TIME_PRIORITY_FIELD = 40;
    private static final int TOGGLE_SPINNING = 1;
    private static final int EXPECT_SPINNING = 2;
    private static final int SUSPEND = 'u';
    private static final int RESUME = 'r';

    @TempDir
    private Path dir;

    /**
     * Its thread of the order path spins or sleeps in turns, and each byte of input changes that. The byte
     * {@link #EXPECT_SPINNING} also tells of threads that spin for ever. {@link #SUSPEND} and {@link #RESUME} do only
     * what they say.
     */
    static final class Server
    {
        private static volatile boolean isSpinning;

        public static void main(final String[] args) throws IOException
        {
            ThreadPriorities.start(new ThreadTable("""
                server order-path  orders
                server engine      matching
                server collector   garbage
                server order-entry requests
                server client      answers
                server background  reports
                """, "server"));
            Stream.of("matching", "garbage", "requests", "answers", "reports", "unlisted")
                .forEach(name -> start(name, false));
            start("orders", true);
            for (int input = System.in.read(); input >= 0; input = System.in.read())
            {
                if (SUSPEND == input || RESUME == input)
                {
                    ThreadPriorities.suspend(SUSPEND == input);
                    continue;
                }
                if (EXPECT_SPINNING == input)
                {
                    ThreadPriorities.forgoRealTime();
                }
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

    /** Its thread of the order path needs a third of a core. The others leave it less, so it never gets to sleep. */
    static final class StarvedServer
    {
        private static final long INTERVAL_NS = 60_000_000;

        public static void main(final String[] args) throws IOException
        {
            ThreadPriorities.start(new ThreadTable("server order-path orders", "server"));
            for (int i = 0; i < 5; i++)
            {
                Threads.daemons("busy").newThread(() -> work(Long.MAX_VALUE)).start();
            }
            Threads.daemons("orders").newThread(() ->
            {
                while (true)
                {
                    final long nextNs = System.nanoTime() + INTERVAL_NS;
                    work(INTERVAL_NS / 3);
                    LockSupport.parkNanos(nextNs - System.nanoTime());
                }
            }).start();
            System.in.read();
        }

        private static void work(final long runNs)
        {
            final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            final long beganNs = threads.getCurrentThreadCpuTime();
            while (threads.getCurrentThreadCpuTime() - beganNs < runNs)
            {
                Thread.onSpinWait();
            }
        }
    }

    @Test
    void shouldGivePriorityToAThreadThatIsTooStarvedToSleep() throws Exception
    {
        assumeTrue(hasRight(), "real-time priority takes root, or CAP_SYS_NICE");
        final int ownCore = stat(Path.of("/proc/thread-self"), CORE_FIELD);
        try (Subprocess server = start(StarvedServer.class, List.of("taskset", "-c", Integer.toString(ownCore))))
        {
            awaitField(server, "orders", REAL_TIME_PRIORITY_FIELD, 11);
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
            assertEquals(Math.min(19, firstNice + 5), field(server, "answers", NICE_FIELD));
            assertEquals(Math.max(-20, firstNice - 5), field(server, "requests", NICE_FIELD));
            assertEquals(Math.max(-20, firstNice - 20), field(server, "garbage", NICE_FIELD));
            assertEquals(0, field(server, "answers", REAL_TIME_PRIORITY_FIELD));

            tell(server, TOGGLE_SPINNING);
            awaitField(server, "orders", REAL_TIME_PRIORITY_FIELD, 0);
            assertEquals(10, field(server, "matching", REAL_TIME_PRIORITY_FIELD));

            tell(server, TOGGLE_SPINNING);
            awaitField(server, "orders", REAL_TIME_PRIORITY_FIELD, 11);
        }
    }

    @Test
    void shouldGiveNoThreadRealTimePriorityInAProcessThatExpectsToSpin() throws Exception
    {
        assumeTrue(hasRight(), "real-time priority takes root, or CAP_SYS_NICE");
        try (Subprocess server = server(List.of()))
        {
            awaitField(server, "matching", REAL_TIME_PRIORITY_FIELD, 10);

            tell(server, EXPECT_SPINNING);

            awaitField(server, "matching", REAL_TIME_PRIORITY_FIELD, 0);
        }
    }

    @Test
    void shouldHaveNoRealTimePriorityWhileItIsSuspended() throws Exception
    {
        assumeTrue(hasRight(), "real-time priority takes root, or CAP_SYS_NICE");
        try (Subprocess server = server(List.of()))
        {
            awaitField(server, "matching", REAL_TIME_PRIORITY_FIELD, 10);

            tell(server, SUSPEND);
            awaitField(server, "matching", REAL_TIME_PRIORITY_FIELD, 0);

            tell(server, RESUME);
            awaitField(server, "matching", REAL_TIME_PRIORITY_FIELD, 10);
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
            awaitField(server, "requests", NICE_FIELD, Math.min(19, firstNice + 5));
            awaitField(server, "garbage", NICE_FIELD, Math.min(19, firstNice + 5));

            assertEquals(firstNice, field(server, "orders", NICE_FIELD));
            assertEquals(firstNice, field(server, "unlisted", NICE_FIELD));
            assertEquals(0, field(server, "orders", REAL_TIME_PRIORITY_FIELD));
        }
    }

    private static boolean hasRight() throws IOException, InterruptedException
    {
        return 0 == new Subprocess("chrt", "--rr", "12", "true").call(PATIENCE).status();
    }

    private Subprocess server(final List<String> prefix) throws IOException
    {
        return start(Server.class, prefix);
    }

    // With so many cores, one spinning thread is within the process's budget.
    private Subprocess start(final Class<?> main, final List<String> prefix) throws IOException
    {
        return new Jvm(main, "-Xmx32m", Jvm.SHORT_LIVED, "-XX:ActiveProcessorCount=16").process()
            .behind(prefix).environment(Map.of(Priorities.VARIABLE, "on")).log(dir.resolve("log")).start();
    }

    private static void tell(final Subprocess server, final int input) throws IOException
    {
        server.process().getOutputStream().write(input);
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
