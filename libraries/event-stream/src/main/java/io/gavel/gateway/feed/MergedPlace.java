package io.gavel.gateway.feed;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a follower of the one sequence stands in each shard's own events.
 *
 * @param parts         by shard id.
 * @param exactAfterSeq the events behind this one have the same numbers for every follower. It is 0 unless the follower
 *                      began with snapshots, and Long.MAX_VALUE until it has passed the newest of them.
 */
public record MergedPlace(List<Part> parts, long exactAfterSeq)
{
    /**
     * One shard.
     *
     * @param coveredSeq   shard 0 has said that the shard's events up to this one come next.
     * @param coveredEpoch in which epoch of the shard it has said so.
     */
    public record Part(Checkpoint place, long coveredSeq, int coveredEpoch)
    {
        public static final Part BEGINNING = new Part(Checkpoint.BEGINNING, 0, 0);
    }

    public MergedPlace
    {
        parts = List.copyOf(parts);
    }

    /** The beginning, for a shard of which nothing was read. */
    public Part part(final int shardId)
    {
        return shardId < parts.size() ? parts.get(shardId) : Part.BEGINNING;
    }

    /** Numbers with spaces between them, for a database. */
    public String text()
    {
        return exactAfterSeq + parts.stream()
            .map((each) -> "," + each.place.eventSeq() + " " + each.place.position() + " " +
            each.place.timeNs() + " " + each.place.venueId() + " " + each.place.epoch() + " " + each.coveredSeq + " " +
            each.coveredEpoch).collect(Collectors.joining());
    }

    public static MergedPlace parse(final String text)
    {
        final String[] texts = text.split(",");

        return new MergedPlace(Stream.of(texts).skip(1)
            .map((part) -> Stream.of(part.split(" ")).mapToLong(Long::parseLong).toArray())
            .map((n) -> new Part(new Checkpoint(n[0], n[1], n[2], n[3], (int)n[4]), n[5], (int)n[6])).toList(),
            Long.parseLong(texts[0]));
    }
}
