package io.gavel.settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigInteger;
import java.util.Map;
import java.util.Random;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

class UnitsTest
{
    private static final Map<String, Long> SIZES =
        Map.of("", 1L, "k", 1L << 10, "M", 1L << 20, "g", 1L << 30, "t", 1L << 40);
    private static final Map<String, Long> TIMES =
        Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    @Test
    void shouldMultiplyAnyCountByItsUnitAndNeverWrapAround()
    {
        final Random random = new Random(1);
        for (int i = 0; i < 2_000; i++)
        {
            final long count = random.nextLong() >>> 5 + random.nextInt(59);
            SIZES.forEach((unit, bytes) -> assertEquals(
                product(count, bytes), Units.bytes(count + unit, 18, "", "k", "m", "g", "t"), count + unit));
            TIMES.forEach((unit, ms) -> assertEquals(
                product(count, ms), Units.time(count + unit, MILLISECONDS, 18, unit), count + unit));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "m", "5", "5g", "5s", "5 m", "-5m", "+5m", "1.5m", "5mm", "1000m", "\u0665m"})
    void shouldRefuseAnotherFormOrUnitOrTooManyDigits(final String text)
    {
        assertEquals(Units.MALFORMED, Units.bytes(text, 3, "m"));
        assertEquals(Units.MALFORMED, Units.time(text, MILLISECONDS, 3, "m"));
    }

    private static long product(final long count, final long unit)
    {
        return BigInteger.valueOf(count).multiply(BigInteger.valueOf(unit)).min(BigInteger.valueOf(Long.MAX_VALUE))
            .longValue();
    }
}
