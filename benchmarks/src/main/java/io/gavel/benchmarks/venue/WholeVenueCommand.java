package io.gavel.benchmarks.venue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.benchmarks.Benchmark;
import io.gavel.benchmarks.all.VenuePairs;
import io.gavel.benchmarks.cluster.OrderLoad;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.cli.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Measures whether a venue with all its services carries a day's average, and recovers from a peak. */
@Command(name = "venue", description = "A day's load on the whole venue: three nodes, both gateways and the reporter.")
public final class WholeVenueCommand extends Benchmark
{
    private static final int SDK_CONNECTIONS = 10;
    private static final Duration CATCH_UP_BOUND = Duration.ofMinutes(10);
    // A compared run is ended after an hour, and also has to start and to catch up twice.
    private static final int COMPARED_SECONDS_MAX = 1_800;

    private List<String> launcher;

    @Option(names = "--rate", defaultValue = "43000", paramLabel = "COUNT",
        description = "Commands a second, of all clients together (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--gateway-rate", defaultValue = "500", paramLabel = "COUNT",
        description = "Of those, the orders by REST, and as many by FIX (default: ${DEFAULT-VALUE}).")
    private int gatewayRate;

    @Option(names = "--streams", defaultValue = "100", paramLabel = "COUNT",
        description = "Streams of market data that listen (default: ${DEFAULT-VALUE}).")
    private int streams;

    @Option(names = "--warm-up", defaultValue = "120", paramLabel = "SECONDS",
        description = "Load that rises to the rate before it is measured (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds;

    @Option(names = "--seconds", defaultValue = "600", paramLabel = "COUNT",
        description = "For which the rate is held (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--flat-out", defaultValue = "60", paramLabel = "SECONDS",
        description = "For which the SDK then sends as much as the nodes take (default: ${DEFAULT-VALUE}).")
    private int flatOutSeconds;

    @Option(names = "--groups", defaultValue = "1", paramLabel = "COUNT",
        description = "Groups of client gateways (default: ${DEFAULT-VALUE}).")
    private int groups;

    @Option(names = "--dir", paramLabel = "DIR", description = "Where the venue writes (default: a temporary one).")
    private Path directory;

    @Option(names = "--against", paramLabel = "DIR",
        description = "A checkout or an unpacked release, which runs in turns with this build.")
    private Path against;

    @Option(names = "--pairs", defaultValue = "3", paramLabel = "COUNT",
        description = "Runs of each build, with --against (default: ${DEFAULT-VALUE}).")
    private int pairs;

    /** Starts the venue by the launcher that has started this process. */
    public WholeVenueCommand()
    {
        this(List.of(System.getProperty("gavel.launcher", "./gavel")));
    }

    WholeVenueCommand(final List<String> launcher)
    {
        this.launcher = launcher;
    }

    // For VenuePairs, which has this build load the venue of a release.
    @Option(names = "--launcher", hidden = true, paramLabel = "FILE", description = "Starts the venue.")
    private void launcher(final String file)
    {
        launcher = List.of(file);
    }

    @Override
    protected void check()
    {
        output.checkRange("--gateway-rate", gatewayRate, 10, 2_000);
        final long rateMin = 2L * gatewayRate + 100;
        output.refuseIf(rate < rateMin, "--rate " + rate + ": expected at least " + rateMin +
            ", as REST and FIX each send " + gatewayRate + " of these commands; a lower --gateway-rate allows less");
        output.checkRange("--rate", rate, rateMin, 1_000_000);
        output.checkRange("--streams", streams, 0, 900);
        output.checkRange("--warm-up", warmUpSeconds, 0, 600);
        output.checkRange("--seconds", seconds, 1, 3_600);
        output.checkRange("--flat-out", flatOutSeconds, 1, 600);
        output.checkRange("--groups", groups, 1, 12);
        directory = writable("--dir", directory);
        output.checkRange("--pairs", pairs, 1, 100);
        output.refuseIf(null == against && output.spec().commandLine().getParseResult().hasMatchedOption("--pairs"),
            "--pairs needs --against");
        if (null != against)
        {
            output.checkRange("--seconds", seconds, 1, COMPARED_SECONDS_MAX - warmUpSeconds - flatOutSeconds);
            output.refuseIf(!Files.isRegularFile(against.resolve("gavel")),
                "--against " + against + ": expected a checkout or a release with the launcher gavel");
        }
    }

    @Override
    protected Report measure(final Progress progress) throws Exception
    {
        if (null != against)
        {
            final List<String> load = List.of("--rate=" + rate, "--gateway-rate=" + gatewayRate, "--streams=" + streams,
                "--warm-up=" + warmUpSeconds, "--seconds=" + seconds, "--flat-out=" + flatOutSeconds,
                "--groups=" + groups, "--dir=" + directory);
            return new VenuePairs(Path.of(launcher.get(0)), against.resolve("gavel").toAbsolutePath(),
                Files.createTempDirectory(directory, "gavel-pairs-"), output).measure(load, pairs);
        }
        progress.onProgress("starting the venue", 0, 1);
        final Duration life =
            CATCH_UP_BOUND.multipliedBy(4).plusSeconds(2L * (warmUpSeconds + seconds + flatOutSeconds));
        try (UpVenue venue = new UpVenue(launcher, directory, List.of("--groups=" + groups), life);
            GatewayClients clients = new GatewayClients(venue);
            OrderLoad sdk = new OrderLoad(venue.members(), venue.connectOperator(2), SDK_CONNECTIONS);
            Listeners listeners = new Listeners(venue.clientGateway(), sdk.symbols(), streams);
            VenueDay day = new VenueDay(venue, sdk, clients, listeners, progress))
        {
            day.warmUp(rate - 2 * gatewayRate, gatewayRate, warmUpSeconds);
            day.catchUp(CATCH_UP_BOUND);
            final VenueDay.Step held = day.hold(rate - 2 * gatewayRate, gatewayRate, seconds);
            final VenueDay.Step flatOut = day.flatOut(gatewayRate, flatOutSeconds);
            final Map<String, Duration> caughtUp = day.catchUp(CATCH_UP_BOUND);
            day.check();
            return report(held, flatOut, caughtUp, listeners, day.silences());
        }
    }

    private Report report(final VenueDay.Step held, final VenueDay.Step flatOut, final Map<String, Duration> caughtUp,
        final Listeners listeners, final int silences)
    {
        final ObjectNode document = Output.object().put("rate", rate).put("seconds", seconds).put("groups", groups)
            .put("streams", streams).put("streamUpdates", listeners.updates()).put("streamGaps", listeners.gaps())
            .put("unansweredLooks", silences);
        final Table clients = new Table("STEP", "CLIENTS", ">A SECOND", ">P50 MS", ">P99 MS");
        add(clients, document.putObject("held"), "held", held);
        add(clients, document.putObject("flatOut"), "flat out", flatOut);
        final Table parts =
            new Table("PROCESS", ">CORES", ">LAG AT FIRST, MS", ">AT LAST", ">AT MOST", ">CAUGHT UP AFTER, S");
        held.cores().forEach((name, cores) ->
        {
            final ObjectNode part = document.withObjectProperty("processes").putObject(name).put("cores", cores);
            final Lags.Lag lag = held.lags().get(name);
            if (null == lag)
            {
                parts.row(name, text(cores, 2), "", "", "", "");
                return;
            }
            final double afterSeconds = caughtUp.get(name).toMillis() / 1e3;
            part.put("firstLagMs", lag.firstMs()).put("lastLagMs", lag.lastMs()).put("mostLagMs", lag.mostMs())
                .put("caughtUpSeconds", afterSeconds);
            parts.row(name, text(cores, 2), lag.firstMs(), lag.lastMs(), lag.mostMs(), text(afterSeconds, 0));
        });
        final List<String> growing =
            held.lags().entrySet().stream().filter(each -> each.getValue().grows()).map(Map.Entry::getKey).toList();
        final boolean isSustained = held.clients().values().stream().allMatch(StepStats::isSustained);
        final long allSeconds = caughtUp.values().stream().mapToLong(Duration::toSeconds).max().orElseThrow();
        document.put("carried", isSustained && growing.isEmpty()).put("caughtUpSeconds", allSeconds);
        return new Report(document, String.format(Locale.ROOT, "%n%s%n%n%s%n%n" +
            "each answer was right, and the nodes have one state; %d streams got %,d updates, with %d gaps%n" +
            "venue: %,.0f of %,d commands/s for %d s (%s), %s; %,.0f flat out (%s), and all caught up after %d s",
            clients, parts, streams, listeners.updates(), listeners.gaps(), held.perSecond(), rate, seconds,
            latencies(held), verdict(isSustained, growing), flatOut.perSecond(), latencies(flatOut), allSeconds), null);
    }

    static String verdict(final boolean isSustained, final List<String> growing)
    {
        return (isSustained ? "sustained, " : "not sustained, ") +
            (growing.isEmpty() ? "no lag grows" : "the lag of " + String.join(" and ", growing) + " grows");
    }

    static String latencies(final VenueDay.Step step)
    {
        final StringJoiner ways = new StringJoiner(", ", "p50/p99 ms: ", "");
        step.clients().forEach((kind, stats) ->
            ways.add(kind + " " + text(stats.microsAt(50) / 1e3, 1) + "/" + text(stats.microsAt(99) / 1e3, 1)));
        return ways.toString();
    }

    private static void add(final Table table, final ObjectNode document, final String name, final VenueDay.Step step)
    {
        document.put("commandsPerSecond", Math.round(step.perSecond()));
        step.clients().forEach((kind, stats) ->
        {
            document.set(kind.toLowerCase(Locale.ROOT), stats.json());
            table.row(name, kind, text(stats.achieved(), 0), text(stats.microsAt(50) / 1e3, 1),
                text(stats.microsAt(99) / 1e3, 1));
        });
    }

    private static String text(final double value, final int decimals)
    {
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }
}
