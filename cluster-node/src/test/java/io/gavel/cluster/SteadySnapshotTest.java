package io.gavel.cluster;

import io.gavel.format.DiskPace;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SteadySnapshotTest
{
    private static final long STEP = DiskPace.STEP_BYTES;
    private static final UnsafeBuffer RECORD = new UnsafeBuffer(new byte[1024]);

    private final List<Long> awaited = new ArrayList<>();
    private long position;
    private boolean isPaced = true;
    private final SteadySnapshot snapshot = new SteadySnapshot(
        (buffer, offset, length) -> position += length, () -> position, () -> awaited.add(position), () -> isPaced);

    @Test
    void shouldWaitForTheArchiveAfterEachStep()
    {
        writeUpTo(4 * STEP);

        assertEquals(List.of(STEP, 2 * STEP, 3 * STEP), awaited);
    }

    @Test
    void shouldNotWaitOnceTradingWaitsForIt()
    {
        writeUpTo(2 * STEP);
        isPaced = false;
        writeUpTo(4 * STEP);

        assertEquals(List.of(STEP), awaited);
    }

    private void writeUpTo(final long end)
    {
        while (position < end)
        {
            snapshot.onRecord(RECORD, 0, RECORD.capacity());
        }
    }
}
