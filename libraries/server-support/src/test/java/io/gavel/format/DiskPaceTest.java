package io.gavel.format;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The clock is held, and moves only in a sync. */
class DiskPaceTest
{
    private final List<Long> restsMs = new ArrayList<>();
    private long nowNs;
    private final DiskPace pace = new DiskPace(() -> nowNs, (ns) -> restsMs.add(TimeUnit.NANOSECONDS.toMillis(ns)));

    @Test
    void shouldRestAsLongAsEachSyncTookUpToALimit() throws IOException
    {
        stepsKibAfter(1, 7, 3_000);

        assertEquals(List.of(1L, 7L, 50L), restsMs);
    }

    @Test
    void shouldKeepItsStepsSmallWhileSomeSyncsAreQuick() throws IOException
    {
        assertEquals(List.of(256, 256, 256, 256, 256, 256, 256), stepsKibAfter(90, 90, 90, 8, 90, 90, 90));
    }

    @Test
    void shouldTakeLargerStepsOnlyWhileTheDiskIsSlow() throws IOException
    {
        assertEquals(List.of(256, 256, 256, 3_840, 256), stepsKibAfter(120, 120, 120, 120, 1));
        assertEquals(List.of(256, 256, 256, 4_096), stepsKibAfter(3_000, 3_000, 3_000, 3_000));
    }

    @Test
    void shouldEndAStepWithinAWriteAndKeepEveryByte(@TempDir final Path directory) throws IOException
    {
        final Path file = Files.write(directory.resolve("file"), new byte[1 << 20]);
        final byte[] bytes = new byte[2 * DiskPace.STEP_BYTES + 100];
        new Random(1).nextBytes(bytes);
        final List<Long> lengthsAtRests = new ArrayList<>();
        final DiskPace watched = new DiskPace(() -> 0, (ns) -> lengthsAtRests.add(file.toFile().length()));

        try (OutputStream out = new SteadyOutput(file, watched))
        {
            out.write(bytes[0]);
            out.write(bytes, 1, bytes.length - 1);
        }

        assertEquals(List.of(256L << 10, 512L << 10), lengthsAtRests);
        assertArrayEquals(bytes, Files.readAllBytes(file));
    }

    private List<Integer> stepsKibAfter(final long... syncsMs) throws IOException
    {
        final List<Integer> steps = new ArrayList<>();
        for (final long syncMs : syncsMs)
        {
            pace.endStep(() -> nowNs += TimeUnit.MILLISECONDS.toNanos(syncMs));
            steps.add(pace.stepBytes() >> 10);
        }
        return steps;
    }
}
