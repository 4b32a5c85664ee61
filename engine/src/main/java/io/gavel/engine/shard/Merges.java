package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.shard.state.Peer;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.EventsMergedEncoder;
import io.gavel.schema.MergePointDecoder;
import io.gavel.venue.Epochs;

import java.util.ArrayList;
import java.util.List;

/**
 * Shard 0 puts the events of all shards into one sequence. Its own events follow each other there, and each
 * EventsMerged is followed by the events that it names. So an event's place is the count of all events up to it.
 */
public final class Merges
{
    private static final long NS_PER_MS = 1_000_000;
    private static final long MS_PER_SECOND = 1_000;

    private final Venue venue;
    private final Shards shards;
    private final EventEncoder events;

    public Merges(final Venue venue, final EventEncoder events)
    {
        this.venue = venue;
        this.events = events;
        shards = venue.shards();
    }

    /** The length of the sequence. */
    public long mergedSeq()
    {
        long sum = venue.eventSeq();
        for (int id = 1; id < shards.count(); id++)
        {
            sum += shards.get(id).mergedSeq;
        }

        return sum;
    }

    /** Emits EventsMerged, unless the message is late or names nothing new. */
    void onMergePoint(final MergePointDecoder point, final Peer peer)
    {
        final boolean isNewEpoch = point.epoch() > peer.mergedEpoch && point.knownEpoch() == peer.mergedEpoch &&
            point.keptSeq() >= 0 && point.keptSeq() < point.upToSeq();
        if (peer.isJoining || !isNewEpoch && (point.epoch() != peer.mergedEpoch || point.upToSeq() <= peer.mergedSeq))
        {
            return;
        }
        if (isNewEpoch)
        {
            onRestore(point, peer);
        }
        events.begin(new EventsMergedEncoder()).upToSeq(point.upToSeq()).shardId(peer.shardId).epoch(peer.mergedEpoch)
            .mergedEpoch(shards.merged.current());
        peer.runs.add(peer.mergedSeq + 1, mergedSeq() - peer.mergedSeq);
        peer.mergedSeq = point.upToSeq();
        beginOwnRun();
    }

    private void onRestore(final MergePointDecoder point, final Peer peer)
    {
        // A better copy may bring back events that were merged and then lost. Their old places are not known any more.
        final boolean mayBringBack = point.keptEpoch() != peer.mergedEpoch &&
            (point.keptEpoch() != peer.keptEpoch || point.keptSeq() > peer.keptSeq);
        beginEpoch(mayBringBack ? 0 :
            point.keptSeq() < peer.mergedSeq ? peer.runs.placeBefore(point.keptSeq() + 1) : mergedSeq());
        peer.mergedSeq = mayBringBack ? point.keptSeq() : Math.min(peer.mergedSeq, point.keptSeq());
        peer.mergedEpoch = point.epoch();
        peer.keptSeq = point.keptSeq();
        peer.keptEpoch = point.keptEpoch();
        forgetPlaces();
        // Nor is it known how many of them come before the EventsMerged that follows.
        shards.get(0).runs.exactFromSeq += mayBringBack ? 1 : 0;
    }

    /** Shard 0 was restored, and its next event begins its epoch. */
    public void onOwnRestore()
    {
        beginEpoch(mergedSeq());
    }

    private void beginEpoch(final long afterSeq)
    {
        final Epochs before = shards.merged;
        final int age = (int)((venue.timeNs() / NS_PER_MS - before.venueId()) / MS_PER_SECOND);
        final List<Epochs.Restore> kept = new ArrayList<>(before.restores());
        kept.removeIf((each) -> each.afterSeq() >= afterSeq);
        shards.merged =
            new Epochs(before.venueId(), kept.subList(0, Math.min(kept.size(), Lineage.RESTORES_MAX - 1)))
            .then(Math.max(before.current(), age) + 1, afterSeq);
    }

    // The events that were merged behind the first lost one have moved up.
    private void forgetPlaces()
    {
        for (int id = 0; id < shards.count() && shards.merged.afterSeq() < mergedSeq(); id++)
        {
            final Peer each = shards.get(id);
            each.runs.forgetBehind(shards.merged.afterSeq());
            each.runs.exactFromSeq = (0 == id ? venue.eventSeq() : each.mergedSeq) + 1;
        }
        beginOwnRun();
    }

    private void beginOwnRun()
    {
        shards.get(0).runs.add(venue.eventSeq() + 1, mergedSeq() - venue.eventSeq());
    }
}
