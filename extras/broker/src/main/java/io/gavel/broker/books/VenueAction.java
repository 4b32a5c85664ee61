package io.gavel.broker.books;

import java.math.BigDecimal;
import java.time.Instant;

/**
 * A corporate action as one venue tells it. One that neither splits nor pays, such as a rename, moves nothing.
 *
 * @param actionId its place in the venue's log of actions; 0 where the venue keeps none.
 * @param beginId  of the event at which it began. Trades with lower ids came before it.
 * @param cash     for one share: the dividend, or the price at which a split's fractions are paid.
 */
public record VenueAction(
    long actionId, long beginId, Instant time, VenueAsset.Name asset, int newShares, int oldShares, BigDecimal cash,
    VenueAsset.Name cashAsset)
{
    /** Booking an action failed. The work must be done again, with that action left to the staff. */
    public static final class Unbookable extends RuntimeException
    {
        private static final long serialVersionUID = 1L;

        public final long beginId;

        Unbookable(final long beginId, final RuntimeException cause)
        {
            super(cause.toString(), cause);
            this.beginId = beginId;
        }
    }

    boolean isSplit()
    {
        return newShares != oldShares;
    }

    boolean moves()
    {
        return isSplit() || cash.signum() != 0;
    }
}
