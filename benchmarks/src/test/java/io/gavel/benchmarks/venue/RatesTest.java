package io.gavel.benchmarks.venue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RatesTest
{
    @ParameterizedTest
    @CsvSource({"10000, 500, 100", "43000, 2000, 100", "1000, 100, 20", "120, 10, 2"})
    void shouldCountTheLightMembersAmongTheRate(final int total, final int gateway, final int light)
    {
        final Rates rates = new Rates(total, gateway);

        assertEquals(light, rates.light());
        assertEquals(gateway, rates.gatewayLoad() + rates.light());
        assertEquals(total, rates.sdkLoad() + 2 * rates.gatewayLoad() + 3 * rates.light());
    }

    @Test
    void shouldLetEveryClientSendInTheFirstStepOfAWarmUp()
    {
        final Rates rates = new Rates(120, 10).halved(5);

        assertEquals(List.of(2, 1, 1), List.of(rates.sdkLoad(), rates.gatewayLoad(), rates.light()));
    }
}
