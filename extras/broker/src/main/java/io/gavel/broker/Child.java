package io.gavel.broker;

import java.math.BigDecimal;
import java.time.Instant;

import static java.math.BigDecimal.ZERO;

/**
 * An order at a venue, stored before it is sent.
 *
 * @param reason why it ended unfilled, in the venue's words; else empty.
 */
public record Child(
    long childId, long orderId, Instant storedAt, Router.Slice slice, BigDecimal filled, State state, String reason)
{
    /** How far a child has come. */
    public enum State
    {
        /** No report has come: the venue may or may not have it. */
        UNKNOWN,
        OPEN, FILLED, CANCELED, EXPIRED, REJECTED;

        public boolean isFinal()
        {
            return this != UNKNOWN && this != OPEN;
        }
    }

    /** What may still trade. */
    public BigDecimal working()
    {
        return state.isFinal() ? ZERO : slice.quantity().subtract(filled);
    }

    public Child with(final BigDecimal filledNow, final State now, final String why)
    {
        return new Child(childId, orderId, storedAt, slice, filledNow, now, why);
    }
}
