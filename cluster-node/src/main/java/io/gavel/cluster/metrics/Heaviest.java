package io.gavel.cluster.metrics;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Follows the participant that has most of something. Each look compares it with a few others. A round of millions of
 * customers takes long, so those who have sent many orders today have a round of their own.
 */
final class Heaviest
{
    private static final int PARTICIPANTS_PER_LOOK = 64;

    private final ToLongFunction<Participant> weights;
    private long turn;
    private int participantId;
    private long weight;

    Heaviest(final ToLongFunction<Participant> weights)
    {
        this.weights = weights;
    }

    /** Gives the heaviest one's weight. */
    long look(final Venue venue)
    {
        final Participants all = venue.participants();
        final List<Participant> busy = all.dayIds().busy();
        weight = weights.applyAsLong(all.get(participantId));
        for (int i = 0; i < Math.min(all.count(), PARTICIPANTS_PER_LOOK); i++, turn++)
        {
            compare(all.at((int)(turn % all.count())));
            if (!busy.isEmpty())
            {
                compare(busy.get((int)(turn % busy.size())));
            }
        }

        return weight;
    }

    private void compare(final Participant other)
    {
        final long otherWeight = weights.applyAsLong(other);
        participantId = otherWeight > weight ? other.participantId() : participantId;
        weight = Math.max(weight, otherWeight);
    }

    int participantId()
    {
        return participantId;
    }
}
