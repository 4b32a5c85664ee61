package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.risk.PreTradeRisk;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Feature;

import static io.gavel.schema.RejectReason.NONE;

/**
 * Checks an order against the risk limits, by asking {@link PreTradeRisk}, and then against the account's balance.
 * These checks also find the order's highest fee, as a buy has to cover that fee.
 */
final class LimitAndBalanceChecks
{
    private final Venue venue;
    private final Ledger ledger;
    private final PreTradeRisk risk;
    private final FillCheck fillCheck;
    private final ExitReserve exitReserve;

    LimitAndBalanceChecks(final Venue venue, final FillCheck fillCheck)
    {
        this.venue = venue;
        this.fillCheck = fillCheck;
        ledger = venue.accounts().balances();
        risk = new PreTradeRisk(venue);
        exitReserve = new ExitReserve(venue);
    }

    RejectReason checkNewOrder(final Candidate candidate)
    {
        final Instrument instrument = candidate.instrument;
        final int lots = candidate.tradableLots();
        // An order with two limits, of which one cancels the other, must be covered at the higher one.
        final long heldTicks = Math.max(candidate.priceTicks, candidate.stopLimitTicks);
        final long worthMinor =
            OpenOrders.notionalMinor(instrument, Math.max(heldTicks, candidate.countedStopTicks), lots);
        if (worthMinor < 0 || !candidate.rows.canSum(worthMinor))
        {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        // Most orders cross no resting order, so the book's best price need not be read for them.
        final boolean mayCross =
            0 == candidate.priceTicks || instrument.book().wouldMatch(candidate.side, candidate.priceTicks);
        final long wholeMinor = mayCross ? Math.max(worthMinor, worthAtOnceMinor(candidate, lots)) : worthMinor;
        final RejectReason ofLimits = checkLimits(candidate, candidate.side, lots, wholeMinor, lots, worthMinor);
        if (NONE != ofLimits)
        {
            return ofLimits;
        }
        candidate.feeRate = highestFeeRate(candidate);
        final boolean isPaidFor = Side.SELL == candidate.side ? hasShares(candidate, lots) :
            hasCash(candidate, OpenOrders.neededMinor(instrument, heldTicks, lots, candidate.feeRate));
        if (!isPaidFor)
        {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        if (candidate.isPlain || !candidate.reservesExit(venue.behaviour()))
        {
            return NONE;
        }
        exitReserve.prices(instrument, candidate.side, candidate.takeProfitTicks, candidate.stopLossTicks,
            candidate.stopLossLimitTicks);
        return checkExit(candidate, 0, lots, worthMinor);
    }

    // A sell may get more than its limit, and a market order has none. So the cap counts them at the best price.
    private long worthAtOnceMinor(final Candidate candidate, final int lots)
    {
        final boolean isLimitBuy = Side.BUY == candidate.side && 0 != candidate.priceTicks;
        final boolean waits = !candidate.isPlain && (candidate.isStop() || candidate.isForAuction());
        if (isLimitBuy || waits || !venue.behaviour().has(Feature.ORDER_CAPS))
        {
            return 0;
        }
        final long worthMinor = worthAtBestPriceMinor(candidate, candidate.side, lots);

        return 0 == candidate.amountMinor ? worthMinor : Math.min(worthMinor, candidate.amountMinor);
    }

    private static long worthAtBestPriceMinor(final Candidate candidate, final Side side, final int lots)
    {
        // An order in the book has that price, so one lot of it fits a long.
        return PreTradeRisk.product(candidate.bestTicksAtOnce(side) * candidate.instrument.tickLotMinor(), lots);
    }

    /** What the order binds already is counted already, so only what the replace adds has to fit. */
    RejectReason checkReplace(final Candidate candidate)
    {
        final Instrument instrument = candidate.instrument;
        final Order order = candidate.replaced;
        final int lots = candidate.tradableLots();
        final int openLots = lots - order.cumQty;
        final int addedLots = openLots - order.boundLots;
        final long heldTicks = order.heldTicks(candidate.priceTicks);
        final long worthMinor = OpenOrders.notionalMinor(instrument, heldTicks, lots);
        final boolean countsStop = !candidate.isPlain && venue.orders().countsStop(order.slot);
        final long countedTicks = countsStop ? Math.max(heldTicks, countedStopTicks(candidate)) : heldTicks;
        final long addedMinor = countedTicks * instrument.tickLotMinor() * openLots - order.boundMinor;
        final boolean overflowsAtStop = countsStop && OpenOrders.notionalMinor(instrument, countedTicks, lots) < 0;
        if (worthMinor < 0 || overflowsAtStop || !candidate.rows.canSum(addedMinor))
        {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        // No limit forbids less, and an order that only shrinks keeps its bound on fees.
        candidate.lowersRisk = addedLots <= 0 && addedMinor <= 0 && lowersRisk(candidate, addedLots, addedMinor);
        final boolean shrinks = candidate.isReduction || candidate.lowersRisk;
        if (shrinks)
        {
            candidate.isWithinDayNotional = true;
        }
        else
        {
            final long wholeMinor = Math.max(worthMinor, wholeAfterReplaceMinor(candidate, countedTicks, openLots));
            final RejectReason ofLimits = checkLimits(candidate, order.side(), lots, wholeMinor, addedLots, addedMinor);
            if (NONE != ofLimits)
            {
                return ofLimits;
            }
        }

        candidate.feeRate = shrinks ? order.feeRate : highestFeeRate(candidate);
        final boolean isPaidFor = !order.isBuy() ? hasShares(candidate, Math.max(0, addedLots)) : hasCash(
            candidate, OpenOrders.neededMinor(instrument, heldTicks, openLots, candidate.feeRate) - order.heldMinor);
        if (!isPaidFor)
        {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        return candidate.isPlain ? NONE : checkExitAfterReplace(candidate, addedLots, addedMinor);
    }

    private static long countedStopTicks(final Candidate candidate)
    {
        return candidate.countsStop() ? candidate.countedStopTicks : candidate.stopTicks;
    }

    // Of a replace that adds nothing: whether it takes something away, and brings the order no nearer to trading.
    private boolean lowersRisk(final Candidate candidate, final int addedLots, final long addedMinor)
    {
        final Order order = candidate.replaced;
        final long priceRise = candidate.priceTicks - order.priceTicks;
        final boolean isNearer = order.isBuy() ? priceRise > 0 : priceRise < 0;
        if (isNearer || 0 == addedLots && 0 == addedMinor || !venue.behaviour().has(Feature.FREE_REDUCTIONS))
        {
            return false;
        }
        final long stopRise = order.isPlain ? 0 : candidate.stopTicks - venue.orders().stopTicks(order.slot);

        return OrderFlags.awaitsRise(order.flags) ? stopRise >= 0 : stopRise <= 0;
    }

    // For the cap: what has traded, and what the rest may trade for.
    private long wholeAfterReplaceMinor(final Candidate candidate, final long countedTicks, final int openLots)
    {
        if (!venue.behaviour().has(Feature.ORDER_CAPS))
        {
            return 0;
        }
        final Order order = candidate.replaced;
        final long countedMinor = countedTicks * candidate.instrument.tickLotMinor() * openLots;
        final boolean maySellAtOnce = !order.isBuy() && Orders.PLACE_BOOK == order.place();
        final long atOnceMinor = maySellAtOnce ? worthAtBestPriceMinor(candidate, Side.SELL, openLots) : 0;

        return Exposures.sum(order.tradedMinor(), Math.max(countedMinor, atOnceMinor));
    }

    private RejectReason checkExitAfterReplace(final Candidate candidate, final int addedLots, final long addedMinor)
    {
        final Order order = candidate.replaced;
        if (candidate.isReduction || !order.is(OrderFlags.RESERVES_EXIT))
        {
            return NONE;
        }
        exitReserve.of(order.slot);
        return checkExit(candidate, order.cumQty, addedLots, addedMinor);
    }

    private RejectReason checkLimits(
        final Candidate candidate, final Side side, final int lots, final long worthMinor, final int addedLots,
        final long addedMinor)
    {
        final RejectReason reason = risk.checkLimits(candidate.rows, side, lots, worthMinor, addedLots, addedMinor);
        candidate.isWithinDayNotional = risk.isWithinDayNotional();
        // An order that a limit refuses needs no cash.
        candidate.neededCashMinor = 0;
        return reason;
    }

    private int highestFeeRate(final Candidate candidate)
    {
        return venue.fees().highestRate(candidate.rows.participantId, candidate.instrument.trading().feeClass);
    }

    private boolean hasShares(final Candidate candidate, final int lots)
    {
        candidate.neededBaseMinor = PreTradeRisk.product(lots, candidate.instrument.lotSize());
        candidate.neededCashMinor = 0;
        return candidate.neededBaseMinor <= ledger.available(candidate.rows.base);
    }

    private boolean hasCash(final Candidate candidate, final long cashMinor)
    {
        candidate.neededBaseMinor = 0;
        candidate.neededCashMinor = cashMinor;
        return cashMinor <= ledger.available(candidate.rows.quote);
    }

    // The entry of a bracket reserves what its exit will need, so both must fit together. The exit's prices are in
    // exitReserve, and so is what it has reserved before a replace.
    private RejectReason checkExit(
        final Candidate candidate, final int tradedLots, final int addedLots, final long addedMinor)
    {
        final OrderRows rows = candidate.rows;
        final int lots = candidate.tradableLots();
        if (OpenOrders.notionalMinor(candidate.instrument, exitReserve.countedTicks, lots) < 0)
        {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        final long heldBeforeMinor = exitReserve.heldMinor();
        final long countedBeforeMinor = exitReserve.countedMinor;
        exitReserve.size(candidate.priceTicks, lots, tradedLots, candidate.feeRate);
        // This is above 0 only if the entry sells, and its proceeds would not buy the shares back.
        final long moreCashMinor = exitReserve.heldMinor() - heldBeforeMinor;
        candidate.neededCashMinor += moreCashMinor;

        final long bothMinor = Exposures.sum(addedMinor, exitReserve.countedMinor - countedBeforeMinor);
        if (Long.MAX_VALUE == bothMinor || !rows.canSum(bothMinor))
        {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        if (!candidate.lowersRisk)
        {
            final long exitTicks =
                venue.behaviour().has(Feature.GUARANTEED_STOPS) ? exitReserve.countedTicks : exitReserve.limitTicks;
            final long exitMinor = candidate.instrument.notionalMinor(exitTicks, lots);
            final RejectReason ofLimits = risk.checkLimitsWithExit(rows, lots, exitMinor, addedLots, bothMinor);
            if (NONE != ofLimits)
            {
                return ofLimits;
            }
            candidate.isWithinDayNotional = risk.isWithinDayNotional();
        }
        return moreCashMinor <= ledger.available(rows.quote) ? NONE : RejectReason.INSUFFICIENT_BALANCE;
    }

    /**
     * A market buy has no limit at which cash could be held, so this asks what it would cost in the book as that is
     * now. A buy by amount that would spend the whole balance gets fewer lots, to leave cash for its fee. Any other
     * kind of order passes.
     */
    RejectReason checkMarketBuy(final Candidate candidate)
    {
        if (!candidate.isMarketBuyWithoutLimit())
        {
            return NONE;
        }
        final OrderRows rows = candidate.rows;
        final long cashMinor = ledger.available(rows.quote);
        final int feeClass = candidate.instrument.trading().feeClass;
        final int takerRate = venue.fees().rate(rows.participantId, feeClass, FeeSchedule.TAKER);
        final int paidLots = fillCheck.lotsPaidFor(candidate, takerRate, cashMinor);
        final boolean isCutShort = paidLots < candidate.lots;
        final boolean lacksAmount = candidate.amountMinor > cashMinor;

        final boolean mayGetFewerLots = 0 != candidate.amountMinor && !candidate.mayFetchFunds;
        final boolean isUnpaid = mayGetFewerLots ? 0 == paidLots || lacksAmount : isCutShort;
        final boolean mustFillWhole =
            TimeInForce.FOK == candidate.timeInForce && venue.behaviour().has(Feature.STRICT_ORDER_TERMS);
        if (isUnpaid || isCutShort && mustFillWhole)
        {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        if (candidate.areFundsRequired && lacksAmount)
        {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        candidate.hasSpareLot &= paidLots == candidate.lots;
        candidate.lots = paidLots;
        return NONE;
    }
}
