package io.gavel.benchmarks.engine;

import io.gavel.benchmarks.Benchmark;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

import static io.gavel.benchmarks.engine.EngineRounds.counter;

/** Measures the engine alone beside exchange-core and parity-match. */
@Command(name = "engine",
    description = "Measure the matching engine alone, and compare it with the open-source engines exchange-core and " +
        "parity-match on the same orders.")
public final class EngineCommand extends Benchmark
{
    static final int COMMANDS_MIN = 1_000;
    static final int COMMANDS_MAX = 10_000_000;
    static final int ROUNDS_MAX = 1_000;

    private final List<SideKind> sides;
    private final List<SideKind> wholePaths;

    @Option(names = "--flow", paramLabel = "FILE",
        description = "Order flow to run instead of the random ones, in the format of gavel match.")
    private Path file;

    @Option(names = "--only", paramLabel = "NAME", split = ",",
        description = "Random flows to run: normal, volatile, crash, deep, moves, 100-symbols, 5000-symbols " +
            "(default: all).")
    private List<String> only;

    @Option(names = "--rounds", defaultValue = "5", paramLabel = "COUNT",
        description = "Rounds of each side, in turns, after two of warm-up (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--commands", defaultValue = "500000", paramLabel = "COUNT",
        description = "Commands of a round of a random flow, after those that fill the books " +
            "(default: ${DEFAULT-VALUE}).")
    private int commands;

    @Option(names = "--seed", defaultValue = "1", paramLabel = "NUMBER",
        description = "Of the random flows (default: ${DEFAULT-VALUE}).")
    private long seed;

    /** For picocli. */
    public EngineCommand()
    {
        this(SideKind.all(), SideKind.wholePaths());
    }

    EngineCommand(final List<SideKind> sides, final List<SideKind> wholePaths)
    {
        this.sides = sides;
        this.wholePaths = wholePaths;
    }

    @Override
    protected void check()
    {
        output.checkRange("--rounds", rounds, 1, ROUNDS_MAX);
        output.checkRange("--commands", commands, COMMANDS_MIN, COMMANDS_MAX);
        output.refuseIf(null != file && null != only, "--only names random flows, and --flow a file: give one of them");
    }

    @Override
    protected Report measure(final Progress progress)
    {
        final OrderFlow read = null == file ? null : FlowReader.read(file, output::progress);
        final List<FlowStats> flows = eachFlow(read, progress, flow -> new EngineRounds(sides, flow, rounds,
            counter(progress, "flow " + flow.name(), EngineRounds.runs(sides.size(), rounds, flow))).measure());
        // Afterwards: they take other branches of the same code, which would change how it is compiled for the rest.
        final List<FlowStats> whole = wholePaths.isEmpty() ? List.of() : eachFlow(read, progress, flow ->
            new EngineRounds(wholePaths, flow, rounds, counter(progress, "whole paths, flow " + flow.name(),
                EngineRounds.rateRuns(wholePaths.size(), rounds))).measureRates());
        final Histogram alone = OpenLoop.alone(flows.get(0).flow().commands());
        return new EngineResult(settings(), flows, new WholePathResult(whole), alone).report();
    }

    /**
     * What an option chooses by names.
     *
     * @param only names, null where all are wanted.
     */
    static <T> List<T> chosen(
        final Output output, final List<String> only, final List<T> all, final Function<T, String> name)
    {
        if (null == only)
        {
            return all;
        }
        final List<String> names = all.stream().map(name).collect(Collectors.toList());
        only.stream().filter(wanted -> !names.contains(wanted)).findFirst().ifPresent(wanted ->
        {
            throw output.wrongArgument("--only " + wanted + ": expected one of " + String.join(", ", names));
        });
        return all.stream().filter(one -> only.contains(name.apply(one))).collect(Collectors.toList());
    }

    // The flow that was read, or else each random one: drawn anew, so that only one takes memory at a time.
    private List<FlowStats> eachFlow(
        final OrderFlow read, final Progress progress, final Function<OrderFlow, List<SideStats>> measurement)
    {
        if (null != read)
        {
            return List.of(new FlowStats(MarketShape.Kind.FILE, read.outline(), measurement.apply(read)));
        }
        final List<FlowStats> flows = new ArrayList<>();
        for (final MarketShape shape : chosen(output, only, MarketShape.ALL, MarketShape::name))
        {
            progress.onProgress("drawing flow " + shape.name(), 0, 0);
            final OrderFlow flow = MarketFlow.draw(seed, shape, commands);
            flows.add(new FlowStats(shape.kind(), flow.outline(), measurement.apply(flow)));
        }
        return flows;
    }

    private String settings()
    {
        return String.format(Locale.ROOT, "%d rounds%s, heap %d MiB, all sides in one JVM", rounds,
            null == file ? ", seed " + seed : ", flow " + file, Runtime.getRuntime().maxMemory() >> 20);
    }
}
