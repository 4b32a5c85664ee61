package io.gavel.engine.market;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.venue.Feature;

import java.util.function.Predicate;

/**
 * Begins new days for limits and client order ids. An instrument's day begins when its group opens on a later date, or
 * at the roll if the group has no calendar.
 */
final class Days
{
    private final Venue venue;

    Days(final Venue venue)
    {
        this.venue = venue;
    }

    /** Whether each instrument has days of its own. Under older rules, the first calendar's date counts for all. */
    boolean areOwn()
    {
        return venue.behaviour().has(Feature.OWN_DAYS);
    }

    /**
     * Calendars open their groups. Call it before the instruments enter their phase, as they may trade at once.
     *
     * @param dateOfGroup days since 1970-01-01; 0 for a group that does not open now.
     */
    void onScheduledOpening(final int[] dateOfGroup)
    {
        int newestDate = 0;
        for (final int date : dateOfGroup)
        {
            newestDate = Math.max(newestDate, date);
        }
        if (newestDate > venue.tradingDate())
        {
            rollFeeTiers();
        }
        if (newestDate > 0)
        {
            begin((each) -> each.trading().tradingDate < dateOfGroup[each.trading().groupId]);
        }
    }

    /** An operator's command opens a group. Only an instrument whose day ended on an earlier date begins a new one. */
    void onOpeningByOperator(final Group group)
    {
        begin((each) -> group.groupId() == each.trading().groupId && hasLaterDay(each, group));
    }

    /** An instrument is about to enter the phase of its new group. */
    void onMoved(final Instrument instrument, final Group group)
    {
        if (areOwn() && !Group.isClosed(group.phase()) && hasLaterDay(instrument, group))
        {
            begin((each) -> each == instrument);
        }
    }

    private static boolean hasLaterDay(final Instrument instrument, final Group group)
    {
        final TradingState state = instrument.trading();

        return state.isDayOver && 0 != state.tradingDate && state.tradingDate < group.tradingDate();
    }

    /** A group is open on a date that none has had before: days since 1970-01-01. */
    void onNewestDate(final int date)
    {
        if (areOwn())
        {
            venue.tradingDate(date);
        }
        else
        {
            beginDateByOldRule(date);
        }
    }

    /** The time of the roll has come, and that of the next is known. */
    void onRoll()
    {
        if (areOwn())
        {
            rollFeeTiers();
            begin((each) -> !venue.markets().hasCalendar(each));
        }
        else
        {
            rollByOldRule();
        }
    }

    private void begin(final Predicate<Instrument> beginsDay)
    {
        final boolean[] isDue = new boolean[venue.instruments().lastId() + 1];
        final int dueCount = markDue(beginsDay, isDue);
        if (dueCount > 0)
        {
            forgetTraded(isDue, dueCount);
            ClOrdIdDays.onNewDay(venue, (id) -> isDue[id]);
        }
    }

    // Gives how many instruments begin a day. Their trades so far count no more.
    private int markDue(final Predicate<Instrument> beginsDay, final boolean[] isDue)
    {
        int dueCount = 0;
        final int[] ids = venue.instruments().ids().all();
        // A successor has a higher id, so it comes first.
        for (int i = ids.length - 1; i >= 0; i--)
        {
            final Instrument instrument = venue.instruments().get(ids[i]);
            isDue[ids[i]] =
                followsSuccessor(instrument) ? isDue[instrument.trading().successorId] : beginsDay.test(instrument);
            if (isDue[ids[i]])
            {
                instrument.trading().uncountedTrades = venue.matchId();
                dueCount++;
            }
        }

        return dueCount;
    }

    // Worth limits count a trade under its old instrument, whose group no longer changes. A shard does not know the
    // group of another shard's instrument.
    private boolean followsSuccessor(final Instrument instrument)
    {
        final Instrument successor = venue.instruments().get(instrument.trading().successorId);

        return venue.behaviour().has(Feature.WORTH_LIMITS) && null != successor &&
            !successor.trading().isElsewhere && !successor.trading().wasElsewhere;
    }

    // A day of all instruments takes one step. Any other has to look at each row.
    private void forgetTraded(final boolean[] isDue, final int dueCount)
    {
        if (dueCount == venue.instruments().count())
        {
            venue.restoreDay(venue.day() + 1, venue.tradingDate());
        }
        else if (dueCount > 0)
        {
            venue.accountExposures().forgetTraded((id) -> isDue[id]);
            venue.participantExposures().forgetTraded((id) -> isDue[id]);
        }
    }

    private void rollFeeTiers()
    {
        venue.fees().tiers().onRoll(venue.timeNs(), venue.matchId());
    }

    private void beginDateByOldRule(final int date)
    {
        if (null == venue.markets().roll())
        {
            venue.beginDay(date);
            return;
        }
        beginLimitsByOldRule(true, date);
        venue.beginClOrdIds();
    }

    // Client order ids followed the calendars, and the roll on the days that those leave out.
    private void rollByOldRule()
    {
        beginLimitsByOldRule(false, venue.tradingDate());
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

    // Of all instruments with a calendar, or of all without.
    private void beginLimitsByOldRule(final boolean haveCalendar, final int date)
    {
        final boolean[] isDue = new boolean[venue.instruments().lastId() + 1];
        final int dueCount = markDue((each) -> haveCalendar == venue.markets().hasCalendar(each), isDue);
        rollFeeTiers();
        if (dueCount < venue.instruments().count() && !venue.behaviour().has(Feature.KEPT_FIRST_DAY))
        {
            venue.restoreDay(venue.day(), date);
        }
        venue.tradingDate(date);
        forgetTraded(isDue, dueCount);
    }
}
