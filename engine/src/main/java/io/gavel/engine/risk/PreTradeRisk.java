package io.gavel.engine.risk;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Participant;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.WorthType;
import io.gavel.venue.Feature;
import io.gavel.venue.PartyWords;
import io.gavel.venue.Roles;

import static io.gavel.engine.risk.Exposures.sum;
import static io.gavel.engine.risk.LimitTable.MAX_DAY_LOTS;
import static io.gavel.engine.risk.LimitTable.MAX_DAY_NOTIONAL;
import static io.gavel.engine.risk.LimitTable.MAX_OPEN_ORDERS;
import static io.gavel.engine.risk.LimitTable.MAX_ORDER_NOTIONAL;

/**
 * Whether an order keeps within the limits of its account and its participant. What is open counts as if it had traded
 * already, so that no limit can be exceeded later.
 */
public final class PreTradeRisk
{
    /** Stands for the parties of an order of which none are required. */
    public static final long ANY_PARTIES = -1;

    // Where a type is in the array of an owner's limits. The compiler folds a constant, but not an enum's field.
    private static final int RESTRICTED = LimitType.RESTRICTED.value();
    private static final int MAX_ORDER_LOTS = LimitType.MAX_ORDER_LOTS.value();
    private static final int MAX_POSITION_LOTS = LimitType.MAX_POSITION_LOTS.value();

    private final Venue venue;
    private boolean isWithinDayNotional;

    public PreTradeRisk(final Venue venue)
    {
        this.venue = venue;
    }

    /**
     * Whether a participant may enter an order for an account at all. A kill switch can forbid that, also one of the
     * gateway that sends the order. So can parties that the order has to name, and an account that is not verified.
     *
     * @param partiesWord the second of the order's {@link PartyWords}.
     */
    public RejectReason checkStanding(
        final int accountId, final Participant participant, final int senderId, final long partiesWord)
    {
        if (venue.killSwitches().isAnyEngaged() || participant.isRestricted())
        {
            final RejectReason reason = checkRestrictions(accountId, participant, senderId, partiesWord);
            if (RejectReason.NONE != reason)
            {
                return reason;
            }
        }
        return checkVerified(accountId);
    }

    private RejectReason checkRestrictions(
        final int accountId, final Participant participant, final int senderId, final long partiesWord)
    {
        if (venue.afterRestore().isClosed())
        {
            return RejectReason.MARKET_KILLED;
        }
        if (!venue.otherClusters().mayTakeOrders())
        {
            return RejectReason.SHARD_NOT_READY;
        }
        final RejectReason ofSwitches = checkSwitches(accountId, participant, senderId);
        if (RejectReason.NONE != ofSwitches)
        {
            return ofSwitches;
        }
        final int required = participant.terms().required();
        final boolean lacksAny = 0 != required && 0 != (required & ~PartyWords.givenTerms(partiesWord));
        return lacksAny ? RejectReason.PARTIES_REQUIRED : RejectReason.NONE;
    }

    /** As {@link #checkStanding}, but only for the causes that also cancel open orders. */
    public RejectReason checkMayHaveOrders(final int accountId, final Participant participant, final int senderId)
    {
        if (!Roles.mayTrade(participant.role()) && venue.behaviour().has(Feature.CONTROLLED_MATCHING))
        {
            return RejectReason.NOT_PERMITTED;
        }
        final RejectReason ofSwitches = checkSwitches(accountId, participant, senderId);
        return RejectReason.NONE != ofSwitches ? ofSwitches : checkVerified(accountId);
    }

    private RejectReason checkVerified(final int accountId)
    {
        return venue.accounts().isVerified(accountId) ? RejectReason.NONE : RejectReason.ACCOUNT_NOT_VERIFIED;
    }

    private RejectReason checkSwitches(final int accountId, final Participant participant, final int senderId)
    {
        final KillSwitches switches = venue.killSwitches();
        if (switches.isKilled(Scope.MARKET, 0))
        {
            return RejectReason.MARKET_KILLED;
        }
        if (switches.isKilled(Scope.PARTICIPANT, participant.participantId()) || participant.isDisabled() ||
            switches.isKilled(Scope.PARTICIPANT, senderId))
        {
            return RejectReason.PARTICIPANT_KILLED;
        }
        return switches.isKilled(Scope.ACCOUNT, accountId) ? RejectReason.ACCOUNT_KILLED : RejectReason.NONE;
    }

    /**
     * Whether an order, or what a replace adds to it, keeps within the limits. A replace asks with what it adds, which
     * may be below 0, as the rest is counted already; the size of an order is checked against its whole.
     *
     * @param wholeMinor worth of the whole order, as its cap counts it.
     * @return NONE, or the first limit that would be exceeded, the account's first.
     */
    public RejectReason checkLimits(
        final OrderRows rows, final Side side, final long wholeLots, final long wholeMinor, final long addedLots,
        final long addedMinor)
    {
        return checkBothOwners(
            rows, Side.BUY == side, addedLots == wholeLots, wholeLots, wholeMinor, addedLots, addedMinor);
    }

    private RejectReason checkBothOwners(
        final OrderRows rows, final boolean addsPosition, final boolean isNew, final long wholeLots,
        final long wholeMinor, final long addedLots, final long addedMinor)
    {
        final int instrumentId = rows.instrument.instrumentId();
        isWithinDayNotional = true;
        final long[] ofAccount = venue.accountLimits().binding(rows.accountId, instrumentId);
        final RejectReason reason = null == ofAccount ? RejectReason.NONE :
            check(ofAccount, true, rows, addsPosition, isNew, wholeLots, wholeMinor, addedLots, addedMinor);
        final long[] ofParticipant = venue.participantLimits().binding(rows.participantId, instrumentId);
        return RejectReason.NONE != reason || null == ofParticipant ? reason :
            check(ofParticipant, false, rows, addsPosition, isNew, wholeLots, wholeMinor, addedLots, addedMinor);
    }

    /**
     * Whether a bracket's entry that keeps within the limits does so together with its exit.
     *
     * @param exitMinor  worth of the whole exit, as its cap counts it.
     * @param addedLots  by the entry; the exit adds as many.
     * @param addedMinor by both.
     */
    public RejectReason checkLimitsWithExit(
        final OrderRows rows, final long exitLots, final long exitMinor, final long addedLots, final long addedMinor)
    {
        // The exit follows its entry, so whatever its side, it adds no position and no further open order.
        final boolean addsPosition = false;
        final boolean isNew = false;
        return checkBothOwners(rows, addsPosition, isNew, Math.max(1, exitLots), exitMinor, 2 * addedLots, addedMinor);
    }

    /**
     * Whether the order that passed the last check is sure to fit the notional limits of the day. A replace that adds
     * nothing passes without that, and so does an order whose sum stopped at the most that a long holds.
     */
    public boolean isWithinDayNotional()
    {
        return isWithinDayNotional;
    }

    // The whole amounts are the order's size. Lots and notionalMinor are what it adds to the owner's totals.
    private RejectReason check(
        final long[] limits, final boolean isOfAccount, final OrderRows rows, final boolean addsPosition,
        final boolean isNew, final long wholeLots, final long wholeMinor, final long lots, final long notionalMinor)
    {
        final Exposures exposures = isOfAccount ? venue.accountExposures() : venue.participantExposures();
        final int row = isOfAccount ? rows.accountExposure : rows.participantExposure;
        final long dayMinor = exposures.dayNotionalMinorWith(row, notionalMinor);
        final long dayLots = exposures.dayLotsWith(row, lots);
        // A high index and the lowest one are read first, so that the JIT leaves out the bounds checks between them.
        final boolean isRestricted = limits[RESTRICTED] > 0;
        final boolean hasWorth = limits[LimitTable.HAS_WORTH] > 0;
        final boolean isBeyondNotional = exceeds(dayMinor, limits[MAX_DAY_NOTIONAL]);
        isWithinDayNotional &= !isBeyondNotional && Long.MAX_VALUE != dayMinor - Math.min(0, notionalMinor);
        // Each condition begins with the limit, as that is hardly ever exceeded, and the processor predicts it well.
        if (isRestricted)
        {
            return RejectReason.RESTRICTED_INSTRUMENT;
        }
        if (exceeds(wholeLots, limits[MAX_ORDER_LOTS]))
        {
            return RejectReason.ORDER_LOTS_LIMIT;
        }
        if (exceeds(wholeMinor, limits[MAX_ORDER_NOTIONAL]))
        {
            return RejectReason.ORDER_NOTIONAL_LIMIT;
        }
        if (exceeds(dayLots, limits[MAX_DAY_LOTS]) && lots > 0)
        {
            return RejectReason.DAY_LOTS_LIMIT;
        }
        if (isBeyondNotional && (notionalMinor > 0 || isNew))
        {
            return RejectReason.DAY_NOTIONAL_LIMIT;
        }
        final long positionLots = limits[MAX_POSITION_LOTS];
        if (LimitTable.NONE != positionLots && addsPosition && lots > 0 &&
            mostPositionMinor(isOfAccount, rows, lots) > product(positionLots, rows.instrument.lotSize()))
        {
            return RejectReason.POSITION_LIMIT;
        }
        if (exceeds(openOrders(isOfAccount, rows) + 1L, limits[MAX_OPEN_ORDERS]) && isNew)
        {
            return RejectReason.OPEN_ORDERS_LIMIT;
        }
        return hasWorth ? checkWorth(isOfAccount, rows, notionalMinor, isNew) : RejectReason.NONE;
    }

    private RejectReason checkWorth(
        final boolean isOfAccount, final OrderRows rows, final long addedMinor, final boolean isNew)
    {
        final WorthLimits limits = venue.worthLimits(isOfAccount ? Scope.ACCOUNT : Scope.PARTICIPANT);
        final int ownerId = isOfAccount ? rows.accountId : rows.participantId;
        final int assetId = rows.instrument.quoteAssetId();
        final long leftMinor = limits.leftMinor(ownerId, assetId, WorthType.MAX_DAY_WORTH);
        final boolean isBeyondDay = addedMinor > leftMinor || isNew && 0 == leftMinor;
        isWithinDayNotional &= !isBeyondDay;
        if (isBeyondDay && (addedMinor > 0 || isNew))
        {
            return hasTrueReasons() ? RejectReason.DAY_WORTH_LIMIT : RejectReason.DAY_NOTIONAL_LIMIT;
        }
        final long openLeftMinor = Math.max(0, limits.leftMinor(ownerId, assetId, WorthType.MAX_OPEN_WORTH));
        if (addedMinor > openLeftMinor)
        {
            return hasTrueReasons() ? RejectReason.OPEN_WORTH_LIMIT : RejectReason.OPEN_ORDERS_LIMIT;
        }
        return RejectReason.NONE;
    }

    private boolean hasTrueReasons()
    {
        return venue.behaviour().has(Feature.TRUE_REASONS);
    }

    // No limit is -1, which is the highest when it is read as unsigned. No value is below 0.
    private static boolean exceeds(final long value, final long limit)
    {
        return Long.compareUnsigned(value, limit) > 0;
    }

    private int openOrders(final boolean isOfAccount, final OrderRows rows)
    {
        return isOfAccount ? venue.accounts().openOrders(rows.accountId) : rows.openOrders;
    }

    // Whatever may come in counts, from all instruments that trade the same asset.
    private long mostPositionMinor(final boolean isOfAccount, final OrderRows rows, final long lots)
    {
        final Exposures exposures = isOfAccount ? venue.accountExposures() : venue.participantExposures();
        final Instrument instrument = rows.instrument;
        final Ledger ledger = venue.accounts().balances();
        final long positionMinor = isOfAccount ? ledger.balance(rows.base) :
            ledger.position(rows.base, rows.participantId, instrument.baseAssetId());
        final long openLots = exposures.openBuyLots(isOfAccount ? rows.accountExposure : rows.participantExposure);
        long mostMinor = sum(positionMinor, product(lots + openLots, instrument.lotSize()));
        Instrument other = venue.instruments().firstOfBase(instrument.baseAssetId());
        for (; null != other; other = other.nextOfBase())
        {
            if (other != instrument)
            {
                final int row = exposures.find(isOfAccount ? rows.accountId : rows.participantId, other.instrumentId());
                mostMinor = sum(mostMinor, product(exposures.openBuyLots(row), other.lotSize()));
            }
        }
        return sum(mostMinor, venue.otherClusters().positionElsewhereMinor(rows, isOfAccount));
    }

    /** A product of numbers from 0 that stops at the most that a long holds. */
    public static long product(final long a, final long b)
    {
        final long product = a * b;
        return 0 != Math.multiplyHigh(a, b) || product < 0 ? Long.MAX_VALUE : product;
    }
}
