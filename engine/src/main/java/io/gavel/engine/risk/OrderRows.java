package io.gavel.engine.risk;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;

import static io.gavel.engine.table.RowTable.NIL;

/**
 * Where an order's balances and exposures are: each is looked up once for all checks of the order. A row that is not
 * there yet is NIL until it is obtained.
 */
public final class OrderRows
{
    /** Rows of the ledger: what the account has of the quote asset, and of the base asset. */
    public int quote;
    public int base;
    public int accountExposure;
    public int participantExposure;
    public int participantId;
    /** How many orders the participant has open, in all instruments. Whoever finds the rows sets it. */
    public int openOrders;
    public int accountId;
    public Instrument instrument;
    private final Venue venue;
    // True in the usual case, when the account has had an order in the instrument before.
    private boolean areAllThere;

    public OrderRows(final Venue venue)
    {
        this.venue = venue;
    }

    /** Finds the rows of an order that is new. */
    public void find(final int ofAccount, final int ofParticipant, final Instrument ofOrder)
    {
        accountId = ofAccount;
        participantId = ofParticipant;
        instrument = ofOrder;
        accountExposure = venue.accountExposures().find(ofAccount, ofOrder.instrumentId());
        final long balances = venue.accountExposures().balances(accountExposure);
        quote = 0 != balances ? (int)balances : venue.accounts().balances().find(ofAccount, ofOrder.quoteAssetId());
        base = 0 != balances ? (int)(balances >>> Integer.SIZE) :
            venue.accounts().balances().find(ofAccount, ofOrder.baseAssetId());
        participantExposure = venue.participantExposures().find(ofParticipant, ofOrder.instrumentId());
        areAllThere = 0 != balances && NIL != participantExposure;
    }

    /** Whether the missing rows can be made. */
    public boolean canObtain()
    {
        return areAllThere || canObtainBalances() && canObtainExposures();
    }

    private boolean canObtainBalances()
    {
        return !needsBalance() || venue.accounts().balances().hasRoomFor(2);
    }

    private boolean canObtainExposures()
    {
        return (NIL != accountExposure || venue.accountExposures().hasRoom()) &&
            (NIL != participantExposure || venue.participantExposures().hasRoom());
    }

    public boolean needsBalance()
    {
        return NIL == quote || NIL == base;
    }

    public boolean needsExposure()
    {
        return venue.accountExposures().isIdle(accountExposure) ||
            venue.participantExposures().isIdle(participantExposure);
    }

    /** Makes the missing rows. The caller must have asked {@link #canObtain}. */
    public void obtain()
    {
        if (!areAllThere)
        {
            obtainMissing();
        }
    }

    private void obtainMissing()
    {
        if (needsBalance() && venue.accounts().balances().rowCountOf(participantId) >= EmptyBalances.KEPT)
        {
            EmptyBalances.free(venue, accountId, base);
        }
        final int id = instrument.instrumentId();
        quote = NIL != quote ? quote : venue.accounts().balances().obtain(accountId, instrument.quoteAssetId());
        base = NIL != base ? base : venue.accounts().balances().obtain(accountId, instrument.baseAssetId());
        accountExposure = NIL != accountExposure ? accountExposure : venue.accountExposures().obtain(accountId, id);
        venue.accountExposures().balances(accountExposure, (long)base << Integer.SIZE | quote);
        participantExposure =
            NIL != participantExposure ? participantExposure : venue.participantExposures().obtain(participantId, id);
    }

    /** Whether the participant's open worth in the instrument still fits a long if this amount is added. */
    public boolean canSum(final long notionalMinor)
    {
        return notionalMinor <= Long.MAX_VALUE - venue.participantExposures().openNotionalMinor(participantExposure);
    }
}
