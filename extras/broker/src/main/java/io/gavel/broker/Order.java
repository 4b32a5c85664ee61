package io.gavel.broker;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;

import static java.math.BigDecimal.ZERO;

/**
 * A customer's order: the parent of what goes to the venues.
 *
 * @param terms  always have a price, also those of a market order.
 * @param reason why it ends unfilled, often in the venue's words; else empty.
 * @param wakeAt when the broker next routes or cancels it; null while it waits for a venue, and once it has ended.
 */
public record Order(
    long orderId, long customerId, Instant placedAt, OrderRequest terms, Hold hold, Progress progress, Status status,
    String reason, Instant wakeAt)
{
    /** How far an order has come. A market order that leaves a rest is EXPIRED. */
    public enum Status
    {
        OPEN,
        /** No more children are sent, and the venues are asked to cancel. It may still fill. */
        CANCELING,
        FILLED, CANCELED, EXPIRED, REJECTED;

        public boolean isFinal()
        {
            return this != OPEN && this != CANCELING;
        }
    }

    /** What the order binds for each unit that is not filled: 1 of the base asset, or the price with the fee. */
    public record Hold(String asset, BigDecimal perUnit, int decimals)
    {
        public BigDecimal of(final BigDecimal quantity)
        {
            return perUnit.multiply(quantity).setScale(decimals, RoundingMode.UP);
        }
    }

    /**
     * The trades as they were made: a bust or a correction changes the ledger, and not the order.
     * Invariant: filled + working &lt;= the order's quantity.
     *
     * @param worth   of the fills, without fees.
     * @param working what its children have open, or may have open where their outcome is unknown.
     */
    public record Progress(BigDecimal filled, BigDecimal worth, BigDecimal fees, BigDecimal working)
    {
        public static final Progress NONE = new Progress(ZERO, ZERO, ZERO, ZERO);

        public Progress plusFill(final BigDecimal quantity, final BigDecimal price, final BigDecimal fee)
        {
            return new Progress(filled.add(quantity), worth.add(quantity.multiply(price)), fees.add(fee), working);
        }

        public Progress plusWorking(final BigDecimal quantity)
        {
            return new Progress(filled, worth, fees, working.add(quantity));
        }
    }

    /** What new children may still take. */
    public BigDecimal unrouted()
    {
        return terms.quantity().subtract(progress.filled).subtract(progress.working);
    }

    /** What it binds now of the hold's asset. */
    public BigDecimal held()
    {
        return status.isFinal() ? ZERO : hold.of(terms.quantity().subtract(progress.filled).max(ZERO));
    }

    public Order with(final Progress now)
    {
        return new Order(orderId, customerId, placedAt, terms, hold, now, status, reason, wakeAt);
    }

    public Order with(final Status now, final String why)
    {
        return new Order(orderId, customerId, placedAt, terms, hold, progress, now, why, wakeAt);
    }

    public Order wakingAt(final Instant time)
    {
        return new Order(orderId, customerId, placedAt, terms, hold, progress, status, reason, time);
    }
}
