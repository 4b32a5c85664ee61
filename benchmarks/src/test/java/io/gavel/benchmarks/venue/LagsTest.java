package io.gavel.benchmarks.venue;

import java.util.Map;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LagsTest
{
    @Test
    void shouldTellAPartThatFallsBehindFromOneThatIsAlwaysLate()
    {
        final Lags lags = new Lags();
        for (long second = 0; second < 100; second++)
        {
            lags.onVenue(1_000 * second, 10_000 * second);
            lags.onPart("level", 10_000 * second);
            lags.onPart("late", Math.max(0, 10_000 * second - 25_000));
            lags.onPart("slow", 9_000 * second);
        }

        final Map<String, Lags.Lag> found = lags.ofStep();

        assertEquals(new Lags.Lag(0, 0, 0), found.get("level"));
        assertEquals(new Lags.Lag(2_500, 2_500, 2_500), found.get("late"));
        assertEquals(new Lags.Lag(1_000, 9_000, 9_900), found.get("slow"));
        assertFalse(found.get("late").grows());
        assertTrue(found.get("slow").grows());
    }
}
