package io.gavel.cluster.logon;

import io.aeron.archive.client.ArchiveException;
import io.aeron.archive.codecs.ListRecordingsForUriRequestDecoder;
import io.aeron.archive.codecs.MessageHeaderDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.StartPositionRequestDecoder;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.LongPredicate;

/** Takes the requests that {@link ArchiveAdditions} answers away from the archive. It runs on the conductor. */
final class AddedRequests
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ListRecordingsForUriRequestDecoder search = new ListRecordingsForUriRequestDecoder();
    private final StartPositionRequestDecoder start = new StartPositionRequestDecoder();
    private final ReplayRequestDecoder replay = new ReplayRequestDecoder();
    private final List<Running> replays = new ArrayList<>();
    private final ArchiveAdditions additions;
    private final ArchiveInternals archive;

    private static final class Running
    {
        long sessionId;
        long correlationId;
        ArchiveAdditions.Replay replay;
        boolean isAnswered;
    }

    AddedRequests(final ArchiveAdditions additions, final ArchiveInternals archive)
    {
        this.additions = additions;
        this.archive = archive;
    }

    /** Takes a request that is authorised; false where it is the archive's. */
    boolean take(final DirectBuffer request, final ArchiveCaller caller, final boolean isOperator)
    {
        return switch (header.wrap(request, 0).templateId())
        {
            case ListRecordingsForUriRequestDecoder.TEMPLATE_ID -> takeConsumerCall(request, isOperator);
            case StartPositionRequestDecoder.TEMPLATE_ID -> takeStart(request);
            case ReplayRequestDecoder.TEMPLATE_ID -> takeReplay(request);
            default -> false;
        };
    }

    private boolean takeConsumerCall(final DirectBuffer request, final boolean isOperator)
    {
        if (ConsumerCalls.STREAM_ID != search.wrapAndApplyHeader(request, 0, header).streamId())
        {
            return false;
        }
        long code = ArchiveException.UNAUTHORISED_ACTION;
        String answer;
        try
        {
            answer = additions.onConsumerCall(search.channel(), isOperator);
            code = ConsumerCalls.ANSWER_CODE;
        }
        catch (final IllegalArgumentException e)
        {
            answer = shortened(e.getMessage());
        }
        archive.refuse(search.controlSessionId(), search.correlationId(), code, answer);
        return true;
    }

    // It may quote the caller, and an answer must fit into one message.
    private static String shortened(final String text)
    {
        return text.substring(0, Math.min(text.length(), 1024));
    }

    private boolean takeStart(final DirectBuffer request)
    {
        final long recordingStart = eventsStart(start.wrapAndApplyHeader(request, 0, header).recordingId());
        if (recordingStart > 0)
        {
            archive.answer(
                start.controlSessionId(), start.correlationId(), additions.firstEventPosition(recordingStart));
        }
        return recordingStart > 0;
    }

    private boolean takeReplay(final DirectBuffer request)
    {
        final long recordingStart = eventsStart(replay.wrapAndApplyHeader(request, 0, header).recordingId());
        if (replay.position() < 0 || replay.position() >= recordingStart)
        {
            return false;
        }
        if (replay.position() < additions.firstEventPosition(recordingStart))
        {
            // The archive's own code would say that this node has other events than the caller had.
            archive.refuse(replay.controlSessionId(), replay.correlationId(), ArchiveException.GENERIC,
                "the events at position " + replay.position() + " are purged");
            return true;
        }
        final Running running = new Running();
        running.sessionId = replay.controlSessionId();
        running.correlationId = replay.correlationId();
        running.replay = additions.replay(new ArchiveAdditions.Request(replay.recordingId(), recordingStart,
            replay.position(), replay.length(), replay.replayChannel(), replay.replayStreamId()));
        replays.add(running);
        return true;
    }

    private long eventsStart(final long recordingId)
    {
        return EventStream.STREAM_ID == archive.streamId(recordingId) ? archive.startPosition(recordingId) : 0;
    }

    /** Answers for the replays that have begun or failed. */
    void poll()
    {
        for (int i = replays.size() - 1; i >= 0; i--)
        {
            final Running running = replays.get(i);
            if (!running.isAnswered && running.replay.id().isDone())
            {
                running.isAnswered = true;
                answer(running);
            }
            if (running.isAnswered && running.replay.isOver())
            {
                replays.remove(i);
            }
        }
    }

    private void answer(final Running running)
    {
        try
        {
            archive.answer(running.sessionId, running.correlationId, running.replay.id().join());
        }
        catch (final CompletionException e)
        {
            archive.refuse(running.sessionId, running.correlationId,
                e.getCause() instanceof ArchiveException refusal ? refusal.errorCode() : ArchiveException.GENERIC,
                shortened("cold events can't be replayed: " + e.getCause().getMessage()));
        }
    }

    /** Ends the replays of the control sessions that may not read, and adds the sessions that have replays. */
    void keepReplays(final LongPredicate mayRead, final Set<Long> sessionIds)
    {
        for (final Running running : replays)
        {
            sessionIds.add(running.sessionId);
            if (!mayRead.test(running.sessionId))
            {
                running.replay.end();
            }
        }
    }
}
