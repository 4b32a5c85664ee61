package io.gavel.engine.market;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.auction.AuctionPrice;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.Indicatives;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.order.Trading;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.*;
import java.util.ArrayList;
import java.util.List;

/** Takes one instrument from phase to phase: auctions uncross on the way, and what was good for them only ends. */
public final class Phases implements Trading.Pauses
{
    // Auctions of limited time that one slice ends, and auctions whose prices one slice looks at.
    private static final int AUCTIONS_PER_SLICE = 64;

    private final Venue venue;
    private final EngineOutput output;
    private final EventEncoder events;
    private final Trading trading;
    private final Indicatives indicatives;
    // Whose phase a timer ends: the earliest first, and of those that end together the one with the lowest id.
    private final List<Instrument> ends = new ArrayList<>();

    /** Phases of a venue; trading carries out what a phase begins or ends with. */
    public Phases(
        final Venue venue, final EngineOutput output, final EventEncoder events, final Trading trading,
        final Indicatives indicatives)
    {
        this.venue = venue;
        this.output = output;
        this.events = events;
        this.trading = trading;
        this.indicatives = indicatives;
        trading.pauses(this);
    }

    /** Which auctions' prices have to be looked at. */
    public Indicatives indicatives()
    {
        return indicatives;
    }

    public TradingPhase groupPhase(final Instrument instrument)
    {
        return venue.markets().group(instrument.trading().groupId).phase();
    }

    /**
     * Puts an instrument into a phase; one that is halted stays halted, but its day ends and begins all the same. Emits
     * what an auction that ends trades, the orders that end with it, TradingPhaseChanged, and DayStatistics after an
     * auction, at the close, and where a day that was over goes on.
     *
     * @param untilNs log time at which a timer ends it, 0 where none does.
     */
    public void enter(
        final Instrument instrument, final TradingPhase target, final PhaseReason reason, final long untilNs)
    {
        final TradingState state = instrument.trading();
        if (state.isDelisted)
        {
            return;
        }
        final TradingPhase before = state.phase();
        final TradingPhase phase = isHalted(instrument, target) ? TradingPhase.HALTED : target;
        final boolean isDayToTell = !awaitsClose(instrument, target, reason) && followDay(instrument, target);
        final boolean isChange = phase != before || phase == TradingPhase.VOLATILITY_AUCTION;
        final boolean isUncrossing = isChange && endsAuction(instrument, phase);
        if (isUncrossing)
        {
            trading.uncross(instrument, before);
        }
        if (isChange)
        {
            final boolean isAuctionOver = trading.cancelLeftovers(instrument, phase);
            change(instrument, phase, reason, TradingPhase.HALTED == phase ? 0 : untilNs);
            if (isAuctionOver)
            {
                venue.otherClusters().onAuctionOver(instrument, before, phase);
            }
        }
        if (isUncrossing || isDayToTell)
        {
            events.dayStatistics(instrument, state.isDayOver);
        }
        if (isChange)
        {
            begin(instrument);
        }
    }

    private boolean isHalted(final Instrument instrument, final TradingPhase target)
    {
        final boolean awaitsOperator = instrument.trading().isHalted ||
            venue.markets().isHalted(instrument.instrumentId()) || venue.afterRestore().isClosed();

        return awaitsOperator || instrument.isFrozenBy(venue.corporateAction()) ||
            venue.otherClusters().halts(instrument, target);
    }

    // Whether the orders that were collected have to trade before the instrument enters a phase.
    private static boolean endsAuction(final Instrument instrument, final TradingPhase next)
    {
        final TradingState state = instrument.trading();
        if (TradingPhase.CONTINUOUS == next)
        {
            return state.isCollecting() || instrument.book().isCrossed();
        }
        return TradingPhase.CLOSING_AUCTION == state.phase() && Group.isClosed(next);
    }

    // If the close is delayed, the day and its orders last until it comes, or until the calendar's next phase.
    private boolean awaitsClose(final Instrument instrument, final TradingPhase target, final PhaseReason reason)
    {
        final TradingState state = instrument.trading();
        final boolean isScheduledClose = TradingPhase.POST_CLOSE == target && PhaseReason.SCHEDULE == reason;

        return isScheduledClose && venue.delaysClose() &&
            state.tradingDate == venue.markets().group(state.groupId).calendar().tradingDateAt(venue.timeNs());
    }

    // The one place where the day of an instrument ends, and another begins. True where its figures have to be told.
    private boolean followDay(final Instrument instrument, final TradingPhase target)
    {
        final TradingState state = instrument.trading();
        final boolean wasOver = state.isDayOver;
        if (TradingPhase.HALTED == target || wasOver && Group.isClosed(target))
        {
            return false;
        }
        state.isDayOver = Group.isClosed(target);
        if (state.isDayOver)
        {
            endOrders(instrument, venue.eventSeq());
            return true;
        }
        final int date = venue.markets().group(state.groupId).tradingDate();
        if (wasOver && date != state.tradingDate)
        {
            state.day().reset();
        }
        // A day that is under way keeps its date: its group may be at the next one before its turn to close has come.
        state.tradingDate = wasOver || 0 == state.tradingDate ? date : state.tradingDate;
        return wasOver && 0 != state.day().openTicks();
    }

    private void endOrders(final Instrument instrument, final long lastEventSeq)
    {
        instrument.trading().dayEndSeq = Math.max(instrument.trading().dayEndSeq, lastEventSeq);
        trading.massCancels().wantDayEnd();
    }

    private void change(
        final Instrument instrument, final TradingPhase phase, final PhaseReason reason, final long untilNs)
    {
        final TradingState state = instrument.trading();
        if (0 != state.phaseUntilNs())
        {
            ends.remove(instrument);
        }
        state.phase(phase, untilNs);
        if (0 != untilNs)
        {
            addEnd(instrument);
            venue.timers().want(Timers.PHASES, ends.get(0).trading().phaseUntilNs(), output);
        }
        events.begin(new TradingPhaseChangedEncoder()).untilNs(untilNs).instrumentId(instrument.instrumentId())
            .phase(phase).reason(reason);
    }

    private void begin(final Instrument instrument)
    {
        final TradingState state = instrument.trading();
        if (TradingPhase.CLOSING_AUCTION == state.phase())
        {
            trading.joinClose(instrument);
        }
        if (state.isInAuction())
        {
            state.indicative = TradingState.Indicative.NONE;
            indicatives.touch(instrument);
        }
        if (state.isContinuous())
        {
            trading.resumeStops(instrument);
        }
    }

    /**
     * An instrument has another group: it goes into that group's phase. A day that is under way ends, or goes on under
     * that group's date.
     */
    public void onMoved(final Instrument instrument)
    {
        final TradingState state = instrument.trading();
        final Group group = venue.markets().group(state.groupId);
        if (!state.isDayOver && !Group.isClosed(group.phase()))
        {
            state.tradingDate = group.tradingDate();
        }
        new Days(venue).onMoved(instrument, group);
        enter(instrument, group.phase(), PhaseReason.OPERATOR, 0);
    }

    /**
     * Ends the halt of an instrument: it goes into the phase of its group, or first into an auction where that phase is
     * continuous trading. One that is still halted, by itself or with the market, stays so.
     *
     * @param auctionUntilNs log time at which the auction ends, 0 for none.
     */
    public void resume(final Instrument instrument, final long auctionUntilNs)
    {
        final TradingPhase phase = groupPhase(instrument);
        final boolean isAuction = TradingPhase.CONTINUOUS == phase && auctionUntilNs > 0;
        final long untilNs = isAuction ? auctionUntilNs : 0;
        venue.otherClusters().onHaltEnded(instrument, untilNs);
        enter(instrument, isAuction ? TradingPhase.VOLATILITY_AUCTION : phase, PhaseReason.OPERATOR, untilNs);
    }

    /**
     * Closes an instrument for good. An auction ends without trading. Emits TradingPhaseChanged, and DayStatistics
     * where it has traded in a day that is under way.
     */
    public void delist(final Instrument instrument)
    {
        final TradingState state = instrument.trading();
        state.isDelisted = true;
        state.indicative = TradingState.Indicative.NONE;
        change(instrument, TradingPhase.CLOSED, PhaseReason.OPERATOR, 0);
        if (!state.isDayOver && 0 != state.day().openTicks())
        {
            events.dayStatistics(instrument, true);
        }
        state.isDayOver = true;
    }

    /**
     * An operator or a roll ends the day of an instrument, whatever its phase: orders for the day end, and without a
     * calendar its figures begin anew. Emits DayStatistics then, where it has traded.
     */
    void closeDay(final Instrument instrument, final long lastEventSeq)
    {
        endOrders(instrument, lastEventSeq);
        final TradingState state = instrument.trading();
        if (!state.isDelisted && !venue.markets().hasCalendar(instrument) && 0 != state.day().openTicks())
        {
            events.dayStatistics(instrument, true);
            state.day().reset();
        }
        else if (0 != state.leftByMoveId && !venue.markets().hasCalendar(instrument))
        {
            state.day().reset();
        }
    }

    /** {@inheritDoc} */
    @Override
    public void onPauseDue(final Instrument instrument)
    {
        if (venue.otherClusters().isBehind())
        {
            enter(instrument, TradingPhase.HALTED, PhaseReason.OPERATOR, 0);
            return;
        }
        final boolean isHalt = !venue.mayMatch();
        enter(instrument, TradingPhase.VOLATILITY_AUCTION, isHalt ? PhaseReason.OPERATOR : PhaseReason.VOLATILITY,
            venue.timeNs() + instrument.trading().collar.pauseNs());
    }

    /** Puts the end of an instrument's phase among those that a timer is for. */
    public void addEnd(final Instrument instrument)
    {
        final long untilNs = instrument.trading().phaseUntilNs();
        int at = ends.size();
        while (at > 0 && (ends.get(at - 1).trading().phaseUntilNs() > untilNs ||
            ends.get(at - 1).trading().phaseUntilNs() == untilNs &&
            ends.get(at - 1).instrumentId() > instrument.instrumentId()))
        {
            at--;
        }
        ends.add(at, instrument);
    }

    /** Auctions of limited time end, one slice of them. */
    public void onEndTimer()
    {
        if (venue.otherClusters().isBehind())
        {
            return;
        }
        for (int left = AUCTIONS_PER_SLICE; left > 0 && !ends.isEmpty() &&
            ends.get(0).trading().phaseUntilNs() <= venue.timeNs(); left--)
        {
            enter(ends.get(0), groupPhase(ends.get(0)), PhaseReason.AUCTION_ENDED, 0);
        }
        if (!ends.isEmpty())
        {
            venue.timers().want(Timers.PHASES,
                Math.max(ends.get(0).trading().phaseUntilNs(), venue.timeNs() + Timers.SLICE_PAUSE_NS), output);
        }
    }

    /** Looks at auctions whose prices may have changed, one slice of them. Emits AuctionIndicative where they did. */
    public void onIndicativeTimer()
    {
        for (int left = Math.min(indicatives.count(), AUCTIONS_PER_SLICE); left > 0; left--)
        {
            final Instrument instrument = indicatives.poll();
            if (instrument.trading().isInAuction())
            {
                publishIndicative(instrument);
            }
        }
        if (indicatives.count() > 0)
        {
            venue.timers().want(Timers.INDICATIVES, venue.timeNs() + Timers.SLICE_PAUSE_NS, output);
        }
    }

    private void publishIndicative(final Instrument instrument)
    {
        final AuctionPrice price = trading.auctionPrice(instrument);
        final TradingState.Indicative next = 0 == price.priceTicks() ? TradingState.Indicative.NONE :
            new TradingState.Indicative(
                price.priceTicks(), price.volumeLots(), price.surplusLots(), price.surplusSide());
        if (!next.equals(instrument.trading().indicative))
        {
            instrument.trading().indicative = next;
            events.begin(new AuctionIndicativeEncoder()).priceTicks(next.priceTicks()).volumeLots(next.volumeLots())
                .surplusLots(next.surplusLots()).instrumentId(instrument.instrumentId())
                .surplusSide(next.surplusSide());
        }
    }
}
