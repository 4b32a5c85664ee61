package io.gavel.ops.venue;

import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FreePortsTest
{
    @Test
    void shouldNotGiveABlockTwiceThatNobodyHasBoundYet()
    {
        assertEquals(100, IntStream.range(0, 100).map(i -> FreePorts.blocks(1)).distinct().count());
    }
}
