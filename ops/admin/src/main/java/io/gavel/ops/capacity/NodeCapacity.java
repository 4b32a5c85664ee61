package io.gavel.ops.capacity;

import io.gavel.engine.capacity.Capacity;
import io.gavel.ops.remote.NodeStatus;
import tools.jackson.databind.JsonNode;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.StreamSupport;

/**
 * What a node's status says of the capacity. All figures are 0 where its build has none.
 *
 * @param document the status's field {@code capacity}.
 */
public record NodeCapacity(JsonNode document)
{
    public static NodeCapacity of(final NodeStatus status)
    {
        return new NodeCapacity(status.document().path("capacity"));
    }

    /** Bytes for a person. */
    public static String text(final long bytes)
    {
        final int unit = Math.min(4, (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes | 1)) / 10);
        final double value = bytes / (double)(1L << 10 * unit);
        return unit == 0 ? bytes + " B" :
            String.format(Locale.ROOT, value < 100 ? "%.1f %ciB" : "%.0f %ciB", value, "KMGT".charAt(unit - 1));
    }

    /** The venue's capacity; 0 below behaviour 5, and until the first client has logged on. */
    public long bytes()
    {
        return document.path("bytes").asLong();
    }

    public long freeBytes()
    {
        return Math.max(0, bytes() - document.path("usedBytes").asLong());
    }

    /** The least capacity that holds the state. */
    public long neededBytes()
    {
        return document.path("neededBytes").asLong();
    }

    /** The most that this node's heap holds. */
    public long nodeMaxBytes()
    {
        return document.path("nodeMaxBytes").asLong();
    }

    public boolean isDiskFull()
    {
        return document.path("diskFull").asBoolean();
    }

    /** How full the fullest table is within its share, or the whole. */
    public long percent()
    {
        return bytes() == 0 ? 0 : neededBytes() * 100 / bytes();
    }

    public boolean isTight()
    {
        return percent() >= Capacity.TIGHT_PERCENT;
    }

    /** Every bound of the venue's behaviour; none where the node's build does not list them. */
    public List<NodeBound> bounds()
    {
        return StreamSupport.stream(document.path("bounds").spliterator(), false).map(NodeBound::new).toList();
    }

    /** Those that the node warns of, the fullest first. */
    public List<NodeBound> nearBounds()
    {
        return bounds().stream().filter(NodeBound::isNear)
            .sorted(Comparator.comparingLong(NodeBound::percent).reversed()).toList();
    }

    /** Which table takes most, and which participant. */
    public String causes()
    {
        JsonNode largest = document.path("tables").path(0);
        for (final JsonNode table : document.path("tables"))
        {
            largest = table.path("usedBytes").asLong() > largest.path("usedBytes").asLong() ? table : largest;
        }
        return "The largest table is " + largest.path("table").asString() + " with " +
            text(largest.path("usedBytes").asLong()) + ". The heaviest participant has the id " +
            document.path("heaviestParticipantId") + ", and " + text(document.path("heaviestBytes").asLong()) + ".";
    }
}
