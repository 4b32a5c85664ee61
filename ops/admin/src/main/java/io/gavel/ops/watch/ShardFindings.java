package io.gavel.ops.watch;

import io.gavel.cluster.backup.NodeCopy;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.ShardMap;
import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** What is wrong between the shards of a venue, by the field {@code shard} of their leaders' status. */
final class ShardFindings
{
    // A courier is seen five times a second. If one of several dies, the next is seen within three seconds.
    private static final Duration COURIER_SILENCE_MAX = Duration.ofSeconds(5);
    // A node notes a courier's question up to so much later.
    private static final long NOTE_DELAY_MS = 50;
    // A backup tells the nodes its place every two seconds.
    private static final long BACKUP_RUNS_MS = 10_000;
    private static final long BACKUP_SILENCE_MS_MAX = 15_000;
    private static final Duration DELIVERY_MAX = Duration.ofSeconds(2);
    private static final long POLL_MS = 100;

    private ShardFindings()
    {
    }

    private static JsonNode figures(final Sample shard)
    {
        return shard.leader().map(NodeStatus::document).orElseGet(Output::object).path("shard");
    }

    /** What one look can't tell: whether a courier runs now, and whether what is on its way arrives. */
    static List<Verdict> askAgain(final List<Sample> shards) throws InterruptedException
    {
        final List<JsonNode> before = shards.stream().map(ShardFindings::figures).toList();
        final List<Verdict> found = new ArrayList<>();
        // A courier that waits for one shard may have nothing to ask of the others.
        if (before.stream().allMatch(JsonNode::isObject) && !isCourierSeen(shards, before))
        {
            found.add(warning("No courier runs, so funds and reference data stay on their shards.",
                "No courier has asked a shard in the last " + COURIER_SILENCE_MAX.toSeconds() + " s.",
                "Start ./gavel courier."));
        }
        final List<String> overdue = missing(before, before).isEmpty() ? List.of() :
            new Patience(DELIVERY_MAX, POLL_MS).poll(() -> missing(before, askLeaders(shards, before)), List::isEmpty);
        if (!overdue.isEmpty())
        {
            found.add(new Verdict(Verdict.Level.WARNING, "Changes or funds do not reach a shard.", overdue,
                "Read the courier's log: it names what waits."));
        }
        return found;
    }

    // Only a sign from after this call counts, because the courier of an earlier one may be dead.
    private static boolean isCourierSeen(final List<Sample> shards, final List<JsonNode> before)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        final Patience patience = new Patience(COURIER_SILENCE_MAX, POLL_MS);
        long silenceMs = courierSilenceMs(before);
        while (silenceMs <= COURIER_SILENCE_MAX.toMillis() && !patience.isOver())
        {
            patience.pause();
            final long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            silenceMs = courierSilenceMs(askLeaders(shards, Collections.nCopies(shards.size(), Output.object())));
            if (silenceMs < waitedMs - NOTE_DELAY_MS)
            {
                return true;
            }
        }
        return false;
    }

    private static long courierSilenceMs(final List<JsonNode> figures)
    {
        return figures.stream().mapToLong((each) -> each.path("courierSilenceMs").asLong(-1))
            .filter((ms) -> ms >= 0).min().orElse(Long.MAX_VALUE);
    }

    private static List<JsonNode> askLeaders(final List<Sample> shards, final List<JsonNode> otherwise)
        throws InterruptedException
    {
        final List<JsonNode> now = new ArrayList<>(otherwise);
        for (int id = 0; id < shards.size(); id++)
        {
            final VenueStatus status = shards.get(id).status();
            if (status.leader().isPresent())
            {
                now.set(id, NodeStatus.of(status.members().nodes().get(status.leader().get()))
                    .map((node) -> node.document().path("shard")).orElse(otherwise.get(id)));
            }
        }
        return now;
    }

    private static List<String> missing(final List<JsonNode> sources, final List<JsonNode> targets)
    {
        final List<String> found = new ArrayList<>();
        for (int to = 0; to < targets.size(); to++)
        {
            final JsonNode target = targets.get(to);
            if (target.path("copies").asLong(-1) < 0)
            {
                continue;
            }
            final long changes = sources.get(0).path("copies").asLong() - target.path("copies").asLong();
            if (changes > 0)
            {
                found.add("Shard " + to + " lacks changes of reference data: " + changes + ".");
            }
            final JsonNode controls = targets.get(0).path("controlsHash");
            if (controls.isNumber() && target.path("controlsHash").asLong(controls.asLong()) != controls.asLong())
            {
                found.add("Shard " + to + " differs from shard 0 in a kill switch, the market's halt or a phase. " +
                    "If a courier runs, give that command again.");
            }
            for (int from = 0; from < sources.size(); from++)
            {
                final long sendings =
                    sources.get(from).path("sent").path(to).asLong() - target.path("received").path(from).asLong();
                if (sendings > 0)
                {
                    found.add("Transfers of funds from shard " + from + " to shard " + to + " in transit: " + sendings +
                        ".");
                }
            }
        }
        return found;
    }

    /** In the order of their urgency. */
    static Stream<Verdict> of(final Sample venue)
    {
        final Optional<ShardMap> map = venue.status().shardMap();
        final List<Sample> shards = venue.clusters();
        final List<JsonNode> led = shards.stream().map(ShardFindings::figures).filter(JsonNode::isObject).toList();
        return Stream.of(
            map.stream().flatMap((known) -> strangers(known, shards)), full(led), restored(led), expired(led),
            behind(led), venue.between().stream(), map.stream().flatMap(ShardFindings::joining), moves(led), debts(led),
            lifted(led), visits(led), backups(shards))
            .flatMap((found) -> found);
    }

    private static Stream<Verdict> strangers(final ShardMap map, final List<Sample> shards)
    {
        return map.shards().stream()
            .filter((each) -> map.ownId() == 0 && !each.isJoining() && each.shardId() < shards.size())
            .filter((each) -> shards.get(each.shardId()).leader().isPresent() &&
                shards.get(each.shardId()).status().shardMap().filter((its) -> its.ownId() == each.shardId() &&
                    its.ownId() < its.shards().size() && its.shards().get(its.ownId()).venueId() == each.venueId())
                    .isEmpty())
            .map((each) -> new Verdict(Verdict.Level.CRITICAL, "Shard " + each.shardId() + " is not at its members.",
                List.of("The cluster at " + each.members() + " is empty, or is another one."),
                "Restore the shard there from its backup. If it has moved, name its members by ./gavel shard add."));
    }

    private static Stream<Verdict> restored(final List<JsonNode> led)
    {
        return led.stream().filter((each) -> each.path("restored").asBoolean()).map((each) -> new Verdict(
            Verdict.Level.CRITICAL, "Shard " + each.path("id") + " refuses orders and payments since a restore.",
            List.of("Shard " + each.path("id") + " has begun a new epoch, and is not reconciled."),
            "Start all shards, then run ./gavel shard reconcile."));
    }

    private static Stream<Verdict> full(final List<JsonNode> led)
    {
        return led.stream().filter(ShardFindings::lacksRoom).map((each) -> new Verdict(
            Verdict.Level.CRITICAL, "Shard " + each.path("id") + " is full, and refuses orders and payouts.",
            List.of("Shard " + each.path("id") + " has no room for a change of reference data, and a limit or a " +
            "suspension may wait behind that."),
            "Give its nodes more heap, and run ./gavel capacity set auto --shard " + each.path("id") +
            ". A courier then catches it up."));
    }

    private static boolean lacksRoom(final JsonNode figures)
    {
        return figures.path("lacksRoom").asBoolean();
    }

    private static Stream<Verdict> behind(final List<JsonNode> led)
    {
        return led.stream().filter((each) -> each.path("behind").asBoolean() && !isLease(each, "EXPIRED"))
            .filter((each) -> !lacksRoom(each)).map((each) -> new Verdict(
            Verdict.Level.CRITICAL, "Shard " + each.path("id") + " refuses orders until it has caught up.",
            List.of("Shard " + each.path("id") + " was away, and may have missed a kill switch or a halt."),
            "Start ./gavel courier. If one runs, its log names what waits."));
    }

    private static boolean isLease(final JsonNode figures, final String state)
    {
        return state.equals(figures.path("lease").asString());
    }

    private static Stream<Verdict> expired(final List<JsonNode> led)
    {
        return led.stream().filter((each) -> isLease(each, "EXPIRED")).map((each) -> new Verdict(
            Verdict.Level.CRITICAL, "Shard " + each.path("id") + " refuses orders until it hears from all shards.",
            List.of("The lease of shard " + each.path("id") + " has run out. It lasts " +
            each.path("leaseMs").asLong() / 1_000 + " s."),
            "Start all shards and ./gavel courier, or risk a missed stop by ./gavel shard lift --shard " +
            each.path("id") + "."));
    }

    private static Stream<Verdict> lifted(final List<JsonNode> led)
    {
        return led.stream().filter((each) -> isLease(each, "LIFTED")).map((each) -> warning(
            "Shard " + each.path("id") + " trades without its lease, and may miss a stop.",
            "An operator has lifted the lease of shard " + each.path("id") + ".",
            "Start all shards and ./gavel courier."));
    }

    // A backup whose copy of one shard has failed goes on with the others.
    private static Stream<Verdict> backups(final List<Sample> shards)
    {
        final List<Long> silenceMs = shards.stream().map((shard) -> shard.status().answers().stream()
            .flatMap((node) -> StreamSupport.stream(node.retention().path("consumers").spliterator(), false))
            .filter(ShardFindings::isBackup).mapToLong((row) -> row.path("silentMs").asLong()).min()
            .orElse(Long.MAX_VALUE)).toList();
        return IntStream.range(0, shards.size())
            .filter((id) -> silenceMs.get(id) > BACKUP_SILENCE_MS_MAX && Collections.min(silenceMs) < BACKUP_RUNS_MS &&
                figures(shards.get(id)).path("copies").asLong(-1) >= 0)
            .mapToObj((id) -> warning("Shard " + id + " is not being backed up.",
                "A backup follows another shard, but none follows shard " + id + ".",
                "Read the backup's log, which says why its copy of that shard has failed."));
    }

    // The other readers of the log are standby nodes, and those that are to become members.
    private static boolean isBackup(final JsonNode consumer)
    {
        return consumer.path("storedLog").asLong(ConsumerPlace.NO_LOG) != ConsumerPlace.NO_LOG &&
            !consumer.path("name").asString().startsWith(NodeCopy.consumerName(""));
    }

    private static Stream<Verdict> joining(final ShardMap map)
    {
        return map.shards().stream().filter(ShardMap.Shard::isJoining).map((each) -> warning(
            "Shard " + each.shardId() + " is being filled, and no asset can move.",
            "Shard " + each.shardId() + " at " + each.members() + " has not got all reference data yet.",
            "Let a courier finish, or take the shard back by ./gavel shard add --cancel."));
    }

    private static Stream<Verdict> moves(final List<JsonNode> led)
    {
        return led.stream().map((each) -> each.path("movingAsset").asString()).filter((asset) -> !asset.isEmpty())
            .distinct()
            .map((asset) -> warning(asset + " is moving to another shard, and does not trade.",
                "The move of " + asset + " has not ended.", "Let a courier finish, or repeat ./gavel shard move."));
    }

    private static Stream<Verdict> visits(final List<JsonNode> led)
    {
        return led.stream().map((each) -> each.path("moveBack").asString()).filter((move) -> !move.isEmpty())
            .map((move) -> warning("An asset has come to shard 0 for a split or a dividend, and has not gone back.",
            "The command of a split or a dividend is still running, or was interrupted.",
            "See ./gavel corporate-action list, and then give ./gavel shard move " + move + "."));
    }

    private static Stream<Verdict> debts(final List<JsonNode> led)
    {
        return led.stream().filter((each) -> each.path("assetsOwed").asLong() > 0).map((each) -> warning(
            "Accounts have debts since a restore or a reversed deposit.",
            "Shard " + each.path("id") + " has lent what accounts could not pay.",
            "List the debts by ./gavel account debts, and collect each by ./gavel account settle."));
    }

    private static Verdict warning(final String sentence, final String reason, final String nextStep)
    {
        return new Verdict(Verdict.Level.WARNING, sentence, List.of(reason), nextStep);
    }
}
