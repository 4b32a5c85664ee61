package io.gavel.ops.console;

import io.gavel.ops.console.Cell.Tone;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.watch.ProcessHealth;
import io.gavel.ops.watch.Sample;
import io.gavel.ops.watch.VenueWatch;
import io.gavel.ops.watch.Verdict;
import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How the venue is, and was. One watch serves all browsers, and goes on while nobody looks. */
final class OverviewView implements View
{
    private static final long CHARTED_SECONDS = TimeUnit.MINUTES.toSeconds(15);
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(15);

    private final VenueWatch watch;
    private final URI marketData;
    private final URI backup;
    private final Queue<Point> points = new ConcurrentLinkedQueue<>();
    private volatile Sample newest;
    private volatile long newestNs;

    /** The times to an answer are empty where nothing was answered. */
    private record Point(long epochSecond, List<Long> rates, List<Double> answerMs)
    {
    }

    /** The backup is null where there is none. */
    OverviewView(final VenueFile venue, final URI backup)
    {
        this.backup = backup;
        watch = new VenueWatch(venue);
        marketData = venue.gateway();
    }

    /** Looks at the venue; about once a second. */
    synchronized void poll()
    {
        try
        {
            final Sample sample = watch.poll();
            final long second = sample.timeMs() / 1000;
            if (newest != null && second > newest.timeMs() / 1000)
            {
                points.add(new Point(second,
                    Stream.<ToDoubleFunction<Sample.Rates>>of(
                    Sample.Rates::orders, Sample.Rates::trades, Sample.Rates::rejects)
                    .map(rate -> Math.round(sample.clusters().stream().map(Sample::rates).mapToDouble(rate).sum()))
                    .toList(),
                    slowestAnswerMs(sample)));
                points.removeIf(point -> point.epochSecond < second - CHARTED_SECONDS);
            }
            newest = sample;
            newestNs = System.nanoTime();
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** The newest look. An old one is never passed off as new. */
    Sample sample()
    {
        if (newest == null || System.nanoTime() - newestNs > STALE_NS)
        {
            poll();
        }
        return newest;
    }

    /** A look taken now, for a decision. */
    Sample freshSample()
    {
        poll();
        return newest;
    }

    @Override
    public String title()
    {
        return "Overview";
    }

    @Override
    public Page page(final Call call) throws InterruptedException
    {
        final Sample sample = sample();
        final Page page = new Page(title(), 2);
        addFault(page, sample);
        Attention.of(call, sample, backup).addTo(page, sample.verdict());
        final List<Sample> shards = sample.clusters();
        ShardsPanel.add(page, sample);
        nodes(page.panel(shards.size() == 1 ? "Nodes" : "Nodes of shard 0"), sample);
        IntStream.range(1, shards.size()).forEach(id -> nodes(page.panel("Nodes of shard " + id), shards.get(id)));
        chart(page.panel("Orders, trades and rejects a second"), List.of("Orders", "Trades", "Rejects"), 0,
            Point::rates);
        chart(page.panel("Time to an answer in the " + (shards.size() == 1 ? "" : "slowest ") + "leader, ms"),
            List.of("Median", "99 %", "99.9 %"), 2,
            Point::answerMs);
        final Page.Panel gateways = page.panel("Gateways").empty("The venue's file names no gateway.")
            .columns("Gateway", "State", "#Newest event", "#Events behind", "#Behind for");
        IntStream.range(0, shards.size()).forEach(id -> shards.get(id).gateways()
            .forEach(gateway ->
            gateway(gateways, words(gateway.name()) + (id == 0 ? "" : " of shard " + id), gateway)));
        if (shards.stream().anyMatch(shard -> !shard.processes().isEmpty()))
        {
            final Page.Panel processes = page.panel("Processes").columns("Process", "Host", "State");
            IntStream.range(0, shards.size()).forEach(id -> shards.get(id).processes()
                .forEach(process -> process(processes, id, process)));
        }
        // A gateway that is down would keep the page waiting.
        if (sample.status().gateway().isPresent())
        {
            NodeStatus.json(marketData.resolve("/v1/feeds")).ifPresent(answer -> FeedsPanel.add(page, answer));
        }
        return page;
    }

    private static void process(final Page.Panel panel, final int shardId, final ProcessHealth process)
    {
        final Cell state = switch (process.state())
        {
            case OK -> Cell.badge("OK", Tone.GOOD);
            case FAILING -> Cell.badge("Failing", Tone.WARN);
            case DOWN -> Cell.badge("Down", Tone.BAD);
        };
        panel.row(process.name() + (shardId == 0 ? "" : " of shard " + shardId), process.host(), state);
    }

    private static void gateway(final Page.Panel panel, final String name, final Sample.Gateway gateway)
    {
        if (!gateway.isLagKnown())
        {
            final String state = Sample.Gateway.STALLED.equals(gateway.state()) ? "Stalled" : "Down";
            panel.row(name, Cell.badge(state, Tone.BAD), null, null, null);
            return;
        }
        panel.row(name, Cell.badge(words(gateway.state()), gateway.isStale() ? Tone.WARN : Tone.GOOD),
            Units.count(gateway.eventSeq()), Units.count(gateway.lagEvents()), Units.span(gateway.lagMs()));
    }

    /** Adds the verdict if it has found a fault, with a button for each node that is to be started. */
    static void addFault(final Page page, final Sample sample)
    {
        final Verdict verdict = sample.verdict();
        if (verdict.level() == Verdict.Level.OK)
        {
            return;
        }
        final List<Sample> shards = sample.clusters();
        final List<Object> lines = new ArrayList<>(verdict.reasons());
        lines.add(List.of("Next safe step: " + verdict.nextStep(), IntStream.range(0, shards.size()).boxed()
            .flatMap(id -> shards.get(id).nodes().stream().filter(node -> !node.isReachable())
            .map(node -> NodeActions.button(shards.get(id), shards.size() == 1 ? null : id, node))).toList()));
        page.banner(verdict.level() == Verdict.Level.CRITICAL ? Tone.BAD : Tone.WARN, verdict.sentence(), lines);
    }

    static Cell role(final Sample sample, final Sample.Node node)
    {
        return !node.isReachable() ? Cell.badge("Down", Tone.BAD) : Cell.badge(words(node.status().role()),
            !sample.hasCaughtUp(node) ? Tone.WARN : node.status().isLeader() ? Tone.PLAIN : Tone.GOOD);
    }

    static String version(final NodeStatus status)
    {
        return status.document().path("version").asString() + " " + status.build();
    }

    private static void nodes(final Page.Panel panel, final Sample sample)
    {
        final String[] columns = { "Node", "Role", "#Term", "Election", "#Elections", "#Log", "#Commit", "#Lag",
            "#Last snapshot", "#Disk free", "#Full in", "#Errors", "Version" };
        panel.columns(columns);
        for (final Sample.Node node : sample.nodes())
        {
            final String name = "Node " + node.nodeId();
            if (!node.isReachable())
            {
                panel.row(Arrays.copyOf(new Object[]{ name, role(sample, node) }, columns.length));
                continue;
            }
            final NodeStatus status = node.status();
            final JsonNode told = status.document();
            final String election = told.path("electionState").asString("UNKNOWN");
            final long snapshotAgeMs = told.path("snapshotAgeMs").asLong(-1);
            final String lag = Units.bytes(node.lagBytes());
            panel.row(name, role(sample, node), status.leadershipTermId(),
                "CLOSED".equals(election) ? "Over" : words(election), told.path("elections").asLong(),
                Units.count(status.logPosition()), Units.count(status.commitPosition()),
                node.isBehind() ? Cell.badge(lag + ", " + Units.span(node.lagMs()), Tone.WARN) : lag,
                snapshotAgeMs < 0 ? "None" : Units.span(snapshotAgeMs) + " ago",
                Units.bytes(told.path("diskFreeBytes").asLong()),
                node.diskFullInMs() < 0 ? null : Units.span(node.diskFullInMs()),
                node.newErrors() > 0 ? Cell.badge(status.errors(), Tone.WARN) : status.errors(), version(status));
        }
    }

    private void chart(
        final Page.Panel panel, final List<String> names, final int decimals, final Function<Point, List<?>> values)
    {
        panel.half().drawing("chart", Map.of("names", names, "decimals", decimals,
            "points", points.stream().map(point -> List.of(point.epochSecond, values.apply(point))).toList()));
    }

    private static List<Double> slowestAnswerMs(final Sample venue)
    {
        return venue.clusters().stream().map(OverviewView::answerMs).filter(times -> !times.isEmpty())
            .max(Comparator.comparing(times -> times.get(1))).orElse(List.of());
    }

    private static List<Double> answerMs(final Sample sample)
    {
        return sample.leader().map(leader -> leader.document().path("answerUs"))
            .filter(us -> us.path("max").asDouble() > 0).stream()
            .flatMap(us -> Stream.of("p50", "p99", "p999").map(name -> us.path(name).asDouble() / 1000)).toList();
    }

    /** A constant that came as text. */
    static String words(final String name)
    {
        return name.isEmpty() ? name :
            Character.toUpperCase(name.charAt(0)) + name.substring(1).toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
