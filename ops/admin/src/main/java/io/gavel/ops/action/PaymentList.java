package io.gavel.ops.action;

import io.gavel.client.Payment;
import io.gavel.client.PaymentPage;
import io.gavel.ops.cli.VenueOptions;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** Reads several of the venue's small pages of payments as one. */
public final class PaymentList
{
    // Each is a round trip, and a page may have no payment that is wanted.
    private static final int PAGES_MAX = 2_000;

    private PaymentList()
    {
    }

    /**
     * Reads whole pages until it has enough payments, or the venue has no more.
     *
     * @param pages asks for the page at a cursor.
     */
    public static PaymentPage read(final LongFunction<CompletableFuture<PaymentPage>> pages, final long cursor,
        final Predicate<Payment> isWanted, final int enough) throws InterruptedException
    {
        final List<Payment> payments = new ArrayList<>();
        PaymentPage page = new PaymentPage(List.of(), cursor, true);
        for (int i = 0; i < PAGES_MAX && page.hasMore() && payments.size() < enough; i++)
        {
            page = VenueOptions.await(pages.apply(page.nextCursor()));
            page.payments().stream().filter(isWanted).forEach(payments::add);
        }
        return new PaymentPage(payments, page.nextCursor(), page.hasMore());
    }
}
