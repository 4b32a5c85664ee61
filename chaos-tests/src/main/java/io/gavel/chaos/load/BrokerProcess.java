package io.gavel.chaos.load;

import io.gavel.chaos.upgrade.Build;
import io.gavel.chaos.upgrade.LoadedClasses;
import io.gavel.format.UncheckedIo;
import io.gavel.ops.remote.Patience;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.process.Threads;
import io.gavel.threads.Daemons;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A broker in a process of its own, which can be killed and started again. Its journal is followed as it grows. */
public final class BrokerProcess implements AutoCloseable
{
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long UP_PATIENCE_S = 90;
    private static final long END_PATIENCE_S = 10;

    private final Path directory;
    private final String name;
    private final Journal journal;
    private final JournalTail tail;
    private final Thread follower;
    private volatile boolean isClosed;
    private Build sdk = Build.own();
    private List<String> commandPrefix = List.of();
    private Path certificate;
    private Subprocess process = new Subprocess();
    private int tokens;
    private boolean usesAllShards;

    /** Describes a broker, and follows its journal. */
    BrokerProcess(final BrokerSettings settings, final Path directory, final Journal journal) throws IOException
    {
        this.directory = directory;
        this.name = settings.name();
        this.journal = journal;
        final Properties properties = new Properties();
        properties.setProperty("name", settings.name());
        properties.setProperty("password", settings.password());
        properties.setProperty("members", settings.members());
        properties.setProperty("accountId", Long.toString(settings.accountId()));
        properties.setProperty("commandsPerSecond", Integer.toString(settings.commandsPerSecond()));
        properties.setProperty("seed", Long.toString(settings.seed()));
        properties.setProperty("symbols", String.join(",", settings.symbols()));
        properties.setProperty("journal", directory.resolve(name + ".journal").toString());
        properties.setProperty("sdkJournal", directory.resolve(name + ".sdk").toString());
        try (Writer writer = Files.newBufferedWriter(config()))
        {
            properties.store(writer, "A broker of a drill");
        }
        tail = new JournalTail(directory.resolve(name + ".journal"), journal);
        follower = Daemons.named("journal-of-" + name).newThread(this::follow);
        follower.start();
    }

    private Path config()
    {
        return directory.resolve(name + ".properties");
    }

    private void follow()
    {
        try
        {
            while (!isClosed)
            {
                if (tail.poll() == 0)
                {
                    LockSupport.parkNanos(POLL_NS);
                }
            }
        }
        catch (final IOException | RuntimeException e)
        {
            journal.problem("the journal of " + name + " cannot be followed: " + e);
        }
    }

    /** Chooses the build whose SDK it uses from its next start on. */
    public synchronized void sdk(final Build build)
    {
        sdk = build;
    }

    /** Starts it behind a command prefix from now on, and has it trust a gateway's certificate. */
    synchronized void outside(final List<String> prefix, final Path trusted)
    {
        commandPrefix = prefix;
        certificate = trusted;
    }

    /** The working directory of its process. */
    public Path directory()
    {
        return directory;
    }

    /** Starts the process, with what an earlier one left. It rests until it is told to trade. */
    public synchronized void start() throws IOException
    {
        if (isAlive())
        {
            throw new IllegalStateException(name + " runs already, as process " + process.pid());
        }
        process = new Jvm(BrokerMain.class, "-Xmx128m", Jvm.SHORT_LIVED, LoadedClasses.JVM_FLAG)
            .classPath(sdk.withDrills().classPath()).process(config())
            .arguments(certificate == null ? List.of() : List.of(certificate))
            .behind(commandPrefix).directory(directory).log(directory.resolve(name + ".log")).start();
    }

    /**
     * Waits until it is connected, and what an earlier process left is resolved.
     *
     * @throws IllegalStateException where it ends, or is not up within 90 s.
     */
    public void awaitUp() throws InterruptedException
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(UP_PATIENCE_S);
        while (tail.upPid() != pid())
        {
            if (!isAlive() || System.nanoTime() - deadlineNs > 0)
            {
                throw new IllegalStateException(name + " is not up, and " + process.fate());
            }
            TimeUnit.NANOSECONDS.sleep(POLL_NS);
        }
    }

    /** Whether its process runs: false before it was started and after it ended. */
    public synchronized boolean isAlive()
    {
        return process.isAlive();
    }

    /** The system's number of its newest process. */
    public synchronized long pid()
    {
        return process.pid();
    }

    /** Kills it (SIGKILL), and returns when its process is gone. */
    public synchronized void kill() throws InterruptedException
    {
        process.kill();
    }

    /** Tells it to trade. */
    public void trade()
    {
        tell("trade");
    }

    /** At rest: tells it to connect anew, to all shards. It must not be restarted after that. */
    public void useAllShards()
    {
        usesAllShards = true;
        tell("shards");
    }

    boolean usesAllShards()
    {
        return usesAllShards;
    }

    /** Tells it to send no more, and to say so when everything is answered. */
    void rest()
    {
        tell("rest " + ++tokens);
    }

    private synchronized void tell(final String order)
    {
        if (!isAlive())
        {
            return;
        }
        UncheckedIo.run(() -> process.process().outputWriter().append(order + "\n").flush(),
            e -> new UncheckedIOException(name + " does not take orders: its process is gone", e));
    }

    /** Waits until it does what it was last told by {@link #rest()}; false where it does not in time. */
    boolean awaitRest(final long deadlineNs) throws InterruptedException
    {
        final String token = Integer.toString(tokens);
        return new Patience(Duration.ofNanos(deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS.toMillis(POLL_NS))
            .await(() -> tail.lastToken().equals(token));
    }

    int unanswered()
    {
        return tail.unanswered();
    }

    /** Ends the process and the following. */
    @Override
    public void close()
    {
        isClosed = true;
        Threads.await(() ->
        {
            kill();
            follower.join(TimeUnit.SECONDS.toMillis(END_PATIENCE_S));
        });
    }
}
