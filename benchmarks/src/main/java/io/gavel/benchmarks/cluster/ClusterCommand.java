package io.gavel.benchmarks.cluster;

import io.gavel.benchmarks.Benchmark;
import io.gavel.benchmarks.Rounds;
import io.gavel.ops.cli.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Measures the exchange on three nodes beside an echo on the same cluster. */
@Command(name = "cluster",
    description = "Measure the latency and the highest throughput of three nodes. For comparison, the same nodes " +
        "also run a service that only sends each message back.")
public final class ClusterCommand extends Benchmark
{
    private static final List<Integer> RATES = List.of(1_000, 43_000, 215_000);
    private static final int RATE_MAX = 10_000_000;
    private static final int SECONDS_MAX = 3_600;
    private static final int ROUNDS_MAX = 1_000;
    private static final int CONNECTIONS_MAX = 64;

    @Option(names = {"--rate", "--rates"}, paramLabel = "COUNT", split = ",",
        description = "Messages a second of the open loop (default: 1000, 43000 and 215000, one after the other).")
    private List<Integer> rates;

    @Option(names = "--seconds", defaultValue = "3", paramLabel = "COUNT",
        description = "Seconds of a step that is measured (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--warm-up", defaultValue = "90", paramLabel = "SECONDS",
        description = "Seconds of closed loop at most before the first step; they end where the throughput has not " +
        "risen, and little was compiled, for ten seconds (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(names = "--rounds", defaultValue = "2", paramLabel = "COUNT",
        description = "Rounds of each side, in turns (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--connections", defaultValue = "4", paramLabel = "COUNT",
        description = "Connections of the exchange's client (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(names = "--driven", negatable = true, defaultValue = "true", fallbackValue = "true",
        description = "Whether the thread that sends drives the connections too, or each has a thread of its own " +
        "(default: ${DEFAULT-VALUE}).")
    private boolean isDriven;

    @Option(names = "--tls", description = "Also measure the SDK over TLS, through a client gateway.")
    private boolean isTls;

    @Option(names = "--batches", description = "Also measure an echo that batches as the exchange does.")
    private boolean withBatches;

    @Option(names = "--set", paramLabel = "KEY=VALUE",
        description = "A setting of every node, of all sides (may be given more than once).")
    private Map<String, String> nodeProperties = new TreeMap<>();

    @Option(names = "--recordings", paramLabel = "DIR",
        description = "Have every node leave a flight recording there, to see where the time goes.")
    private Path recordings;

    @Option(names = "--explain", description = "Show where the exchange's slowest answers waited, at 43000 a second " +
        "or at the middle --rate. Only the exchange pays for the recording.")
    private boolean isExplained;

    @Option(names = "--window", defaultValue = "4096", paramLabel = "COUNT",
        description = "Messages under way in the closed loop, over all connections (default: ${DEFAULT-VALUE}).")
    private int window;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Where the nodes write (default: the directory for temporary files).")
    private Path directory;

    @Override
    protected void check()
    {
        rates = null == rates ? RATES : rates.stream().distinct().sorted().toList();
        rates.forEach(rate -> output.checkRange("--rate", rate, 1, RATE_MAX));
        output.checkRange("--seconds", seconds, 1, SECONDS_MAX);
        output.checkRange("--warm-up", warmUp, 0, SECONDS_MAX);
        output.checkRange("--rounds", rounds, 1, ROUNDS_MAX);
        output.checkRange("--connections", connections, 1, CONNECTIONS_MAX);
        output.checkRange("--window", window, 1, connections * OrderLane.UNDER_WAY_MAX);
        if (isExplained)
        {
            output.checkRange("--rate times --seconds, with --explain",
                (long)rates.get(rates.size() / 2) * seconds, 1, AnswerTimes.COUNT_MAX);
        }
        directory = writable("--dir", directory);
        recordings = null == recordings ? null : writable("--recordings", recordings);
    }

    // One cluster at a time, as they would take the processors from each other.
    @Override
    protected Report measure(final Progress progress) throws Exception
    {
        final LoadShape shape = new LoadShape(rates, seconds, warmUp, rounds,
            connections, isDriven, window, nodeProperties, recordings, isExplained, directory,
            Files.getFileStore(directory).type());
        final List<Side> sides = Stream.of(Side.values()).filter(side -> isTls || side != Side.GAVEL_TLS)
            .filter(side -> withBatches || side != Side.ECHO_BATCHES).toList();
        final Map<Side, SideStats> figures = new EnumMap<>(Side.class);
        Rounds.inTurns(sides, Side::text, rounds, (side, step) -> new SideRound(side, shape, step, progress).measure())
            .forEach((side, all) -> figures.put(side, new SideStats(side, all)));
        return new ClusterResult(shape, figures).report();
    }
}
