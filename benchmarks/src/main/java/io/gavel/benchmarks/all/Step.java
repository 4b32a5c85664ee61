package io.gavel.benchmarks.all;

import java.util.List;
import java.util.stream.Stream;

/**
 * One call of {@code ./gavel bench}.
 *
 * @param benchmark as {@code --only} names it; it may have several steps.
 * @param name      of its files.
 * @param arguments behind {@code bench}.
 * @param optional  arguments that only add rows, and that an older build may go without.
 */
record Step(String benchmark, String name, List<String> arguments, List<String> optional)
{
    static final List<Step> ALL = List.of(of("engine"), of("cluster", "--batches"), curve(10_000), curve(100_000),
        curve(150_000), of("rest"), of("fix"), of("fanout"), of("recovery"), of("ipc"), of("idle"));

    private static Step of(final String benchmark, final String... optional)
    {
        return new Step(benchmark, benchmark, List.of(benchmark), List.of(optional));
    }

    // A point of the plot, between the rates of cluster.
    private static Step curve(final int rate)
    {
        return new Step("curve", "curve-" + rate,
            List.of("cluster", "--rate", Integer.toString(rate), "--rounds", "1"), List.of());
    }

    Step with(final List<String> more)
    {
        return new Step(benchmark, name, Stream.concat(arguments.stream(), more.stream()).toList(), optional);
    }

    List<String> allArguments()
    {
        return with(optional).arguments;
    }
}
