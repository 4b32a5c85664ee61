package io.gavel.chaos.drill;

import io.gavel.chaos.simulation.Coverage;
import io.gavel.chaos.simulation.CoverageEvent;
import io.gavel.chaos.simulation.SeedRange;
import io.gavel.chaos.simulation.ShardSimulation;
import io.gavel.chaos.simulation.Simulation;
import io.gavel.chaos.simulation.SimulationFailure;
import io.gavel.ops.cli.DurationConverter;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.GavelCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.function.LongPredicate;

/** Runs the simulation by hand: many seeds, or one with a trace. */
@Command(
    name = "simulation",
    description = "Simulate nodes and their clients in virtual time, with random faults that a seed makes repeatable.",
    footer = {
        "",
        "No venue is started: time is virtual, and one seed decides everything. A failure prints the seed, the first",
        "difference, and what happened last. With --trace one seed prints each thing that happens."
    })
public final class SimulationCommand extends GavelCommand
{
    private static final long ROUNDS = 100;
    private static final long ROUNDS_MAX = 100_000_000;
    private static final int THREADS_MAX = 256;
    private static final long PROGRESS_NS = 500_000_000L;

    @Option(names = "--rounds", paramLabel = "N",
        description = "Seeds, 1 to 100000000 (default: 100, or 1 where --seed is given).")
    private Long rounds;

    @Option(names = "--for", paramLabel = "DURATION", converter = DurationConverter.class,
        description = "Run seeds for this time, in place of a number of them.")
    private Duration duration;

    @Option(names = "--seed", paramLabel = "N",
        description = "The first seed, at least 0 (default: a new one, printed).")
    private Long seed;

    @Option(names = "--threads", paramLabel = "N",
        description = "Seeds side by side, 1 to 256 (default: as many as the machine has processors).")
    private Integer threads;

    @Option(names = "--shards", paramLabel = "N",
        description = "1 for the nodes of one cluster (default), or 3 for three shards and their couriers.")
    private int shards = 1;

    @Option(names = "--trace", description = "Print each thing that happens, on standard error; for one seed.")
    private boolean isTraced;

    @Option(names = "--report", paramLabel = "DIR",
        description = "Where report.json and report.html go (default: .gavel/drills/simulation-SEED).")
    private Path report;

    private long nextProgressNs;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        check();
        final long first = null == seed ? new SecureRandom().nextInt(Integer.MAX_VALUE) : seed;
        final long count = isTraced ? 1 : null != rounds ? rounds : null != seed ? 1 : ROUNDS;
        final String command = "./gavel drill simulation" + (1 == shards ? "" : " --shards " + shards) + " --seed " +
            first + (isTraced ? " --trace" :
            null == duration ? " --rounds " + count : " --for " + duration.toSeconds() + "s");
        output.progress("seed " + first + ", run it again by: " + command);
        final SimulationReport result = isTraced ? trace(first, command) : run(first, count, command);
        final Path page = DrillPage.write(report, "simulation-" + first, result.document(), result.html());
        output.print(result.document(), result.text() + "\nreport " + page);
        return result.isPassed() ? 0 : Errors.FAILED;
    }

    private void check()
    {
        output.checkRange("--rounds", null == rounds ? ROUNDS : rounds, 1, ROUNDS_MAX);
        output.checkValue("--shards", shards, 1 == shards || ShardSimulation.SHARDS == shards,
            "1 or " + ShardSimulation.SHARDS);
        output.checkValue("--seed", seed, null == seed || seed >= 0, "0 or more");
        output.checkRange("--threads", null == threads ? 1 : threads, 1, THREADS_MAX);
        if (isTraced && (null == seed || null != rounds || null != duration))
        {
            throw output.wrongArgument("--trace is for one seed: give --seed, and neither --rounds nor --for");
        }
        output.refuseIf(null != rounds && null != duration, "--rounds and --for: give one of them");
    }

    private SimulationReport trace(final long first, final String command)
    {
        final long startNs = System.nanoTime();
        try
        {
            final Coverage coverage =
                1 == shards ? Simulation.trace(first, System.err) : ShardSimulation.trace(first, System.err);
            return new SimulationReport(first, command, 1, System.nanoTime() - startNs, coverage, null);
        }
        catch (final SimulationFailure e)
        {
            return new SimulationReport(first, command, 0, System.nanoTime() - startNs, new Coverage(), e.getMessage());
        }
    }

    private SimulationReport run(final long first, final long count, final String command) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        final LongPredicate isWanted = (begun) ->
            null == duration ? begun < count : System.nanoTime() - startNs < duration.toNanos();
        try (ProgressLine line = new ProgressLine(output))
        {
            final SeedRange range = new SeedRange(first, isWanted, (done, coverage) -> progress(line, done,
                (null == duration ? " of " + count : "") + " seeds from " + first + " passed, " +
                coverage.of(1 == shards ? CoverageEvent.COMMAND_ANSWERED : CoverageEvent.SHARD_ANSWER) +
                " commands answered"), 1 == shards ? Simulation::run : ShardSimulation::run);
            String failure = null;
            try
            {
                range.run(null != threads ? threads : Runtime.getRuntime().availableProcessors());
            }
            catch (final SimulationFailure e)
            {
                failure = e.getMessage();
            }
            return new SimulationReport(
                first, command, range.done(), System.nanoTime() - startNs, range.coverage(), failure);
        }
    }

    private void progress(final ProgressLine line, final long done, final String rest)
    {
        if (System.nanoTime() - nextProgressNs > 0 || 0 == nextProgressNs)
        {
            nextProgressNs = System.nanoTime() + PROGRESS_NS;
            line.now("simulation: " + done + rest);
        }
    }
}
