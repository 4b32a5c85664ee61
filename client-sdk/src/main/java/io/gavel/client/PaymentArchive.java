package io.gavel.client;

import io.gavel.schema.PaymentView;
import io.gavel.venue.Epochs;

import java.util.concurrent.CompletableFuture;

/** Has the payments that a venue has forgotten. The reporter's {@code LedgerPayments} is one. For any thread. */
public interface PaymentArchive
{
    /**
     * Which payments are wanted. The view is {@code BY_ID}, {@code OF_TRADER} or {@code CHANGED}.
     *
     * @param cursor   as the venue reads it in that view.
     * @param epochs   those of shard 0.
     * @param changeId the newest change that the archive must have.
     */
    record Search(PaymentView view, int participantId, long cursor, Epochs epochs, long changeId)
    {
    }

    /**
     * A page in the order of the view, whoever may see it.
     *
     * @param isComplete false where the archive lacks the venue's first events.
     */
    record Found(PaymentPage page, boolean isComplete)
    {
    }

    /** Does not block. Fails where the archive is another venue's, is behind, or can't be read. */
    CompletableFuture<Found> find(Search search);
}
