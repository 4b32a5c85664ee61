package io.gavel.benchmarks.all;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.benchmarks.Benchmark.Report;
import io.gavel.ops.cli.Output;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs {@code bench venue} of two builds in turns, and compares their figures.
 *
 * @param directory gets each run's JSON and log.
 */
public record VenuePairs(Path launcher, Path otherLauncher, Path directory, Output output)
{
    /** Both builds get the same options, as their defaults may differ. A run that fails is named in the report. */
    public Report measure(final List<String> options, final int pairs) throws InterruptedException
    {
        // A release has no benchmarks, so this build's clients load its venue.
        final boolean isCheckout = Files.exists(otherLauncher.resolveSibling("pom.xml"));
        final Step step = Step.of("venue").with(options);
        final Step otherStep = isCheckout ? step : step.with(List.of("--launcher=" + otherLauncher));
        final Build own = new Build(true, launcher, directory, output);
        final Build other = new Build(false, isCheckout ? otherLauncher : launcher, directory, output);
        for (int pair = 1; pair <= pairs; pair++)
        {
            for (final Build build : 1 == pair % 2 ? List.of(other, own) : List.of(own, other))
            {
                output.progress(build.name() + ", pair " + pair + " of " + pairs);
                build.run(build == own ? step : otherStep, pair, false);
            }
        }

        final List<Build> builds = List.of(own, other);
        final FigureTable table = new FigureTable(List.of(Figure.VENUE), builds, pairs);
        final List<String> notes = builds.stream().flatMap(build -> build.notes().stream()).toList();
        final ObjectNode document = Output.object().put("pairs", pairs).put("directory", directory.toString());
        document.set("figures", table.json());
        document.set("notes", Output.JSON.valueToTree(notes));
        return new Report(document, "\n" + table.markdown() + "\n" + FigureTable.RATIO + " The runs are in " +
            directory, notes.isEmpty() ? null : String.join(" ", notes));
    }
}
