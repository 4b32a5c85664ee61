package io.gavel.client.query;

import java.util.Map;
import java.util.NavigableMap;

/**
 * Where some events of a shard are in the one sequence of the venue.
 *
 * @param mergedSeq the length of that sequence.
 * @param epoch     of the shard, as shard 0 knows it.
 * @param upToSeq   the last of the shard's events that the runs place.
 * @param runs      by the first event of each: what is added to an event's number to give its place.
 */
public record Places(long mergedSeq, int mergedEpoch, int epoch, long upToSeq, NavigableMap<Long, Long> runs)
{
    /** The place of an event; 0 where these runs do not have it. */
    public long of(final long eventSeq)
    {
        final Map.Entry<Long, Long> run = runs.floorEntry(eventSeq);

        return run == null || eventSeq > upToSeq ? 0 : eventSeq + run.getValue();
    }
}
