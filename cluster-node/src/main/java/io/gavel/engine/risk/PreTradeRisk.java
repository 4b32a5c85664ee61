package io.gavel.engine.risk;

import static io.gavel.engine.risk.Exposures.sum;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;

/**
 * Whether an order keeps within the limits of its account and its participant. What is open counts as if it had traded
 * already, so that no limit can be exceeded later.
 */
public final class PreTradeRisk
{
    private final Venue venue;
    // Whose limits are being checked, and for what.
    private long[] limits;
    private Exposures exposures;
    private int ownerId;
    private Instrument instrument;

    public PreTradeRisk(final Venue venue)
    {
        this.venue = venue;
    }

    /** Whether one may enter orders at all: NONE, or the switch, of the sender too, or the status that forbids it. */
    public RejectReason checkStanding(final int accountId, final int participantId, final int senderId)
    {
        return venue.killSwitches().isKilled(Scope.MARKET, 0) ? RejectReason.MARKET_KILLED :
            venue.killSwitches().isKilled(Scope.PARTICIPANT, participantId) ||
                venue.participants().get(participantId).isDisabled() ||
                senderId != participantId && venue.killSwitches().isKilled(Scope.PARTICIPANT, senderId) ?
                RejectReason.PARTICIPANT_KILLED :
            venue.killSwitches().isKilled(Scope.ACCOUNT, accountId) ? RejectReason.ACCOUNT_KILLED :
            venue.accounts().isVerified(accountId) ? RejectReason.NONE : RejectReason.ACCOUNT_NOT_VERIFIED;
    }

    /**
     * Whether an order, or what a replace adds to it, keeps within the limits. A replace asks with what it adds, which
     * may be below 0, as the rest is counted already; the size of an order is checked against its whole.
     *
     * @param wholeMinor worth of the order at its limit, 0 without one.
     * @return NONE, or the first limit that would be exceeded, the account's first.
     */
    public RejectReason checkLimits(
        final OrderRows rows, final Side side, final long wholeLots, final long wholeMinor, final long addedLots,
        final long addedMinor)
    {
        instrument = rows.instrument;
        RejectReason reason = RejectReason.NONE;
        if (venue.accountLimits().hasLimits(rows.accountId))
        {
            take(venue.accountLimits(), venue.accountExposures(), rows.accountId);
            reason = check(rows.accountExposure, venue.accounts().balances().balance(rows.base),
                venue.accounts().openOrders(ownerId), side, wholeLots, wholeMinor, addedLots, addedMinor);
        }
        if (RejectReason.NONE == reason && venue.participantLimits().hasLimits(rows.participantId))
        {
            take(venue.participantLimits(), venue.participantExposures(), rows.participantId);
            reason = check(rows.participantExposure,
                Side.BUY == side ? venue.accounts().balances().position(ownerId, instrument.baseAssetId()) : 0,
                venue.participants().get(ownerId).openOrders(), side, wholeLots, wholeMinor, addedLots, addedMinor);
        }
        return reason;
    }

    private RejectReason check(
        final int row, final long positionMinor, final int openOrders, final Side side, final long wholeLots,
        final long wholeMinor, final long lots, final long notionalMinor)
    {
        final boolean isNew = lots == wholeLots;
        final long dayLots = sum(
            sum(exposures.dayTradedLots(row), exposures.openBuyLots(row)), sum(exposures.openSellLots(row), lots));
        final long dayMinor = sum(
            sum(exposures.dayTradedNotionalMinor(row), exposures.openNotionalMinor(row)), notionalMinor);
        return limit(LimitType.RESTRICTED) > 0 ? RejectReason.RESTRICTED_INSTRUMENT :
            exceeds(wholeLots, LimitType.MAX_ORDER_LOTS) ? RejectReason.ORDER_LOTS_LIMIT :
            exceeds(wholeMinor, LimitType.MAX_ORDER_NOTIONAL) ? RejectReason.ORDER_NOTIONAL_LIMIT :
            lots > 0 && exceeds(dayLots, LimitType.MAX_DAY_LOTS) ? RejectReason.DAY_LOTS_LIMIT :
            (notionalMinor > 0 || isNew) && exceeds(dayMinor, LimitType.MAX_DAY_NOTIONAL) ?
                RejectReason.DAY_NOTIONAL_LIMIT :
            Side.BUY == side && lots > 0 && exceedsPosition(row, positionMinor, lots) ? RejectReason.POSITION_LIMIT :
            isNew && exceeds(openOrders + 1L, LimitType.MAX_OPEN_ORDERS) ? RejectReason.OPEN_ORDERS_LIMIT :
            RejectReason.NONE;
    }

    private void take(final LimitTable table, final Exposures ofOwners, final int owner)
    {
        limits = table.binding(owner, instrument.instrumentId());
        exposures = ofOwners;
        ownerId = owner;
    }

    private long limit(final LimitType type)
    {
        return limits[type.value()];
    }

    private boolean exceeds(final long value, final LimitType type)
    {
        final long limit = limit(type);
        return LimitTable.NONE != limit && value > limit;
    }

    // Whatever may come in counts, from all instruments that trade the same asset.
    private boolean exceedsPosition(final int row, final long positionMinor, final long lots)
    {
        if (LimitTable.NONE == limit(LimitType.MAX_POSITION_LOTS))
        {
            return false;
        }
        long mostMinor = sum(positionMinor, product(lots, instrument.lotSize()));
        Instrument other = venue.instruments().firstOfBase(instrument.baseAssetId());
        while (null != other)
        {
            final int otherRow = other == instrument ? row : exposures.find(ownerId, other.instrumentId());
            mostMinor = sum(mostMinor, product(exposures.openBuyLots(otherRow), other.lotSize()));
            other = other.nextOfBase();
        }
        return mostMinor > product(limit(LimitType.MAX_POSITION_LOTS), instrument.lotSize());
    }

    /** A product of numbers from 0 that stops at the most that a long holds. */
    public static long product(final long a, final long b)
    {
        final long product = a * b;
        return 0 != Math.multiplyHigh(a, b) || product < 0 ? Long.MAX_VALUE : product;
    }
}
