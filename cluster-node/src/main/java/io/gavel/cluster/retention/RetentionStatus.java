package io.gavel.cluster.retention;

import io.gavel.monitoring.Meters;
import io.gavel.venue.ConsumerPlace;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What a node keeps, and for whom.
 *
 * @param logEnd      where the log ends, or ended when it was last not being recorded.
 * @param eventsStart position of the first event in the data directory.
 * @param coldStart   position of the first event that a follower can get, be it cold or not.
 * @param problem     why something that should go stays, or what is damaged; empty where all is well.
 */
record RetentionStatus(boolean isOn, long logStart, long logEnd, long eventsStart, long coldStart, long coldBytes,
    String problem, List<Reader> consumers)
{
    private static final long SILENT_MS = TimeUnit.MINUTES.toMillis(1);

    /**
     * One named consumer.
     *
     * @param lagBytes  of events that it has not stored.
     * @param heldBytes of events or log that only it keeps from being deleted.
     * @param isLost    whether what it needs next is deleted.
     */
    record Reader(ConsumerPlace place, long silentMs, long lagBytes, long heldBytes, boolean isLost, boolean isDiskLow)
    {
        /** What an operator should know; empty where nothing. */
        String warning(final long holdBytes)
        {
            final String who = "Consumer " + place.name();
            if (isLost)
            {
                return who + " is too far behind: what it needs next is deleted.";
            }
            return heldBytes > 0 && (silentMs >= SILENT_MS || heldBytes > holdBytes / 2) ?
                who + (silentMs >= SILENT_MS ? " is silent, and" : "") + " keeps " + (heldBytes >> 20) +
                " MiB from being deleted." : "";
        }

        ObjectNode json(final long holdBytes)
        {
            return JsonNodeFactory.instance.objectNode().put("name", place.name())
                .put("storedEvents", place.eventPosition())
                .put("storedLog", place.logPosition()).put("silentMs", silentMs).put("lagBytes", lagBytes)
                .put("heldBytes", heldBytes).put("lost", isLost).put("warning", warning(holdBytes))
                .put("diskLow", isDiskLow);
        }
    }

    /** The names of its fields differ from all others of the node's status. */
    ObjectNode json(final long holdBytes)
    {
        return JsonNodeFactory.instance.objectNode().put("on", isOn).put("logStart", logStart).put("logEnd", logEnd)
            .put("eventsStart", eventsStart).put("coldStart", coldStart).put("coldBytes", coldBytes)
            .put("problem", problem)
            .putPOJO("consumers", consumers.stream().map((reader) -> reader.json(holdBytes)).toList());
    }

    static void register(final Meters meters, final Supplier<RetentionStatus> status)
    {
        meters.flag("gavel_retention_on", "1 where the node deletes by itself.", () -> status.get().isOn);
        meters.flag("gavel_retention_failing", "1 while retention fails, or a cold file is damaged.",
            () -> !status.get().problem.isEmpty());
        meters.gauge("gavel_retention_cold_bytes", "Size of the cold event files.", () -> status.get().coldBytes);
        meters.gauge("gavel_retention_held_bytes", "The most that a consumer keeps from being deleted.",
            () -> status.get().consumers.stream().mapToLong(Reader::heldBytes).max().orElse(0));
        meters.gauges("gavel_consumer_lag_bytes", "Events that a named consumer has not stored.", "consumer",
            () -> status.get().consumers.stream()
            .collect(Collectors.toMap((reader) -> reader.place.name(), Reader::lagBytes)));
    }
}
