package io.gavel.engine.market;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.venue.Feature;

/**
 * Begins new days for limits and client order ids. Where days roll, the limits of each instrument follow either the
 * calendars or the roll, so that they begin anew once a day. Client order ids belong to no instrument: they follow the
 * calendars, and the roll on the days that those leave out.
 */
final class Days
{
    private final Venue venue;

    Days(final Venue venue)
    {
        this.venue = venue;
    }

    /** The first calendar begins a date: days since 1970-01-01. */
    void onNewDate(final int date)
    {
        if (null == venue.markets().roll())
        {
            venue.beginDay(date);
            return;
        }
        beginLimits(true, date);
        venue.beginClOrdIds();
    }

    /** The time of the roll has come, and that of the next is known. */
    void onRoll()
    {
        beginLimits(false, venue.tradingDate());
        boolean areCalendarsIdle = true;
        for (int id = 0; id < Markets.GROUPS; id++)
        {
            final Group group = venue.markets().group(id);
            areCalendarsIdle &= null == group.calendar() ||
                Group.isClosed(group.phase()) && group.nextChangeNs() >= venue.markets().nextRollNs();
        }
        if (areCalendarsIdle)
        {
            venue.beginClOrdIds();
        }
    }

    // Of the instruments with a calendar, or of those without. Only a venue that has both looks at each row.
    private void beginLimits(final boolean haveCalendar, final int date)
    {
        final boolean[] isDue = new boolean[venue.instruments().lastId() + 1];
        int due = 0;
        final int[] ids = venue.instruments().ids().all();
        // A successor has a higher id, so it comes first.
        for (int i = ids.length - 1; i >= 0; i--)
        {
            final int id = ids[i];
            final Instrument instrument = venue.instruments().get(id);
            isDue[id] = followsSuccessor(instrument) ?
                isDue[instrument.trading().successorId] : haveCalendar == venue.markets().hasCalendar(instrument);
            if (isDue[id])
            {
                instrument.trading().uncountedTrades = venue.matchId();
                due++;
            }
        }
        venue.fees().tiers().onRoll(venue.timeNs(), venue.matchId());
        final boolean isOfAll = due == venue.instruments().count();
        if (isOfAll || !venue.behaviour().has(Feature.KEPT_FIRST_DAY))
        {
            venue.restoreDay(venue.day() + (isOfAll ? 1 : 0), date);
        }
        venue.tradingDate(date);
        if (!isOfAll && due > 0)
        {
            venue.accountExposures().forgetTraded((id) -> isDue[id]);
            venue.participantExposures().forgetTraded((id) -> isDue[id]);
        }
    }

    // Worth limits count a trade under its old instrument, whose group no longer changes. A shard does not know the
    // group of another shard's instrument.
    private boolean followsSuccessor(final Instrument instrument)
    {
        final Instrument successor = venue.instruments().get(instrument.trading().successorId);
        return venue.behaviour().has(Feature.WORTH_LIMITS) && null != successor &&
            !successor.trading().isElsewhere && !successor.trading().wasElsewhere;
    }
}
