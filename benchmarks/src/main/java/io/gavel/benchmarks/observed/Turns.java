package io.gavel.benchmarks.observed;

import java.util.DoubleSummaryStatistics;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * One figure of turns that alternate, the first and the last without observers. Each turn with them is compared with
 * the mean of its two neighbours, so that a machine that gets steadily faster or slower shows no difference.
 *
 * @param figures an odd number, at least five.
 */
record Turns(double... figures)
{
    DoubleSummaryStatistics side(final boolean isObserved)
    {
        return indexes(isObserved).mapToDouble(i -> figures[i]).summaryStatistics();
    }

    /** By how much the observers change the figure, on average. */
    double changePercent()
    {
        return changes().average().orElseThrow();
    }

    /** The standard error of that. Comparisons share their neighbours, which adds a third to the variance. */
    double errorPercent()
    {
        final double mean = changePercent();
        final int count = figures.length / 2;
        return Math.sqrt(changes().map(change -> Math.pow(change - mean, 2)).sum() / (count - 1) / count * 4 / 3);
    }

    String change()
    {
        return String.format(Locale.ROOT, "%+.1f %% +/- %.1f", changePercent(), errorPercent());
    }

    private DoubleStream changes()
    {
        final double base = side(false).getAverage();
        return indexes(true).mapToDouble(i -> 100 * (figures[i] - (figures[i - 1] + figures[i + 1]) / 2) / base);
    }

    private IntStream indexes(final boolean isObserved)
    {
        return IntStream.iterate(isObserved ? 1 : 0, i -> i < figures.length, i -> i + 2);
    }
}
