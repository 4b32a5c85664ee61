package io.gavel.cluster.retention;

import io.aeron.Aeron;
import io.aeron.archive.client.ArchiveException;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.logon.ArchiveAdditions;
import io.gavel.cluster.storage.FaultException;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.Recording;
import io.gavel.format.Directories;
import io.gavel.process.Threads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A node's cold events: copies old terms to the cold directory, applies its limits, and replays from it. */
final class ColdEvents implements AutoCloseable
{
    /** Replays at one time. Each has a thread, and a term in memory. */
    static final int REPLAYS_MAX = 8;

    private static final long TEND_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private record Wish(Recording events, long position)
    {
    }

    private final NodeContext context;
    private final Path archive;
    private final ColdDirectory directory;
    private final Supplier<Aeron> aeron;
    private final Consumer<String> warnings;
    private final Map<ColdReplay, Thread> replays = new ConcurrentHashMap<>();
    // The files that a replay found damaged, until they are replaced or deleted.
    private final Map<Path, Damage> damaged = new ConcurrentHashMap<>();
    private volatile Wish wish;
    private volatile long savedTo;
    private volatile long wanted;
    private volatile boolean isOpen;
    private volatile boolean isClosed;
    private long tendNs = System.nanoTime();

    private record Damage(String sentence, Object identity)
    {
    }

    /** Lists the directory, so that the first follower already finds its events. */
    ColdEvents(final NodeContext context, final Supplier<Aeron> aeron, final Consumer<String> warnings)
    {
        this.context = context;
        this.aeron = aeron;
        this.warnings = warnings;
        archive = NodeFiles.ofLocked(context.dataDir().toPath()).archive();
        directory = new ColdDirectory(context.retention().coldDir());
        try
        {
            open();
        }
        catch (final IOException | UncheckedIOException e)
        {
            warnings.accept(NodeSetting.COLD_DIR.key() + " cannot be read: " + e + "; trying on");
        }
    }

    private void open() throws IOException
    {
        Directories.createForData(context.retention().coldDir());
        directory.scan();
        isOpen = true;
    }

    /** From where events can be replayed. An unread directory may have all, so followers wait and skip nothing. */
    long firstPosition(final long recordingStart)
    {
        return isOpen ? directory.startBefore(recordingStart) : 0;
    }

    /** Asks for the events before a position to be copied, and returns up to where they are. */
    long save(final Recording events, final long position)
    {
        wish = new Wish(events, position);
        return Math.min(position, savedTo);
    }

    /** Copies what is asked for, and deletes what is past the limits and not needed. For one thread. */
    void poll(final LongSupplier needed) throws IOException
    {
        if (!isOpen)
        {
            open();
        }
        final Wish asked = wish;
        if (null != asked)
        {
            copy(asked);
        }
        if (System.nanoTime() - tendNs >= 0)
        {
            if (null != asked)
            {
                wanted = directory.wanted(
                    context.retention().cold(), asked.events.startPosition(), System.currentTimeMillis());
                directory.deleteBefore(
                    RetentionPlan.held(wanted, needed.getAsLong(), context.retention().limits().holdBytes()));
            }
            directory.scan();
            damaged.entrySet().removeIf((each) -> !identity(each.getKey()).equals(each.getValue().identity));
            tendNs = System.nanoTime() + TEND_INTERVAL_NS;
        }
    }

    private void copy(final Wish asked) throws IOException
    {
        final long from = Math.max(savedTo, asked.events.startPosition());
        // A few at a time, so that the directory's limits are kept meanwhile.
        final long to = Math.min(asked.position, from + 4L * asked.events.segmentFileLength());
        if (from >= to)
        {
            return;
        }
        try (ColdTerm term = new ColdTerm())
        {
            for (long position = from; position < to && !isClosed; position += ColdTerm.LENGTH)
            {
                final Path segment = archive.resolve(asked.events.segmentFile(position));
                term.readRecorded(segment, position - asked.events.segmentBase(position), position);
                directory.save(term, position, Files.getLastModifiedTime(segment), context.node().nodeId(), warnings);
                directory.scan();
                savedTo = position + ColdTerm.LENGTH;
            }
        }
    }

    /** Starts a replay, without blocking. */
    ColdReplay replay(final ArchiveAdditions.Request request)
    {
        final ColdReplay replay = new ColdReplay(request, directory,
            archive.resolve(request.recordingId() + "-" + request.recordingStart() + ".rec"), aeron, this::onDamage);
        replays.values().removeIf((thread) -> !thread.isAlive());
        if (replays.size() >= REPLAYS_MAX || isClosed || !isOpen)
        {
            replay.id().completeExceptionally(new ArchiveException(!isOpen ? "the cold directory cannot be read" :
                "the node replays cold events to " + REPLAYS_MAX + " followers already", ArchiveException.GENERIC));
            replay.end();
            return replay;
        }
        final Thread thread = Threads.daemons("cold-replay").newThread(replay);
        thread.start();
        replays.put(replay, thread);
        return replay;
    }

    private void onDamage(final FaultException e)
    {
        final String sentence = e.fault().sentence() + ": copy that file from another node's cold directory";
        if (null == damaged.put(e.fault().file(), new Damage(sentence, identity(e.fault().file()))))
        {
            warnings.accept(sentence);
        }
    }

    private static Object identity(final Path file)
    {
        return List.of(file.toFile().lastModified(), file.toFile().length());
    }

    /** About one file that is damaged; empty where none is known. */
    String damage()
    {
        return damaged.values().stream().map(Damage::sentence).findFirst().orElse("");
    }

    /** From which position the directory's limits alone keep the events. */
    long wanted()
    {
        return wanted;
    }

    ColdDirectory directory()
    {
        return directory;
    }

    @Override
    public void close()
    {
        isClosed = true;
        replays.keySet().forEach(ColdReplay::end);
        replays.values().forEach((thread) -> Threads.await(() -> thread.join(TimeUnit.SECONDS.toMillis(5))));
    }
}
