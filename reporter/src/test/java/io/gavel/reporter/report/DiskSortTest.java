package io.gavel.reporter.report;

import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DiskSortTest
{
    @Test
    void shouldStopBeforeItFillsTheDisk()
    {
        try (DiskSort sort = new DiskSort(directory -> 5_000_000))
        {
            final Runnable addMegabyte = () -> IntStream.range(0, 10_000).forEach(key -> sort.add(key, new byte[100]));
            addMegabyte.run();

            assertTrue(assertThrows(IllegalStateException.class, addMegabyte::run).getMessage().contains("free room"));
        }
    }
}
