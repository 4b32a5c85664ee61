package io.gavel.broker.books;

import io.gavel.venue.Epochs;

/**
 * The broker's account at a venue, and how far its events are booked.
 *
 * @param account    its number in the ledger, below zero.
 * @param accountId  the venue's.
 * @param execId     of the newest report that is booked.
 * @param transferId of the newest deposit, withdrawal or corporate action that is booked.
 */
public record Omnibus(
    String venue, long account, long accountId, long venueId, int epoch, long epochAfterSeq, long execId,
    long transferId)
{
    Omnibus at(final long newExecId, final long newTransferId)
    {
        return new Omnibus(venue, account, accountId, venueId, epoch, epochAfterSeq, newExecId, newTransferId);
    }

    /**
     * Where the books go on at the venue as it now is. After a restore that is the last event which the venue has kept.
     *
     * @param eventSeq the venue's newest.
     * @throws IllegalStateException where it is another venue or account.
     */
    public Omnibus resumedIn(final Epochs epochs, final long eventSeq, final long otherAccountId)
    {
        if (venueId != epochs.venueId() && venueId != 0 || accountId != otherAccountId)
        {
            throw new IllegalStateException("the books are those of account " + accountId + " at venue " + venueId +
                ", but this is account " + otherAccountId + " at venue " + epochs.venueId());
        }
        if (epoch == epochs.current() && bookedId() > epochs.id(eventSeq))
        {
            throw new IllegalStateException("the books have event " + bookedId() +
                ", which the venue lacks: it is another venue, or an older copy");
        }
        final long keptId = epochs.id(Math.min(eventSeq, epochs.keptSeq(epoch, epochAfterSeq)));
        return new Omnibus(venue, account, accountId, epochs.venueId(), epochs.current(), epochs.afterSeq(),
            Math.min(execId, keptId), Math.min(transferId, keptId));
    }

    long bookedId()
    {
        return Math.max(execId, transferId);
    }
}
