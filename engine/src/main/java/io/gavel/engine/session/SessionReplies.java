package io.gavel.engine.session;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.OutcomeWindow;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.*;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.IntSupplier;

/** Encodes what a session is told that is no event. */
public final class SessionReplies
{
    private final Behaviour behaviour;
    private final Lineage lineage;
    private IntSupplier shardCount = () -> 0;
    private final EngineOutput output;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ResumeAckEncoder resumeAck = new ResumeAckEncoder();
    private final CommandRejectEncoder commandReject = new CommandRejectEncoder();
    private final CommandOutcomeEncoder commandOutcome = new CommandOutcomeEncoder();
    private final SessionFencedEncoder sessionFenced = new SessionFencedEncoder();
    private final QueryRejectEncoder queryReject = new QueryRejectEncoder();

    public SessionReplies(final Behaviour behaviour, final Lineage lineage, final EngineOutput output)
    {
        this.behaviour = behaviour;
        this.lineage = lineage;
        this.output = output;
    }

    /** Answers a Resume; the connection is null where it is refused, participant and connection -1 where unknown. */
    public void resumeAck(
        final long sessionId, final long correlationId, final int participantId, final int connectionId,
        final Connection owned, final RejectReason reason)
    {
        resumeAck.wrapAndApplyHeader(buffer, 0, header)
            .correlationId(correlationId).nextClientSeq(null == owned ? 0 : owned.outcomes().last() + 1)
            .firstReportSeq(null == owned ? 0 : owned.reports().first())
            .lastReportSeq(null == owned ? 0 : owned.reports().last()).participantId(participantId)
            .connectionId(connectionId).reason(reason)
            .commandWindow(null == owned ? Limits.COMMAND_WINDOW : owned.outcomes().capacityMax())
            .venueId(lineage.venueId()).epoch(lineage.epoch()).epochAfterSeq(lineage.events().afterSeq())
            .shardCount(shardCount.getAsInt());
        send(sessionId, resumeAck.encodedLength());
    }

    /** Answers a Resume of an earlier epoch or another venue with what is kept of the connection up to an event. */
    void notResumed(final long sessionId, final long correlationId, final Connection connection, final long keptSeq)
    {
        resumeAck.wrapAndApplyHeader(buffer, 0, header).correlationId(correlationId)
            .nextClientSeq(connection.outcomes().lastUpTo(keptSeq) + 1)
            .lastReportSeq(connection.reports().lastUpTo(keptSeq)).participantId(connection.participantId())
            .connectionId(connection.connectionId()).reason(RejectReason.NOT_RESUMED)
            .venueId(lineage.venueId()).epoch(lineage.epoch()).epochAfterSeq(lineage.events().afterSeq())
            .keptEventSeq(keptSeq);
        send(sessionId, resumeAck.encodedLength());
    }

    /** A command was not executed. Its sequence is used up if a later one is expected. 0 means no connection. */
    public void commandRejected(
        final long sessionId, final long clientSeq, final long expectedClientSeq, final RejectReason reason)
    {
        commandReject.wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq)
            .expectedClientSeq(expectedClientSeq)
            .reason(reason);
        send(sessionId, commandReject.encodedLength());
    }

    /** A command has used its sequence up, and is in the window. */
    public void commandOutcome(final long sessionId, final long clientSeq, final OutcomeWindow outcomes)
    {
        if (RejectReason.THROTTLED.value() == outcomes.reason(clientSeq))
        {
            // An outcome would tell the client that there is a report.
            commandRejected(sessionId, clientSeq, outcomes.last() + 1, RejectReason.THROTTLED);
            return;
        }
        commandOutcome.wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).resultId(outcomes.resultId(clientSeq)).eventSeq(outcomes.eventSeq(clientSeq))
            .reason(RejectReason.get(outcomes.reason(clientSeq)));
        send(sessionId, commandOutcome.encodedLength());
    }

    /** A newer session took the connection over. */
    void fenced(final long sessionId, final int connectionId)
    {
        sessionFenced.wrapAndApplyHeader(buffer, 0, header).connectionId(connectionId);
        send(sessionId, sessionFenced.encodedLength());
    }

    /** A query has no answer. */
    public void queryRejected(final long sessionId, final long correlationId, final RejectReason reason)
    {
        queryReject.wrapAndApplyHeader(buffer, 0, header).correlationId(correlationId).reason(reason);
        send(sessionId, queryReject.encodedLength());
    }

    /** Has each ResumeAck tell how many shards the venue has. */
    public void countShardsBy(final IntSupplier count)
    {
        shardCount = count;
    }

    private void send(final long sessionId, final int blockLength)
    {
        // A client learns from the header of ResumeAck which version is in force.
        output.onSessionMessage(sessionId, buffer, 0,
            behaviour.schema().rewrite(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + blockLength));
        buffer.setMemory(0, buffer.capacity(), (byte)0);
    }
}
