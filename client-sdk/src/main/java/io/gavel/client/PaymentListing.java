package io.gavel.client;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A page of payments, and what its list may lack.
 *
 * @param forgottenChangeId finished payments whose newest change is not after this one may be missing; 0 for none.
 * @param forgottenNs       the log time of that change.
 */
public record PaymentListing(PaymentPage page, long forgottenChangeId, long forgottenNs)
{
    public boolean isComplete()
    {
        return forgottenChangeId == 0;
    }

    /** Says to a person what may be missing; null for nothing. */
    public String gap()
    {
        return isComplete() ? null : "Payments that ended by " + Instant.EPOCH.plusNanos(forgottenNs) +
            " may be missing: the venue has forgotten them, and no complete ledger is at hand.";
    }

    /** The same list with another page. */
    public PaymentListing with(final PaymentPage other)
    {
        return new PaymentListing(other, forgottenChangeId, forgottenNs);
    }

    /** Appends the next page. */
    public PaymentListing then(final PaymentListing next)
    {
        final List<Payment> both = new ArrayList<>(page.payments());
        both.addAll(next.page.payments());

        return (next.isComplete() ? this : next)
            .with(new PaymentPage(both, next.page.nextCursor(), next.page.hasMore()));
    }
}
