package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.load.StepStats;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Chooses the rates to try, to find the highest at which the light members are answered quickly. It goes up or down
 * until one rate has passed and one has failed, and then halves the gap between them. Rates are commands a second.
 */
final class RateSearch
{
    static final int P99_MS_LIMIT = 25;
    static final int TRIALS_MAX = 10;

    // Less than doubling, because a venue takes long to recover from a great overload.
    private static final double RISE = 1.5;
    // The search ends when the gap is at most this share of the rate that passed.
    private static final double PRECISION = 0.1;

    private final List<Trial> trials = new ArrayList<>();
    private final int rateMin;
    private final int rateMax;

    record Trial(int rate, VenueDay.Step step)
    {
        boolean passed()
        {
            return step.isCarried() && step.light().values().stream().allMatch(Trial::isQuick);
        }

        private static boolean isQuick(final StepStats member)
        {
            return 0 == member.lost() && member.microsAt(99) < P99_MS_LIMIT * 1_000;
        }
    }

    RateSearch(final int rateMin, final int rateMax)
    {
        this.rateMin = rateMin;
        this.rateMax = rateMax;
    }

    void add(final int rate, final VenueDay.Step step)
    {
        trials.add(new Trial(rate, step));
    }

    /** The rate to try next, after one trial at least; empty when the search is over. */
    OptionalInt next()
    {
        final int rate = candidate();
        final boolean wasTried = trials.stream().anyMatch(trial -> trial.rate == rate);
        return wasTried || trials.size() >= TRIALS_MAX ? OptionalInt.empty() : OptionalInt.of(rate);
    }

    // A rate that was tried already ends the search.
    private int candidate()
    {
        if (lowestFailed().isEmpty())
        {
            return (int)Math.min(rateMax, highestPassed().orElseThrow() * RISE);
        }
        final int failed = lowestFailed().getAsInt();
        if (highestPassed().isEmpty())
        {
            return Math.max(rateMin, failed / 2);
        }
        final int passed = highestPassed().getAsInt();
        return failed - passed <= passed * PRECISION ? passed : (passed + failed) / 2;
    }

    OptionalInt highestPassed()
    {
        return trials.stream().filter(Trial::passed).mapToInt(Trial::rate).max();
    }

    OptionalInt lowestFailed()
    {
        return trials.stream().filter(trial -> !trial.passed()).mapToInt(Trial::rate).min();
    }

    /** In the order in which they ran. */
    List<Trial> trials()
    {
        return trials;
    }
}
