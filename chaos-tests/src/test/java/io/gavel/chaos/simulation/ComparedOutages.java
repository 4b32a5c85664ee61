package io.gavel.chaos.simulation;

import io.gavel.client.GavelException;
import io.gavel.client.OutOfReachException;
import io.gavel.client.ShardStatus;
import io.gavel.client.query.ShardQueries;
import io.gavel.engine.Venue;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;

import java.util.List;
import java.util.stream.IntStream;

import static io.gavel.chaos.simulation.SimulationFailure.require;

/** Takes couriers and shards away from a venue, and brings them back. */
final class ComparedOutages
{
    private final ComparedVenue venue;
    private final ShardScene scene;
    private boolean areCouriersDead;
    // Null for none. It counts as away until the venue has come to rest again.
    private SimulatedShard away;

    ComparedOutages(final ComparedVenue venue)
    {
        this.venue = venue;
        scene = venue.scene;
    }

    boolean isAnyMissing()
    {
        return areCouriersDead || isShardAway();
    }

    boolean isShardAway()
    {
        return null != away;
    }

    boolean isAway(final int shardId)
    {
        return scene.shards.get(shardId) == away;
    }

    boolean isShardBack()
    {
        return isShardAway() && away.isUp();
    }

    /** Whether an answer is a refusal for want of what is missing. */
    boolean explains(final Object answer)
    {
        return isAnyMissing() && RejectReason.SHARD_NOT_READY.name().equals(ComparedReads.text(answer)) ||
            areCouriersDead && answer instanceof OutOfReachException late && late.getMessage().contains("a courier") ||
            isShardAway() && answer instanceof GavelException refusal && refusal.getMessage().contains(away.toString());
    }

    /** From a snapshot. It has lost the questions that waited, and its new term has the clients ask them again. */
    void restart(final SimulatedShard shard)
    {
        shard.restart();
        shard.goDown(0);
    }

    void killCouriers()
    {
        areCouriersDead = true;
        venue.faults.killCourier(0);
        venue.faults.killCourier(1);
    }

    /** For less time than a command waits for them, so this explains no refusal. */
    void pauseCouriers(final long durationNs)
    {
        venue.faults.killCourier(0);
        venue.faults.killCourier(1);
        scene.time.after(durationNs, () -> startCourier(0));
    }

    void startCourier(final int index)
    {
        if (!areCouriersDead)
        {
            venue.faults.startCourier(index);
        }
    }

    /** A shard is silent for a time. Its clients may learn of that at once, by the end of their sessions. */
    SimulatedShard takeShardAway(final ComparedDice dice)
    {
        if (!isShardAway())
        {
            away = dice.any(scene.shards);
            away.goDown((1 + dice.below(16)) * VirtualTime.SECOND);
            if (dice.oneIn(2))
            {
                while (away.venue().sessions().count() > 0)
                {
                    away.close(away.venue().sessions().at(0).sessionId());
                }
            }
        }

        return away;
    }

    /** Brings all back, and waits until the couriers have nothing left to carry. */
    void end()
    {
        scene.until(() -> !isShardAway() || away.isUp(), () -> "the return of " + away);
        areCouriersDead = false;
        startCourier(0);
        scene.until(this::areAllConnected, () -> "the clients' return");
        if (isShardAway())
        {
            scene.pass(VirtualTime.SECOND);
            scene.until(() -> !isReturning(away.venue()), () -> "the catching up of " + away);
            away = null;
        }
        venue.await(venue.admin().shards().settled());
        for (int attempt = 0; !isAllCarried(); attempt++)
        {
            require(attempt < 200, () -> "the couriers don't come to an end: " + venue.faults.problems());
            scene.pass(100 * VirtualTime.MILLISECOND);
        }
        scene.until(() -> scene.shards.stream().noneMatch((each) -> holdsAnOwner(each.venue())), () -> "the shares");
    }

    // A new limit on open orders does so until the other shards have counted theirs.
    private boolean holdsAnOwner(final Venue shard)
    {
        return IntStream.rangeClosed(0, Math.max(shard.accounts().count(), shard.participants().count()))
            .anyMatch((id) -> holds(shard, Scope.ACCOUNT, id) || holds(shard, Scope.PARTICIPANT, id));
    }

    // An owner may stay above his share of a worth limit.
    private boolean holds(final Venue shard, final Scope scope, final int id)
    {
        return shard.worthLimits(scope).table.isHeld(id) && scene.shards.stream().map(SimulatedShard::venue)
            .noneMatch((other) -> other != shard && ComparedWorth.isAboveShare(other, scope, id));
    }

    // Until then it refuses releases.
    static boolean isReturning(final Venue shard)
    {
        return shard.shards().isBehind() || IntStream.range(0, shard.sessions().count())
            .anyMatch((i) -> shard.sessions().at(i).backlogUntilNs > shard.timeNs());
    }

    private boolean areAllConnected()
    {
        return venue.load.clients.stream()
            .allMatch((each) -> IntStream.range(0, scene.shards.size()).allMatch(each.driven.links()::isConnected));
    }

    private boolean isAllCarried()
    {
        venue.operator();
        final List<ShardStatus> all = venue.await(venue.load.operator.driven.links().askAll(ShardQueries::status));

        return all.stream().allMatch((source) -> 0 == source.strayAssets() && all.stream().allMatch((target) ->
            source == target ||
            0 == source.inTransitTo(target) && !target.lacksDebtsOf(source) && !target.lacksVolumesOf(source)));
    }
}
