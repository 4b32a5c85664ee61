package io.gavel.client;

import io.gavel.client.session.ReportView;
import io.gavel.venue.Epochs;
import io.gavel.venue.FundsCodes;
import io.gavel.venue.Listing;
import io.gavel.schema.*;
import java.math.BigDecimal;

/**
 * What happened to an order, in FIX's terms. Raw values are as the venue counts them, in ticks and lots;
 * {@link #price()}, {@link #lastPx()} and the quantities without {@code Lots} in their name are decimals.
 *
 * @param eventSeq       its place among the venue's events; 0 where it is not known. See {@link #execId()}.
 * @param timeNs         log time, nanoseconds since 1970; 0 where it is not known.
 * @param reportSeq      contiguous per connection from 1; 0 where {@link #isReconstructed()}.
 * @param clientSeq      the command that this answers; 0 where it answers none (a trade, an expiry).
 * @param participantId  whose order it is; -1 where {@link #isReconstructed()}.
 * @param accountId      of the order.
 * @param orderId        the venue's; 0 where a new order was rejected.
 * @param clOrdId        the client's; empty where the report names none.
 * @param origClOrdId    before a replace; else empty.
 * @param matchId        of the trade; 0 unless {@code TRADE}, {@code TRADE_CANCEL} or {@code TRADE_CORRECT}.
 * @param priceTicks     limit; 0 for a market order.
 * @param orderQtyLots   whole quantity of the order.
 * @param lastPxTicks    price of this trade.
 * @param lastQtyLots    traded, or taken out where {@code CANCELED}, {@code EXPIRED} or {@code RESTATED}.
 * @param cumQtyLots     traded so far.
 * @param leavesQtyLots  still open.
 * @param rejectReason   {@code NONE} unless rejected.
 * @param execType       what happened.
 * @param ordStatus      the order's state after it.
 * @param side           of the order.
 * @param ordType        of the order.
 * @param timeInForce    of the order.
 * @param cancelReason   {@code NONE} unless quantity was taken out.
 * @param feeMinor       that this execution cost, in the quote asset's minor unit; 0 where there is none.
 * @param stopPriceTicks of a stop order; else 0.
 * @param liquidity      who paid which fee; {@code NULL_VAL} where nothing traded.
 * @param instrument     of the order; null where the report names none, as for an order that is not known.
 * @param epoch          of the venue: 0 until its first restore, and where {@link #isReconstructed()}.
 */
public record ExecutionReport(
    long eventSeq,
    long timeNs,
    long reportSeq,
    long clientSeq,
    int participantId,
    long accountId,
    long orderId,
    String clOrdId,
    String origClOrdId,
    long matchId,
    long priceTicks,
    long orderQtyLots,
    long lastPxTicks,
    long lastQtyLots,
    long cumQtyLots,
    long leavesQtyLots,
    RejectReason rejectReason,
    ExecType execType,
    OrdStatus ordStatus,
    Side side,
    OrdType ordType,
    TimeInForce timeInForce,
    CancelReason cancelReason,
    long feeMinor,
    long stopPriceTicks,
    Liquidity liquidity,
    Listing instrument,
    int epoch) implements Report, RawReport
{
    /** A report of a venue that was never restored. */
    @SuppressWarnings("checkstyle:ParameterNumber")
    public ExecutionReport(
        final long eventSeq, final long timeNs, final long reportSeq, final long clientSeq, final int participantId,
        final long accountId, final long orderId, final String clOrdId, final String origClOrdId, final long matchId,
        final long priceTicks, final long orderQtyLots, final long lastPxTicks, final long lastQtyLots,
        final long cumQtyLots, final long leavesQtyLots, final RejectReason rejectReason, final ExecType execType,
        final OrdStatus ordStatus, final Side side, final OrdType ordType, final TimeInForce timeInForce,
        final CancelReason cancelReason, final long feeMinor, final long stopPriceTicks, final Liquidity liquidity,
        final Listing instrument)
    {
        this(
            eventSeq, timeNs, reportSeq, clientSeq, participantId, accountId, orderId, clOrdId, origClOrdId, matchId,
            priceTicks, orderQtyLots, lastPxTicks, lastQtyLots, cumQtyLots, leavesQtyLots, rejectReason, execType,
            ordStatus, side, ordType, timeInForce, cancelReason, feeMinor, stopPriceTicks, liquidity, instrument, 0);
    }

    /**
     * Names this report for ever. It equals {@code eventSeq} until the venue's first restore, after which an eventSeq
     * may come again. It is 0 where the report was reconstructed, and so has no time.
     */
    public long execId()
    {
        return isReconstructed() && timeNs == 0 ? 0 : Epochs.id(epoch, eventSeq);
    }

    /**
     * Whether this was made from the venue's short record of an outcome, because the report itself is no longer held
     * there (a client that was away for longer than the venue's window). It then carries the ids, the reason and the
     * values of the command; filled quantities and the time are not known.
     *
     * @return true where made so; such a report completes its future, and is not given to the execution listener.
     */
    public boolean isReconstructed()
    {
        return reportSeq == 0;
    }

    @Override
    public long clOrdIdNumber()
    {
        return ReportView.numberOf(clOrdId);
    }

    @Override
    public ExecutionReport toExecutionReport()
    {
        return this;
    }

    /** Of the answer {@code SHARD_NOT_READY}: the shard whose funds are out of reach. Else -1. */
    public int missingShardId()
    {
        return rejectReason == RejectReason.SHARD_NOT_READY ? (int)lastPxTicks - 1 : -1;
    }

    /** Symbol of the instrument; empty where the report names none. */
    public String symbol()
    {
        return instrument == null ? "" : instrument.symbol();
    }

    /** Limit price for one of the base asset; 0 for a market order. */
    public BigDecimal price()
    {
        return priceOf(priceTicks);
    }

    /** Price of this trade, for one of the base asset; 0 where nothing traded. */
    public BigDecimal lastPx()
    {
        return priceOf(isRejected() ? 0 : lastPxTicks);
    }

    /** Price at which a stop order comes alive; 0 where it is no stop order, or the report names lacking funds. */
    public BigDecimal stopPrice()
    {
        return priceOf(FundsCodes.namesAmounts(rejectReason.value(), lastPxTicks) ? 0 : stopPriceTicks);
    }

    /** What this execution cost, in the quote asset: on top of the price for a buyer, out of it for a seller. */
    public BigDecimal fee()
    {
        return instrument == null ? BigDecimal.ZERO : instrument.quote().toDecimal(feeMinor);
    }

    /** Whole quantity of the order, of the base asset. */
    public BigDecimal orderQty()
    {
        return quantityOf(orderQtyLots);
    }

    /** What traded, or was taken out where {@code CANCELED}, {@code EXPIRED} or {@code RESTATED}. */
    public BigDecimal lastQty()
    {
        return quantityOf(lastQtyLots);
    }

    /** What traded so far. */
    public BigDecimal cumQty()
    {
        return quantityOf(cumQtyLots);
    }

    /** What is still open. */
    public BigDecimal leavesQty()
    {
        return quantityOf(leavesQtyLots);
    }

    private BigDecimal priceOf(final long ticks)
    {
        return instrument == null ? BigDecimal.ZERO : instrument.price(ticks);
    }

    private BigDecimal quantityOf(final long lots)
    {
        return instrument == null ? BigDecimal.ZERO : instrument.quantity(lots);
    }
}
