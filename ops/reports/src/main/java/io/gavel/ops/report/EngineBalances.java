package io.gavel.ops.report;

import io.gavel.events.VenueEvents;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.remote.Patience;
import io.gavel.reporter.Reports;
import io.gavel.reporter.ledger.LedgerView;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import io.gavel.venue.ShardPage;
import org.agrona.DirectBuffer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Gets the engine's balances at one event, from a snapshot in the nodes' archives. */
public final class EngineBalances
{
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SENDS_TIMEOUT = Duration.ofSeconds(10);
    private static final long POLL_MS = 200;

    private EngineBalances()
    {
    }

    /**
     * Waits for a snapshot, and then for the ledger to reach it.
     *
     * @param eventSeqMin the least event that the snapshot has: that of the answer to the command that asked for it.
     */
    public static Reconciliation await(
        final Members members, final ArchiveCredentials credentials, final long eventSeqMin, final Reports reports)
        throws InterruptedException
    {
        return await(members, credentials, Map.of(0, eventSeqMin), reports);
    }

    /**
     * The same for each shard, unless the reports are of one ledger alone.
     *
     * @param eventSeqsMin by shard id. The newest snapshot will do for a shard that has none.
     */
    public static Reconciliation await(
        final Members members, final ArchiveCredentials credentials, final Map<Integer, Long> eventSeqsMin,
        final Reports reports)
        throws InterruptedException
    {
        final List<VenueSnapshot> snapshots = new ArrayList<>();
        snapshots.add(snapshot(members, credentials, eventSeqsMin.getOrDefault(0, 0L), ""));
        final List<String> shards = reports.isAlone() ? List.of() : shardMembers(members, snapshots.get(0));
        for (int id = 1; id < shards.size(); id++)
        {
            snapshots.add(snapshot(
                Members.parse(shards.get(id)), credentials, eventSeqsMin.getOrDefault(id, 0L), " of shard " + id));
        }
        final Reconciliation reconciliation = Reconciliation.withEngines(snapshots);
        new Patience(TIMEOUT, POLL_MS).await(() -> holds(reports, reconciliation::isReady), () -> new CommandFailure(
            (1 == snapshots.size() ? "the ledger did not reach event " :
            "the shards' ledgers did not all reach their events ") +
            snapshots.stream().map(each -> Long.toString(each.place().eventSeq())).collect(Collectors.joining(", ")) +
            " within " + TIMEOUT.toSeconds() + " s: see that " + (1 == snapshots.size() ? "the" : "each") +
            " reporter runs"));
        // A send that is still missing afterwards becomes a break.
        new Patience(SENDS_TIMEOUT, POLL_MS)
            .await(() -> 1 == snapshots.size() || holds(reports, reconciliation::hasAllSends));
        return reconciliation;
    }

    // A shard may have got other members since the snapshot.
    private static List<String> shardMembers(final Members first, final VenueSnapshot snapshot)
    {
        final List<String> held = Reconciliation.shardMembers(snapshot);
        return held.isEmpty() ? held : ShardPage.ask(first).filter(ShardMap::isSharded)
            .map(map -> map.shards().stream().map(ShardMap.Shard::members).toList()).orElse(held);
    }

    private static boolean holds(final Reports reports, final Predicate<LedgerView> condition)
    {
        try (LedgerView ledger = reports.openAll())
        {
            return condition.test(ledger);
        }
    }

    private static VenueSnapshot snapshot(
        final Members members, final ArchiveCredentials credentials, final long eventSeqMin, final String ofShard)
        throws InterruptedException
    {
        try (VenueEvents events = new VenueEvents(members, credentials))
        {
            final Predicate<Optional<VenueSnapshot>> isNew =
                found -> found.filter(each -> each.place().eventSeq() >= eventSeqMin).isPresent();
            return new Patience(0 == eventSeqMin ? Duration.ZERO : TIMEOUT, POLL_MS)
                .poll(() -> newest(events), isNew).filter(each -> each.place().eventSeq() >= eventSeqMin)
                .orElseThrow(() -> new CommandFailure("no node" + ofShard + " gave a snapshot: see ./gavel snapshots"));
        }
    }

    private static Optional<VenueSnapshot> newest(final VenueEvents events)
    {
        final List<VenueSnapshot> found = new ArrayList<>();
        final EventListener listener = new EventListener()
        {
            @Override
            public void onEvent(
                final int templateId, final DirectBuffer buffer, final int offset, final int length, final long seq)
            {
            }

            @Override
            public void onSnapshot(final VenueSnapshot snapshot)
            {
                found.add(snapshot);
            }
        };
        events.follow(events.feed().beginWithPrivateSnapshot(0).listener(listener), feed -> !found.isEmpty() ||
            feed.checkpoint().eventSeq() > 0 || FeedState.CATCHING_UP != feed.counters().state());
        return found.stream().filter(snapshot -> !snapshot.records().isEmpty()).findFirst();
    }
}
