package io.gavel.sandbox;

import io.gavel.client.transport.Message;
import io.gavel.engine.participant.OutcomeWindow;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;

import static io.gavel.client.transport.Message.message;

/**
 * A session of the sandbox itself. Its commands are executed at once, so they can come right before or behind a
 * client's. The caller holds the engine's monitor.
 */
final class InnerSession
{
    private static final int CONNECTION_ID = 14;

    /** The venue has refused a command of the sandbox. */
    static final class Refusal extends IllegalStateException
    {
        private static final long serialVersionUID = 1L;

        Refusal(final String what, final Object why)
        {
            super("the sandbox could not " + what + ": " + why);
        }
    }

    private final Engine engine;
    private final int participantId;
    private long sessionId;

    InnerSession(final Engine engine, final int participantId)
    {
        this.engine = engine;
        this.participantId = participantId;
    }

    /** Gives the id of what the command made. */
    long execute(final String what, final MessageEncoderFlyweight command)
    {
        if (!engine.isOpen(sessionId))
        {
            sessionId = engine.open(participantId, (message) -> {});
            engine.execute(sessionId,
                Message.bytes(message(new ResumeEncoder()).correlationId(1).connectionId(CONNECTION_ID)));
        }
        final OutcomeWindow answers = engine.answers(sessionId);
        if (answers == null)
        {
            throw new Refusal(what, "participant " + participantId + " is disabled, or another client has its " +
                "connection " + CONNECTION_ID);
        }
        final long clientSeq = answers.last() + 1;
        final UnsafeBuffer bytes = Message.bytes(command);
        bytes.putLong(MessageHeaderEncoder.ENCODED_LENGTH, clientSeq, ByteOrder.LITTLE_ENDIAN);
        engine.execute(sessionId, bytes);
        final RejectReason reason = RejectReason.get(answers.reason(clientSeq));
        if (reason != RejectReason.NONE)
        {
            throw new Refusal(what, reason);
        }
        return answers.resultId(clientSeq);
    }
}
