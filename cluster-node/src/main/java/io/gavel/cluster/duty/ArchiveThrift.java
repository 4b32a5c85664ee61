package io.gavel.cluster.duty;

import io.aeron.CommonContext;
import io.aeron.Counter;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.gavel.venue.EventStream;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;

import static io.gavel.cluster.logon.ArchiveInternals.field;

/**
 * Spares a node's archive two kinds of work for which nobody waits. It does not sync each write of the engine's events,
 * as a node makes them again from its log after a power cut. And it sends events to an unhurried reader in batches.
 * Aeron has one setting for all recordings and none for a replay's pace, so this sets private fields. If a version of
 * Aeron lacks one of them, the node does not start.
 */
public final class ArchiveThrift
{
    static final long BATCH_INTERVAL_MS = 50;
    static final int UNSYNCED_BYTES = 256 * 1024;

    private static final String UNHURRIED = CommonContext.ALIAS_PARAM_NAME + "=" + EventStream.UNHURRIED_ALIAS;

    private final Field recordings = field("ArchiveConductor", "recordingSessionByIdMap");
    private final Field replays = field("ArchiveConductor", "replaySessionByIdMap");
    private final Field imageOfRecording = field("RecordingSession", "image");
    private final Field writerOfRecording = field("RecordingSession", "recordingWriter");
    private final Field syncsOfWriter = field("RecordingWriter", "forceWrites");
    private final Field publicationOfReplay = field("ReplaySession", "publication");
    private final Field limitOfReplay = field("ReplaySession", "limitPosition");
    private final Counter standstill = counterAtZero();
    private final List<Object> held = new ArrayList<>();
    private final List<Object> limitsOfHeld = new ArrayList<>();
    private final Archive.Context context;
    private final EpochClock clock;
    private Object conductor;
    // Null until the engine's events are recorded.
    private Image events;
    private Object writerOfEvents;
    private long switchedAt = -1;
    private long batchMs;
    private boolean isBatchDue;

    /** For an archive that is about to be launched, and has its thread factory. */
    public ArchiveThrift(final Archive.Context context, final EpochClock clock)
    {
        this.context = context;
        this.clock = clock;
        final ThreadFactory threads = context.threadFactory();
        context.threadFactory((runner) ->
        {
            conductor = ((AgentRunner)runner).agent();
            return threads.newThread(runner);
        });
    }

    /** For the archive's conductor, after each cycle. */
    public void poll()
    {
        try
        {
            if (isBatchDue)
            {
                isBatchDue = false;
                holdReplays();
            }
            else if (clock.time() >= batchMs)
            {
                batchMs = clock.time() + BATCH_INTERVAL_MS;
                findEvents();
                // A replay that has a thread of its own is not the conductor's to change.
                isBatchDue = ArchiveThreadingMode.SHARED == context.threadingMode();
                releaseReplays();
            }

            if (null != events && context.fileSyncLevel() > 0)
            {
                syncEventsSeldom();
            }
        }
        catch (final IllegalAccessException e)
        {
            throw new IllegalStateException(e);
        }
    }

    // Events that come from a peer are older than the snapshot. The log can't make those again, so they are synced.
    private void findEvents() throws IllegalAccessException
    {
        for (final Object recording : ((Map<?, ?>)recordings.get(conductor)).values())
        {
            final Image image = (Image)imageOfRecording.get(recording);
            if (EventStream.STREAM_ID == image.subscription().streamId() &&
                CommonContext.IPC_CHANNEL.equals(image.sourceIdentity()))
            {
                events = image;
                writerOfEvents = writerOfRecording.get(recording);
            }
        }
    }

    // Left to itself, the kernel would write half a minute of events at once, and the log's syncs would wait for that.
    private void syncEventsSeldom() throws IllegalAccessException
    {
        final boolean syncsNextWrite = syncsOfWriter.getBoolean(writerOfEvents);
        final long position = events.position();
        if (syncsNextWrite ? position != switchedAt : position - switchedAt >= UNSYNCED_BYTES)
        {
            switchedAt = position;
            syncsOfWriter.setBoolean(writerOfEvents, !syncsNextWrite);
        }
    }

    // A held replay sends all that it knows of, but does not learn that its recording has grown.
    private void holdReplays() throws IllegalAccessException
    {
        for (final Object replay : ((Map<?, ?>)replays.get(conductor)).values())
        {
            final Object limit = limitOfReplay.get(replay);
            if (null != limit && ((Publication)publicationOfReplay.get(replay)).channel().contains(UNHURRIED))
            {
                held.add(replay);
                limitsOfHeld.add(limit);
                limitOfReplay.set(replay, standstill);
            }
        }
    }

    private void releaseReplays() throws IllegalAccessException
    {
        for (int i = held.size() - 1; i >= 0; i--)
        {
            limitOfReplay.set(held.remove(i), limitsOfHeld.remove(i));
            // The next cycle sends the batch, and must not wait for the end of a sleep.
            LockSupport.unpark(Thread.currentThread());
        }
    }

    private static Counter counterAtZero()
    {
        final CountersManager counters = new CountersManager(
            new UnsafeBuffer(ByteBuffer.allocateDirect(CountersManager.METADATA_LENGTH)),
            new UnsafeBuffer(ByteBuffer.allocateDirect(CountersManager.COUNTER_LENGTH)));
        return new Counter(counters, counters.allocate("standstill"));
    }
}
