package io.gavel.gateway.feed;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import io.gavel.events.LostEvents;
import io.gavel.events.LostEventsException;
import io.gavel.names.HostNames;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;
import io.gavel.venue.PackedEvents;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import static io.aeron.archive.client.AeronArchive.NULL_POSITION;
import static io.aeron.archive.client.AeronArchive.REPLAY_ALL_AND_FOLLOW;

/**
 * Speaks to the nodes' archives: finds the recording of the events and starts its replay. Every call blocks for a
 * bounded time, so it belongs on a thread that has nothing else to do.
 */
final class ReplayConnector
{
    private static final int REPLAY_STREAM_ID = 301;
    private static final int PROBE_STREAM_ID = 302;
    private static final int PROBE_LENGTH = 2 * EventStream.BATCH_BYTES_MAX;
    private static final int PROBE_FRAGMENTS = 64;
    private static final int RECORDINGS_MAX = 100;
    private static final int SNAPSHOTS_TRIED = 3;
    private static final long PARK_NS = 200_000;
    private static final long PARK_MAX_NS = 4_000_000;

    private final Aeron aeron;
    private final ArchiveCredentials credentials;
    private final long timeoutNs;
    private final BooleanSupplier running;
    // Each node's last replay, if its recording was stopped then.
    private final Map<Members.Node, StoppedReplay> stoppedReplays = new HashMap<>();

    ReplayConnector(
        final Aeron aeron, final ArchiveCredentials credentials, final long timeoutNs, final BooleanSupplier running)
    {
        this.credentials = credentials;
        this.aeron = aeron;
        this.timeoutNs = timeoutNs;
        this.running = running;
    }

    /** What an archive knows of its event recording. */
    record Recording(long recordingId, long startPosition, long recordedPosition, boolean isActive)
    {
    }

    private record StoppedReplay(Recording recording, Checkpoint from)
    {
    }

    /**
     * Connects to a node's archive.
     *
     * @return the connection, or null where this connector was told to stop.
     */
    AeronArchive connect(final Members.Node node) throws SourceUnavailableException
    {
        final AeronArchive.Context context = new AeronArchive.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .messageTimeoutNs(timeoutNs)
            // Aeron's default spins. When many feeds connect at once, that starves the driver for which they wait.
            .idleStrategy(new BackoffIdleStrategy(0, 0, PARK_NS, PARK_MAX_NS))
            .credentialsSupplier(credentials)
            .clientName(EventStream.READER_NAME)
            .controlRequestChannel("aeron:udp?endpoint=" + node.archiveEndpoint())
            .controlResponseChannel("aeron:udp?endpoint=" + localHost(node.host()) + ":0");
        final AeronArchive.AsyncConnect connect = AeronArchive.asyncConnect(context);
        try
        {
            while (running.getAsBoolean())
            {
                final AeronArchive archive = connect.poll();
                if (null != archive)
                {
                    return archive;
                }
                context.idleStrategy().idle();
            }
            return null;
        }
        catch (final ArchiveException e)
        {
            if (ArchiveException.AUTHENTICATION_REJECTED == e.errorCode())
            {
                throw new SourceUnavailableException(credentials.refusal(node.nodeId()), false);
            }
            throw e;
        }
        finally
        {
            connect.close();
        }
    }

    /**
     * Finds the newest recording of the event stream.
     *
     * @throws SourceUnavailableException where the node has none yet.
     */
    Recording find(final AeronArchive archive, final int nodeId) throws SourceUnavailableException
    {
        final long[] found = {Aeron.NULL_VALUE, 0};
        archive.listRecordingsForUri(0, RECORDINGS_MAX, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition,
            initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel,
            originalChannel, sourceIdentity) ->
            {
                if (recordingId > found[0] && EventStream.ALIAS.equals(ChannelUri.parse(originalChannel).get("alias")))
                {
                    found[0] = recordingId;
                    found[1] = startPosition;
                }
            });
        if (Aeron.NULL_VALUE == found[0])
        {
            throw SourceUnavailableException.lacking(
                "node " + nodeId + " has no recording of the event stream yet", SourceUnavailableException.NOTHING);
        }
        final long active = archive.getRecordingPosition(found[0]);
        final boolean isActive = NULL_POSITION != active;
        final long recorded = isActive ? active : archive.getStopPosition(found[0]);
        // A node answers this with the start of its cold events, and replays those as if they were recorded.
        final long start = 0 == found[1] ? 0 : archive.getStartPosition(found[0]);
        return new Recording(found[0], start, recorded, isActive);
    }

    /**
     * Starts to follow a node.
     *
     * @param from        where to begin; before that where the node is not as far.
     * @param isAlone     whether no other node is followed.
     * @param isFarBehind whether the node may end far before that.
     * @param missing     what to do where the node does not have the events of before, or too many; null for nothing.
     * @param isLastResort whether that is also done for purged events, which another node might have.
     * @return a source whose image is there, or null where this connector was told to stop.
     * @throws LostEventsException where the node ends before the place because it was restored.
     */
    ReplaySource open(final Members.Node node, final Checkpoint from, final boolean isAlone, final boolean isFarBehind,
        final EventFeed.Missing missing, final boolean isLastResort, final FeedPace pace)
        throws SourceUnavailableException
    {
        final AeronArchive archive = connect(node);
        if (null == archive)
        {
            return null;
        }
        Subscription subscription = null;
        try
        {
            final Recording recording = find(archive, node.nodeId());
            // No event of the replay would contradict a snapshot's place, or one that the recording ends before.
            final boolean isDoubtful =
                from.timeNs() < 0 || from.timeNs() > 0 && from.position() >= recording.recordedPosition();
            final LostEvents lost =
                isAlone && isDoubtful ? RestoreSearch.run(this, archive, node, recording, from).lost() : null;
            if (null != lost)
            {
                throw new LostEventsException(lost);
            }
            final boolean isHeldBack = from.position() < recording.startPosition() && !isLastResort;
            final VenueSnapshot snapshot =
                null == missing || isHeldBack ? null : snapshot(archive, node, recording, from, missing);
            final Checkpoint begin = null == snapshot ? from : snapshot.place();
            check(recording, begin, node, isFarBehind);
            checkNotReadOut(recording, begin, node);
            final long position = Math.min(begin.position(), recording.recordedPosition());
            final String alias = FeedPace.UNHURRIED == pace ? "|alias=" + EventStream.UNHURRIED_ALIAS : "";
            subscription = subscribe(node, REPLAY_STREAM_ID, alias);
            final long replaySession = archive.startReplay(recording.recordingId(), position, REPLAY_ALL_AND_FOLLOW,
                "aeron:udp?linger=0|endpoint=" + awaitEndpoint(subscription) + alias, REPLAY_STREAM_ID);
            final Image image = awaitImage(subscription, (int)replaySession, node.nodeId());
            final ReplaySource source = new ReplaySource(
                node.nodeId(), archive, subscription, image, recording.recordedPosition(), begin, snapshot);
            stoppedReplays.put(node, recording.isActive() ? null : new StoppedReplay(recording, begin));
            subscription = null;
            return source;
        }
        catch (final ArchiveException e)
        {
            CloseHelper.quietClose(archive);
            if (ArchiveException.MAX_REPLAYS == e.errorCode())
            {
                throw new SourceUnavailableException(
                    "node " + node.nodeId() + " serves all the feeds that its gavel.feeds.max allows", false);
            }
            throw new SourceUnavailableException("node " + node.nodeId() + " refused the replay from position " +
                from.position() + ": " + e.getMessage(), e.errorCode() == ArchiveException.INVALID_POSITION);
        }
        catch (final AeronException | SourceUnavailableException | LostEventsException e)
        {
            CloseHelper.quietClose(archive);
            throw e;
        }
        finally
        {
            CloseHelper.quietClose(subscription);
        }
    }

    private static void check(
        final Recording recording, final Checkpoint from, final Members.Node node, final boolean isFarBehind)
        throws SourceUnavailableException
    {
        final String who = "node " + node.nodeId();
        if (from.position() < recording.startPosition())
        {
            throw SourceUnavailableException.lacking(who + " has events from position " + recording.startPosition() +
                " on only, expected " + from.position(), recording.startPosition());
        }
        final long behind = from.position() - recording.recordedPosition();
        if (behind > EventStream.TERM_LENGTH && !isFarBehind || behind >= 0 && !recording.isActive())
        {
            throw SourceUnavailableException.lacking(who + " has recorded up to position " +
                recording.recordedPosition() + (recording.isActive() ? "" : " and stopped") + ", expected about " +
                from.position(),
                SourceUnavailableException.NOTHING);
        }
    }

    // The replay of a stopped recording ends at once. A feed that has all of it would ask for it over and over.
    private void checkNotReadOut(final Recording recording, final Checkpoint from, final Members.Node node)
        throws SourceUnavailableException
    {
        if (new StoppedReplay(recording, from).equals(stoppedReplays.get(node)))
        {
            throw SourceUnavailableException.lacking("node " + node.nodeId() + " has recorded up to position " +
                recording.recordedPosition() + " and stopped", SourceUnavailableException.NOTHING);
        }
    }

    /** What to begin with in place of the events that a node does not have, or that are too many; or null. */
    private VenueSnapshot snapshot(final AeronArchive archive, final Members.Node node, final Recording recording,
        final Checkpoint from, final EventFeed.Missing missing) throws SourceUnavailableException
    {
        final boolean isPurged = from.position() < recording.startPosition();
        if (isPurged && missing.isSkipped())
        {
            final long position = recording.startPosition();
            return new VenueSnapshot(
                new Checkpoint(first(archive, node, recording, position).eventSeq() - 1, position), List.of());
        }
        if (!isPurged && (from.eventSeq() > 0 || recording.recordedPosition() <= missing.replayMax()))
        {
            return null;
        }
        final List<long[]> recordings = snapshotRecordings(archive);
        for (int i = recordings.size() - 1; i >= Math.max(0, recordings.size() - SNAPSHOTS_TRIED); i--)
        {
            final SnapshotRecords records = new SnapshotRecords(missing.kept());
            final long[] tried = recordings.get(i);
            replay(archive, node, tried[0], tried[1], tried[2] - tried[1], records, records::isComplete);
            if (records.isComplete() && records.place().position() >= recording.startPosition())
            {
                return new VenueSnapshot(records.place(), records.records());
            }
        }
        if (isPurged)
        {
            throw new SourceUnavailableException("node " + node.nodeId() + " has events from position " +
                recording.startPosition() + " on only, and no snapshot of a later one: './gavel snapshot' makes one",
                false);
        }
        return null;
    }

    /** Recording, start and end of each snapshot of the service, oldest first. */
    private static List<long[]> snapshotRecordings(final AeronArchive archive)
    {
        final List<long[]> found = new ArrayList<>();
        final long[] next = {0};
        while (RECORDINGS_MAX == archive.listRecordingsForUri(next[0], RECORDINGS_MAX, "alias=snapshot",
            ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition,
            initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel,
            originalChannel, sourceIdentity) ->
            {
                next[0] = recordingId + 1;
                if (stopPosition > startPosition)
                {
                    found.add(new long[] {recordingId, startPosition, stopPosition});
                }
            }))
        {
            // There may be more.
        }
        return found;
    }

    record FirstEvent(long eventSeq, long timeNs)
    {
    }

    /** Reads number and time of the first event of the first batch that begins at a position or behind it. */
    FirstEvent first(
        final AeronArchive archive, final Members.Node node, final Recording recording, final long position)
        throws SourceUnavailableException
    {
        final FirstEvent[] first = {new FirstEvent(0, 0)};
        final PackedEvents batches = new PackedEvents();
        replay(archive, node, recording.recordingId(), position,
            Math.min(PROBE_LENGTH, recording.recordedPosition() - position), (buffer, offset, length, frame) ->
            batches.forEachEvent(buffer, offset, length, (template, event, at, bytes, seq) ->
                first[0] = 0 == first[0].eventSeq ? new FirstEvent(seq, EventSearch.timeNs(event, at)) : first[0]),
            () -> 0 != first[0].eventSeq);
        return first[0];
    }

    /** The start of the last term whose first event is early, or of the recording, which is not empty. */
    long search(final AeronArchive archive, final Members.Node node, final Recording recording,
        final Predicate<FirstEvent> isEarly) throws SourceUnavailableException
    {
        long low = recording.startPosition() / EventStream.TERM_LENGTH;
        long high = (recording.recordedPosition() - 1) / EventStream.TERM_LENGTH;
        while (low < high)
        {
            final long middle = low + high + 1 >>> 1;
            if (isEarly.test(first(archive, node, recording, middle * EventStream.TERM_LENGTH)))
            {
                low = middle;
            }
            else
            {
                high = middle - 1;
            }
        }
        return Math.max(recording.startPosition(), low * EventStream.TERM_LENGTH);
    }

    /** Reads a part of a recording until there is enough, or no more. */
    void replay(
        final AeronArchive archive,
        final Members.Node node,
        final long recordingId,
        final long position,
        final long length,
        final FragmentHandler handler,
        final BooleanSupplier isEnough) throws SourceUnavailableException
    {
        final FragmentAssembler assembler = new FragmentAssembler(handler);
        try (Subscription subscription = subscribe(node, PROBE_STREAM_ID, ""))
        {
            final Image image = awaitImage(subscription, (int)archive.startReplay(recordingId, position, length,
                "aeron:udp?linger=0|endpoint=" + awaitEndpoint(subscription), PROBE_STREAM_ID), node.nodeId());
            long deadlineNs = System.nanoTime() + timeoutNs;
            while (!isEnough.getAsBoolean() && image.position() < position + length)
            {
                if (image.poll(assembler, PROBE_FRAGMENTS) > 0)
                {
                    deadlineNs = System.nanoTime() + timeoutNs;
                }
                else
                {
                    idleUntil(deadlineNs, "node " + node.nodeId() + " did not replay");
                }
            }
        }
    }

    private Subscription subscribe(final Members.Node node, final int streamId, final String parameters)
        throws SourceUnavailableException
    {
        return aeron.addSubscription(
            "aeron:udp?endpoint=" + localHost(node.host()) + ":0|rejoin=false" + parameters, streamId);
    }

    private String awaitEndpoint(final Subscription subscription) throws SourceUnavailableException
    {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        String channel;
        while (null == (channel = subscription.tryResolveChannelEndpointPort()))
        {
            idleUntil(deadlineNs, "no local port for the replay");
        }
        return ChannelUri.parse(channel).get("endpoint");
    }

    private Image awaitImage(final Subscription subscription, final int sessionId, final int nodeId)
        throws SourceUnavailableException
    {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        Image image;
        while (null == (image = subscription.imageBySessionId(sessionId)))
        {
            idleUntil(deadlineNs, "the replay from node " + nodeId + " did not begin");
        }
        return image;
    }

    private void idleUntil(final long deadlineNs, final String what) throws SourceUnavailableException
    {
        if (!running.getAsBoolean() || System.nanoTime() - deadlineNs > 0)
        {
            throw new SourceUnavailableException(
                what + " within " + TimeUnit.NANOSECONDS.toMillis(timeoutNs) + " ms", false);
        }
        LockSupport.parkNanos(PARK_NS);
    }

    /** The address of this machine that a node at the host can send to. */
    private static String localHost(final String host) throws SourceUnavailableException
    {
        try
        {
            final InetAddress remote = HostNames.resolve(host);
            if (remote.isLoopbackAddress() && remote instanceof Inet4Address)
            {
                return "127.0.0.1";
            }
            try (DatagramSocket socket = new DatagramSocket())
            {
                // Connecting a datagram socket sends nothing: it asks the routing table only.
                socket.connect(new InetSocketAddress(remote, 1));
                return socket.getLocalAddress().getHostAddress();
            }
        }
        catch (final IOException e)
        {
            throw new SourceUnavailableException("host '" + host + "' is not known: " + e.getMessage(), false);
        }
    }
}
