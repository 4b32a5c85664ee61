package io.gavel.gateway.projection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RetentionTest
{
    @ParameterizedTest
    @CsvSource({"0, 0", "unlimited, 0", "1m, 1048576", "16G, 17179869184", "999999t, 1099510528264372224"})
    void shouldReadASize(final String text, final long bytes)
    {
        assertEquals(bytes, Retention.parseSize(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "16", "-1g", "1.5g", "g", "99999999t"})
    void shouldRefuseWhatIsNoSize(final String text)
    {
        assertThrows(IllegalArgumentException.class, () -> Retention.parseSize(text));
    }

    @Test
    void shouldTakeDefaultsOnlyForANewStoreWithoutAnyLimit()
    {
        final Retention defaults = new Retention(30, 1 << 30);
        assertEquals(defaults, Retention.DEFAULT.orElse(defaults, true));
        assertEquals(new Retention(0, 0), Retention.DEFAULT.orElse(defaults, false));
        assertEquals(new Retention(0, 0), new Retention(0, Retention.NOT_GIVEN).orElse(defaults, true));
        assertEquals(new Retention(0, 5), new Retention(Retention.NOT_GIVEN, 5).orElse(defaults, false));
    }
}
