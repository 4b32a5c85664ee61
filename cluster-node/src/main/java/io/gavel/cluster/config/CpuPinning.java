package io.gavel.cluster.config;

import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.driver.ThreadingMode;
import io.gavel.cluster.NodeException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives each busy thread of a node a CPU of its own, and keeps the rest of the process off those CPUs. Java has no call
 * for that, so Linux's {@code taskset} does it.
 *
 * @param threads   the pinned ones, by how their names begin; empty if nothing is pinned.
 * @param cpus      one for each of the threads.
 * @param otherCpus shared by all other threads.
 * @param warning   why {@code auto} pins nothing, and what to do about it; else empty.
 */
public record CpuPinning(List<String> threads, List<Integer> cpus, List<Integer> otherCpus, String warning)
{
    private static final String KEY = NodeSetting.CPU_PIN.key();
    // For the collector, the compiler and the kernel.
    private static final int AUTO_SPARE_CPUS = 2;
    private static final int LINUX_THREAD_NAME_MAX = 15;
    private static final int TRIES = 50;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * The CPUs of a machine.
     *
     * @param online   all of them, isolated ones included; empty on other systems than Linux.
     * @param allowed  those that the process was started on.
     * @param isShared whether another node or container may choose the same ones.
     */
    record Machine(List<Integer> online, List<Integer> allowed, boolean isShared)
    {
        static Machine read(final boolean hasOtherNode)
        {
            if (!"Linux".equals(System.getProperty("os.name")))
            {
                return new Machine(List.of(), List.of(), hasOtherNode);
            }
            try
            {
                final List<Integer> allowed = parse(Files.readString(Path.of("/proc/self/status"))
                    .replaceFirst("(?s).*Cpus_allowed_list:\\s*(\\S+).*", "$1"));
                // The JVM counts fewer under a quota, which is a share of CPUs that others use too.
                return new Machine(parse(Files.readString(Path.of("/sys/devices/system/cpu/online")).strip()), allowed,
                    hasOtherNode || Runtime.getRuntime().availableProcessors() < allowed.size());
            }
            catch (final IOException e)
            {
                throw new ConfigurationException(e.getMessage() + " cannot be read: set " + KEY + "=none", e);
            }
        }
    }

    static CpuPinning conclude(final NodeContext context)
    {
        final String text = context.text(NodeSetting.CPU_PIN).text();
        final long nodesHere =
            context.members().nodes().stream().filter(node -> node.host().equals(context.node().host())).count();
        return "none".equals(text) ? none("") : plan(text, busyThreads(context.threads()), Machine.read(nodesHere > 1));
    }

    // Those that an order waits for come first.
    static List<String> busyThreads(final NodeThreads modes)
    {
        return ThreadingMode.DEDICATED == modes.driver() && ArchiveThreadingMode.DEDICATED == modes.archive() ?
            List.of(NodeContexts.SERVICE_NAME, "consensus-module", "receiver", "sender", "archive-recorder",
                "archive-replayer", "driver-conductor", "archive-conductor") :
            List.of(NodeContexts.SERVICE_NAME, "consensus-module");
    }

    static CpuPinning plan(final String text, final List<String> threads, final Machine machine)
    {
        if ("auto".equals(text))
        {
            return auto(threads, machine);
        }
        final List<Integer> cpus = parse(text);
        final List<Integer> others = machine.allowed().stream().filter(cpu -> !cpus.contains(cpu)).toList();
        check(!machine.online().isEmpty(), text, "works on Linux only: set it to none");
        check(machine.online().containsAll(cpus), text,
            "names a CPU that this machine lacks: choose among " + format(machine.online()));
        check(cpus.stream().distinct().count() == cpus.size(), text, "names a CPU twice: each thread needs its own");
        check(cpus.size() <= threads.size(), text, "names more CPUs than there are threads to pin: name at most " +
            threads.size());
        check(!others.isEmpty(), text, "leaves no CPU for the other threads: name fewer");
        return new CpuPinning(threads.subList(0, cpus.size()), cpus, others, "");
    }

    private static CpuPinning auto(final List<String> threads, final Machine machine)
    {
        final List<Integer> allowed = machine.allowed();
        final int spare = allowed.size() - threads.size();
        if (spare < AUTO_SPARE_CPUS || machine.isShared())
        {
            return none("no thread is pinned, as " + KEY + "=auto needs Linux and " +
                (threads.size() + AUTO_SPARE_CPUS) + " CPUs that no other node or container uses: name the CPUs, " +
                "or set it to none and " + NodeSetting.IDLE.key() + "=backoff");
        }
        return new CpuPinning(threads, allowed.subList(spare, allowed.size()), allowed.subList(0, spare), "");
    }

    private static CpuPinning none(final String warning)
    {
        return new CpuPinning(List.of(), List.of(), List.of(), warning);
    }

    static List<Integer> parse(final String text)
    {
        final List<Integer> cpus = new ArrayList<>();
        for (final String range : text.split(",", -1))
        {
            check(range.strip().matches("[0-9]{1,4}(-[0-9]{1,4})?"), text,
                "is not known: expected " + NodeSetting.CPU_PIN.form());
            final String[] ends = range.strip().split("-");
            final int first = Integer.parseInt(ends[0]);
            final int last = Integer.parseInt(ends[ends.length - 1]);
            check(first <= last, text, "has a range that runs backwards: put its lower end first");
            IntStream.rangeClosed(first, last).forEach(cpus::add);
        }
        return cpus;
    }

    private static String format(final List<Integer> cpus)
    {
        return cpus.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static void check(final boolean isRight, final String text, final String mistake)
    {
        if (!isRight)
        {
            throw new ConfigurationException(KEY + "=" + text + " " + mistake);
        }
    }

    /**
     * Pins the threads of this process, which must run one node and nothing else.
     *
     * @return what was done, for the node's log.
     * @throws NodeException if the system refuses.
     */
    public String apply()
    {
        // A thread that has just started has no name yet, and one that ends meanwhile makes taskset fail.
        for (int tries = 1; true; tries++)
        {
            try
            {
                return pin();
            }
            catch (final IOException e)
            {
                if (TRIES == tries)
                {
                    throw new NodeException("its threads cannot be pinned (" + e.getMessage() + "): install taskset " +
                        "(Debian: util-linux) and name CPUs that the process may use, or set " + KEY + "=none", e);
                }
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    private String pin() throws IOException
    {
        final StringBuilder done = new StringBuilder("pinned ");
        taskset("-apc", format(otherCpus), Long.toString(ProcessHandle.current().pid()));
        for (int i = 0; i < threads.size(); i++)
        {
            taskset("-pc", cpus.get(i).toString(), threadId(threads.get(i)));
            done.append(threads.get(i)).append(" to CPU ").append(cpus.get(i)).append(", ");
        }
        return done.append("all other threads to ").append(format(otherCpus)).toString();
    }

    private static String threadId(final String name) throws IOException
    {
        final String start = name.substring(0, Math.min(name.length(), LINUX_THREAD_NAME_MAX));
        for (final File task : new File("/proc/self/task").listFiles())
        {
            if (Files.readString(task.toPath().resolve("comm"), StandardCharsets.ISO_8859_1).startsWith(start))
            {
                return task.getName();
            }
        }
        throw new IOException("no thread is named " + name);
    }

    private static void taskset(final String options, final String cpus, final String id) throws IOException
    {
        final Process process =
            new ProcessBuilder("taskset", options, cpus, id).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        final String error = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (0 != process.onExit().join().exitValue())
        {
            throw new IOException(error);
        }
    }
}
