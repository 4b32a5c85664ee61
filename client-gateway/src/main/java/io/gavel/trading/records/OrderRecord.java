package io.gavel.trading.records;

import io.gavel.client.ExecutionReport;
import io.gavel.schema.CancelReason;
import io.gavel.schema.OrdStatus;
import io.gavel.venue.Listing;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * An order, open or closed. Its quantities, and what it was worth and cost, are those of its trades as they were made:
 * one that is busted or corrected later is told by an execution of its own, and by {@link #standing()}.
 *
 * @param orderId  the venue's; below 0 where the order was rejected.
 * @param placedNs log time at which it was accepted or rejected, nanoseconds since 1970.
 * @param last     what was reported of it last: its terms, its state, and what is open.
 * @param value    price times quantity of its trades, ticks times lots.
 * @param feeMinor that its trades cost, in the quote asset's minor unit.
 * @param isCostKnown false where it had traded before the records begin. Value and fee then lack those trades.
 */
public record OrderRecord(long orderId, long placedNs, ExecutionReport last, long value, long feeMinor, Terms terms,
    Reversed reversed, boolean isCostKnown)
{
    private static final int AVERAGE_TICK_DECIMALS = 6;

    /** One whose trades all stand as they were made. */
    public OrderRecord(final long orderId, final long placedNs, final ExecutionReport last, final long value,
        final long feeMinor, final Terms terms)
    {
        this(orderId, placedNs, last, value, feeMinor, terms, Reversed.NOTHING, true);
    }

    /**
     * The order with its trades as they stand after busts and corrections. What was taken back does not trade again: an
     * open order is smaller by it, and a filled one counts as cancelled.
     */
    public OrderRecord standing()
    {
        if (Reversed.NOTHING.equals(reversed))
        {
            return this;
        }
        final long cumLots = last.cumQtyLots() - reversed.lots();
        final OrdStatus status = isOpen() ? cumLots == 0 ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED :
            OrdStatus.FILLED == last.ordStatus() && reversed.lots() > reversed.lotsWhileOpen() ?
            OrdStatus.CANCELED : last.ordStatus();
        return new OrderRecord(orderId, placedNs, new ExecutionReport(last.eventSeq(), last.timeNs(), last.reportSeq(),
            last.clientSeq(), last.participantId(), last.accountId(), last.orderId(), last.clOrdId(),
            last.origClOrdId(), last.matchId(), last.priceTicks(),
            last.orderQtyLots() - reversed.lotsWhileOpen(), last.lastPxTicks(), last.lastQtyLots(), cumLots,
            last.leavesQtyLots(), last.rejectReason(), last.execType(), status, last.side(), last.ordType(),
            last.timeInForce(), last.cancelReason(), last.feeMinor(), last.stopPriceTicks(), last.liquidity(),
            last.instrument()), value - reversed.value(), feeMinor, terms, Reversed.NOTHING, isCostKnown);
    }

    /** Whether its owner, or an operator, has cancelled it. */
    public boolean isWithdrawn()
    {
        return CancelReason.REQUESTED == last.cancelReason() || CancelReason.MASS_CANCEL == last.cancelReason();
    }

    /** Whether it may still trade. */
    public boolean isOpen()
    {
        return isOpen(last);
    }

    static boolean isOpen(final ExecutionReport report)
    {
        return OrdStatus.NEW == report.ordStatus() || OrdStatus.PARTIALLY_FILLED == report.ordStatus();
    }

    /** The average price of its trades, to a millionth of a tick; null before the first, and where not known. */
    public BigDecimal averagePrice()
    {
        if (0 == value || !isCostKnown)
        {
            return null;
        }
        if (0 == value % last.cumQtyLots())
        {
            return last.instrument().price(value / last.cumQtyLots());
        }
        return averagePrice(last.instrument(), BigDecimal.valueOf(value)
            .divide(BigDecimal.valueOf(last.cumQtyLots()), AVERAGE_TICK_DECIMALS, RoundingMode.HALF_EVEN));
    }

    /** Has the decimals of a tick, and more only where it needs them. */
    static BigDecimal averagePrice(final Listing instrument, final BigDecimal ticks)
    {
        final BigDecimal tick = instrument.tick();
        final BigDecimal price =
            ticks.setScale(AVERAGE_TICK_DECIMALS, RoundingMode.HALF_EVEN).multiply(tick).stripTrailingZeros();
        return price.setScale(Math.max(price.scale(), tick.scale()), RoundingMode.UNNECESSARY);
    }

    /** What was paid or got for its trades, in the quote asset, fees left out; null where not known. */
    public BigDecimal cost()
    {
        return !isCostKnown ? null : null == last.instrument() ? BigDecimal.ZERO : last.instrument().tick()
            .multiply(last.instrument().lot()).multiply(BigDecimal.valueOf(value));
    }

    /** Its fees in the quote asset, on top of a buyer's price and out of a seller's; null where not known. */
    public BigDecimal fee()
    {
        return !isCostKnown ? null :
            null == last.instrument() ? BigDecimal.ZERO : last.instrument().quote().toDecimal(feeMinor);
    }
}
