package io.gavel.cluster.retention;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.exceptions.AeronException;
import io.gavel.cluster.config.NodeContext;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** What the other nodes still need, as their archives said last. One that never answered needs everything. */
final class Peers
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int RECORDINGS_MAX = 100;

    private final NodeContext context;
    private final ConsumerTable consumers;
    private final List<Members.Node> nodes;
    private final long[] logPositions;
    private final long[] eventPositions;
    private final Set<Integer> answered = new HashSet<>();
    private boolean isNewVenue;

    Peers(final NodeContext context, final ConsumerTable consumers)
    {
        this.context = context;
        this.consumers = consumers;
        nodes = context.members().nodes().stream().filter((node) -> !node.equals(context.node())).toList();
        logPositions = new long[nodes.size()];
        eventPositions = new long[nodes.size()];
    }

    /** Asks each one how far it is, and takes over the consumers that it knows. */
    void ask(final Supplier<Aeron> aeron, final BooleanSupplier isRunning)
    {
        for (int i = 0; i < nodes.size(); i++)
        {
            try (AeronArchive archive = ConsumerCalls.connect(ConsumerCalls.context(aeron.get(), nodes.get(i),
                context.node().host(), context.nodeKeys().credentials(), TIMEOUT_NS), isRunning))
            {
                if (null == archive)
                {
                    return;
                }
                logPositions[i] = recorded(archive, ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT);
                eventPositions[i] = recorded(archive, EventStream.STREAM_ID);
                answered.add(i);
                final ConsumerCalls.Answer answer = ConsumerCalls.list(archive);
                consumers.merge(answer.lines());
                isNewVenue |= answer.isNewVenue();
            }
            catch (final AeronException e)
            {
                // It is down, which the status tells, and needs what it needed before.
                continue;
            }
        }
    }

    private static long recorded(final AeronArchive archive, final int wantedStreamId)
    {
        final long[] newest = {Aeron.NULL_VALUE};
        archive.listRecordingsForUri(0, RECORDINGS_MAX, "", wantedStreamId,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition,
            initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel,
            originalChannel, sourceIdentity) -> newest[0] = recordingId);
        return Aeron.NULL_VALUE == newest[0] ? 0 : archive.getMaxRecordedPosition(newest[0]);
    }

    long logNeeded()
    {
        return needed(logPositions);
    }

    long eventsNeeded()
    {
        return needed(eventPositions);
    }

    // An election may cut the end of a peer's log, and a power cut the end of both recordings.
    private long needed(final long[] positions)
    {
        return Arrays.stream(positions).map((position) -> Math.max(0, position - context.sizes().segmentLength()))
            .min().orElse(Long.MAX_VALUE);
    }

    /** Whether one of them has said that a release with retention began the venue. */
    boolean isNewVenue()
    {
        return isNewVenue;
    }

    boolean haveAllAnswered()
    {
        return answered.size() == nodes.size();
    }
}
