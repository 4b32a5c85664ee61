package io.gavel.client.transport;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class DriverClockTest
{
    private static final long HOUR_MS = 3_600_000;

    @ParameterizedTest
    @ValueSource(longs = {-HOUR_MS, HOUR_MS})
    void shouldLetAClientUseADriverWhoseClockIsNotTheMachines(final long offsetMs, @TempDir final Path dir)
        throws IOException
    {
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(dir + "/driver")
            .threadingMode(ThreadingMode.SHARED).epochClock(() -> System.currentTimeMillis() + offsetMs));
            DriverClock clock = new DriverClock(Path.of(driver.aeronDirectoryName()));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
                .useConductorAgentInvoker(true).epochClock(clock)))
        {
            assertEquals(offsetMs, clock.time() - System.currentTimeMillis(), HOUR_MS / 60.0);
            assertFalse(aeron.addSubscription("aeron:ipc", 1).isClosed());
        }
    }
}
