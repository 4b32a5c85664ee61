package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;

/**
 * Events that a follower has had, and the venue has no more.
 *
 * @param keptSeq the last event that still holds. It is 0 where the nodes have other events and tell of no restore.
 * @param lastSeq the last event that the follower had.
 * @param epoch   that the restore began; 0 where the nodes tell of none.
 * @param kept    where the follower can go on: behind keptSeq. It is the beginning where the follower's whole epoch is
 *                lost, as earlier events may differ too then.
 */
public record LostEvents(long keptSeq, long lastSeq, int epoch, Checkpoint kept)
{
    @Override
    public String toString()
    {
        return 0 == epoch ? "the venue has other events than those up to eventSeq " + lastSeq + " that are known here" :
            "the venue was restored, and has lost events " + (keptSeq + 1) + " to " + lastSeq;
    }
}
