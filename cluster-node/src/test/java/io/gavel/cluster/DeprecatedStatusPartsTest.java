package io.gavel.cluster;

import io.gavel.cluster.metrics.FundingFigures;
import io.gavel.cluster.warmup.WarmUp;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

@SuppressWarnings("deprecation")
class DeprecatedStatusPartsTest
{
    @Test
    void shouldAppendEachFieldAfterAComma()
    {
        final StringBuilder json = new StringBuilder();
        new FundingFigures().appendTo(json);
        assertEquals("", json.toString());
        new WarmUp.Result(7, 2_000_000, 1_000_000).appendTo(json);
        assertEquals(",\"warmUpCommands\":7,\"warmUpMs\":2,\"warmUpWaitedMs\":1", json.toString());
    }
}
