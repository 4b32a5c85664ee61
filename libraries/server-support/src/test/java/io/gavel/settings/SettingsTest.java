package io.gavel.settings;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class SettingsTest
{
    @ParameterizedTest
    @CsvSource({"true, true", "TRUE, true", "'False\u00A0', false", ", true"})
    void shouldReadABooleanInAnyCase(final String text, final boolean expected)
    {
        assertEquals(expected, of(text).bool("key", "true"));
    }

    @ParameterizedTest
    @CsvSource({"0, OUT_OF_RANGE", "4294967297, OUT_OF_RANGE", "'', NO_NUMBER", "1.0, NO_NUMBER", "1 0, NO_NUMBER"})
    void shouldTellWhatIsWrongWithANumber(final String text, final String fault)
    {
        assertEquals(fault,
            assertThrows(IllegalArgumentException.class, () -> of(text).number("key", 5, 1, 10)).getMessage());
    }

    private static Settings of(final String text)
    {
        return new Settings(key -> text, (key, value, fault, expected) -> new IllegalArgumentException(fault.name()));
    }
}
