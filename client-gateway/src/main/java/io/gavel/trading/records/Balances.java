package io.gavel.trading.records;

import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.Side;
import io.gavel.schema.TradeReversedDecoder;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

/** Whose the accounts are, and their balances as the events add up. A subclass keeps them. For one thread. */
abstract class Balances
{
    /** Stands for a balance or a fee account that only purged events could tell. */
    static final long UNKNOWN = Long.MIN_VALUE;
    static final int NOBODY = -1;

    final ParticipantSet participants;
    long feeAccountId;

    /** It follows the balances of some participants, and knows the owners of all accounts. */
    Balances(final ParticipantSet participants, final long feeAccountId)
    {
        this.participants = participants;
        this.feeAccountId = feeAccountId;
    }

    /** {@link #NOBODY} where the event that made the account was purged, and no order has named it since. */
    abstract int participantId(long accountId);

    /** Whether all of an account's events were seen. Then a balance that is not kept is 0. */
    abstract boolean isComplete(long accountId);

    abstract void putOwner(long accountId, int participantId, boolean isComplete);

    /** May be {@link #UNKNOWN}. */
    abstract long balanceMinor(long accountId, int assetId);

    abstract void putBalance(long accountId, int assetId, long minor);

    /** An event names an account's owner; it is complete where this event made it, perhaps again after a restore. */
    final void onOwner(final long accountId, final int participantId, final boolean isComplete)
    {
        if (isComplete || NOBODY == participantId(accountId))
        {
            putOwner(accountId, participantId, isComplete);
        }
    }

    final boolean isFollowed(final long accountId)
    {
        return participants.isAll() || participants.has(participantId(accountId));
    }

    void onFeeAccount(final long accountId)
    {
        feeAccountId = accountId;
    }

    /** An event tells a balance. It cannot be followed from there where the account may get fees unnoticed. */
    final void onBalance(final long accountId, final int assetId, final long minor)
    {
        if (isFollowed(accountId) && (UNKNOWN != feeAccountId || isComplete(accountId)))
        {
            putBalance(accountId, assetId, minor);
        }
    }

    /** Settles one side of a trade. */
    void onTrade(final ExecutionReportDecoder report, final Listing instrument)
    {
        settle(report.accountId(), instrument, boughtLots(report), report.lastPxTicks(), report.feeMinor());
    }

    /** Below 0 for a sale. */
    static long boughtLots(final ExecutionReportDecoder trade)
    {
        return Side.BUY.value() == trade.sideRaw() ? trade.lastQtyLots() : -trade.lastQtyLots();
    }

    final void settle(
        final long accountId, final Listing instrument, final long lots, final long priceTicks, final long feeMinor)
    {
        add(accountId, instrument.base(), lots * instrument.lotSize());
        addFee(instrument, feeMinor);
        add(accountId, instrument.quote(), -instrument.notionalMinor(priceTicks, lots) - feeMinor);
    }

    /** Whether the fees of participants who are not followed change a balance that is. */
    final boolean followsFees()
    {
        return UNKNOWN != feeAccountId && isFollowed(feeAccountId);
    }

    /** Somebody has paid a fee, or got a rebate. */
    final void addFee(final Listing instrument, final long feeMinor)
    {
        if (0 != feeMinor)
        {
            add(feeAccountId, instrument.quote(), feeMinor);
        }
    }

    /** Settles a bust or a correction. */
    final void onReversed(final TradeReversedDecoder event, final Listing instrument)
    {
        final long lots = event.quantityLots();
        add(event.buyAccountId(), instrument.quote(), event.buyerMinor());
        add(event.sellAccountId(), instrument.quote(), event.sellerMinor());
        addFee(instrument, -event.buyerMinor() - event.sellerMinor());
        add(event.sellAccountId(), instrument.base(), lots * instrument.lotSize());
        add(event.buyAccountId(), instrument.base(), -lots * instrument.lotSize());
    }

    private void add(final long accountId, final Asset asset, final long minor)
    {
        add(accountId, asset.assetId(), minor);
    }

    /** Gives the balance after, which may be {@link #UNKNOWN}. */
    final long add(final long accountId, final int assetId, final long minor)
    {
        final long before = isFollowed(accountId) ? balanceMinor(accountId, assetId) : UNKNOWN;
        if (UNKNOWN != before && 0 != minor)
        {
            onBalance(accountId, assetId, before + minor);
        }

        return UNKNOWN == before ? UNKNOWN : before + minor;
    }
}
