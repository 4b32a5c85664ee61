package io.gavel.cluster.retention;

import io.aeron.cluster.ClusterControl.ToggleState;
import io.gavel.cluster.config.Keep;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.ByteBuffer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SnapshotTriggerTest
{
    private static final long LOG_BYTES = 1_000;
    private static final long INTERVAL_MS = 3_000;

    private final AtomicCounter toggle = new AtomicCounter(new UnsafeBuffer(ByteBuffer.allocateDirect(128)), 0);
    private final SnapshotTrigger trigger = new SnapshotTrigger(new Keep(INTERVAL_MS, LOG_BYTES), 0);

    @ParameterizedTest
    @CsvSource({"0, 3000", "250, 3000", "2000, 20000", "100000, 160000"})
    void shouldLetTradingGoOnForNineTimesAsLongAsASnapshotHasStoppedIt(final long pauseMs, final long nextAfterMs)
    {
        takeSnapshot(pauseMs);

        assertFalse(asks(2, INTERVAL_MS + nextAfterMs - 1));
        assertTrue(asks(2, INTERVAL_MS + nextAfterMs));
    }

    @Test
    void shouldNotRestWhenTheLogHasReachedItsSize()
    {
        takeSnapshot(2_000);

        assertTrue(asks(1 + LOG_BYTES, INTERVAL_MS + 2_250));
    }

    private void takeSnapshot(final long pauseMs)
    {
        assertTrue(asks(1, INTERVAL_MS));
        trigger.poll(toggle, 1, INTERVAL_MS + pauseMs);
    }

    private boolean asks(final long commitPosition, final long nowMs)
    {
        ToggleState.reset(toggle);
        trigger.poll(toggle, commitPosition, nowMs);
        return ToggleState.SNAPSHOT == ToggleState.get(toggle);
    }
}
