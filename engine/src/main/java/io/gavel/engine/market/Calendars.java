package io.gavel.engine.market;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.calendar.DayRoll;
import io.gavel.engine.calendar.TradingCalendar;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.order.Trading;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.DayRolledEncoder;
import io.gavel.schema.PhaseReason;
import io.gavel.schema.TradingPhase;

import java.util.ArrayList;
import java.util.List;

/** Takes groups of instruments through the day, by their calendars and as operators say, in slices. */
public final class Calendars
{
    // Instruments that one slice takes to another phase.
    private static final int INSTRUMENTS_PER_SLICE = 256;

    // Instruments that go on in one slice after a halt of the market: each may uncross its book then.
    private static final int RESUMED_PER_SLICE = 64;

    private final Venue venue;
    private final EngineOutput output;
    private final Phases phases;
    private final Trading trading;
    private final EventEncoder events;
    private final Days days;

    /** Calendars of a venue. */
    public Calendars(
        final Venue venue, final EngineOutput output, final EventEncoder events, final Phases phases,
        final Trading trading)
    {
        this.venue = venue;
        this.output = output;
        this.phases = phases;
        this.trading = trading;
        this.events = events;
        days = new Days(venue);
    }

    /** Gives a group a calendar; the group goes into the phase that it says at once. */
    public void set(final TradingCalendar calendar)
    {
        final int groupId = calendar.groupId();
        if (!days.areOwn())
        {
            endMissedDay(groupId, calendar);
        }
        else if (!Group.isClosed(calendar.phaseAt(venue.timeNs())))
        {
            final Group opened = scheduled(groupId, calendar);
            days.onOpeningByOperator(opened);
            goOnUnderDateOf(opened);
        }
        enterScheduledPhase(groupId, calendar);
        wantTimer();
    }

    // A calendar of another zone may have another date, which ends no day that is under way.
    private void goOnUnderDateOf(final Group group)
    {
        for (int index = 1; index <= venue.instruments().count(); index++)
        {
            final TradingState state = venue.instruments().at(index).trading();
            if (group.groupId() == state.groupId && !state.isDayOver)
            {
                state.tradingDate = group.tradingDate();
            }
        }
    }

    /** Days roll from now on, or with null do not. The day that is under way ends at the next such time. */
    public void roll(final DayRoll roll)
    {
        venue.markets().roll(roll, null == roll ? Group.NO_CHANGE : roll.nextNs(venue.timeNs()));
        wantTimer();
    }

    /**
     * Calendars change phases, and the day rolls. Of changes that were missed, as the venue was down, the end of the
     * day comes late, and once.
     */
    public void onTimer()
    {
        final List<Group> due = new ArrayList<>();
        for (int id = 0; id < Markets.GROUPS; id++)
        {
            if (venue.markets().group(id).nextChangeNs() <= venue.timeNs())
            {
                due.add(venue.markets().group(id));
            }
        }
        follow(due);

        final Markets markets = venue.markets();
        if (null != markets.roll() && markets.nextRollNs() <= venue.timeNs())
        {
            markets.roll(markets.roll(), markets.roll().nextNs(venue.timeNs()));
            events.begin(new DayRolledEncoder()).nextRollNs(markets.nextRollNs());
            days.onRoll();
            addStep(Markets.EVERY_GROUP, TradingPhase.NULL_VAL, true);
        }
        wantTimer();
    }

    private void follow(final List<Group> due)
    {
        if (!days.areOwn())
        {
            for (final Group group : due)
            {
                endMissedDay(group.groupId(), group.calendar());
                enterScheduledPhase(group.groupId(), group.calendar());
            }
            return;
        }

        // Groups that open together begin their day together, which is one step if they have all instruments.
        final int[] dateOfGroup = new int[Markets.GROUPS];
        for (final Group group : due)
        {
            endMissedDay(group.groupId(), group.calendar());
            final Group next = scheduled(group.groupId(), group.calendar());
            final boolean opens =
                Group.isClosed(venue.markets().group(group.groupId()).phase()) && !Group.isClosed(next.phase());
            dateOfGroup[group.groupId()] = opens ? next.tradingDate() : 0;
        }
        days.onScheduledOpening(dateOfGroup);
        due.forEach((group) -> enterScheduledPhase(group.groupId(), group.calendar()));
    }

    // Closes a group that is still open on an earlier date.
    private void endMissedDay(final int groupId, final TradingCalendar calendar)
    {
        final Group group = venue.markets().group(groupId);
        final Group next = scheduled(groupId, calendar);
        final int before = group.tradingDate();
        final boolean mayAwaitClose = TradingPhase.POST_CLOSE == group.phase() && venue.delaysClose();
        if (0 != before && next.tradingDate() != before && (!Group.isClosed(group.phase()) || mayAwaitClose))
        {
            change(new Group(groupId, calendar, TradingPhase.POST_CLOSE, before, next.nextChangeNs()));
            addStep(groupId, TradingPhase.POST_CLOSE, true);
        }
    }

    private void enterScheduledPhase(final int groupId, final TradingCalendar calendar)
    {
        final Group next = scheduled(groupId, calendar);
        change(next);
        addStep(groupId, next.phase(), true);
    }

    // The group as its calendar has it now.
    private Group scheduled(final int groupId, final TradingCalendar calendar)
    {
        final long nowNs = venue.timeNs();

        return new Group(
            groupId, calendar, calendar.phaseAt(nowNs), calendar.tradingDateAt(nowNs), calendar.nextChangeNs(nowNs));
    }

    /** An operator puts a group into a phase, or {@link Markets#EVERY_GROUP}. */
    public void set(final int groupId, final TradingPhase phase)
    {
        for (int id = 0; id < Markets.GROUPS; id++)
        {
            if (Markets.EVERY_GROUP == groupId || id == groupId)
            {
                final Group group = venue.markets().group(id);
                final boolean opens = Group.isClosed(group.phase()) && !Group.isClosed(phase);
                if (opens && null != group.calendar() && days.areOwn())
                {
                    days.onOpeningByOperator(group);
                }
                change(new Group(id, group.calendar(), phase, group.tradingDate(), group.nextChangeNs()));
            }
        }
        addStep(groupId, phase, false);
    }

    private void change(final Group group)
    {
        venue.markets().group(group);
        if (group.tradingDate() > venue.tradingDate() && !Group.isClosed(group.phase()))
        {
            days.onNewestDate(group.tradingDate());
        }
    }

    /** An operator ends the day of everybody: what is good for the day ends, and groups without calendar begin anew. */
    public void closeDay()
    {
        venue.beginDay(venue.tradingDate());
        addStep(Markets.EVERY_GROUP, TradingPhase.NULL_VAL, false);
    }

    /** The same, but all client order ids stay taken. */
    public void closeDayKeepingIds()
    {
        beginLimits();
        addStep(Markets.EVERY_GROUP, TradingPhase.NULL_VAL, false);
    }

    /** The same for all instruments at once, but orders that were accepted from this event on stay. */
    public void closeDayBefore(final long eventSeq, final boolean keepsLimitsUsed)
    {
        if (keepsLimitsUsed)
        {
            venue.fees().tiers().onRoll(venue.timeNs(), venue.matchId());
        }
        else
        {
            beginLimits();
        }
        for (int index = 1; index <= venue.instruments().count(); index++)
        {
            phases.closeDay(venue.instruments().at(index), eventSeq - 1);
        }
    }

    private void beginLimits()
    {
        venue.restoreDay(venue.day() + 1, venue.tradingDate());
        venue.fees().tiers().onRoll(venue.timeNs(), venue.matchId());
    }

    private void addStep(final int groupId, final TradingPhase phase, final boolean isBySchedule)
    {
        venue.markets().steps().add(new Markets.Step(groupId, phase, isBySchedule, 0, 0));
        if (1 == venue.markets().steps().size())
        {
            step();
        }
    }

    /**
     * An operator ends a halt of the whole market. An instrument whose turn has not come is as halted as it was.
     *
     * @param auctionUntilNs log time at which the auctions end that it begins, 0 for none.
     */
    public void resumeMarket(final long auctionUntilNs)
    {
        venue.markets().halted(false);
        venue.markets().resume(
            new Markets.Step(Markets.EVERY_GROUP, TradingPhase.NULL_VAL, false, auctionUntilNs, 0));
        resume();
    }

    /** Instruments go on after a halt, and to the phase that their group is in, one slice of each. */
    public void onStepTimer()
    {
        if (null != venue.markets().resume())
        {
            resume();
        }
        step();
    }

    /** Takes the steps that have waited while this cluster was behind the others. */
    public void takeWaitingSteps()
    {
        step();
        onStepTimer();
    }

    private void resume()
    {
        if (venue.otherClusters().isBehind())
        {
            return;
        }
        if (isTakenByAll(venue.markets().resume(), RESUMED_PER_SLICE))
        {
            venue.markets().resume(null);
        }
        else
        {
            wantStepTimer();
        }
    }

    private void step()
    {
        if (venue.otherClusters().isBehind())
        {
            return;
        }
        final List<Markets.Step> steps = venue.markets().steps();
        int left = INSTRUMENTS_PER_SLICE;
        while (left > 0 && !steps.isEmpty())
        {
            final Markets.Step step = steps.get(0);
            final int before = takenCount(step);
            if (isTakenByAll(step, left))
            {
                steps.remove(0);
                // Orders whose day has ended go before the next step finds them.
                trading.massCancels().start();
            }
            left -= Math.max(1, takenCount(step) - before);
        }
        if (!steps.isEmpty())
        {
            wantStepTimer();
        }
    }

    // Has the next instruments take a step, at most so many. True where none is left.
    private boolean isTakenByAll(final Markets.Step step, final int instruments)
    {
        final int last = Math.min(venue.instruments().count(), takenCount(step) + instruments);
        while (takenCount(step) < last)
        {
            // Counted before it goes on, so that it may.
            step.lastInstrumentId = venue.instruments().ids().id(takenCount(step) + 1);
            take(venue.instruments().get(step.lastInstrumentId), step);
        }
        return last >= venue.instruments().count();
    }

    private int takenCount(final Markets.Step step)
    {
        return venue.instruments().ids().countUpTo(step.lastInstrumentId);
    }

    private void take(final Instrument instrument, final Markets.Step step)
    {
        if (step == venue.markets().resume())
        {
            // An auction that would be over before its turn came is begun all the same, and ends at once.
            phases.resume(instrument,
                0 == step.auctionUntilNs ? 0 : Math.max(step.auctionUntilNs, venue.timeNs() + 1));
        }
        else if (TradingPhase.NULL_VAL == step.phase)
        {
            if (!step.isBySchedule || !venue.markets().hasCalendar(instrument))
            {
                phases.closeDay(instrument, venue.eventSeq());
            }
        }
        else if (Markets.EVERY_GROUP == step.groupId || instrument.trading().groupId == step.groupId)
        {
            phases.enter(instrument, step.phase, step.isBySchedule ? PhaseReason.SCHEDULE : PhaseReason.OPERATOR, 0);
        }
    }

    private void wantStepTimer()
    {
        venue.timers().want(Timers.GROUP_STEPS, venue.timeNs() + Timers.SLICE_PAUSE_NS, output);
    }

    private void wantTimer()
    {
        long next = venue.markets().nextRollNs();
        for (int id = 0; id < Markets.GROUPS; id++)
        {
            next = Math.min(next, venue.markets().group(id).nextChangeNs());
        }
        if (Group.NO_CHANGE != next)
        {
            venue.timers().want(Timers.CALENDAR, Math.max(next, venue.timeNs() + 1), output);
        }
    }
}
