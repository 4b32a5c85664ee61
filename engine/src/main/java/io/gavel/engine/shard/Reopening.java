package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.market.Calendars;
import io.gavel.engine.market.Phases;
import io.gavel.schema.PhaseReason;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Feature;

/**
 * Lets a shard trade again after its restore or its absence. Its instruments were halted meanwhile, as it may have
 * missed a halt or a kill switch. Those that an operator has halted stay so.
 */
public record Reopening(Venue venue, Phases phases, Calendars calendars)
{
    /** An operator has opened what a restore had left closed. A shard may still have to be reconciled. */
    public void onOpened()
    {
        if (!venue.shards().isRestored())
        {
            onReconciled();
        }
    }

    /** A restored shard is reconciled. It first runs a closing auction that it has missed. */
    public void onReconciled()
    {
        if (!venue.behaviour().has(Feature.CONTROLLED_MATCHING) || venue.afterRestore().isClosed())
        {
            return;
        }
        for (int index = 1; index <= venue.instruments().count(); index++)
        {
            final Instrument each = venue.instruments().at(index);
            if (TradingPhase.HALTED == each.trading().phase())
            {
                if (hasMissedClose(each))
                {
                    phases.enter(each, TradingPhase.CLOSING_AUCTION, PhaseReason.SCHEDULE, 0);
                }
                phases.resume(each, 0);
            }
        }
    }

    private boolean hasMissedClose(final Instrument instrument)
    {
        return TradingPhase.POST_CLOSE == phases.groupPhase(instrument) && !instrument.trading().isDayOver &&
            venue.behaviour().has(Feature.LATE_CLOSE);
    }

    /** A shard that was behind has caught up. The changes of phase that were due meanwhile happen now. */
    public void onCaughtUp()
    {
        calendars.takeWaitingSteps();
        phases.onEndTimer();
        if (venue.shards().isRestored() || venue.afterRestore().isClosed())
        {
            // It has yet to be reconciled, or opened.
            return;
        }
        for (int index = 1; index <= venue.instruments().count(); index++)
        {
            final Instrument each = venue.instruments().at(index);
            if (TradingPhase.HALTED == each.trading().phase())
            {
                phases.enter(each, phases.groupPhase(each), PhaseReason.OPERATOR, 0);
            }
        }
    }
}
