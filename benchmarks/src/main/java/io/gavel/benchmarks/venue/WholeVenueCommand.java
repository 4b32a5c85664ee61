package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.Benchmark;
import io.gavel.benchmarks.all.VenuePairs;
import io.gavel.benchmarks.cluster.OrderLoad;
import io.gavel.benchmarks.light.LightMembers;
import io.gavel.benchmarks.light.Logons;
import io.gavel.ops.cli.Progress;
import io.gavel.trading.keys.NewKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Measures whether a venue with all its services carries a day's average, and recovers from a peak. */
@Command(name = "venue",
    description = "Measure whether a whole venue (three nodes, both gateways and the reporter) keeps up with a " +
        "day's average load, and recovers from a peak.")
public final class WholeVenueCommand extends Benchmark
{
    private static final int SDK_CONNECTIONS = 10;
    private static final int RATE_MAX = 1_000_000;
    private static final Duration CATCH_UP_BOUND = Duration.ofMinutes(10);
    // A compared run is ended after an hour, and also has to start and to catch up twice.
    private static final int COMPARED_SECONDS_MAX = 1_800;

    private List<String> launcher;

    @Option(names = "--rate", defaultValue = "43000", paramLabel = "COUNT",
        description = "Commands a second of all clients together (default: ${DEFAULT-VALUE}).")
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

    @Option(names = "--highest-rate", description = "Also find the highest rate at which each light member's p99 is " +
        "under " + RateSearch.P99_MS_LIMIT + " ms. The search begins at --rate.")
    private boolean findsHighestRate;

    @Option(names = "--trial", defaultValue = "60", paramLabel = "SECONDS",
        description = "For which --highest-rate tries each further rate (default: ${DEFAULT-VALUE}).")
    private int trialSeconds;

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

    // For VenuePairs, which has this build load the venue of another.
    @Option(names = "--launcher", hidden = true, paramLabel = "FILE", description = "Starts the venue.")
    private void launcher(final String file)
    {
        launcher = List.of(file);
    }

    @Override
    protected void check()
    {
        output.checkRange("--gateway-rate", gatewayRate, 10, 2_000);
        final int rateMin = rateMin();
        output.refuseIf(rate < rateMin, "--rate " + rate + ": expected at least " + rateMin +
            ", as REST and FIX each send " + gatewayRate + " of these commands; a lower --gateway-rate allows less");
        output.checkRange("--rate", rate, rateMin, RATE_MAX);
        output.checkRange("--streams", streams, 0, 900);
        output.checkRange("--warm-up", warmUpSeconds, 0, 600);
        output.checkRange("--seconds", seconds, 1, 3_600);
        output.checkRange("--flat-out", flatOutSeconds, 1, 600);
        output.checkRange("--trial", trialSeconds, 1, 120);
        output.refuseIf(!findsHighestRate && isGiven("--trial"), "--trial needs --highest-rate");
        output.checkRange("--groups", groups, 1, 12);
        directory = writable("--dir", directory);
        output.checkRange("--pairs", pairs, 1, 100);
        output.refuseIf(null == against && isGiven("--pairs"), "--pairs needs --against");
        if (null != against)
        {
            output.refuseIf(seconds + otherSeconds() > COMPARED_SECONDS_MAX, "--against: expected steps of at most " +
                COMPARED_SECONDS_MAX + " s in all, actual " + (seconds + otherSeconds()) + "; lower --seconds" +
                (findsHighestRate ? " or --trial" : ""));
            output.refuseIf(!Files.isRegularFile(against.resolve("gavel")),
                "--against " + against + ": expected a checkout or a release with the launcher gavel");
        }
    }

    @Override
    protected Report measure(final Progress progress) throws Exception
    {
        if (null != against)
        {
            return compare();
        }
        progress.onProgress("starting the venue", 0, 1);
        final Duration life = CATCH_UP_BOUND.multipliedBy(findsHighestRate ? 4 + RateSearch.TRIALS_MAX : 4)
            .plusSeconds(2L * (seconds + otherSeconds()));
        try (UpVenue venue = new UpVenue(launcher, directory, List.of("--groups=" + groups), life))
        {
            try
            {
                return measure(venue, progress);
            }
            catch (final IOException | RuntimeException e)
            {
                output.progress("The ends of the logs:" + venue.logs());
                throw e;
            }
        }
    }

    private Report measure(final UpVenue venue, final Progress progress) throws IOException, InterruptedException
    {
        try (GatewayClients clients = new GatewayClients(venue);
            LightMembers light = new LightMembers(addLightMembers(venue));
            OrderLoad sdk = new OrderLoad(venue.members(), venue.connectOperator(2), SDK_CONNECTIONS);
            Listeners listeners = new Listeners(venue.clientGateway(), sdk.symbols(), streams);
            VenueDay day = new VenueDay(venue, sdk, clients, light, listeners, progress))
        {
            final Rates rates = new Rates(rate, gatewayRate);
            day.warmUp(rates, warmUpSeconds);
            day.catchUp(CATCH_UP_BOUND);
            final VenueDay.Step held = day.hold("holding the rate", rates, seconds);
            final Optional<RateSearch> search = findsHighestRate ? Optional.of(search(day, held)) : Optional.empty();
            final VenueDay.Step flatOut = day.flatOut(gatewayRate, flatOutSeconds);
            final Map<String, Duration> caughtUp = day.catchUp(CATCH_UP_BOUND);
            day.check();

            final VenueReport report = new VenueReport(rate, seconds, groups);
            report.addLoad(held, flatOut, caughtUp);
            report.addLightMembers(held, rates.light(), light.whyNoPriority());
            search.ifPresent(found -> report.addSearch(found, trialSeconds));
            report.addProcesses(held, caughtUp);
            report.addChecks(streams, listeners, day.silences());
            return report.finish();
        }
    }

    private Report compare() throws IOException, InterruptedException
    {
        final List<String> load = new ArrayList<>(List.of("--rate=" + rate, "--gateway-rate=" + gatewayRate,
            "--streams=" + streams, "--warm-up=" + warmUpSeconds, "--seconds=" + seconds,
            "--flat-out=" + flatOutSeconds, "--groups=" + groups, "--dir=" + directory));
        if (findsHighestRate)
        {
            load.addAll(List.of("--highest-rate", "--trial=" + trialSeconds));
        }
        return new VenuePairs(Path.of(launcher.get(0)), against.resolve("gavel").toAbsolutePath(),
            Files.createTempDirectory(directory, "gavel-pairs-"), output).measure(load, pairs);
    }

    private static Logons addLightMembers(final UpVenue venue) throws IOException, InterruptedException
    {
        try (Traders traders = new Traders(venue, 3))
        {
            traders.list(LightMembers.SYMBOL);
            final Traders.Trader sdk = traders.add("light-sdk", LightMembers.SYMBOL);
            final NewKey key = traders.addKey(traders.add("light-rest", LightMembers.SYMBOL));
            return new Logons(
                new Logons.Sdk(venue.members().toString(), sdk.name(), sdk.password(), sdk.accountId()),
                new Logons.Rest(venue.clientGateway(), key.key().keyId(), key.secret()),
                traders.addFixSession(traders.add("light-fix", LightMembers.SYMBOL)));
        }
    }

    /** The held rate is the first trial. Each later step begins with no lag. */
    private RateSearch search(final VenueDay day, final VenueDay.Step held) throws IOException, InterruptedException
    {
        final RateSearch search = new RateSearch(rateMin(), RATE_MAX);
        search.add(rate, held);
        day.catchUp(CATCH_UP_BOUND);
        for (OptionalInt next = search.next(); next.isPresent(); next = search.next())
        {
            final int tried = next.getAsInt();
            search.add(tried, day.hold("trying " + tried + " a second", new Rates(tried, gatewayRate), trialSeconds));
            day.catchUp(CATCH_UP_BOUND);
        }
        return search;
    }

    private int rateMin()
    {
        return 2 * gatewayRate + 100;
    }

    /** The longest that the steps beside the held rate send. */
    private int otherSeconds()
    {
        return warmUpSeconds + flatOutSeconds + (findsHighestRate ? (RateSearch.TRIALS_MAX - 1) * trialSeconds : 0);
    }

    private boolean isGiven(final String option)
    {
        return output.spec().commandLine().getParseResult().hasMatchedOption(option);
    }
}
