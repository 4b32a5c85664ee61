package io.gavel.symbols;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class OutsideIdsTest
{
    @ParameterizedTest
    @ValueSource(strings = { "US0378331005", "US30303M1027", "DE0007164600", "GB0002634946", "AU0000XVGZA3" })
    void shouldTakeARealIsinAndRefuseItWithAnyOneDigitChanged(final String isin)
    {
        assertEquals(isin, OutsideIds.isin(isin));
        for (int i = 0; i < isin.length(); i++)
        {
            for (char digit = '0'; digit <= '9' && Character.isDigit(isin.charAt(i)); digit++)
            {
                final String changed = isin.substring(0, i) + digit + isin.substring(i + 1);
                if (!changed.equals(isin))
                {
                    assertThrows(IllegalArgumentException.class, () -> OutsideIds.isin(changed), changed);
                }
            }
        }
    }
}
