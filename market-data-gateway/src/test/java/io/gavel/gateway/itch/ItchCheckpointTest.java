package io.gavel.gateway.itch;

import io.gavel.format.DiskPace;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.syncs.UnsyncedBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ItchCheckpointTest
{
    private static final int ORDERS = 10_000;

    @Test
    void shouldSyncALargeFileInSteps(@TempDir final Path directory) throws IOException
    {
        final SessionState state = new SessionState();
        state.name = "SESSION";
        for (int id = 1; id <= ORDERS; id++)
        {
            state.orders.add(id, id, 1, true, 100, 5);
        }

        try (UnsyncedBytes unsynced = new UnsyncedBytes())
        {
            new ItchCheckpoint(Checkpoint.BEGINNING, state).write(directory);

            assertEquals(DiskPace.STEP_BYTES,
                unsynced.atFirstSyncOf(directory.resolve(ItchCheckpoint.FILE_NAME + ".tmp")));
        }
        assertEquals(ORDERS, ItchCheckpoint.read(directory).state().orders.slotsByReference().length);
    }
}
