package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.PreTradeRisk;
import io.gavel.schema.Side;

/**
 * What a bracket's entry binds for its exit, so that the exit needs no check. The whole exit counts against the day's
 * limits. A buy holds the shares that it has bought. A sell holds the cash to buy back what it has sold, and what the
 * proceeds of its remainder may lack for that. An instance is filled again and again.
 */
public final class ExitReserve
{
    // The exit's higher limit, 0 for none; and the highest of all its prices, at which it counts against limits.
    long limitTicks;
    long countedTicks;
    long countedMinor;
    private final Venue venue;
    private Instrument instrument;
    private boolean isEntryBuy;
    private long heldMinor;
    private int buyLots;
    private int otherLots;
    private int heldRow;
    private int accountExposure;
    private int participantExposure;

    public ExitReserve(final Venue venue)
    {
        this.venue = venue;
    }

    /** Works out the reserve of an entry, as its record is now. */
    public ExitReserve of(final int entry)
    {
        final Orders orders = venue.orders();
        prices(venue.instruments().get(orders.instrumentId(entry)), orders.side(entry),
            orders.takeProfitTicks(entry), orders.stopLossTicks(entry), orders.stopLossLimitTicks(entry));
        final int lots = orders.orderQty(entry) - OrderFlags.spareLots(orders.flags(entry));
        size(orders.priceTicks(entry), lots, orders.cumQty(entry), orders.feeRate(entry));
        heldRow = isEntryBuy ? orders.baseRow(entry) : orders.quoteRow(entry);
        accountExposure = orders.accountExposure(entry);
        participantExposure = orders.participantExposure(entry);
        return this;
    }

    /** Begins with the prices of a bracket, and a size of nothing. */
    ExitReserve prices(
        final Instrument ofEntry, final Side side, final long profitTicks, final long lossTicks,
        final long lossLimitTicks)
    {
        instrument = ofEntry;
        isEntryBuy = Side.BUY == side;
        limitTicks = Math.max(profitTicks, lossLimitTicks);
        countedTicks = Math.max(limitTicks, lossTicks);
        countedMinor = 0;
        heldMinor = 0;
        return this;
    }

    /** Takes the entry's terms. The worth of the entry and of the exit must have been checked to fit. */
    void size(final long entryTicks, final int lots, final int tradedLots, final int feeRate)
    {
        countedMinor = countedTicks * instrument.tickLotMinor() * lots;
        // Open buys count as a position. What is not sold yet counts there already.
        buyLots = isEntryBuy ? 0 : tradedLots;
        otherLots = lots - buyLots;
        heldMinor = isEntryBuy ? tradedLots * instrument.lotSize() : Exposures.sum(
            PreTradeRisk.product(tradedLots, lotCostMinor(limitTicks, feeRate)),
            PreTradeRisk.product(lots - tradedLots, 0 == entryTicks ? 0 : shortfallMinor(entryTicks, feeRate)));
    }

    /** What the proceeds of a lot that is sold at a price lack to buy it back, with both fees rounded up. */
    long shortfallMinor(final long priceTicks, final int feeRate)
    {
        final long lotMinor = priceTicks * instrument.tickLotMinor();
        final long feeMinor = lotCostMinor(priceTicks, feeRate) - lotMinor;
        return Math.max(0, lotCostMinor(limitTicks, feeRate) - (lotMinor - feeMinor));
    }

    private long lotCostMinor(final long priceTicks, final int feeRate)
    {
        return 0 == priceTicks ? 0 : OpenOrders.lotCostMinor(priceTicks * instrument.tickLotMinor(), feeRate);
    }

    /** Of the asset that the entry brings in. */
    public long heldMinor()
    {
        return heldMinor;
    }

    void bind()
    {
        venue.accounts().balances().hold(heldRow, heldMinor);
        count(1);
    }

    void release()
    {
        venue.accounts().balances().hold(heldRow, -heldMinor);
        count(-1);
    }

    /** Binds it for an entry of a snapshot: what it holds is in the ledger already. */
    public void restore()
    {
        count(1);
    }

    private void count(final long sign)
    {
        count(venue.accountExposures(), accountExposure, sign);
        count(venue.participantExposures(), participantExposure, sign);
    }

    private void count(final Exposures exposures, final int row, final long sign)
    {
        exposures.changeOpen(row, 0, sign * buyLots, 0);
        exposures.changeOpen(row, OrderFlags.IS_SELL, sign * otherLots, sign * countedMinor);
    }
}
