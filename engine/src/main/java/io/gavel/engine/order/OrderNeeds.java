package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.OrdType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Feature;

/**
 * What an order or a replace would need from its account, whether the account has it or not. Only a venue of several
 * clusters asks this, to tell a sender how much to bring from the others.
 */
public final class OrderNeeds
{
    public final Candidate candidate;
    /** The shares and the cash that it takes at once. */
    public long baseMinor;
    public long cashMinor;
    /** The further cash that it takes when its stop, or its exit's, triggers. */
    public long laterMinor;
    /** Whether a part of the cash is of use to it, as it would then trade in part. */
    public boolean takesPart;
    /** Whether it is a buy that may add to its owner's position. */
    public boolean growsPosition;

    private final Venue venue;
    private final FillCheck fillCheck;

    OrderNeeds(final Venue venue, final FillCheck fillCheck, final Candidate candidate)
    {
        this.venue = venue;
        this.fillCheck = fillCheck;
        this.candidate = candidate;
    }

    /** Fills the fields. The candidate's checks must have come as far as its limits or its balance. */
    public void estimate()
    {
        final Instrument instrument = candidate.instrument;
        final int feeRate = candidate.isPlain ?
            0 : venue.fees().highestRate(candidate.rows.participantId, instrument.trading().feeClass);
        baseMinor = candidate.neededBaseMinor;
        cashMinor = candidate.neededCashMinor;
        laterMinor = cashAtTriggerMinor(feeRate);
        takesPart = false;
        if (!candidate.isNew())
        {
            growsPosition = candidate.replaced.isBuy() && candidate.lots > candidate.replaced.orderQty;
            return;
        }
        growsPosition = Side.BUY == candidate.side;
        if (candidate.isMarketBuyWithoutLimit())
        {
            estimateMarketBuy(feeRate);
        }
        else if (OrdType.MARKET == candidate.ordType && 0 == candidate.priceTicks)
        {
            // A sell without a limit trades only as much as it can buy back at its exit's limit.
            final boolean hasExitLimit = 0 != candidate.takeProfitTicks || 0 != candidate.stopLossLimitTicks;
            takesPart = hasExitLimit && venue.behaviour().has(Feature.GATHERED_CASH);
        }
    }

    private long cashAtTriggerMinor(final int feeRate)
    {
        final long stopTicks = candidate.isNew() ? candidate.unheldBuyTicks() : unheldBuyTicksAfterReplace();
        if (0 == stopTicks)
        {
            return 0;
        }
        final Instrument instrument = candidate.instrument;
        final long lots = candidate.lots;
        final long costMinor = StopFunds.costMinor(instrument, stopTicks, lots, feeRate);
        return Math.max(0, costMinor - instrument.notionalMinor(candidate.priceTicks, lots));
    }

    // A replace can move a buy's own stop price, but not that of a sell's exit.
    private long unheldBuyTicksAfterReplace()
    {
        final long beforeTicks = StopFunds.stopTicks(venue.orders(), candidate.replaced.slot);
        return candidate.replaced.isBuy() && 0 != beforeTicks ? candidate.stopTicks : beforeTicks;
    }

    private void estimateMarketBuy(final int feeRate)
    {
        final int paidLots =
            fillCheck.lotsPaidFor(candidate, feeRate, Ledger.TOTAL_MAX);
        baseMinor = 0;
        cashMinor = paidLots < candidate.lots ?
            Ledger.TOTAL_MAX : Math.max(fillCheck.enoughMinor, candidate.amountMinor);
        takesPart =
            0 != candidate.amountMinor || !candidate.areFundsRequired && TimeInForce.FOK != candidate.timeInForce;
    }
}
