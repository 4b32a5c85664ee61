package io.gavel.ops.action;

import io.gavel.client.Payment;
import io.gavel.client.PaymentListing;
import io.gavel.client.PaymentPage;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.VenueOptions;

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
        return list(at -> pages.apply(at).thenApply(page -> new PaymentListing(page, 0, 0)), cursor, isWanted, enough)
            .page();
    }

    /** The same for a list that may lack forgotten payments. */
    public static PaymentListing list(final LongFunction<CompletableFuture<PaymentListing>> pages, final long cursor,
        final Predicate<Payment> isWanted, final int enough) throws InterruptedException
    {
        PaymentListing all = new PaymentListing(new PaymentPage(List.of(), cursor, true), 0, 0);
        for (int i = 0; i < PAGES_MAX && all.page().hasMore() && all.page().payments().size() < enough; i++)
        {
            final PaymentListing next = await(pages.apply(all.page().nextCursor()));
            final List<Payment> wanted = next.page().payments().stream().filter(isWanted).toList();
            all = all.then(next.with(new PaymentPage(wanted, next.page().nextCursor(), next.page().hasMore())));
        }
        return all;
    }

    /** Waits for an answer that may need the ledger. */
    public static <T> T await(final CompletableFuture<T> answer) throws InterruptedException
    {
        try
        {
            return VenueOptions.await(answer);
        }
        catch (final ApiException e)
        {
            throw new CommandFailure(e.getMessage(), e);
        }
    }
}
