package io.gavel.benchmarks.ipc;

import io.gavel.benchmarks.Benchmark;
import io.gavel.benchmarks.Rounds;
import io.gavel.benchmarks.TraderLoad;
import io.gavel.benchmarks.TraderVenue;
import io.gavel.benchmarks.Venues;
import io.gavel.client.GavelClient;
import io.gavel.client.IdleMode;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.cli.Table;
import io.gavel.ops.remote.Patience;
import io.gavel.venue.DriverDirectory;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Measures the round trip of one order at a time to one node, over shared memory and over UDP. */
@Command(name = "ipc",
    description = "Measure how long one node takes to answer an order, over shared memory and over UDP.")
public final class IpcCommand extends Benchmark
{
    private static final String IPC = "ipc";
    private static final String UDP = "udp";
    // The node's four threads, the client's, and one for the collectors and compilers.
    private static final int CORES_TO_SPIN = 6;
    private static final Duration MOVE_BOUND = Duration.ofSeconds(30);

    @Option(names = "--seconds", defaultValue = "3", paramLabel = "COUNT",
        description = "Seconds of a round (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--rounds", defaultValue = "3", paramLabel = "COUNT",
        description = "Rounds of each side, in turns (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--warm-up", defaultValue = "8", paramLabel = "SECONDS",
        description = "Trading on each side before the first round (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    private final boolean spins = Runtime.getRuntime().availableProcessors() >= CORES_TO_SPIN;
    private final boolean sharesTwoCores = !spins && TwoCores.isPossible();

    @Override
    protected void check()
    {
        output.checkRange("--seconds", seconds, 1, 600);
        output.checkRange("--rounds", rounds, 1, 100);
        output.checkRange("--warm-up", warmUp, 0, 120);
    }

    @Override
    protected Report measure(final Progress progress) throws Exception
    {
        progress.onProgress("starting a node", 0, 0);
        try (DriverDirectory memory = DriverDirectory.create();
            TraderVenue venue = new TraderVenue(Venues.inPageCache().nodes(1).withGateway(false)
                .nodeProperty(NodeSetting.IPC.key(), "true")
                .nodeProperty(NodeSetting.AERON_DIR.key(), memory.path())
                .nodeProperty(NodeSetting.IDLE.key(), spins ? "spin" : "yield")
                .nodeProperty(NodeSetting.CPU_PIN.key(), spins ? "auto" : "none"), IPC))
        {
            final Path directory = Path.of(memory.path());
            if (warmUp > 0)
            {
                round(venue, null, warmUp, "udp, warm-up", progress);
                round(venue, directory, warmUp, "ipc, warm-up", progress);
            }
            final TwoCores pinning = sharesTwoCores ? new TwoCores(venue.processes().nodePid(0)) : null;
            try (pinning)
            {
                return report(Rounds.inTurns(List.of(UDP, IPC), side -> side, rounds,
                    (side, step) -> round(venue, IPC.equals(side) ? directory : null, seconds, step, progress)));
            }
        }
    }

    // The directory is null for UDP.
    private Histogram round(
        final TraderVenue venue, final Path directory, final int time, final String step, final Progress progress)
        throws InterruptedException
    {
        final boolean isIpc = directory != null;
        final GavelClient.Context context = new GavelClient.Context().idleMode(spins ? IdleMode.SPIN : IdleMode.YIELD);
        try (TraderLoad trader = new TraderLoad(venue, isIpc ? context.ipcDirectories(directory) : context, 1))
        {
            final GavelClient client = trader.client();
            new Patience(MOVE_BOUND, 1).await(() -> client.isOverIpc() == isIpc,
                () -> new CommandFailure(step + ": the client did not move to the shared memory in " + directory));
            final Histogram latencyNs = trader.closed(time, step, progress).latencyNs();
            if (client.isOverIpc() != isIpc)
            {
                throw new CommandFailure(step + ": the client fell back to UDP");
            }
            venue.check(client);
            return latencyNs;
        }
    }

    private Report report(final Map<String, Rounds<Histogram>> figures)
    {
        final ObjectNode document = Output.object().put("seconds", seconds).put("pinned", spins || sharesTwoCores);
        final Table table = new Table("WAY", ">P50", ">P99", ">MAX", ">ANSWERS");
        figures.forEach((side, all) ->
        {
            final Histogram latencyNs = all.latencyNs(round -> round);
            table.row(side, text(medianNs(all)), text(latencyNs.getValueAtPercentile(99)),
                text(latencyNs.getMaxValue()), latencyNs.getTotalCount());
            document.putObject(side).put("medianNs", Math.round(medianNs(all)))
                .put("p99Ns", latencyNs.getValueAtPercentile(99)).put("answers", latencyNs.getTotalCount())
                .set("rounds", all.json(round -> Output.object().put("medianNs", round.getValueAtPercentile(50))));
        });
        final double ipcNs = medianNs(figures.get(IPC));
        final double udpNs = medianNs(figures.get(UDP));
        document.put("medianToUdp", Math.round(ipcNs / udpNs * 1e4) / 1e4).put("answersRight", true);
        return new Report(document, String.format(Locale.ROOT, "one node, one order under way, %s\n\n%s\n\n" +
            "ipc: median %s, %.2f of UDP's %s",
            spins ? "threads spin, matching and consensus are pinned" :
            "threads yield, and are " + (sharesTwoCores ? "pinned to two cores" : "not pinned"),
            table, text(ipcNs), ipcNs / udpNs, text(udpNs)), null);
    }

    private static double medianNs(final Rounds<Histogram> rounds)
    {
        return rounds.median(round -> round.getValueAtPercentile(50));
    }

    private static String text(final double nanos)
    {
        return String.format(Locale.ROOT, "%.1f us", nanos / 1e3);
    }
}
