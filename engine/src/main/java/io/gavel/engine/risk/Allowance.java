package io.gavel.engine.risk;

import io.gavel.engine.Venue;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;
import io.gavel.venue.Feature;

/**
 * The worth that an order may still trade within the limits of its account and its participant: those of the day, and
 * the cap on one order. This matters if an order trades at another price than it was checked at.
 */
public final class Allowance
{
    private static final long UNLIMITED = Long.MAX_VALUE;

    private final Venue venue;
    private long leftMinor = UNLIMITED;

    public Allowance(final Venue venue)
    {
        this.venue = venue;
    }

    /** Looks up what the day's limits leave a committed order, whose own part of the open worth is ownMinor. */
    public void begin(
        final int accountId, final int accountRow, final int participantId, final int participantRow,
        final int instrumentId, final long ownMinor)
    {
        leftMinor = UNLIMITED;
        bound(venue.accountLimits().limit(accountId, instrumentId, LimitTable.MAX_DAY_NOTIONAL),
            venue.accountExposures(), accountRow, ownMinor);
        bound(venue.participantLimits().limit(participantId, instrumentId, LimitTable.MAX_DAY_NOTIONAL),
            venue.participantExposures(), participantRow, ownMinor);
    }

    private void bound(final long limitMinor, final Exposures exposures, final int row, final long ownMinor)
    {
        if (LimitTable.NONE != limitMinor)
        {
            // Each term is at least 0, so that no difference overflows.
            final long others = exposures.openNotionalMinor(row) - ownMinor;
            leftMinor = Math.min(leftMinor, Math.max(0, limitMinor - exposures.dayTradedNotionalMinor(row)) - others);
        }
        if (exposures.isWatched(row))
        {
            boundByWorth(exposures, row, ownMinor);
        }
    }

    private void boundByWorth(final Exposures exposures, final int row, final long ownMinor)
    {
        final WorthLimits limits =
            venue.worthLimits(exposures == venue.accountExposures() ? Scope.ACCOUNT : Scope.PARTICIPANT);
        final long dayLeftMinor = limits.leftMinor(exposures.owner(row), limits.assetOf(row), WorthType.MAX_DAY_WORTH);
        leftMinor = Math.min(leftMinor, Exposures.sum(dayLeftMinor, ownMinor));
    }

    /** Lets the order trade the worth that it was guaranteed when it was accepted, whatever the limits are by now. */
    public void keep(final long guaranteedMinor)
    {
        if (guaranteedMinor > 0 && venue.behaviour().has(Feature.GUARANTEED_STOPS))
        {
            leftMinor = Math.max(leftMinor, guaranteedMinor);
        }
    }

    /**
     * Also bounds the allowance by MAX_ORDER_NOTIONAL.
     *
     * @param guaranteedMinor what the order was accepted for, and may trade even if the cap was lowered since.
     */
    public void cap(
        final int accountId, final int participantId, final int instrumentId, final long tradedMinor,
        final long guaranteedMinor)
    {
        if (venue.behaviour().has(Feature.ORDER_CAPS))
        {
            cap(venue.accountLimits().limit(accountId, instrumentId, LimitTable.MAX_ORDER_NOTIONAL),
                tradedMinor, guaranteedMinor);
            cap(venue.participantLimits().limit(participantId, instrumentId, LimitTable.MAX_ORDER_NOTIONAL),
                tradedMinor, guaranteedMinor);
        }
    }

    private void cap(final long capMinor, final long tradedMinor, final long guaranteedMinor)
    {
        if (LimitTable.NONE != capMinor)
        {
            leftMinor = Math.min(leftMinor, Math.max(capMinor - tradedMinor, guaranteedMinor));
        }
    }

    public boolean isLimited()
    {
        return UNLIMITED != leftMinor;
    }

    /** How many of these lots may trade where each costs lotMinor, &gt; 0. */
    public int lots(final long lotMinor, final int lots)
    {
        // A division is slow, and all lots fit as a rule.
        return leftMinor <= 0 ? 0 :
            PreTradeRisk.product(lotMinor, lots) < leftMinor ? lots : (int)Math.min(lots, leftMinor / lotMinor);
    }

    /** Counts a trade of the order against the allowance. */
    public void spend(final long notionalMinor)
    {
        if (isLimited())
        {
            leftMinor -= notionalMinor;
        }
    }

    /** Whether the rest of the order, which takes restMinor of the open notional, fits beside what has traded. */
    public boolean covers(final long restMinor)
    {
        return restMinor <= leftMinor;
    }
}
