package io.gavel.engine;

import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.LimitTable;
import io.gavel.schema.LimitType;

/** No limit is exceeded; where one was set below what there was already, that does not grow. */
final class LimitChecks
{
    private static final int ROWS = 512;

    private final Venue venue;
    private final Values accounts = new Values();
    private final Values participants = new Values();

    /** What is limited, by row, as it was after the last command. */
    private static final class Values
    {
        private final long[] dayLots = new long[ROWS];
        private final long[] dayMinor = new long[ROWS];
        private final long[] position = new long[ROWS];
        private final long[] open = new long[ROWS];
        private int rows;
    }

    LimitChecks(final Venue venue)
    {
        this.venue = venue;
    }

    /** An operator's movements and corrections are not bound by limits. */
    void check(final boolean isMoved)
    {
        check(venue.accountLimits(), venue.accountExposures(), accounts, isMoved);
        check(venue.participantLimits(), venue.participantExposures(), participants, isMoved);
        for (final int account : venue.accounts().ids().all())
        {
            final int index = venue.accounts().ids().index(account);
            accounts.open[index] = check(venue.accountLimits(), account, 0, LimitType.MAX_OPEN_ORDERS,
                venue.accounts().openOrders(account), accounts.open[index]);
        }
        for (final int id : venue.participants().ids().all())
        {
            final int index = venue.participants().ids().index(id);
            participants.open[index] = check(venue.participantLimits(), id, 0, LimitType.MAX_OPEN_ORDERS,
                venue.participants().get(id).openOrders(), participants.open[index]);
        }
    }

    private void check(
        final LimitTable limits, final Exposures exposures, final Values values, final boolean isMoved)
    {
        for (int row = 0; row < exposures.rowCount(); row++)
        {
            final int owner = exposures.owner(row);
            final int instrumentId = exposures.item(row);
            if (instrumentId > Exposures.INHERITED)
            {
                continue;
            }
            final long lots = exposures.dayTradedLots(row) + exposures.openBuyLots(row) + exposures.openSellLots(row);
            final long minor = saturating(exposures.dayTradedNotionalMinor(row), exposures.openNotionalMinor(row));
            final long most = position(exposures, owner, venue.instruments().get(instrumentId));
            if (!isMoved && limits.hasLimits(owner))
            {
                check(limits, owner, instrumentId, LimitType.MAX_DAY_LOTS, lots, values.dayLots[row]);
                check(limits, owner, instrumentId, LimitType.MAX_DAY_NOTIONAL, minor, values.dayMinor[row]);
                // What an owner had before its first order in the instrument is not known.
                checkPosition(limits, owner, instrumentId, most, row < values.rows ? values.position[row] : most);
            }
            values.dayLots[row] = lots;
            values.dayMinor[row] = minor;
            values.position[row] = most;
        }
        values.rows = exposures.rowCount();
    }

    // What the owner has of the instrument's base asset, and may get from all instruments that trade it.
    private long position(final Exposures exposures, final int owner, final Instrument instrument)
    {
        final boolean isOfAccount = venue.accountExposures() == exposures;
        final Ledger ledger = venue.accounts().balances();
        long most = 0;
        for (final int account : venue.accounts().ids().all())
        {
            final int row = ledger.find(account, instrument.baseAssetId());
            if (Ledger.NIL != row && owner == (isOfAccount ? account : venue.accounts().participantId(account)))
            {
                most += ledger.balance(row);
            }
        }
        for (Instrument other = instrument(instrument); null != other; other = other.nextOfBase())
        {
            final int row = exposures.find(owner, other.instrumentId());
            most += Exposures.NIL == row ? 0 : exposures.openBuyLots(row) * other.lotSize();
        }
        return most;
    }

    private boolean isMoney(final int assetId)
    {
        boolean isMoney = false;
        for (final int id : venue.instruments().ids().all())
        {
            isMoney |= assetId == venue.instruments().get(id).quoteAssetId();
        }
        return isMoney;
    }

    private Instrument instrument(final Instrument ofBase)
    {
        return venue.instruments().firstOfBase(ofBase.baseAssetId());
    }

    // Each instrument's limit binds its own orders: where several trade an asset, the highest holds for it.
    private void checkPosition(
        final LimitTable limits, final int owner, final int instrumentId, final long most, final long before)
    {
        if (isMoney(venue.instruments().get(instrumentId).baseAssetId()))
        {
            // What somebody is paid in it counts, and is not bound.
            return;
        }
        long limitMinor = 0;
        for (Instrument other = instrument(venue.instruments().get(instrumentId));
            null != other;
            other = other.nextOfBase())
        {
            final long limit = limits.limit(owner, other.instrumentId(), LimitType.MAX_POSITION_LOTS);
            limitMinor = Math.max(limitMinor, LimitTable.NONE == limit || limit > Long.MAX_VALUE / other.lotSize() ?
                Long.MAX_VALUE : limit * other.lotSize());
        }
        if (most > before && most > limitMinor)
        {
            throw new AssertionError("position of owner " + owner + ", instrument " + instrumentId + ": expected at " +
                "most " + limitMinor + ", actual " + most + " after " + before);
        }
    }

    private static long check(
        final LimitTable limits,
        final int owner,
        final int instrumentId,
        final LimitType type,
        final long value,
        final long before)
    {
        final long limit = value > before ? limits.limit(owner, instrumentId, type) : LimitTable.NONE;
        if (limit >= 0 && value > limit)
        {
            throw new AssertionError(type + " of owner " + owner + ", instrument " + instrumentId + ": expected at " +
                "most " + limit + ", actual " + value + " after " + before);
        }
        return value;
    }

    private static long saturating(final long a, final long b)
    {
        return a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b;
    }
}
