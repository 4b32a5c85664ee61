package io.gavel.ops.funding;

import io.gavel.client.FundingDesk;
import io.gavel.client.Payment;
import io.gavel.client.QueryRejectedException;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the rows of a list that the venue has already. Under two-person control even a repeat becomes a proposal, so
 * a list whose rows were all sent again would never come to its end.
 */
record BookedRows(FundingDesk desk)
{
    /** The rows that the venue lacks, or has with other terms, in their order. */
    List<CustodianList.Row> without(final List<CustodianList.Row> rows) throws InterruptedException
    {
        final List<CustodianList.Row> missing = new ArrayList<>();
        for (final CustodianList.Row row : rows)
        {
            final Payment listed = row.payment();
            final Payment booked = find(listed);
            if (booked == null || !hasSameTerms(booked, listed) || !hasReached(booked, listed))
            {
                missing.add(row);
            }
        }
        return missing;
    }

    // Null where the venue has none.
    private Payment find(final Payment listed) throws InterruptedException
    {
        final CompletableFuture<Payment> answer = listed.kind() == PaymentKind.DEPOSIT ?
            desk.deposit(listed.asset().symbol(), listed.reference()) : desk.payment(listed.paymentId());

        return VenueOptions.await(answer.exceptionallyCompose(failure ->
            isUnknown(failure) ? CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(failure)));
    }

    private static boolean isUnknown(final Throwable failure)
    {
        return failure instanceof QueryRejectedException rejected ?
            rejected.reason() == RejectReason.UNKNOWN_PAYMENT : failure != null && isUnknown(failure.getCause());
    }

    // A list need not have the tag.
    private static boolean hasSameTerms(final Payment booked, final Payment listed)
    {
        final boolean hasSameOwner = booked.kind() == listed.kind() && booked.accountId() == listed.accountId();
        final boolean hasSameMoney = booked.asset().symbol().equals(listed.asset().symbol()) &&
            booked.amount().compareTo(listed.amount()) == 0 && booked.fee().compareTo(listed.fee()) == 0;
        final boolean hasSameTag = listed.tag().isEmpty() || booked.tag().equals(listed.tag());
        final boolean hasSameTexts =
            booked.clientId().equals(listed.clientId()) && booked.address().equals(listed.address()) && hasSameTag;

        return hasSameOwner && hasSameMoney && hasSameTexts;
    }

    // Whether the payment has the row's status, or one that follows it.
    private static boolean hasReached(final Payment booked, final Payment listed)
    {
        final PaymentStatus status = booked.status();

        return switch (listed.status())
        {
            case PENDING -> true;
            case CREDITED -> status == PaymentStatus.CREDITED || status == PaymentStatus.REVERSED;
            case TAKEN -> List.of(PaymentStatus.TAKEN, PaymentStatus.COMPLETED, PaymentStatus.FAILED).contains(status);
            case COMPLETED -> status == PaymentStatus.COMPLETED && booked.reference().equals(listed.reference());
            case FAILED, DECLINED ->
                List.of(PaymentStatus.FAILED, PaymentStatus.DECLINED, PaymentStatus.CANCELED).contains(status);
            default -> status == listed.status();
        };
    }
}
