package io.gavel.engine;

import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.session.MessageGroup;
import io.gavel.engine.timer.TimerListener;
import io.gavel.schema.RejectReason;
import org.agrona.DirectBuffer;

/**
 * Receives the state machine's effects. Implement only the methods that you need. The calls of one entry come in this
 * order: its event batches, each followed by the reports in it that belong to a session. Buffers are readable during
 * the call only.
 */
public interface EngineOutput extends TimerListener
{
    /** Nobody listens. */
    EngineOutput NONE = new EngineOutput()
    {
    };

    /** One message of the event stream: whole events of one entry of the log, ended by the batch end mark. */
    default void onEventBatch(long firstEventSeq, long lastEventSeq, DirectBuffer buffer, int offset, int length)
    {
    }

    /** One message for a session: a report (a copy of its event), or an answer of the order entry schema. */
    default void onSessionMessage(long sessionId, DirectBuffer buffer, int offset, int length)
    {
    }

    /** A command of the admin or the order entry schema is decided; not told again where it is sent again. */
    default void onCommandResult(final boolean isAdmin, final int templateId, final RejectReason reason)
    {
    }

    /** A participant's order, cancel, replace or admin command was accepted, and counts as useful against floods. */
    default void onUsefulCommand(final int participantId)
    {
    }

    /** A member's message was refused, or changed nothing that it could not change again and again. */
    default void onUselessMessage(final int participantId, final MessageGroup group, final long logTimeNs)
    {
    }

    /** The state was hashed, as the event of this number says. */
    default void onStateHashed(final long stateHash, final long businessHash, final long eventSeq)
    {
    }

    /** The state is to be hashed as it is during this call, for the command whose report will have this number. */
    default void onHashWanted(final long eventSeq)
    {
    }

    /** A participant's verifier: when it is added or loaded, and whenever its role or its ways to log on change. */
    default void onCredential(ParticipantCredential credential)
    {
    }

    /**
     * The session should be closed: it has sent too much that can't be decoded, or has lost its right to be there. Told
     * again with each such message.
     */
    default void onSessionRefused(long sessionId)
    {
    }

    /** An operator wants a snapshot of every node. The leader has one begun; it changes nothing here. */
    default void onSnapshotWanted()
    {
    }
}
