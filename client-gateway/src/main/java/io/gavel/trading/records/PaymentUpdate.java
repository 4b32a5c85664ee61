package io.gavel.trading.records;

import io.gavel.client.Payment;
import io.gavel.schema.PaymentStatus;
import io.gavel.venue.Epochs;

/**
 * A deposit or a withdrawal is new, or has another status. Where money moves, a {@link Movement} follows.
 *
 * @param epoch          of the venue at that time.
 * @param payment        as it stood after the event.
 * @param previousStatus null where it is new.
 * @param isMoved        whether it is new only to its asset, as it was booked in another before.
 */
public record PaymentUpdate(long eventSeq, int epoch, Payment payment, PaymentStatus previousStatus, boolean isMoved)
{
    /** As {@link Update#eventId()}. */
    public long eventId()
    {
        return Epochs.id(epoch, eventSeq);
    }
}
