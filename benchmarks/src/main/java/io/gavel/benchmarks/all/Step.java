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
    /** With sizes at which one run of all takes about fifty minutes on two slow cores. */
    static final List<Step> USUAL = List.of(
        of("venue", "--seconds=120", "--flat-out=20"),
        new Step("cluster", List.of("cluster", "--rates=1000,10000,43000,100000,215000", "--rounds=1"),
            List.of("--batches", "--tls")),
        of("durability", "--rounds=1"), of("ipc"), of("idle", "--rounds=1"),
        of("failover", "--rounds=5"), of("recovery", "--orders=10000,1000000"), of("gateway-restart", "--rounds=3"),
        of("rest"), of("fix", "--rounds=2"), of("fanout"), of("itch", "--rounds=5"), of("feeds"),
        of("alerts", "--alerts=1000000"),
        of("reports", "--orders=1e6", "--executions=1e6", "--kafka-orders=1e6"),
        of("broker", "--customers=100000", "--warm-up=30"), of("maker"),
        of("engine", "--rounds=3", "--commands=250000"));

    // More points for the plot, between the rates of cluster.
    private static final Step CURVE =
        new Step("curve", List.of("cluster", "--rates=20000,70000,150000", "--rounds=1"), List.of());

    static final List<Step> ALL = Stream.concat(USUAL.stream(), Stream.of(CURVE)).toList();

    static Step of(final String... arguments)
    {
        return new Step(arguments[0], List.of(arguments), List.of());
    }

    /** With more arguments, which take the place of this step's own for the same option. */
    Step with(final List<String> more)
    {
        return new Step(benchmark, Stream.concat(without(arguments, more), more.stream()).toList(),
            without(optional, more).toList());
    }

    // By the beginning, as --rate is another name of --rates.
    private static Stream<String> without(final List<String> own, final List<String> given)
    {
        return own.stream().filter(argument -> given.stream()
            .noneMatch(word -> word.startsWith("--") && argument.startsWith(word.replaceFirst("=.*", ""))));
    }

    List<String> allArguments()
    {
        return Stream.concat(arguments.stream(), optional.stream()).toList();
    }
}
