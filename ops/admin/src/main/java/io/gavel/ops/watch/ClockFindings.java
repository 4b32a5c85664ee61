package io.gavel.ops.watch;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** What is wrong with the clocks of a venue's nodes. */
final class ClockFindings
{
    // More than the nodes' answers to one look can lie apart.
    private static final long DIFFERENCE_MS_MAX = 5_000;
    // An operator's own machine is often kept less exact than a server.
    private static final long OWN_DIFFERENCE_MS_MAX = 60_000;
    private static final String MEND = "Check the machines' clocks. Then see docs/operating/runbooks.md#clocks.";

    private ClockFindings()
    {
    }

    static Stream<Verdict> of(final Sample sample)
    {
        final List<Sample.Node> nodes = sample.nodes().stream()
            .filter(node -> node.isReachable() && machineTimeMs(node) > 0).toList();
        return Stream.of(machines(nodes), nodes.stream().flatMap(ClockFindings::venueTime), allAlike(nodes))
            .flatMap(Function.identity());
    }

    // Nodes whose clocks are wrong alike find nothing wrong with each other.
    private static Stream<Verdict> allAlike(final List<Sample.Node> nodes)
    {
        return nodes.stream().map(node -> machineTimeMs(node) - System.currentTimeMillis())
            .min(Comparator.comparingLong(Math::abs))
            .filter(aheadMs -> Math.abs(aheadMs) > OWN_DIFFERENCE_MS_MAX).stream()
            .map(aheadMs -> warning("The nodes' clocks differ from this machine's.",
                "The nearest of them is " + text(aheadMs) + " this machine's clock"));
    }

    private static Stream<Verdict> machines(final List<Sample.Node> nodes)
    {
        if (nodes.isEmpty())
        {
            return Stream.empty();
        }
        final Sample.Node earliest = Collections.min(nodes, Comparator.comparingLong(ClockFindings::machineTimeMs));
        return nodes.stream().filter(node -> machineTimeMs(node) - machineTimeMs(earliest) > DIFFERENCE_MS_MAX)
            .map(node -> warning("The clocks of the nodes' machines differ.", "The clock of node " + node.nodeId() +
                " is " + text(machineTimeMs(node) - machineTimeMs(earliest)) + " that of node " + earliest.nodeId()));
    }

    private static Stream<Verdict> venueTime(final Sample.Node node)
    {
        final long aheadMs = node.status().document().path("clockAheadMs").asLong();
        return Math.abs(aheadMs) <= DIFFERENCE_MS_MAX ? Stream.empty() : Stream.of(warning(
            "The venue's clock is " + (aheadMs > 0 ? "ahead" : "behind") + ", and trading hours go by it.",
            "On node " + node.nodeId() + " the venue's clock is " + text(aheadMs) + " the machine's clock"));
    }

    private static long machineTimeMs(final Sample.Node node)
    {
        return node.status().document().path("machineTimeMs").asLong();
    }

    private static String text(final long aheadMs)
    {
        final Duration span = Duration.ofMillis(aheadMs).abs();
        return (span.toHours() > 0 ? span.toHours() + " h " + span.toMinutesPart() + " min" : span.toSeconds() + " s") +
            (aheadMs > 0 ? " ahead of" : " behind");
    }

    private static Verdict warning(final String sentence, final String reason)
    {
        return new Verdict(Verdict.Level.WARNING, sentence, List.of(reason + "."), MEND);
    }
}
