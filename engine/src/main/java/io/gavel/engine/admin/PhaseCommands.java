package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.calendar.DayRoll;
import io.gavel.engine.calendar.TradingCalendar;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.market.Calendars;
import io.gavel.engine.market.Markets;
import io.gavel.engine.market.Phases;
import io.gavel.engine.shard.NewDay;
import io.gavel.engine.shard.state.Shards;
import io.gavel.engine.table.Ints;
import io.gavel.schema.*;
import io.gavel.venue.Feature;

import java.util.function.IntPredicate;

import static io.gavel.engine.admin.ListingCommands.isListed;
import static io.gavel.schema.RejectReason.*;

/** The commands on when instruments trade: calendars, the end of the day, phases and halts. */
final class PhaseCommands
{
    /** The longest auction of limited time. */
    static final long AUCTION_MAX_NS = 86_400_000_000_000L;
    private static final long COPY_DELAY_NS_MAX = 3_000_000_000L;

    private final CommandContext context;
    private final Venue venue;
    private final EventEncoder events;
    private final Phases phases;
    private final Calendars calendars;

    PhaseCommands(final CommandContext context, final Phases phases, final Calendars calendars)
    {
        this.context = context;
        this.phases = phases;
        this.calendars = calendars;
        venue = context.venue;
        events = context.events;
    }

    /** Emits AdminReport, CalendarSet, and what comes of the phase that it says. */
    void onSetCalendar(final SetCalendarDecoder command)
    {
        if (context.answer(0, TradingCalendar.validate(command)))
        {
            final TradingCalendar calendar = new TradingCalendar(command);
            events.begin(new CalendarSetEncoder()).groupId(calendar.groupId()).zone(calendar.zone());
            calendars.set(calendar);
        }
    }

    /** Emits AdminReport and DayRollSet. */
    void onSetDayRoll(final SetDayRollDecoder command)
    {
        final boolean isOff = DayRoll.NEVER == command.secondOfDay();
        final DayRoll roll = isOff ? null : DayRoll.of(command);
        final RejectReason reason =
            null != roll ? NONE : !isOff ? RejectReason.INVALID_CALENDAR :
            null == venue.markets().roll() ? ALREADY_SO : NONE;
        if (context.answer(0, reason))
        {
            events.begin(new DayRollSetEncoder()).secondOfDay(command.secondOfDay()).zone(isOff ? "" : roll.zone());
            calendars.roll(roll);
        }
    }

    /** Emits AdminReport, and TradingPhaseChanged with all that comes of it for each instrument. */
    void onSetPhase(final SetPhaseDecoder command)
    {
        final TradingPhase phase = CommandContext.known(TradingPhase.values(), command.phaseRaw());
        final RejectReason reason =
            Markets.EVERY_GROUP != command.groupId() && !Markets.isGroup(command.groupId()) ? INVALID_GROUP :
            TradingPhase.HALTED == phase || TradingPhase.VOLATILITY_AUCTION == phase || TradingPhase.NULL_VAL == phase ?
                INVALID_PHASE : NONE;
        if (!context.answer(0, reason))
        {
            return;
        }
        final IntPredicate isMeant = (id) -> Markets.EVERY_GROUP == command.groupId() || id == command.groupId();
        final int[] due = Ints.all(0, Markets.GROUPS, isMeant.and(this::isUnchangedSinceCommand));
        for (final int groupId : Markets.GROUPS == due.length ? new int[]{Markets.EVERY_GROUP} : due)
        {
            calendars.set(groupId, phase);
        }
    }

    // A late copy must not undo the next change of a calendar.
    private boolean isUnchangedSinceCommand(final int groupId)
    {
        final TradingCalendar calendar = venue.markets().group(groupId).calendar();

        return null == calendar || context.decidedNs() == venue.timeNs() ||
            calendar.nextChangeNs(context.decidedNs()) > venue.timeNs();
    }

    /** Emits AdminReport, and what comes of closing the day. A copy, which gets no report, emits DayClosed. */
    void onCloseDay()
    {
        context.answer(venue.orders().openDayCount(), NONE);
        if (context.isCopy())
        {
            events.begin(new DayClosedEncoder());
        }
        if (context.isCopy() && venue.behaviour().has(Feature.LATE_COMMANDS))
        {
            new NewDay(venue, context.decidedNs()).begin(calendars);
        }
        else if (hasServedNewDay())
        {
            calendars.closeDayKeepingIds();
        }
        else
        {
            calendars.closeDay();
        }
    }

    // Behaviour 15 can't tell the ids of the new day from the old, and keeps them all after a late copy.
    private boolean hasServedNewDay()
    {
        final long lateNs = context.decidedNs() + COPY_DELAY_NS_MAX;

        return lateNs < venue.timeNs() && venue.shards().isReady() && venue.participants().ids()
            .all((id) -> Shards.hasReportSince(venue.participants().get(id), lateNs)).length > 0;
    }

    /** Emits AdminReport, and TradingPhaseChanged for each instrument. */
    void onHalt(final HaltDecoder command)
    {
        final Instrument instrument = venue.instruments().get(command.instrumentId());
        final RejectReason reason =
            0 != command.instrumentId() && !isListed(instrument) ? venue.instruments().checkListed(instrument) :
            isHalted(instrument) ? ALREADY_SO : NONE;
        if (!context.answer(0, reason))
        {
            return;
        }
        if (null != instrument)
        {
            instrument.trading().isHalted = true;
            phases.enter(instrument, TradingPhase.HALTED, PhaseReason.OPERATOR, 0);
            return;
        }
        // It must hold at once everywhere; it changes nothing but the phase of each instrument.
        venue.markets().halted(true);
        for (int index = 1; index <= venue.instruments().count(); index++)
        {
            phases.enter(venue.instruments().at(index), TradingPhase.HALTED, PhaseReason.OPERATOR, 0);
        }
    }

    // The market, where it is null.
    private boolean isHalted(final Instrument instrument)
    {
        return null == instrument ? venue.markets().isHalted() : instrument.trading().isHalted;
    }

    private boolean isInAction(final Instrument instrument)
    {
        return null == instrument ? venue.corporateAction().isUnderWay : instrument.isFrozenBy(venue.corporateAction());
    }

    /** Emits AdminReport, and TradingPhaseChanged with all that comes of it for each instrument, in slices. */
    void onResumeTrading(final ResumeTradingDecoder command)
    {
        final Instrument instrument = venue.instruments().get(command.instrumentId());
        final long auctionNs = command.auctionNs();
        final RejectReason reason =
            0 != command.instrumentId() && !isListed(instrument) ? venue.instruments().checkListed(instrument) :
            auctionNs < 0 || auctionNs > AUCTION_MAX_NS ? INVALID_TIMEOUT :
            !isHalted(instrument) ? NOT_HALTED :
            auctionNs > 0 && isInAction(instrument) ? RejectReason.ACTION_UNDER_WAY : NONE;
        if (context.answer(0, reason))
        {
            final long untilNs = 0 == auctionNs ? 0 : venue.timeNs() + auctionNs;
            if (null == instrument)
            {
                calendars.resumeMarket(untilNs);
            }
            else
            {
                instrument.trading().isHalted = false;
                phases.resume(instrument, untilNs);
            }
        }
    }
}
