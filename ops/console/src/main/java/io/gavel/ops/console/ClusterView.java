package io.gavel.ops.console;

import io.gavel.cluster.backup.BackupException;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.ops.recorded.LiveStorage;
import io.gavel.ops.watch.Sample;
import io.gavel.ops.watch.Verdict;
import io.gavel.schema.Role;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The nodes, their snapshots, their log and the backup. It is read over the network, and needs no quorum. */
final class ClusterView implements View
{
    private static final int ENTRIES = 100;
    private static final int ENTRIES_MAX = 1000;

    private final OverviewView overview;
    private final NodeActions nodeActions;
    private final URI backup;

    // A replay costs its node disk and network.
    private final Semaphore replays = new Semaphore(1);

    /** A snapshot as one node lists it. */
    private record Copy(Sample.Node node, JsonNode snapshot)
    {
        boolean isWhole()
        {
            return snapshot.path("whole").asBoolean();
        }

        String hash()
        {
            return snapshot.path("hash").asString();
        }

        Instant time()
        {
            return Instant.EPOCH.plusNanos(snapshot.path("timeNs").asLong());
        }

        String size()
        {
            return Units.bytes(snapshot.path("bytes").asLong());
        }
    }

    ClusterView(final OverviewView overview, final Console.Settings settings)
    {
        this.overview = overview;
        nodeActions = new NodeActions(overview, settings);
        backup = settings.backup;
    }

    @Override
    public String title()
    {
        return "Cluster";
    }

    @Override
    public List<Action> actions()
    {
        return nodeActions.all();
    }

    @Override
    public Page page(final Call call) throws InterruptedException
    {
        if (call.has("entries"))
        {
            return log(call);
        }
        if (call.has("snapshot"))
        {
            return snapshot(call, call.number("snapshot", 0, Long.MAX_VALUE));
        }
        final Sample venue = overview.sample();
        final NodeActions.Cluster cluster = NodeActions.Cluster.of(call, venue);
        final Sample sample = cluster.sample();
        final Integer shard = cluster.shard();
        final Page page = new Page(title(), 1);
        if (venue.verdict().level() == Verdict.Level.OK)
        {
            page.banner(Tone.GOOD, "The nodes and gateways are in order.", venue.verdict().reasons());
        }
        OverviewView.addFault(page, venue);
        ShardsPanel.add(page, venue);
        if (shard != null)
        {
            ShardsPanel.addFunds(page, call);
        }
        nodes(page.panel(shard == null ? "Nodes" : "Nodes of shard " + shard), sample, shard);
        nodeActions.guide(page.panel("Rolling restart").half(), cluster);
        backup(page.panel("Backup").half(), sample, cluster.id());
        snapshots(page.panel("Snapshots"), sample, shard);
        logSearch(page, shard).note("Leave the words out to see the newest commands.");
        return page;
    }

    private static void nodes(final Page.Panel panel, final Sample sample, final Integer shard)
    {
        panel.buttons(Cell.button("Compare the nodes", "compare-nodes", "shard", shard))
            .columns("Node", "Address", "Role", "#Lag", "#Running for", "Version", "");
        for (final Sample.Node node : sample.nodes())
        {
            final boolean isUp = node.isReachable();
            panel.row("Node " + node.nodeId(), sample.status().members().nodes().get(node.nodeId()).ingressEndpoint(),
                OverviewView.role(sample, node), isUp ? Units.bytes(node.lagBytes()) : null,
                isUp ? Units.span(node.status().document().path("uptimeMs").asLong()) : null,
                isUp ? OverviewView.version(node.status()) : null, NodeActions.button(sample, shard, node));
        }
    }

    private void backup(final Page.Panel panel, final Sample sample, final int shardId) throws InterruptedException
    {
        if (backup == null)
        {
            panel.note("The console knows of no backup: name one by --backup.");
            return;
        }
        try
        {
            final BackupState state = BackupState.read(backup, shardId);
            final JsonNode report = state.report();
            final boolean isSilent = state.isSilent();
            // By its own last word, a backup that died would never fall behind.
            final long lagBytes = !isSilent ? report.path("lagBytes").asLong() : sample.leader()
                .map(leader -> leader.commitPosition() - report.path("logPosition").asLong()).orElse(-1L);
            final long eventLagBytes = isSilent ? -1 : report.path("eventLagBytes").asLong();
            panel.fact("State", state.badge())
                .fact("Log behind by", lagBytes < 0 ? null : Units.bytes(lagBytes))
                .fact("Events behind by", eventLagBytes < 0 ? null : Units.bytes(eventLagBytes))
                .fact("Log position", Units.count(report.path("logPosition").asLong()))
                .fact("Snapshots", report.path("snapshotPositions").size()).fact("Reported (UTC)", state.time())
                .note(state.followedNode() < 0 ? report.path("lastFailure").asString() : null);
        }
        catch (final IOException e)
        {
            panel.fact("State", Cell.badge("No report", Tone.BAD))
                .note("See that ./gavel backup runs at " + backup + ": " + e.getMessage());
        }
    }

    private static void snapshots(final Page.Panel panel, final Sample sample, final Integer shard)
    {
        panel.buttons(Cell.button("Take a snapshot", "snapshot", "shard", shard))
            .empty("No node that answers has a snapshot.")
            .columns("Time (UTC)", "#Log position", "#Size", "State hash", "Held by", "");
        copies(sample).forEach((position, copies) ->
        {
            final List<String> hashes = copies.stream().filter(Copy::isWhole).map(Copy::hash).distinct().toList();
            panel.row(copies.get(0).time(), Units.count(position), copies.get(0).size(),
                hashes.size() > 1 ? Cell.badge("The nodes differ", Tone.BAD) : hashes,
                copies.stream().map(copy -> Cell.badge("Node " + copy.node.nodeId() +
                (copy.isWhole() ? "" : ": broken"), copy.isWhole() ? Tone.GOOD : Tone.BAD)).toList(),
                Cell.link("Describe", "cluster", "snapshot", position, "shard", shard));
        });
    }

    /** By log position, the newest first. */
    private static Map<Long, List<Copy>> copies(final Sample sample)
    {
        final Map<Long, List<Copy>> copies = new TreeMap<>(Comparator.reverseOrder());
        sample.nodes().stream().filter(Sample.Node::isReachable).forEach(node ->
            node.status().document().path("snapshots").forEach(snapshot -> copies
            .computeIfAbsent(snapshot.path("logPosition").asLong(), position -> new ArrayList<>())
            .add(new Copy(node, snapshot))));
        return copies;
    }

    private Page snapshot(final Call call, final long position)
    {
        final Sample sample = NodeActions.Cluster.of(call, overview.sample()).sample();
        final Copy copy = copies(sample).getOrDefault(position, List.of()).stream().filter(Copy::isWhole)
            .min(Comparator.comparing(Copy::node, bestToRead(sample)))
            .orElseThrow(() -> new ApiException(404, "NOT_FOUND", "no node that answers has this snapshot whole"));
        final Page page = new Page("Snapshot at log position " + Units.count(position), 0);
        final Page.Panel sections = page.panel("What it holds").half().columns("Section", "#Rows");
        replay(() -> LiveStorage.describe(sample.status().members(), call.person().credentials(),
            copy.node.status(), copy.snapshot.path("recordingId").asLong(-1)))
            .forEach((section, rows) -> sections.row(section, Units.count(rows)));
        page.panel("Snapshot").half().fact("Time (UTC)", copy.time())
            .fact("Term", copy.snapshot.path("leadershipTermId").asLong()).fact("Size", copy.size())
            .fact("State hash", copy.hash()).fact("Business hash", copy.snapshot.path("businessHash").asString())
            .note("Read from node " + copy.node.nodeId() + ". ./gavel describe prints the rows, from a stopped node.");
        return page;
    }

    private Page log(final Call call)
    {
        if (Role.OPERATOR != call.person().role())
        {
            throw new ApiException(403, "FORBIDDEN", "only an operator may read the log");
        }
        final int limit = (int)call.number("entries", 1, ENTRIES_MAX);
        final String words = call.has("words") ? call.text("words") : "";
        final NodeActions.Cluster cluster = NodeActions.Cluster.of(call, overview.freshSample());
        final Sample sample = cluster.sample();
        final Sample.Node node = sample.nodes().stream().filter(Sample.Node::isReachable).min(bestToRead(sample))
            .orElseThrow(Person::venueAway);
        final LiveStorage.Tail tail = replay(() -> LiveStorage.tail(
            sample.status().members(), call.person().credentials(), node.status(), words, limit));
        final Page page = new Page("The newest commands", 0);
        logSearch(page, cluster.shard()).listing(String.join("\n", tail.lines())).note(tail.lines().size() + " of " +
            "the last " +
            Units.count(tail.searched()) + " entries of node " + node.nodeId() + ", newest first. The participant " +
            "is ? where the session is older than these. ./gavel log reads the whole log of a stopped node.");
        return page;
    }

    private static Page.Panel logSearch(final Page page, final Integer shard)
    {
        return page.panel("Log")
            .search(Stream.concat(Stream.ofNullable(shard).map(id -> Field.hidden("shard", id.toString())),
            Stream.of(Field.text("words", "Words", "NewOrderSingle accountId=5"),
            Field.choice("entries", "At most", ENTRIES, ENTRIES_MAX))).toArray(Field[]::new));
    }

    /** A follower that has caught up, so that the leader is spared. */
    private static Comparator<Sample.Node> bestToRead(final Sample sample)
    {
        return Comparator.<Sample.Node, Boolean>comparing(node -> !sample.hasCaughtUp(node))
            .thenComparing(node -> node.status().isLeader()).thenComparingLong(Sample.Node::lagBytes);
    }

    private <T> T replay(final Supplier<T> read)
    {
        if (!replays.tryAcquire())
        {
            throw new ApiException(503, "OVERLOADED", "another page is reading from the nodes' archives: wait for it");
        }
        try
        {
            return read.get();
        }
        catch (final BackupException e)
        {
            throw new CommandFailure(e.getMessage(), e);
        }
        finally
        {
            replays.release();
        }
    }
}
