package io.gavel.benchmarks.durability;

import io.gavel.benchmarks.Benchmark;
import io.gavel.benchmarks.Rounds;
import io.gavel.benchmarks.TraderLoad;
import io.gavel.benchmarks.TraderVenue;
import io.gavel.benchmarks.Venues;
import io.gavel.benchmarks.load.Disconnects;
import io.gavel.client.GavelClient;
import io.gavel.cluster.config.Durability;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.cli.Table;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Measures what it costs to force everything to the disk before it is answered. */
@Command(name = "durability",
    description = "Measure throughput and latency with and without waiting for the disk before each answer " +
        "(gavel.durability set to sync and to page-cache).")
public final class DurabilityCommand extends Benchmark
{
    private static final int SECONDS_MAX = 3_600;
    private static final int ROUNDS_MAX = 1_000;
    private static final int WINDOW_MAX = 1_024;

    @Option(names = "--seconds", defaultValue = "5", paramLabel = "COUNT",
        description = "Seconds of a round that are measured (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--warm-up", defaultValue = "3", paramLabel = "SECONDS",
        description = "Seconds of a round before them (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(names = "--rounds", defaultValue = "3", paramLabel = "COUNT",
        description = "Rounds of each setting, in turns (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--window", defaultValue = "64", paramLabel = "COUNT",
        description = "Orders under way at a time (default: ${DEFAULT-VALUE}).")
    private int window;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "On the disk that is measured (default: the directory for temporary files).")
    private Path directory;

    /**
     * What was measured in a round whose answers were right.
     *
     * @param elections   that began in the venue meanwhile, warm-up included.
     * @param disconnects of the client meanwhile, warm-up included.
     */
    private record RoundStats(TraderLoad.Run run, long elections, long disconnects)
    {
        double ordersPerSecond()
        {
            return run.ordersPerSecond();
        }

        ObjectNode json()
        {
            final ObjectNode document = Output.object().put("orders", run.orders())
                .put("ordersPerSecond", Math.round(ordersPerSecond()));
            document.set("latencyMs", Rounds.latencyJson(run.latencyNs()));
            return document.put("elections", elections).put("disconnects", disconnects);
        }
    }

    @Override
    protected void check()
    {
        output.checkRange("--seconds", seconds, 1, SECONDS_MAX);
        output.checkRange("--warm-up", warmUp, 0, SECONDS_MAX);
        output.checkRange("--rounds", rounds, 1, ROUNDS_MAX);
        output.checkRange("--window", window, 1, WINDOW_MAX);
        directory = writable("--dir", directory);
    }

    @Override
    protected Report measure(final Progress progress) throws Exception
    {
        final Map<Durability, Rounds<RoundStats>> figures = Rounds.inTurns(List.of(Durability.values()),
            Durability::text, rounds, (setting, step) -> measure(setting, step, progress));
        final String fileSystem = Files.getFileStore(directory).type();
        final ObjectNode document = Output.object();
        document.set("load", Output.object().put("window", window).put("seconds", seconds).put("warmUpSeconds", warmUp)
            .put("rounds", rounds).put("directory", directory.toString()).put("fileSystem", fileSystem));
        final Table table = new Table("DURABILITY", ">ORDERS/S", ">LEAST", ">MOST", ">P50", ">P99", ">MAX", ">ANSWERS",
            ">ELECTIONS", ">DISCONNECTS");
        figures.forEach((setting, stats) ->
        {
            final Histogram latencyNs = latencyNs(stats);
            final long median = Math.round(stats.median(RoundStats::ordersPerSecond));
            final long min = Math.round(stats.min(RoundStats::ordersPerSecond));
            final long max = Math.round(stats.max(RoundStats::ordersPerSecond));
            final long elections = stats.sum(RoundStats::elections);
            final long disconnects = stats.sum(RoundStats::disconnects);
            table.row(setting.text(), median, min, max, Rounds.text(latencyNs.getValueAtPercentile(50)),
                Rounds.text(latencyNs.getValueAtPercentile(99)), Rounds.text(latencyNs.getMaxValue()),
                latencyNs.getTotalCount(), elections, disconnects);
            final ObjectNode row = document.putObject(setting.text());
            row.putObject("ordersPerSecond").put("median", median).put("min", min).put("max", max);
            row.set("latencyMs", Rounds.latencyJson(latencyNs));
            row.put("answers", latencyNs.getTotalCount()).put("elections", elections).put("disconnects", disconnects)
                .set("rounds", stats.json(RoundStats::json));
        });
        final Rounds<RoundStats> pageCache = figures.get(Durability.PAGE_CACHE);
        final Rounds<RoundStats> sync = figures.get(Durability.SYNC);
        final double ratio = sync.median(RoundStats::ordersPerSecond) / pageCache.median(RoundStats::ordersPerSecond);
        document.put("syncToPageCache", Math.round(ratio * 1e4) / 1e4).put("answersRight", true)
            .put("statesEqual", true);
        final boolean isInMemory = "tmpfs".equals(fileSystem) || "ramfs".equals(fileSystem);
        return new Report(document, "three nodes that write in " + directory + " (" + fileSystem + "), " + window +
            " orders under way, " + rounds + " rounds of " + seconds + " s after " + warmUp + " s of warm-up\n\n" +
            table + "\n\nEvery order was placed and cancelled, accounts and state hashes were as they have to be." +
            (isInMemory ? "\nThese files are in memory: there is no disk to force anything to, so the ratio says " +
            "nothing. Give a directory on a disk (--dir)." : "") + "\n" + String.format(Locale.ROOT,
            "durability: sync %.2f of page-cache; page-cache p99 %s, sync p99 %s", ratio,
            Rounds.text(latencyNs(pageCache).getValueAtPercentile(99)),
            Rounds.text(latencyNs(sync).getValueAtPercentile(99))), null);
    }

    private static Histogram latencyNs(final Rounds<RoundStats> stats)
    {
        return stats.latencyNs(round -> round.run().latencyNs());
    }

    private RoundStats measure(final Durability setting, final String step, final Progress progress)
        throws Exception
    {
        progress.onProgress(step + ": starting three nodes", 0, 0);
        final Disconnects disconnects = new Disconnects();
        try (TraderVenue venue = new TraderVenue(Venues.inPageCache().withGateway(false).directoryIn(directory)
            .nodeProperty(NodeSetting.DURABILITY.key(), setting.text()), step);
            TraderLoad trader =
                new TraderLoad(venue, new GavelClient.Context().connectionListener(disconnects), window))
        {
            final long term = venue.newestTerm();
            if (warmUp > 0)
            {
                trader.closed(warmUp, step + ", warm-up", progress);
            }
            final TraderLoad.Run run = trader.closed(seconds, step, progress);
            final long lost = disconnects.count();
            venue.check(trader.client());
            venue.forEachStatus(status ->
            {
                if (!setting.text().equals(status.path("durability").asString()))
                {
                    throw new CommandFailure(step + ": expected a node to run with " + setting.text() +
                        ", actual " + status);
                }
            });
            return new RoundStats(run, venue.newestTerm() - term, lost);
        }
    }
}
