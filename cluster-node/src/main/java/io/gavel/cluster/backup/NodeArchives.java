package io.gavel.cluster.backup;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Talks to the archives of running nodes, to read what they keep, and to have them drop what is old of the log. */
public final class NodeArchives implements AutoCloseable
{
    /**
     * What a node keeps of the log.
     *
     * @param startPosition where it begins.
     * @param purgePosition where it could begin for what is still needed: the begin of the file that holds it.
     */
    public record Extent(long startPosition, long purgePosition)
    {
        /** What could go: bytes. */
        public long purgeable()
        {
            return Math.max(0, purgePosition - startPosition);
        }
    }

    private static final int REPLAY_STREAM_ID = 1;
    private static final int FRAGMENTS_MAX = 256;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final String host;
    private final ArchiveCredentials credentials;
    private final DriverDirectory directory;
    private final MediaDriver driver;
    private final Aeron aeron;

    /**
     * Starts a media driver of its own.
     *
     * @throws BackupException where no address of this machine reaches them.
     */
    public NodeArchives(final Members members, final ArchiveCredentials credentials)
    {
        this.credentials = credentials;
        host = new BackupContext().members(members).conclude().host();
        directory = DriverDirectory.create();
        MediaDriver launched = null;
        try
        {
            launched = MediaDriver.launch(Backup.driver(directory.path(), StagedNode.idle()));
            aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(directory.path()));
        }
        catch (final RuntimeException | Error e)
        {
            CloseHelper.closeAll(launched, directory);
            throw e;
        }
        driver = launched;
    }

    /**
     * Looks.
     *
     * @param needed log position from which on it is needed.
     * @throws BackupException where its archive does not answer.
     */
    public Extent extent(final Members.Node node, final long recordingId, final long needed)
    {
        try (AeronArchive archive = connect(node))
        {
            return extent(archive, recordingId, needed);
        }
        catch (final AeronException e)
        {
            throw failed(node, e);
        }
    }

    /**
     * Drops what is older.
     *
     * @param needed log position from which on it is needed.
     * @return what it kept before: its {@code purgeable()} bytes are gone.
     * @throws BackupException where its archive does not answer, or somebody is reading what is to go.
     */
    public Extent purge(final Members.Node node, final long recordingId, final long needed)
    {
        try (AeronArchive archive = connect(node))
        {
            final Extent extent = extent(archive, recordingId, needed);
            if (extent.purgeable() > 0)
            {
                archive.purgeSegments(recordingId, extent.purgePosition());
            }
            return extent;
        }
        catch (final AeronException e)
        {
            throw failed(node, e);
        }
    }

    /**
     * Reads the messages of a recording, on the caller's thread.
     *
     * @param from any position: reading begins where its term does, or the recording.
     * @param to   the end of a frame, or {@link Long#MAX_VALUE} for all that is recorded.
     * @throws BackupException where the archive does not answer, or stops sending.
     */
    public void replay(
        final Members.Node node, final long recordingId, final long from, final long to, final FragmentHandler handler)
    {
        try (AeronArchive archive = connect(node);
            Subscription replay = aeron.addSubscription("aeron:udp?endpoint=" + host + ":0", REPLAY_STREAM_ID))
        {
            final long end = Math.min(to, archive.getMaxRecordedPosition(recordingId));
            final long[] start = new long[1];
            archive.listRecording(recordingId, (controlSessionId, correlationId, id, startTimestamp, stopTimestamp,
                startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId,
                streamId, strippedChannel, originalChannel, sourceIdentity) ->
                start[0] = Math.max(startPosition, from - from % termBufferLength));
            if (start[0] >= end)
            {
                return;
            }
            await(() -> null != replay.tryResolveChannelEndpointPort(), () -> 0);
            archive.startReplay(
                recordingId, start[0], end - start[0], replay.tryResolveChannelEndpointPort(), REPLAY_STREAM_ID);
            await(() -> replay.imageCount() > 0, () -> 0);
            final Image image = replay.imageAtIndex(0);
            final FragmentAssembler assembler = new FragmentAssembler(handler);
            await(() -> image.position() >= end, () -> image.poll(assembler, FRAGMENTS_MAX));
        }
        catch (final AeronException e)
        {
            throw new BackupException("the archive of node " + node.nodeId() + " at " + node.archiveEndpoint() +
                " (UDP) can't be read: " + reason(node, e), e);
        }
    }

    /**
     * Has a node forget a named consumer.
     *
     * @throws BackupException where its archive does not answer, or refuses.
     */
    public void forgetConsumer(final Members.Node node, final String name)
    {
        try (AeronArchive archive = connect(node))
        {
            ConsumerCalls.forget(archive, name);
        }
        catch (final AeronException e)
        {
            throw new BackupException("node " + node.nodeId() + " did not forget " + name + ": " + reason(node, e), e);
        }
    }

    private static void await(final BooleanSupplier isDone, final IntSupplier work)
    {
        final IdleStrategy idle = StagedNode.idle();
        long progressNs = System.nanoTime();
        while (!isDone.getAsBoolean())
        {
            final int workCount = work.getAsInt();
            if (workCount > 0)
            {
                progressNs = System.nanoTime();
            }
            else if (System.nanoTime() - progressNs > TIMEOUT_NS)
            {
                throw new AeronException("its replay does not arrive");
            }
            idle.idle(workCount);
        }
    }

    private static Extent extent(final AeronArchive archive, final long recordingId, final long needed)
    {
        final Extent[] extent = new Extent[1];
        final int count = archive.listRecording(recordingId, (controlSessionId, correlationId, id, startTimestamp,
            stopTimestamp, startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength,
            sessionId, streamId, strippedChannel, originalChannel, sourceIdentity) ->
            extent[0] = new Extent(startPosition, needed <= startPosition ? startPosition :
            Math.max(startPosition, AeronArchive.segmentFileBasePosition(
            startPosition, needed, termBufferLength, segmentFileLength))));
        if (0 == count)
        {
            throw new BackupException("the archive has no recording " + recordingId + " of the log");
        }
        return extent[0];
    }

    private AeronArchive connect(final Members.Node node)
    {
        return AeronArchive.connect(ConsumerCalls.context(aeron, node, host, credentials, TIMEOUT_NS));
    }

    private String reason(final Members.Node node, final AeronException e)
    {
        final int code = e instanceof ArchiveException refusal ? refusal.errorCode() : ArchiveException.GENERIC;
        return switch (code)
        {
            case ArchiveException.AUTHENTICATION_REJECTED -> credentials.refusal(node.nodeId());
            case ArchiveException.UNAUTHORISED_ACTION -> "only an operator may do that";
            default -> e.getMessage();
        };
    }

    private BackupException failed(final Members.Node node, final AeronException e)
    {
        return new BackupException("node " + node.nodeId() + " (" + node.host() + ":" + node.basePort() +
            ") did not purge its log: " + reason(node, e) +
            "; where a node or a backup is reading it, try again later", e);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(aeron, driver, directory);
    }
}
