package io.gavel.cluster.logon;

import java.util.concurrent.CompletableFuture;

/** What a node answers in place of its archive. The archive's conductor calls it, so no method may block. */
public interface ArchiveAdditions
{
    /**
     * A replay of events that have left the recording.
     *
     * @param length in bytes; negative for all.
     */
    record Request(long recordingId, long recordingStart, long position, long length, String channel, int streamId)
    {
    }

    /** A replay that the archive does not know of. */
    interface Replay
    {
        /** The id for its caller once it has begun, or why it has not. */
        CompletableFuture<Long> id();

        /** Whether it sends no more. */
        boolean isOver();

        /** Has it send no more. */
        void end();
    }

    /**
     * Answers one of {@link io.gavel.venue.ConsumerCalls} of a caller that has logged on.
     *
     * @throws IllegalArgumentException that says why it is refused.
     */
    String onConsumerCall(String call, boolean isOperator);

    /** From where events can be replayed, given where their recording begins. */
    long firstEventPosition(long recordingStart);

    /** Begins a replay from between {@link #firstEventPosition} and the start of the recording. */
    Replay replay(Request request);
}
