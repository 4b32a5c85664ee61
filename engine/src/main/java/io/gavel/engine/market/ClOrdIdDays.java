package io.gavel.engine.market;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.participant.Participants;

import java.util.function.IntPredicate;

/**
 * Frees client order ids as instruments begin their days. An id belongs to its participant, and the venue does not know
 * in which instrument it was used. It knows only which instruments have taken any of the <i>newer</i> ids, and which
 * any of the <i>earlier</i> ones. Each of those two sets is freed once all its instruments have begun a new day.
 */
public final class ClOrdIdDays
{
    private ClOrdIdDays()
    {
    }

    /** Older rules have not noted where ids were used, so any instrument that may have had orders counts. */
    public static void beginNoting(final Venue venue)
    {
        for (int index = 1; index <= venue.instruments().count(); index++)
        {
            final TradingState state = venue.instruments().at(index).trading();
            state.hasNewerIds = !state.isDelisted || 0 != state.leftByMoveId;
        }
    }

    /** Some instruments, by their ids, begin a new day. */
    static void onNewDay(final Venue venue, final IntPredicate beginsDay)
    {
        boolean areNewerNeeded = false;
        boolean areEarlierNeeded = false;
        for (final int id : venue.instruments().ids().all())
        {
            final TradingState state = venue.instruments().get(id).trading();
            if (beginsDay.test(id))
            {
                state.hasNewerIds = false;
                state.hasEarlierIds = false;
            }
            areNewerNeeded |= state.hasNewerIds;
            areEarlierNeeded |= state.hasEarlierIds;
        }

        final Participants participants = venue.participants();
        if (!areEarlierNeeded && null != participants.earlierIds())
        {
            participants.forgetEarlierIds();
        }
        if (!areNewerNeeded)
        {
            participants.forgetNewerIds();
        }
        else if (!areEarlierNeeded)
        {
            setNewerAside(venue);
        }
        venue.afterClOrdIdsFreed();
    }

    private static void setNewerAside(final Venue venue)
    {
        venue.participants().setIdsAside(venue.capacity().newerIdBytes(venue));
        for (int index = 1; index <= venue.instruments().count(); index++)
        {
            final TradingState state = venue.instruments().at(index).trading();
            state.hasEarlierIds = state.hasNewerIds;
            state.hasNewerIds = false;
        }
    }
}
