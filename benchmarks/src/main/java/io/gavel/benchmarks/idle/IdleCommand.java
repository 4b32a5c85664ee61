package io.gavel.benchmarks.idle;

import io.gavel.benchmarks.Benchmark;
import io.gavel.benchmarks.ProcessorUse;
import io.gavel.benchmarks.Rounds;
import io.gavel.benchmarks.TraderLoad;
import io.gavel.benchmarks.TraderVenue;
import io.gavel.benchmarks.Venues;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.cli.Table;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Measures three nodes and a market data gateway that have next to nothing to do. */
@Command(name = "idle",
    description = "Measure how much processor time a venue uses while nobody trades, and how soon it answers the " +
        "next order.")
public final class IdleCommand extends Benchmark
{
    @Option(names = "--seconds", defaultValue = "60", paramLabel = "COUNT",
        description = "Seconds of a round (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--rounds", defaultValue = "3", paramLabel = "COUNT",
        description = "Quiet rounds, after one with an order and its cancel every second (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--warm-up", defaultValue = "20", paramLabel = "SECONDS",
        description = "Trading before the first round (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A setting of every node.")
    private Map<String, String> nodeProperties = new TreeMap<>();

    private record Round(boolean isQuiet, double cores, long wakeUpsPerSecond, double answerNs)
    {
    }

    @Override
    protected void check()
    {
        output.checkRange("--seconds", seconds, 1, 3_600);
        output.checkRange("--rounds", rounds, 1, 100);
        output.checkRange("--warm-up", warmUp, 1, 120);
    }

    @Override
    protected Report measure(final Progress progress) throws Exception
    {
        final VenueContext context = Venues.inPageCache();
        nodeProperties.forEach(context::nodeProperty);
        try (TraderVenue venue = new TraderVenue(context, "idle");
            TraderLoad trader = new TraderLoad(venue, new GavelClient.Context(), 1))
        {
            trader.closed(warmUp, "warming up", progress);
            final List<Round> all = new ArrayList<>();
            for (int i = 0; i <= rounds; i++)
            {
                progress.onProgress("round " + (i + 1) + " of " + (rounds + 1), i, rounds + 1);
                all.add(round(venue.processes(), i > 0, () -> trader.count(1, "an order", progress).firstNs()));
            }
            venue.check(trader.client());
            return report(all);
        }
    }

    private Round round(final LocalVenue venue, final boolean isQuiet, final Callable<Long> order) throws Exception
    {
        final List<Long> pids = List.of(venue.nodePid(0), venue.nodePid(1), venue.nodePid(2), venue.gatewayPid());
        final ProcessorUse before = ProcessorUse.of(pids);
        final long beforeNs = processorNs(pids);
        final long startNs = System.nanoTime();
        final double[] answersNs = new double[isQuiet ? 1 : seconds];
        for (int i = 0; i < answersNs.length; i++)
        {
            TimeUnit.SECONDS.sleep(seconds / answersNs.length);
            answersNs[i] = order.call();
        }
        final double elapsedNs = System.nanoTime() - startNs;
        return new Round(isQuiet, (processorNs(pids) - beforeNs) / elapsedNs,
            Math.round(ProcessorUse.of(pids).since(before).turns() * 1e9 / elapsedNs), Rounds.median(answersNs));
    }

    private static long processorNs(final List<Long> pids)
    {
        return pids.stream().mapToLong(ProcessorUse::totalNs).sum();
    }

    private Report report(final List<Round> all)
    {
        final Table table = new Table("ROUND", ">CORES", ">WAKE-UPS/S", ">ANSWER");
        all.forEach(round -> table.row(round.isQuiet ? "quiet, then an order" : "an order a second, median",
            String.format(Locale.ROOT, "%.3f", round.cores), round.wakeUpsPerSecond, Rounds.text(round.answerNs)));
        final Rounds<Round> quiet = new Rounds<>(all.subList(1, all.size()));
        return new Report(Output.object().put("seconds", seconds).set("rounds", Output.JSON.valueToTree(all)),
            String.format(Locale.ROOT, "three nodes and a gateway\n\n%s\n\nidle: %.3f of a core, %.3f with an order " +
                "a second; first order after %d s: median %s, max %s", table, quiet.max(Round::cores), all.get(0).cores,
                seconds, Rounds.text(quiet.median(Round::answerNs)), Rounds.text(quiet.max(Round::answerNs))), null);
    }
}
