package io.gavel.cluster.metrics;

import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.Table;
import io.gavel.monitoring.Meters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;

/** How much of the capacity is used, noted by the service's thread and read by any. */
public final class CapacityUse
{
    private static final Table[] TABLES = Table.values();

    private final AtomicLongArray liveBytes = new AtomicLongArray(TABLES.length);
    private volatile long capacityBytes;
    private volatile long usedBytes;
    private volatile long neededBytes;
    private volatile boolean isDiskFull;
    private volatile int heaviestId;
    private volatile long heaviestBytes;

    private Heaviest heaviest;

    /** Notes the sizes of the one venue. Participants are looked at a few at a time. */
    public void look(final Venue venue)
    {
        final Capacity capacity = venue.capacity();
        capacity.measure(venue);
        capacityBytes = capacity.bytes();
        usedBytes = capacity.usedBytes();
        neededBytes = capacity.neededBytes();
        isDiskFull = capacity.isDiskFull();
        for (final Table table : TABLES)
        {
            liveBytes.setRelease(table.ordinal(), capacity.liveBytes(table));
        }

        heaviest = null == heaviest ? new Heaviest(new Admission(venue)::ownBytes) : heaviest;
        heaviestBytes = heaviest.look(venue);
        heaviestId = heaviest.participantId();
    }

    /** The least capacity with each table within its share. */
    public long neededBytes()
    {
        return neededBytes;
    }

    /** One JSON object, for a node whose heap holds so much. */
    public ObjectNode jsonObject(final long nodeMaxBytes)
    {
        return JsonNodeFactory.instance.objectNode().put("bytes", capacityBytes).put("usedBytes", usedBytes)
            .put("neededBytes", neededBytes)
            .put("nodeMaxBytes", nodeMaxBytes).put("diskFull", isDiskFull).put("heaviestParticipantId", heaviestId)
            .put("heaviestBytes", heaviestBytes).putPOJO("tables", Stream.of(TABLES).map(this::json).toList());
    }

    private ObjectNode json(final Table table)
    {
        return JsonNodeFactory.instance.objectNode().put("table", Meters.label(table))
            .put("usedBytes", liveBytes.get(table.ordinal())).put("shareBytes", table.shareBytes(capacityBytes));
    }

    public void register(final Meters meters)
    {
        meters.gauge("gavel_capacity_bytes", "Memory that the state may take; 0 while the venue has no capacity set.",
            () -> capacityBytes);
        meters.gauge("gavel_capacity_used_bytes", "Memory that all tables use.", () -> usedBytes);
        meters.gauge("gavel_capacity_needed_bytes", "The least capacity with each table within its share.",
            () -> neededBytes);
        meters.flag("gavel_capacity_disk_full", "1 while new orders are refused for the leader's disk.",
            () -> isDiskFull);
        for (final Table table : TABLES)
        {
            meters.gauge("gavel_capacity_table_used_bytes", "Memory that a table's rows use.",
                () -> liveBytes.get(table.ordinal()), "table", Meters.label(table));
        }
    }
}
