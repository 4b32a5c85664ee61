package io.gavel.ops.venue;

import io.gavel.cluster.NodeMain;
import io.gavel.cluster.config.ConfigurationException;
import io.gavel.cluster.config.Membership;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.storage.LostHistoryMark;
import io.gavel.gateway.projection.Retention;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;

import io.gavel.text.TextFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node or service of a local venue: its JVM as its placement says at each start, and its log. */
final class ChildProcess
{
    private static final Duration END_TIMEOUT = Duration.ofSeconds(5);

    private final String name;
    private final String heap;
    private final String command;
    private final Path config;
    private final Path log;
    private final NodePlacement placement;
    private final Path aotCache;
    private volatile Subprocess process = new Subprocess();
    private int starts;

    /**
     * Describes a process, without starting it.
     *
     * @param heap      the largest heap where the placement has none, as {@code -Xmx} takes it.
     * @param command   its first argument of {@code ./gavel}, which chooses the JVM's flags.
     * @param config    a node's configuration, or the arguments of another command, one a line.
     * @param log       where its output goes.
     * @param placement by and with what it is started, read at each start.
     * @param aotCache  ahead-of-time cache of its class path, or null.
     */
    ChildProcess(
        final String name,
        final String heap,
        final String command,
        final Path config,
        final Path log,
        final NodePlacement placement,
        final Path aotCache)
    {
        this.name = name;
        this.heap = heap;
        this.command = command;
        this.config = config;
        this.log = log;
        this.placement = placement;
        this.aotCache = aotCache;
    }

    /** As a start at this moment would make it. */
    Jvm jvm()
    {
        final Jvm jvm = new Jvm(placement.mainClass, JvmFlags.of(command, placement.heapOr(heap)));
        if (placement.classPath.isEmpty() && placement.build.isEmpty())
        {
            jvm.cached(aotCache);
        }
        else
        {
            final List<Object> entries = new ArrayList<>(placement.classPath);
            entries.addAll(
                placement.build.isEmpty() ? List.of(System.getProperty("java.class.path")) : placement.build);
            jvm.classPath(entries);
        }
        return jvm.flags(placement.jvmFlags.toArray(String[]::new));
    }

    /** Starts it. */
    synchronized void start() throws IOException
    {
        if (isAlive())
        {
            throw new IllegalStateException(name + " runs already, as process " + process.pid());
        }
        process = jvm().process(isNode() ? VenueChild.NODE : VenueChild.COMMAND, config)
            .behind(placement.commandPrefix).directory(directory()).log(log).environment(environment()).start();
        starts++;
    }

    private Path directory()
    {
        return placement.directory == null ? log.toAbsolutePath().getParent() : placement.directory;
    }

    /**
     * Why a node that has refused to start would do so again, for its settings, its members or its history. Other
     * causes, such as a full disk, show only by a start.
     */
    Optional<String> lastingRefusal()
    {
        try
        {
            if (isNode() && process.status() == NodeMain.STATUS_CONFIGURATION)
            {
                Membership.check(NodeContext.load(config).concludeSettings(), directory());
            }
            if (isNode() && process.status() == NodeMain.STATUS_CORRUPT)
            {
                final String data = TextFile.properties(config).getProperty(NodeSetting.DATA_DIR.key(), "").strip();
                return LostHistoryMark.read(directory().resolve(data))
                    .map(finding -> finding + ": follow the runbook \"Executed entries were cut off\"");
            }
            return Optional.empty();
        }
        catch (final ConfigurationException | IOException e)
        {
            return Optional.of(e.getMessage());
        }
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
        return VenueChild.NODE.equals(command);
    }

    /** Whether a signal has ended it. */
    synchronized boolean wasKilled()
    {
        return process.wasKilled();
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
        return process.isAlive();
    }

    /** The system's number for it: of the newest start, -1 where it was never started. */
    synchronized long pid()
    {
        return process.pid();
    }

    /** Asks it to end (SIGTERM), without waiting. */
    synchronized void terminate()
    {
        process.terminate();
    }

    /** Ends it at once (SIGKILL), and waits until it is gone. */
    synchronized void kill()
    {
        process.kill();
    }

    /** Waits for the end of a process that was asked to end, and kills it after a bound. */
    void awaitEnd() throws InterruptedException
    {
        if (!process.endsWithin(END_TIMEOUT))
        {
            kill();
        }
    }

    /** Why it ended, for a person: the signal that killed it, or its exit status and the last line of its log. */
    synchronized String obituary()
    {
        return name + " " + process.fate();
    }
}
