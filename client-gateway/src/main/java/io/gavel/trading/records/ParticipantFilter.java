package io.gavel.trading.records;

import java.util.concurrent.atomic.AtomicLongArray;

/** Participants who were added. Among more than a million ids it may claim others too. For any thread. */
final class ParticipantFilter
{
    private static final int WORDS = 1 << 14;

    private final AtomicLongArray words = new AtomicLongArray(WORDS);

    void add(final int participantId)
    {
        if (!mayHave(participantId))
        {
            words.accumulateAndGet(index(participantId), 1L << participantId, (word, bit) -> word | bit);
        }
    }

    boolean mayHave(final int participantId)
    {
        return 0 != (words.get(index(participantId)) & 1L << participantId);
    }

    private static int index(final int participantId)
    {
        return participantId / Long.SIZE & WORDS - 1;
    }
}
