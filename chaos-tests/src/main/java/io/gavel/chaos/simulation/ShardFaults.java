package io.gavel.chaos.simulation;

import io.gavel.client.Courier;
import io.gavel.client.GavelException;
import io.gavel.engine.Exchange;
import io.gavel.engine.Venue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Runs the couriers, and makes the faults of a venue with shards. */
final class ShardFaults
{
    // In entries of the log.
    private static final List<Integer> LOSSES_MAX = List.of(10, 200, Integer.MAX_VALUE);

    private final ShardScene scene;
    private final ShardLoad load;
    // Null while one is dead.
    private final ShardClient[] processes = new ShardClient[2];
    private final Courier[] couriers = new Courier[2];
    // By shard: no backup is older than this entry of its log.
    private final int[] oldestBackups = new int[ShardSimulation.SHARDS];

    // By shard: its log before an earlier restore, of which a better copy may turn up.
    private final Map<Integer, List<Consumer<Exchange>>> lostLogs = new HashMap<>();

    // Each takes another connection, as a late resume of a dead one would fence it.
    private final int[] started = new int[2];

    ShardFaults(final ShardScene scene, final ShardLoad load)
    {
        this.scene = scene;
        this.load = load;
    }

    void startCourier(final int index)
    {
        if (null == processes[index])
        {
            final ShardClient process =
                new ShardClient(scene, scene.shards.get(0), 0, 1 + index + 2 * (started[index]++ % 7), false);
            processes[index] = process;
            couriers[index] = process.api().shards().courier((task, failure) ->
            {
                scene.trace.line(() -> "courier " + index + ", " + task + ": " + failure);
                if (null != failure && !(failure instanceof GavelException))
                {
                    scene.fail(failure);
                }
            });
        }
    }

    /** What the first courier can't do now. */
    Map<String, String> problems()
    {
        return new TreeMap<>(couriers[0].problems());
    }

    /** A shard can be restored from now on. */
    void beginBackups(final int shardId)
    {
        oldestBackups[shardId] = scene.shards.get(shardId).logLength();
        lostLogs.clear();
    }

    /** One fault. A venue that loses every trace of a shard can't be mended, so none is restored while one joins. */
    void strike(final boolean mayRestore)
    {
        final int shardId = scene.dice(scene.shards.size());
        final SimulatedShard shard = scene.shards.get(shardId);
        final int index = scene.dice(processes.length);
        switch (scene.dice(mayRestore ? 10 : 8))
        {
            case 0 -> shard.goDown(scene.upToMs(6_000));
            case 1, 2 -> shard.restart();
            case 3 -> scene.any(load.clients).cut();
            case 4 -> Optional.ofNullable(processes[index]).ifPresent(ShardClient::cut);
            case 5 -> killCourier(index);
            case 6, 7 -> startCourier(index);
            default -> restore(shardId);
        }
    }

    void killCourier(final int index)
    {
        if (null != processes[index])
        {
            scene.note(CoverageEvent.COURIER_KILLED, index);
            processes[index].die();
            processes[index] = null;
        }
    }

    private void restore(final int shardId)
    {
        final SimulatedShard shard = scene.shards.get(shardId);
        if (shard.isUp() && (0 != shardId || isEpochsSecondOver(shard.venue())))
        {
            scene.note(0 == shardId ? CoverageEvent.SHARD_0_RESTORED : CoverageEvent.SHARD_RESTORED, shard);
            scene.coverage.count(CoverageEvent.SHARD_RESTORED_TOGETHER, isAnyRestored() ? 1 : 0);
            final boolean isBetter = lostLogs.containsKey(shardId) && 0 == scene.dice(2);
            final List<Consumer<Exchange>> log = isBetter ? lostLogs.get(shardId) : shard.backup();
            scene.coverage.count(CoverageEvent.SHARD_BETTER_COPY, isBetter ? 1 : 0);
            // After a restore of shard 0, such a copy may have changes that it never gets back, and is refused.
            if (!scene.shards.get(0).venue().shards().isRestored())
            {
                lostLogs.merge(shardId, shard.backup(), (older, newer) -> 0 == scene.dice(2) ? older : newer);
            }
            shard.restore(log.subList(
                0, log.size() - scene.dice(1 + Math.min(log.size() - oldestBackups[shardId], scene.any(LOSSES_MAX)))));
            if (0 == shardId)
            {
                lostLogs.clear();
            }
        }
    }

    // An epoch of the one sequence is named by its second. A real restore takes longer than that, and this one no time.
    private static boolean isEpochsSecondOver(final Venue first)
    {
        return first.timeNs() - first.lineage().venueId() * VirtualTime.MILLISECOND >=
            first.shards().merged.current() * VirtualTime.SECOND;
    }

    boolean isAnyRestored()
    {
        return scene.shards.stream().anyMatch((each) -> each.venue().shards().isRestored());
    }
}
