package io.gavel.client;

import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.venue.Asset;

import java.math.BigDecimal;

/**
 * A deposit or a withdrawal, as it stood when the venue answered.
 *
 * @param paymentId   never given again, also after a restore. A custodian pays once for each id.
 * @param changeId    of its newest change; ascending over all payments.
 * @param createdNs   log time, nanoseconds since 1970.
 * @param amount      what is credited, or what the destination gets.
 * @param fee         of a withdrawal, which the trader pays on top once it is completed.
 * @param custodianId who has reported the deposit, or taken the withdrawal; -1 before that.
 * @param reference   the custodian's own; empty until it gives one.
 * @param clientId    the trader's name for a withdrawal; empty for a deposit, as address and tag are.
 */
public record Payment(
    long paymentId, long changeId, long createdNs, long changedNs, PaymentKind kind, PaymentStatus status,
    int participantId, long accountId, Asset asset, BigDecimal amount, BigDecimal fee, int custodianId,
    String reference, String clientId, String address, String tag)
{
    /**
     * Whether the venue has forgotten it. Its times are then the start of the hour in which it was made. Its account
     * and amount are 0, and its texts empty, unless a command has repeated them lately.
     */
    public boolean isForgotten()
    {
        return changeId == 0;
    }
}
