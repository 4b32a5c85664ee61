package io.gavel.ops.watch;

import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import tools.jackson.databind.JsonNode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks at a venue again and again, and works out what takes more than one look: rates, the age of a lag, when a disk
 * will be full. It needs no logon and no quorum. Used by one thread.
 */
public final class VenueWatch
{
    private static final long MEMORY_MS = TimeUnit.MINUTES.toMillis(5);

    // Over less time, one snapshot or one new segment would look like a trend.
    private static final long DISK_TREND_MS_MIN = TimeUnit.MINUTES.toMillis(2);

    private final VenueFile venue;
    private final ForgottenShards forgotten;
    private Members members;
    // From shard 1 on.
    private List<VenueWatch> shards = List.of();
    private final Deque<Sample> past = new ArrayDeque<>();
    private final long startMs = System.currentTimeMillis();
    private final long startNs = System.nanoTime();

    /** Watches the nodes and gateways that the file names. */
    public VenueWatch(final VenueFile venue)
    {
        this.venue = venue;
        forgotten = new ForgottenShards(venue);
        members = Members.parse(venue.members());
        watchShards(IntStream.iterate(1, venue.shards()::containsKey, id -> id + 1)
            .mapToObj(id -> venue.shards().get(id).members()).toList());
    }

    /** Asks all parts at once, so it takes up to 7 seconds however many are silent; with shards, up to 16. */
    public Sample poll() throws InterruptedException
    {
        final Sample first = pollWithProcesses();
        followMap(first.status());
        if (shards.isEmpty())
        {
            return first.leader().isEmpty() || first.status().shardMap().isPresent() ? first :
                with(first, List.of(), forgotten.find());
        }
        final List<FutureTask<Sample>> asked =
            shards.stream().map(shard -> Question.begin(shard::pollWithProcesses)).toList();
        final List<Sample> all = new ArrayList<>(List.of(first));
        for (final FutureTask<Sample> each : asked)
        {
            all.add(Question.await(each));
        }
        return with(first, all.subList(1, all.size()), ShardFindings.askAgain(all));
    }

    private static Sample with(final Sample first, final List<Sample> further, final List<Verdict> between)
    {
        return new Sample(first.timeMs(), first.status(), first.nodes(), first.gateways(), first.rates(), further,
            between, first.processes());
    }

    // While no node of shard 0 tells the map, the last one holds. The first is that of the file.
    private void followMap(final VenueStatus status)
    {
        final Optional<ShardMap> told = status.shardMap();
        told.ifPresent(forgotten::remember);
        if (told.isPresent() || status.leader().isPresent())
        {
            watchShards(told.filter(map -> map.ownId() == 0).orElse(ShardMap.NONE).shards().stream().skip(1)
                .map(ShardMap.Shard::members).toList());
        }
    }

    private void watchShards(final List<String> lists)
    {
        final List<VenueWatch> before = shards;
        shards = IntStream.range(0, lists.size()).mapToObj(i ->
            i < before.size() && before.get(i).venue.members().equals(lists.get(i)) ? before.get(i) :
            new VenueWatch(venue.ofCluster(lists.get(i),
            Optional.ofNullable(venue.shards().get(i + 1)).map(VenueFile.Shard::gateway).orElse(null)))).toList();
    }

    private Sample pollWithProcesses() throws InterruptedException
    {
        final Sample cluster = pollCluster();

        return cluster.withProcesses(ProcessFindings.ask(cluster.status()));
    }

    /** Looks at the nodes and gateways of the first cluster, and at no further shard. */
    public Sample pollCluster() throws InterruptedException
    {
        final List<Health> asked = Stream.concat(Stream.ofNullable(venue.clientGateway()), venue.otherGroups().stream())
            .map(url -> new Health(new Question(url, "/v1/health", venue.certificates()),
            new Question(url, "/v1/time", venue.certificates()))).toList();
        final long timeMs = startMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        final VenueStatus status = VenueStatus.ask(members, venue.gateway());
        final List<Optional<JsonNode>> answers = new ArrayList<>();
        for (final Health each : asked)
        {
            answers.add(each.answer());
        }
        return see(timeMs, status, answers);
    }

    /** A client gateway tells its health only once it has caught up. The time it tells whenever it runs. */
    private record Health(Question health, Question time)
    {
        Optional<JsonNode> answer() throws InterruptedException
        {
            return health.answer().isPresent() ? health.answer() :
                time.answer().map(told -> Output.object().put("state", Sample.Gateway.STALLED));
        }
    }

    Sample see(final long timeMs, final VenueStatus status, final Optional<JsonNode> clientGateway)
    {
        return see(timeMs, status, venue.clientGateway() == null ? List.of() : List.of(clientGateway));
    }

    private Sample see(final long timeMs, final VenueStatus status, final List<Optional<JsonNode>> clientGateways)
    {
        if (!status.members().equals(members))
        {
            members = status.members();
            past.clear();
        }
        while (past.size() > 1 && past.getFirst().timeMs() < timeMs - MEMORY_MS)
        {
            past.removeFirst();
        }
        final List<Sample.Node> nodes = new ArrayList<>();
        for (final Optional<NodeStatus> node : status.nodes())
        {
            nodes.add(node.isEmpty() ?
                new Sample.Node(nodes.size(), null, 0, 0, -1, 0) : node(timeMs, status, nodes.size(), node.get()));
        }
        final List<Sample.Gateway> gateways = new ArrayList<>();
        if (status.hasGateway())
        {
            gateways.add(gateway(timeMs, status, "market data gateway", status.gateway(), "eventSeq"));
        }
        for (int group = 0; group < clientGateways.size(); group++)
        {
            gateways.add(gateway(timeMs, status, 0 == group ? "client gateway" : "client gateway of group " + group,
                clientGateways.get(group), "recordsEventSeq"));
        }
        past.addLast(new Sample(timeMs, status, nodes, gateways, rates(timeMs, status)));
        return past.getLast();
    }

    private Sample.Node node(final long timeMs, final VenueStatus status, final int nodeId, final NodeStatus now)
    {
        final long lagBytes = status.highest( NodeStatus::commitPosition) - now.commitPosition();
        final long lagMs = Math.max(lagMs(timeMs, NodeStatus::commitPosition, now.commitPosition()),
            lagMs(timeMs, NodeStatus::eventSeq, now.eventSeq()));
        for (final Sample oldest : past)
        {
            final NodeStatus then = oldest.nodes().get(nodeId).status();
            if (isSameProcess(then, now))
            {
                final long spanMs = timeMs - oldest.timeMs();
                final long filledBytes = -growth(then, now, "diskFreeBytes");
                final long fullInMs = spanMs < DISK_TREND_MS_MIN || filledBytes <= 0 ? -1 :
                    (long)(now.document().path("diskFreeBytes").asDouble() / filledBytes * spanMs);
                return new Sample.Node(nodeId, now, lagBytes, lagMs, fullInMs, now.errors() - then.errors());
            }
        }
        return new Sample.Node(nodeId, now, lagBytes, lagMs, -1, now.errors());
    }

    private Sample.Gateway gateway(final long timeMs, final VenueStatus status, final String name,
        final Optional<JsonNode> answer, final String eventSeqField)
    {
        final String state =
            answer.map(told -> told.path("state").asString(Sample.Gateway.LIVE)).orElse(Sample.Gateway.UNREACHABLE);
        if (answer.isEmpty() || Sample.Gateway.STALLED.equals(state))
        {
            return new Sample.Gateway(name, state, 0, 0, 0, 0);
        }
        final long eventSeq = answer.get().path(eventSeqField).asLong();
        return new Sample.Gateway(name, state, eventSeq, Math.max(0, status.highest( NodeStatus::eventSeq) - eventSeq),
            lagMs(timeMs, NodeStatus::eventSeq, eventSeq), answer.get().path("unopenedKeys").asLong(),
            answer.get().path("groupsProblem").asString("NONE"), answer.get().path("certificateWarning").asString(),
            answer.get().path("notifierWarning").asString());
    }

    private Sample.Rates rates(final long timeMs, final VenueStatus status)
    {
        if (!past.isEmpty() && status.leader().isPresent())
        {
            final int leader = status.leader().get();
            final NodeStatus then = past.getLast().nodes().get(leader).status();
            final NodeStatus now = status.nodes().get(leader).orElseThrow();
            final double seconds = Math.max(1, timeMs - past.getLast().timeMs()) / 1000.0;
            // A node that has not joined yet counts the commands of its log again.
            if (isSameProcess(then, now) && !"CANDIDATE".equals(then.role()))
            {
                return new Sample.Rates(growth(then, now, "commands") / seconds, growth(then, now, "orders") / seconds,
                    growth(then, now, "trades") / seconds, growth(then, now, "rejects") / seconds);
            }
        }
        return new Sample.Rates(0, 0, 0, 0);
    }

    private long lagMs(final long timeMs, final ToLongFunction<NodeStatus> progress, final long reached)
    {
        long lagMs = 0;
        for (final Iterator<Sample> newestFirst = past.descendingIterator(); newestFirst.hasNext();)
        {
            final Sample sample = newestFirst.next();
            if (sample.status().highest(progress) <= reached)
            {
                break;
            }
            lagMs = timeMs - sample.timeMs();
        }
        return lagMs;
    }

    // In a container each start has the same pid.
    private static boolean isSameProcess(final NodeStatus then, final NodeStatus now)
    {
        return then != null && then.pid() == now.pid() && growth(then, now, "uptimeMs") >= 0;
    }

    private static long growth(final NodeStatus then, final NodeStatus now, final String field)
    {
        return now.document().path(field).asLong() - then.document().path(field).asLong();
    }
}
