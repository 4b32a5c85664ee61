package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.load.StepStats;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RateSearchTest
{
    private static final VenueDay.Step QUICK = Steps.withFixMember(12);
    private static final VenueDay.Step SLOW = Steps.withFixMember(13);

    private final RateSearch search = new RateSearch(1_100, 1_000_000);

    @Test
    void shouldRiseAndThenHalveTheGapToATenth()
    {
        assertEquals(List.of(10_000, 15_000, 22_500, 18_750, 16_875, 17_812), tried(10_000, 17_000));
        assertEquals(OptionalInt.of(16_875), search.highestPassed());
    }

    @Test
    void shouldGoDownWhenTheFirstRateFails()
    {
        assertEquals(List.of(10_000, 5_000, 2_500, 3_750, 4_375, 4_062), tried(10_000, 4_000));
        assertEquals(OptionalInt.of(3_750), search.highestPassed());
    }

    @Test
    void shouldFindNoRateWhenTheLowestFails()
    {
        assertEquals(List.of(4_000, 2_000, 1_100), tried(4_000, 0));
        assertEquals(OptionalInt.empty(), search.highestPassed());
    }

    @Test
    void shouldStopAtTheHighestRateThatIsAllowed()
    {
        assertEquals(List.of(800_000, 1_000_000), tried(800_000, Integer.MAX_VALUE));
    }

    @Test
    void shouldStopAfterTenTrials()
    {
        assertEquals(10, tried(1_100, Integer.MAX_VALUE).size());
        assertEquals(OptionalInt.empty(), search.lowestFailed());
    }

    @Test
    void shouldFailARateThatIsNotCarriedAlthoughTheMembersAreQuick()
    {
        final Map<String, StepStats> lossy =
            Map.of("FIX", new StepStats(2, 1, 1, 1_000_000_000, Steps.stats(1).latencyNs()));
        final Map<String, Lags.Lag> growing = Map.of("reporter", new Lags.Lag(0, 5_000, 5_000));

        assertTrue(passes(QUICK));
        assertFalse(passes(new VenueDay.Step(lossy, QUICK.light(), Map.of(), Map.of())));
        assertFalse(passes(new VenueDay.Step(QUICK.load(), lossy, Map.of(), Map.of())));
        assertFalse(passes(new VenueDay.Step(QUICK.load(), QUICK.light(), growing, Map.of())));
    }

    private static boolean passes(final VenueDay.Step step)
    {
        return new RateSearch.Trial(1, step).passed();
    }

    private List<Integer> tried(final int first, final int capacity)
    {
        for (OptionalInt rate = OptionalInt.of(first); rate.isPresent(); rate = search.next())
        {
            search.add(rate.getAsInt(), rate.getAsInt() <= capacity ? QUICK : SLOW);
        }
        return search.trials().stream().map(RateSearch.Trial::rate).toList();
    }
}
