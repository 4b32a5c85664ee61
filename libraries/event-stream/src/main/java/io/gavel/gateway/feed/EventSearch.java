package io.gavel.gateway.feed;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.gavel.gateway.feed.ReplayConnector.FirstEvent;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.EventStream;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;
import org.agrona.DirectBuffer;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Finds where to begin to replay, so that an event is among what comes: by a binary search over the starts of the
 * recording's terms, which no batch reaches across.
 * Every call blocks for a bounded time on each node that it tries.
 */
public final class EventSearch
{
    private static final Logger LOGGER = System.getLogger(EventSearch.class.getName());

    private final KnownMembers knownMembers;
    private final ReplayConnector connector;
    // The node that answered last: one that is dead costs a timeout.
    private int firstNode;
    // Whether the node that was searched last begins too late. Another one may have kept more.
    private boolean isPurged;

    /**
     * A search; used by one thread at a time.
     *
     * @param aeron     to replay with, owned by the caller.
     * @param timeoutNs of each answer of an archive.
     */
    public EventSearch(final Aeron aeron, final Members members, final ArchiveCredentials credentials,
        final long timeoutNs, final BooleanSupplier running)
    {
        knownMembers = new KnownMembers(members);
        firstNode = Math.floorMod(SourceSelector.NEXT_FIRST_NODE.getAndIncrement(), members.nodes().size());
        connector = new ReplayConnector(aeron, credentials, timeoutNs, running);
    }

    /**
     * Where to begin for an event.
     *
     * @param eventSeq that is wanted; {@link Long#MAX_VALUE} for the last ones.
     * @return before it, at most a term away; its eventSeq is not below the wanted one where older events are recorded
     *     nowhere any more. Null where no node answers.
     */
    public Checkpoint find(final long eventSeq)
    {
        return find(first -> first.eventSeq() <= eventSeq);
    }

    /** The same for the events after a log time, in nanoseconds since 1970. */
    public Checkpoint findTime(final long timeNs)
    {
        return find(first -> first.timeNs() <= timeNs);
    }

    /** The log time of any event: it follows the eventSeq. */
    public static long timeNs(final DirectBuffer buffer, final int offset)
    {
        return EventStream.timeNs(buffer, offset);
    }

    private Checkpoint find(final Predicate<FirstEvent> isEarly)
    {
        final Members members = knownMembers.get();
        final int size = members.nodes().size();
        final int begin = firstNode;
        Checkpoint earliest = null;
        for (int i = 0; i < size; i++)
        {
            final Members.Node node = members.nodes().get((begin + i) % size);
            try (AeronArchive archive = connector.connect(node))
            {
                if (null == archive)
                {
                    return null;
                }
                final Checkpoint checkpoint = find(archive, node, isEarly);
                firstNode = node.nodeId();
                if (!isPurged)
                {
                    return checkpoint;
                }
                earliest = null == earliest || checkpoint.position() < earliest.position() ? checkpoint : earliest;
            }
            catch (final AeronException | SourceUnavailableException | IllegalStateException e)
            {
                LOGGER.log(Level.DEBUG, "event search: node {0}: {1}", node.nodeId(), e.getMessage());
            }
        }
        return earliest;
    }

    private Checkpoint find(final AeronArchive archive, final Members.Node node, final Predicate<FirstEvent> isEarly)
        throws SourceUnavailableException
    {
        final ReplayConnector.Recording recording = connector.find(archive, node.nodeId());
        isPurged = false;
        if (recording.recordedPosition() == recording.startPosition())
        {
            if (0 != recording.startPosition())
            {
                throw new SourceUnavailableException("node " + node.nodeId() + " has no events", false);
            }
            return Checkpoint.BEGINNING;
        }
        final long position = connector.search(archive, node, recording, isEarly);
        final FirstEvent first = connector.first(archive, node, recording, position);
        isPurged = position > 0 && !isEarly.test(first);
        return new Checkpoint(first.eventSeq() - 1, position);
    }
}
