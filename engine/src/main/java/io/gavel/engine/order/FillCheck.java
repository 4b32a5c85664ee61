package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.Allowance;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.venue.Feature;
import java.util.Arrays;

/**
 * Finds out how much an order would trade at once, without changing anything: what fill-or-kill and a minimum quantity
 * ask. It goes through the book exactly as the match would, peaks of icebergs, self-trade prevention, bands, money and
 * limits included; only money that the order would earn by trading with its own account does not count.
 */
final class FillCheck
{
    /** A balance that pays for all the lots that {@link #lotsPaidFor} has last found paid. */
    long enoughMinor;
    private final Venue venue;
    private final OpenOrders openOrders;
    private final MassCancels massCancels;
    private final Allowance allowance;
    private final StaticBand band;
    // The orders of one level in their order, with peaks that come to the tail.
    private int[] slots = new int[64];
    private int[] shown = new int[64];
    private int[] hidden = new int[64];
    private int count;
    private Instrument instrument;
    private Order aggressor;
    private boolean isOver;
    private long cashMinor;
    private long lastTicks;
    private int left;
    private int visited;
    private int traded;
    private int barred;

    FillCheck(final Venue venue, final OpenOrders openOrders, final MassCancels massCancels)
    {
        this.venue = venue;
        this.openOrders = openOrders;
        this.massCancels = massCancels;
        allowance = new Allowance(venue);
        band = new StaticBand(venue);
    }

    /**
     * Whether an order, committed and in no book, would trade so many lots at once.
     *
     * @param guaranteedMinor the worth that the order may trade whatever its limits are by now.
     */
    boolean wouldTrade(final Order order, final int lots, final long guaranteedMinor)
    {
        final int slot = order.slot;
        final Instrument ofOrder = order.instrument;
        final Orders orders = venue.orders();
        final OrderBook book = ofOrder.book();
        final boolean isBuy = Side.BUY == orders.side(slot);
        final long limitTicks = band.limitTicks(ofOrder, orders.side(slot), order.worstTicks());
        instrument = ofOrder;
        aggressor = order;
        isOver = false;
        visited = 0;
        traded = 0;
        barred = 0;
        left = orders.leavesQty(slot);
        lastTicks = ofOrder.trading().lastTicks;
        cashMinor = order.paysAsItTrades() ? venue.accounts().balances().available(orders.quoteRow(slot)) : -1;
        order.lookUpAllowance(allowance, guaranteedMinor);
        if (dependsOnlyOnBook(slot) && book.lotsAvailable(orders.side(slot), limitTicks, lots) >= lots)
        {
            return true;
        }
        int resting = book.first(OpenOrders.opposite(orders.side(slot)));
        while (Orders.NIL != resting && goesOn(lots) && visited < Limits.DRY_RUN_MAX)
        {
            final long priceTicks = venue.pool().priceTicks(resting);
            if (isBuy ? priceTicks > limitTicks : priceTicks < limitTicks)
            {
                break;
            }
            count = 0;
            while (Orders.NIL != resting && venue.pool().priceTicks(resting) == priceTicks &&
                visited < Limits.DRY_RUN_MAX)
            {
                visited++;
                add(resting, venue.pool().leavesLots(resting), orders.leavesQty(resting));
                resting = book.next(resting);
            }
            walk(priceTicks, lots);
        }
        return traded >= lots;
    }

    // Whether nothing but a lack of lots could end the match, so that the match need not be tried order by order.
    private boolean dependsOnlyOnBook(final int slot)
    {
        final boolean isBoundByCashOrLimits = cashMinor >= 0 || allowance.isLimited();
        final boolean mayMeetBarred =
            massCancels.mayBar() || band.isBestInTheWay(instrument, OpenOrders.opposite(venue.orders().side(slot)));
        return !isBoundByCashOrLimits && SelfTradePrevention.NONE == venue.orders().prevention(slot) &&
            0 == instrument.trading().collar.dynamicBandBps() && !mayMeetBarred;
    }

    private boolean goesOn(final int lots)
    {
        return !isOver && traded < lots && left > 0;
    }

    private void add(final int slot, final int peak, final int leaves)
    {
        if (count == slots.length)
        {
            slots = Arrays.copyOf(slots, count * 2);
            shown = Arrays.copyOf(shown, count * 2);
            hidden = Arrays.copyOf(hidden, count * 2);
        }
        slots[count] = slot;
        shown[count] = peak;
        hidden[count++] = leaves - peak;
    }

    private void walk(final long priceTicks, final int lots)
    {
        final Orders orders = venue.orders();
        final SelfTradePrevention prevention = orders.prevention(aggressor.slot);
        for (int i = 0; i < count && goesOn(lots); i++)
        {
            if (isBarred(instrument, slots[i]))
            {
                isOver = ++barred > MassCancels.CANCELS_PER_SLICE;
                continue;
            }
            if (++visited > 2 * Limits.DRY_RUN_MAX ||
                instrument.trading().collar.isBeyondDynamicBand(priceTicks, lastTicks))
            {
                isOver = true;
                return;
            }
            final int wanted = Math.min(shown[i], left);
            final int taken;
            if (SelfTradePrevention.NONE != prevention && orders.isOwn(aggressor.slot, slots[i]))
            {
                taken = SelfTradePrevention.DECREMENT_AND_CANCEL == prevention ? wanted : 0;
                isOver = 0 == taken && SelfTradePrevention.CANCEL_RESTING != prevention;
            }
            else
            {
                taken = affordableLots(priceTicks, wanted);
                isOver = taken < wanted;
                traded += taken;
                lastTicks = taken > 0 ? priceTicks : lastTicks;
            }
            left -= taken;
            if (taken == shown[i] && hidden[i] > 0)
            {
                add(slots[i], Math.min(hidden[i], orders.displayQty(slots[i])), hidden[i]);
            }
        }
    }

    private int affordableLots(final long priceTicks, final int lots)
    {
        int affordable = lots;
        if (cashMinor >= 0)
        {
            final long costMinor = openOrders.lotCostMinor(aggressor, priceTicks);
            affordable = OpenOrders.lotsPaidFor(cashMinor, costMinor, lots);
            cashMinor -= affordable * costMinor;
        }
        if (allowance.isLimited())
        {
            final long lotMinor = priceTicks * instrument.tickLotMinor();
            affordable = allowance.lots(lotMinor, affordable);
            allowance.spend(lotMinor * affordable);
        }
        return affordable;
    }

    /**
     * How many lots an amount buys or sells at the prices that are in the book. Own orders that the order would take
     * out do not count, so that it never trades at worse prices than were looked at. A buyer's fee is part of the
     * amount, unless the order says that it comes on top.
     *
     * <p>From behaviour 13, an amount that would pay for more than the book has, at its last price, gets one lot more.
     * That lot, which is noted in the candidate, can't trade, so the order does not count as filled. An amount that
     * no order can trade gives more than {@link Limits#ORDER_LOTS_MAX}.
     */
    int lotsFor(final Candidate candidate, final int feeRate)
    {
        final Instrument ofOrder = candidate.instrument;
        final Orders orders = venue.orders();
        final boolean isBuy = Side.BUY == candidate.side;
        final int rate = isBuy && !candidate.isAmountBeforeFee ? feeRate : 0;
        final boolean isStrict = venue.behaviour().has(Feature.STRICT_ORDER_TERMS);
        final int lotsMax = Limits.ORDER_LOTS_MAX + (isStrict ? 1 : 0);
        long leftMinor = candidate.amountMinor;
        long lotMinor = 0;
        int lots = 0;
        int resting = ofOrder.book().first(OpenOrders.opposite(candidate.side));
        for (int looked = 0; Orders.NIL != resting && looked < Limits.DRY_RUN_MAX; looked++)
        {
            if (!wouldCancel(candidate, resting) && !isBarred(ofOrder, resting))
            {
                lotMinor = venue.pool().priceTicks(resting) * ofOrder.tickLotMinor();
                final int open = Math.min(orders.leavesQty(resting), lotsMax - lots);
                final int paid = (int)Math.min(open, FeeSchedule.notionalWithin(leftMinor, rate) / lotMinor);
                lots += paid;
                if (paid < orders.leavesQty(resting))
                {
                    return lots;
                }
                leftMinor -= lotMinor * paid + FeeSchedule.feeMinor(lotMinor * paid, rate);
            }
            resting = ofOrder.book().next(resting);
        }
        if (!isStrict || 0 == lots || FeeSchedule.notionalWithin(leftMinor, rate) < lotMinor)
        {
            return lots;
        }
        candidate.hasSpareLot = Orders.NIL == resting;
        return candidate.hasSpareLot ? lots + 1 : lotsMax;
    }

    /** How many of a market buy's lots a balance pays for. Lots that the book lacks cost nothing. */
    int lotsPaidFor(final Candidate candidate, final int feeRate, final long balanceMinor)
    {
        final Instrument ofOrder = candidate.instrument;
        long leftMinor = balanceMinor;
        enoughMinor = 0;
        int lots = 0;
        int resting = ofOrder.book().first(Side.SELL);
        for (int looked = 0; Orders.NIL != resting && lots < candidate.lots && looked < Limits.DRY_RUN_MAX; looked++)
        {
            if (!wouldCancel(candidate, resting) && !isBarred(ofOrder, resting))
            {
                final long lotMinor = venue.pool().priceTicks(resting) * ofOrder.tickLotMinor();
                final int wanted = Math.min(venue.orders().leavesQty(resting), (int)candidate.lots - lots);
                final long paid = leftMinor / OpenOrders.lotCostMinor(lotMinor, feeRate);
                if (paid < wanted)
                {
                    return lots + (int)paid;
                }
                lots += wanted;
                enoughMinor = Math.max(
                    enoughMinor, balanceMinor - leftMinor + wanted * OpenOrders.lotCostMinor(lotMinor, feeRate));
                leftMinor -= lotMinor * wanted + FeeSchedule.feeMinor(lotMinor * wanted, feeRate);
            }
            resting = ofOrder.book().next(resting);
        }
        return (int)candidate.lots;
    }

    private boolean wouldCancel(final Candidate candidate, final int resting)
    {
        final int accountId = candidate.rows.accountId;
        return SelfTradePrevention.CANCEL_RESTING == candidate.prevention &&
            (SelfTradeScope.PARTICIPANT == candidate.scope ?
            venue.accounts().participantId(accountId) == venue.orders().participantId(resting) :
            accountId == venue.accountId(resting));
    }

    private boolean isBarred(final Instrument ofOrder, final int resting)
    {
        return massCancels.isBarred(resting) ||
            band.isInTheWay(ofOrder, venue.orders().side(resting), venue.pool().priceTicks(resting));
    }
}
