package io.gavel.reporter.ledger;

import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;

/**
 * A deposit or a withdrawal as one change has left it.
 *
 * @param amountMinor   above 0, without the fee.
 * @param reference     the custodian's; empty until it gives one.
 * @param hasMovedMoney whether that change has paid the amount into or out of the account.
 */
public record PaymentState(
    long paymentId, PaymentKind kind, PaymentStatus status, long accountId, int assetId, long amountMinor,
    String reference, boolean hasMovedMoney)
{
    static PaymentState of(final PaymentChangedDecoder event)
    {
        final PaymentStatus status = event.status();
        return new PaymentState(event.paymentId(), event.kind(), status, event.accountId(), event.assetId(),
            event.amountMinor(), event.reference(), PaymentStatus.CREDITED == status ||
            PaymentStatus.COMPLETED == status || PaymentStatus.CREDITED == event.previousStatus());
    }
}
