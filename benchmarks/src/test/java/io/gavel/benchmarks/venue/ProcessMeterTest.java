package io.gavel.benchmarks.venue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ProcessMeterTest
{
    @Test
    void shouldCountOnlyTheBytesForTheDisk(@TempDir final Path directory) throws IOException
    {
        final Path counters = directory.resolve("io");
        assertEquals(Double.NaN, ProcessMeter.writtenBytes(counters));

        Files.writeString(counters, "wchar: 1\nread_bytes: 2\ncancelled_write_bytes: 3\nwrite_bytes: 8192\n");
        assertEquals(8_192, ProcessMeter.writtenBytes(counters));
    }
}
