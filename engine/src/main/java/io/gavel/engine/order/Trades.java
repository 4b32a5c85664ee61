package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.trade.Trade;
import io.gavel.schema.ExecType;
import io.gavel.schema.Liquidity;

/** Settles a trade, counts it in the day's figures, publishes it, and tells both orders' owners. */
final class Trades
{
    private final Venue venue;
    private final EventEncoder events;
    private final ReportEncoder reports;
    private final OpenOrders openOrders;
    private final ClOrdId buyClOrdId = new ClOrdId();
    private final ClOrdId sellClOrdId = new ClOrdId();

    Trades(final Venue venue, final EventEncoder events, final ReportEncoder reports, final OpenOrders openOrders)
    {
        this.venue = venue;
        this.events = events;
        this.reports = reports;
        this.openOrders = openOrders;
    }

    /**
     * An aggressor trades with a resting order, whose shown lots the book has lowered already. Emits OrderExecuted, the
     * resting owner's report and the aggressor's.
     */
    void onContinuous(final Order aggressor, final Order resting, final long priceTicks, final int lots)
    {
        final boolean isBuy = aggressor.isBuy();
        final Trade trade = settle(isBuy ? aggressor : resting, isBuy ? resting : aggressor, priceTicks, lots,
            isBuy ? FeeSchedule.TAKER : FeeSchedule.MAKER, isBuy ? FeeSchedule.MAKER : FeeSchedule.TAKER);
        events.orderExecuted(resting.orderId, trade.matchId(), priceTicks, lots,
            venue.pool().leavesLots(resting.slot), resting.instrumentId(), aggressor.side());
        report(resting, trade, Liquidity.MAKER);
        report(aggressor, trade, Liquidity.TAKER);
    }

    /**
     * Two orders of the book trade in an auction; the book has not changed yet. Emits AuctionExecuted, the buyer's
     * report and the seller's.
     */
    void onAuction(final Order buy, final Order sell, final long priceTicks, final int lots)
    {
        final Trade trade = settle(buy, sell, priceTicks, lots, FeeSchedule.AUCTION, FeeSchedule.AUCTION);
        final int buyShown = takeOut(buy, lots);
        final int sellShown = takeOut(sell, lots);
        events.auctionExecuted(
            trade.matchId(), buy.orderId, sell.orderId, priceTicks, lots, buyShown, sellShown, buy.instrumentId());
        report(buy, trade, Liquidity.AUCTION);
        report(sell, trade, Liquidity.AUCTION);
        freeIfFilled(buy);
        freeIfFilled(sell);
    }

    private void freeIfFilled(final Order order)
    {
        if (0 == order.leavesQty())
        {
            openOrders.free(order);
        }
    }

    // Gives the lots that the book shows afterwards: 0 for a filled order, and for an iceberg whose peak is gone. That
    // iceberg's hidden lots go on trading in its place.
    private int takeOut(final Order order, final int lots)
    {
        final int shown = Math.max(0, openOrders.shownLots(order) - lots);
        if (0 == order.leavesQty())
        {
            openOrders.unlink(order);
        }
        else
        {
            order.instrument.book().show(order.slot, shown > 0 ? shown : order.leavesQty());
            venue.orders().peakGone(order.slot, 0 == shown);
            order.readAgain();
        }
        return shown;
    }

    // Moves both assets and the fees, releases what the orders held for these lots, and notes the trade.
    private Trade settle(
        final Order buy, final Order sell, final long priceTicks, final int lots, final int buyKind, final int sellKind)
    {
        final Instrument instrument = buy.instrument;
        final Ledger ledger = venue.accounts().balances();
        // Fits: the price and quantity of an order that bounds the trade were checked against overflow.
        final long notionalMinor = priceTicks * instrument.tickLotMinor() * lots;
        final long baseMinor = lots * instrument.lotSize();
        final int buyRate = openOrders.feeRate(buy, buyKind);
        final int sellRate = openOrders.feeRate(sell, sellKind);
        final long sellRatedMinor = FeeSchedule.feeMinor(notionalMinor, sellRate);
        final long buyFeeMinor = FeeSchedule.capRebate(FeeSchedule.feeMinor(notionalMinor, buyRate), sellRatedMinor);
        final long sellFeeMinor = FeeSchedule.capRebate(sellRatedMinor, buyFeeMinor);
        openOrders.onTrade(buy, lots, notionalMinor);
        openOrders.onTrade(sell, lots, notionalMinor);
        ledger.debit(buy.quoteRow, notionalMinor + buyFeeMinor, 0);
        ledger.debit(sell.baseRow, baseMinor, 0);
        ledger.credit(sell.quoteRow, notionalMinor - sellFeeMinor);
        ledger.credit(buy.baseRow, baseMinor);
        openOrders.reserveExit(buy);
        openOrders.reserveExit(sell);
        if (0 != buyFeeMinor + sellFeeMinor)
        {
            ledger.credit(ledger.find(venue.fees().accountId(), instrument.quoteAssetId()), buyFeeMinor + sellFeeMinor);
        }
        venue.fees().tiers().onTrade(
            instrument.quoteAssetId(), buy.participantId(), sell.participantId(), notionalMinor);
        instrument.trading().lastTicks = priceTicks;
        instrument.trading().day().onTrade(priceTicks, lots);
        return venue.trades().begin(venue.nextMatchId()).terms(instrument.instrumentId(), priceTicks, lots, venue.day())
            .orderIds(buy.orderId, sell.orderId).clOrdIds(buy.clOrdId(buyClOrdId), sell.clOrdId(sellClOrdId))
            .fees(buyFeeMinor, sellFeeMinor).accounts(buy.accountId, sell.accountId)
            .connections(buy.connection, sell.connection).rates(buyRate, sellRate);
    }

    private void report(final Order order, final Trade trade, final Liquidity liquidity)
    {
        final Connection owner = openOrders.owner(order);
        reports.order(owner, 0, order, ExecType.TRADE, order.status(), order.leavesQty())
            .fill(trade.matchId(), trade.priceTicks(), trade.lots(), trade.feeMinor(order.side()), liquidity);
        reports.end(owner);
    }
}
