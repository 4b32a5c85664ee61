package io.gavel.chaos.simulation;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.participant.ParticipantCredential;
import org.agrona.DirectBuffer;

import java.util.function.Consumer;

/** Turns the calls of an engine into effects that can be kept and compared. */
record EffectSink(Consumer<Effect> listener) implements EngineOutput
{
    @Override
    public void onEventBatch(
        final long firstEventSeq,
        final long lastEventSeq,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        listener.accept(new Effect(Effect.Kind.EVENTS, firstEventSeq, lastEventSeq, copy(buffer, offset, length)));
    }

    @Override
    public void onSessionMessage(
        final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        listener.accept(new Effect(Effect.Kind.MESSAGE, sessionId, 0, copy(buffer, offset, length)));
    }

    @Override
    public void onTimerWanted(final long timerId, final long deadlineNs)
    {
        listener.accept(new Effect(Effect.Kind.TIMER_WANTED, timerId, deadlineNs, Effect.NONE));
    }

    @Override
    public void onTimerUnwanted(final long timerId)
    {
        listener.accept(new Effect(Effect.Kind.TIMER_UNWANTED, timerId, 0, Effect.NONE));
    }

    @Override
    public void onCredential(final ParticipantCredential credential)
    {
        listener.accept(new Effect(Effect.Kind.CREDENTIAL, credential.participantId(), 0, Effect.NONE));
    }

    @Override
    public void onSessionRefused(final long sessionId)
    {
        listener.accept(new Effect(Effect.Kind.SESSION_REFUSED, sessionId, 0, Effect.NONE));
    }

    @Override
    public void onSnapshotWanted()
    {
        listener.accept(new Effect(Effect.Kind.SNAPSHOT_WANTED, 0, 0, Effect.NONE));
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
