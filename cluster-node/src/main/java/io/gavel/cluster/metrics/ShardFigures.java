package io.gavel.cluster.metrics;

import io.gavel.engine.Venue;
import io.gavel.engine.market.Markets;
import io.gavel.engine.shard.state.Shards;
import io.gavel.monitoring.Meters;
import io.gavel.venue.ShardMap;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Where this cluster stands among the shards of its venue, noted by the service's thread and read by any. */
public final class ShardFigures
{
    private static final Figures UNSHARDED = new Figures(ShardMap.NONE, 0, false, "", 0, List.of(), List.of(), 0);

    // Null until the state has been looked at.
    private volatile Figures figures;
    private volatile long courierSeenNs = System.nanoTime();
    private volatile boolean hasSeenCourier;
    private volatile boolean isBehind;
    private volatile boolean lacksRoom;
    private volatile long leaseMs;
    private volatile String lease = "";
    private volatile String moveBack = "";
    private long courierCalls;

    private record Figures(ShardMap map, long copies, boolean isRestored, String movingAsset, long assetsOwed,
        List<Long> sentSeqs, List<Long> receivedSeqs, int controlsHash)
    {
    }

    /** Notes the figures of the one venue. */
    public void look(final Venue venue)
    {
        final Shards shards = venue.shards();
        if (courierCalls != shards.courierCalls)
        {
            courierCalls = shards.courierCalls;
            courierSeenNs = System.nanoTime();
            hasSeenCourier = true;
        }
        isBehind = shards.isBehind();
        lacksRoom = shards.lacksRoom;
        leaseMs = TimeUnit.NANOSECONDS.toMillis(shards.lease.durationNs);
        lease = 0 == leaseMs ? "OFF" : shards.lease.isLifted ? "LIFTED" :
            shards.awaitsLease(venue.timeNs()) ? "EXPIRED" : "HELD";
        moveBack = shards.visitsFrom.isEmpty() ? "" : shards.visitsFrom.keySet().stream().min(Integer::compare)
            .map((id) -> venue.assets().symbols().symbol(id) + " " + shards.visitsFrom.get(id)).orElseThrow();
        figures = !shards.isSharded() ? UNSHARDED : new Figures(shards.map(), shards.copies.cursor(),
            shards.isRestored(), 0 == shards.moveId ? "" : venue.assets().symbols().symbol(shards.movingAssetId),
            venue.accounts().funds().assetsOwed(),
            IntStream.range(0, shards.count()).mapToObj((id) -> shards.get(id).sentSeq).toList(),
            IntStream.range(0, shards.count()).mapToObj((id) -> shards.get(id).receivedSeq).toList(),
            controlsHash(venue));
    }

    private static int controlsHash(final Venue venue)
    {
        int hash = Long.hashCode(venue.killSwitches().hash()) + Boolean.hashCode(venue.markets().isHalted());
        for (int id = 0; id < Markets.GROUPS; id++)
        {
            hash = 31 * hash + venue.markets().group(id).phase().value();
        }

        return hash;
    }

    /** Nothing until the node has loaded its state. */
    public Optional<ShardMap> map()
    {
        return Optional.ofNullable(figures).map(Figures::map);
    }

    public boolean hasLease()
    {
        return 0 != leaseMs;
    }

    private Figures known()
    {
        return Objects.requireNonNullElse(figures, UNSHARDED);
    }

    private long courierSilenceMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - courierSeenNs);
    }

    /** Adds the field {@code shard}, where the venue has shards. */
    public void appendTo(final ObjectNode json)
    {
        final Figures now = known();
        if (now.map.isSharded())
        {
            json.set("shard", JsonNodeFactory.instance.objectNode().put("id", now.map.ownId())
                .put("map", now.map.text())
                .put("copies", now.copies).put("restored", now.isRestored).put("movingAsset", now.movingAsset)
                .put("assetsOwed", now.assetsOwed).putPOJO("sent", now.sentSeqs).putPOJO("received", now.receivedSeqs)
                .put("courierSilenceMs", hasSeenCourier ? courierSilenceMs() : -1)
                .put("controlsHash", now.controlsHash).put("behind", isBehind).put("lacksRoom", lacksRoom)
                .put("lease", lease).put("leaseMs", leaseMs).put("moveBack", moveBack));
        }
    }

    /** Each has the label {@code shard}. A venue without shards has none of them. */
    public void register(final Meters meters)
    {
        gauge(meters, "gavel_shard_copies", "Changes of reference data that the shard has; -1 while it is filled.",
            (now) -> Math.max(-1, now.copies));
        gauge(meters, "gavel_shard_restored", "1 from a restore until the shard is reconciled.",
            (now) -> now.isRestored ? 1 : 0);
        gauge(meters, "gavel_shard_moving", "1 while an asset moves.", (now) -> now.movingAsset.isEmpty() ? 0 : 1);
        gauge(meters, "gavel_shard_assets_owed", "Assets in which accounts have debts.", Figures::assetsOwed);
        gauge(meters, "gavel_shard_courier_silence_seconds", "Since when no courier has asked the shard.",
            (now) -> TimeUnit.MILLISECONDS.toSeconds(courierSilenceMs()));
        meters.gauges("gavel_shard_funds_sent", "Sendings of funds from one shard to another, such as 0>1.", "route",
            () -> routes(true));
        meters.gauges("gavel_shard_funds_received", "Sendings of funds that their target has credited.", "route",
            () -> routes(false));
    }

    private void gauge(final Meters meters, final String name, final String help, final ToLongFunction<Figures> value)
    {
        meters.gauges(name, help, "shard", () ->
        {
            final Figures now = known();
            return now.map.isSharded() ? Map.of(String.valueOf(now.map.ownId()), value.applyAsLong(now)) : Map.of();
        });
    }

    private Map<String, Long> routes(final boolean isSent)
    {
        final Figures now = known();
        final int own = now.map.ownId();
        return IntStream.range(0, now.sentSeqs.size()).filter((id) -> id != own).boxed().collect(Collectors.toMap(
            (id) -> isSent ? own + ">" + id : id + ">" + own, (isSent ? now.sentSeqs : now.receivedSeqs)::get));
    }
}
