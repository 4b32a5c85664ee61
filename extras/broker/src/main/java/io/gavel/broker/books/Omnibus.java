package io.gavel.broker.books;

import io.gavel.venue.Epochs;

/**
 * The broker's account at a venue, and how far the events of one shard are booked. Their ids are
 * {@link BookedIds}. For {@link BookedIds#MERGED}, it follows no log while its place among the transfers is unknown.
 *
 * @param account    its number in the ledger, below zero.
 * @param accountId  the venue's.
 * @param execId     of the newest report that is booked.
 * @param transferId of the newest deposit, withdrawal or corporate action that is booked.
 * @param actionId   of the newest action of the venue's log that is booked, or {@link #NO_LOG}.
 * @param openedId   of the event at which these books were opened; 0 where release 0.2.0 opened them.
 */
public record Omnibus(
    String venue, long account, long accountId, long venueId, int epoch, long epochAfterSeq, long execId,
    long transferId, long actionId, long openedId)
{
    /** The venue keeps no log of corporate actions, or the books have not begun to follow it. */
    public static final long NO_LOG = -1;

    /** For a venue without a log of actions. */
    public Omnibus(
        final String venue, final long account, final long accountId, final long venueId, final int epoch,
        final long epochAfterSeq, final long execId, final long transferId)
    {
        this(venue, account, accountId, venueId, epoch, epochAfterSeq, execId, transferId, NO_LOG, 0);
    }

    public int shardId()
    {
        return BookedIds.shardOf(execId);
    }

    /** The same account on another shard, whose books are opened at an event that has this id there. */
    public Omnibus onShard(final int shardId, final Epochs epochs, final long ownId, final long newActionId)
    {
        final long id = BookedIds.of(shardId, ownId);
        return new Omnibus(
            venue, account, accountId, epochs.venueId(), epochs.current(), epochs.afterSeq(), id, id, newActionId, id);
    }

    public boolean followsLog()
    {
        return actionId != NO_LOG;
    }

    public Omnibus afterAction(final long newActionId)
    {
        return new Omnibus(
            venue, account, accountId, venueId, epoch, epochAfterSeq, execId, transferId, newActionId, openedId);
    }

    /** The newest event of these books' epoch that the venue still has. */
    public long keptId(final Epochs epochs, final long eventSeq)
    {
        return BookedIds.of(shardId(), epochs.id(Math.min(eventSeq, epochs.keptSeq(epoch, epochAfterSeq))));
    }

    Omnibus at(final long newExecId, final long newTransferId)
    {
        return new Omnibus(
            venue, account, accountId, venueId, epoch, epochAfterSeq, newExecId, newTransferId, actionId, openedId);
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
        if (epoch == epochs.current() && bookedId() > BookedIds.of(shardId(), epochs.id(eventSeq)))
        {
            throw new IllegalStateException("the books have event " + bookedId() +
                ", which the venue lacks: it is another venue, or an older copy");
        }
        final long keptId = keptId(epochs, eventSeq);
        // Transfers that the books were opened with have new numbers now.
        final boolean isPlaceLost = shardId() == BookedIds.MERGED && keptId < openedId;
        return new Omnibus(venue, account, accountId, epochs.venueId(), epochs.current(), epochs.afterSeq(),
            Math.min(execId, keptId), Math.min(transferId, keptId), isPlaceLost ? NO_LOG : actionId,
            Math.min(openedId, keptId));
    }

    private long bookedId()
    {
        return Math.max(execId, transferId);
    }
}
