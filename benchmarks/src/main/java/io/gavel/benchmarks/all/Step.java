package io.gavel.benchmarks.all;

import java.util.List;
import java.util.stream.Stream;

/**
 * One call of {@code ./gavel bench}.
 *
 * @param benchmark as {@code --only} names it, and its files.
 * @param arguments behind {@code bench}.
 * @param optional  arguments that only add rows, and that an older build may go without.
 */
record Step(String benchmark, List<String> arguments, List<String> optional)
{
    // Points of the plot, between the rates of cluster.
    private static final Step CURVE =
        new Step("curve", List.of("cluster", "--rates", "10000,100000,150000", "--rounds", "1"), List.of());

    static final List<Step> ALL = List.of(of("engine"), of("cluster", "--batches"), CURVE, of("rest"), of("fix"),
        of("fanout"), of("recovery"), of("ipc"), of("maker"), of("idle"));

    private static Step of(final String benchmark, final String... optional)
    {
        return new Step(benchmark, List.of(benchmark), List.of(optional));
    }

    Step with(final List<String> more)
    {
        return new Step(benchmark, Stream.concat(arguments.stream(), more.stream()).toList(), optional);
    }

    List<String> allArguments()
    {
        return with(optional).arguments;
    }
}
