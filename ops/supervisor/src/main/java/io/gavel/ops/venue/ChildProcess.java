package io.gavel.ops.venue;

import io.gavel.cluster.NodeMain;
import io.gavel.cluster.config.ConfigurationException;
import io.gavel.cluster.config.Membership;
import io.gavel.cluster.config.NodeContext;
import io.gavel.gateway.projection.Retention;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/** A JVM of a local venue: same java, class path and module flags as this one, its output appended to a log file. */
final class ChildProcess
{
    private static final long TERM_MS = 5_000;
    private static final long KILL_MS = 5_000;

    /** System property for tests whose processes end before the optimizing compiler has paid for itself. */
    static final String QUICK_START = "tests.quick.start";

    /** Added to a signal's number in the exit status of a process that it killed. */
    private static final int SIGNALED = 128;

    private final String name;
    private final String heap;
    private final String kind;
    private final Path config;
    private final Path log;
    private final NodePlacement placement;
    private final Path aotCache;
    private Process process;
    private int starts;

    /**
     * Describes a process, without starting it.
     *
     * @param heap      the largest heap where the placement has none, as {@code -Xmx} takes it.
     * @param kind      what {@link VenueChild} is to run.
     * @param log       where its output goes.
     * @param placement by and with what it is started, read at each start.
     * @param aotCache  ahead-of-time cache of its class path, or null.
     */
    ChildProcess(
        final String name,
        final String heap,
        final String kind,
        final Path config,
        final Path log,
        final NodePlacement placement,
        final Path aotCache)
    {
        this.name = name;
        this.heap = heap;
        this.kind = kind;
        this.config = config;
        this.log = log;
        this.placement = placement;
        this.aotCache = aotCache;
    }

    private List<String> command()
    {
        final List<String> command = new ArrayList<>(placement.commandPrefix);
        command.addAll(Jvm.launcher());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(argument -> argument.startsWith("-XX:TieredStopAtLevel")).forEach(command::add);
        if (Boolean.getBoolean(QUICK_START))
        {
            command.add("-XX:TieredStopAtLevel=1");
        }
        command.add("-Xmx" + placement.heapOr(heap));
        command.add("-XX:+UseSerialGC");
        if (isNode())
        {
            // As the launcher gives them: what a node allocates lives long, and is not to be copied in one pause.
            command.addAll(List.of("-Xmn4m", "-XX:PretenureSizeThreshold=64k", "-XX:MaxTenuringThreshold=1"));
        }
        if (HugePages.areThere())
        {
            command.add(HugePages.FLAG);
        }
        command.add("-XX:+ExitOnOutOfMemoryError");
        if (aotCache != null && placement.classPath.isEmpty() && placement.build.isEmpty())
        {
            // Where the JVM cannot use it, it goes on without, and has nothing to say.
            command.add("-XX:AOTCache=" + aotCache);
            command.add("-Xlog:aot*=off,cds*=off");
        }
        command.add("-Dchronicle.analytics.disable=true");
        command.add("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"));
        command.addAll(placement.jvmFlags);
        command.add("-cp");
        command.add(classPath());
        command.add(placement.mainClass);
        command.add(kind);
        command.add(config.toString());
        return command;
    }

    private String classPath()
    {
        final StringJoiner entries = new StringJoiner(File.pathSeparator);
        placement.classPath.forEach(entry -> entries.add(entry.toString()));
        placement.build.forEach(entry -> entries.add(entry.toString()));
        if (placement.build.isEmpty())
        {
            entries.add(System.getProperty("java.class.path"));
        }
        return entries.toString();
    }

    /** Starts it. */
    synchronized void start() throws IOException
    {
        if (isAlive())
        {
            throw new IllegalStateException(name + " runs already, as process " + process.pid());
        }
        final ProcessBuilder builder = new ProcessBuilder(command())
            .directory(directory().toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(log.toString())));
        builder.environment().putAll(environment());
        process = builder.start();
        starts++;
    }

    private Path directory()
    {
        return placement.directory == null ? log.toAbsolutePath().getParent() : placement.directory;
    }

    /**
     * Why a node that has refused to start would do so again, for its settings or its members. Other causes, such as a
     * full disk, show only by a start.
     */
    Optional<String> lastingRefusal()
    {
        try
        {
            if (isNode() && hasEndedWith(NodeMain.STATUS_CONFIGURATION))
            {
                Membership.check(NodeContext.load(config).concludeSettings(), directory());
            }
            return Optional.empty();
        }
        catch (final ConfigurationException e)
        {
            return Optional.of(e.getMessage());
        }
    }

    private synchronized boolean hasEndedWith(final int status)
    {
        return process != null && !process.isAlive() && process.exitValue() == status;
    }

    /** What a start at this moment adds to the environment. */
    synchronized Map<String, String> environment()
    {
        placement.beforeStart.forEach(Runnable::run);
        return placement.environment;
    }

    synchronized int starts()
    {
        return starts;
    }

    /** Of the largest heap. */
    long heapBytes()
    {
        return Retention.parseSize(placement.heapOr(heap));
    }

    String name()
    {
        return name;
    }

    Path config()
    {
        return config;
    }

    boolean isNode()
    {
        return VenueChild.NODE.equals(kind);
    }

    /** Whether a signal has ended it. */
    synchronized boolean wasKilled()
    {
        return process != null && !process.isAlive() && process.exitValue() > SIGNALED;
    }

    /** Moves a log that is longer than this to {@code NAME.log.1}. A line that is written just then may be lost. */
    void cutLog(final long bytesMax) throws IOException
    {
        if (log.toFile().length() > bytesMax)
        {
            // The process has the file open, and appends.
            try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE))
            {
                try
                {
                    Files.copy(log, Path.of(log + ".1"), StandardCopyOption.REPLACE_EXISTING);
                }
                finally
                {
                    channel.truncate(0);
                }
            }
        }
    }

    /** Whether it runs: false before it started and after it ended. */
    synchronized boolean isAlive()
    {
        return process != null && process.isAlive();
    }

    /** The system's number for it: of the newest start, -1 where it was never started. */
    synchronized long pid()
    {
        return process == null ? -1 : process.pid();
    }

    /** Asks it to end (SIGTERM), without waiting. */
    synchronized void terminate()
    {
        if (process != null)
        {
            process.destroy();
        }
    }

    /** Ends it at once (SIGKILL), and waits until it is gone. */
    synchronized void kill() throws InterruptedException
    {
        if (process == null)
        {
            return;
        }
        process.destroyForcibly();
        if (!process.waitFor(KILL_MS, TimeUnit.MILLISECONDS))
        {
            throw new IllegalStateException(name + " (process " + process.pid() + ") did not end when it was killed");
        }
    }

    /** Waits for the end of a process that was asked to end, and kills it after a bound. */
    void awaitEnd() throws InterruptedException
    {
        final Process ending;
        synchronized (this)
        {
            ending = process;
        }
        if (ending != null && !ending.waitFor(TERM_MS, TimeUnit.MILLISECONDS))
        {
            kill();
        }
    }

    /** Why it ended, for a person: the signal that killed it, or its exit status and the last line of its log. */
    synchronized String obituary()
    {
        if (process == null || process.isAlive())
        {
            return name + " runs";
        }
        final int status = process.exitValue();
        return status > SIGNALED ? name + " was killed by signal " + (status - SIGNALED) :
            name + " ended with status " + status + lastLine();
    }

    private String lastLine()
    {
        try
        {
            final List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines()
                .filter(line -> !line.isBlank() && !line.startsWith("\t") && !line.startsWith(" ")).toList();
            return lines.isEmpty() ? "" : ": " + lines.get(lines.size() - 1).strip();
        }
        catch (final IOException e)
        {
            return "";
        }
    }
}
