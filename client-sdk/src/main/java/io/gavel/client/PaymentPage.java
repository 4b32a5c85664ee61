package io.gavel.client;

import java.util.List;

/**
 * Some payments. A page may be empty although more follow.
 *
 * @param nextCursor asks for the next page. With {@link FundingDesk#changes} it also asks later for what is new.
 */
public record PaymentPage(List<Payment> payments, long nextCursor, boolean hasMore)
{
    /** Copies the list. */
    public PaymentPage
    {
        payments = List.copyOf(payments);
    }
}
