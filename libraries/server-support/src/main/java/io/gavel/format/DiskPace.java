package io.gavel.format;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Divides a large write into steps, each followed by a sync and a rest. An order waits for the sync of its node's log,
 * and that waits behind whatever else the disk was given. For one thread, on which no client waits.
 */
public final class DiskPace
{
    /** The bytes of the first steps, and of all steps on a disk that syncs within 8 ms. */
    public static final int STEP_BYTES = 256 * 1024;

    // So many syncs in a row have to be slow before the steps grow.
    private static final int SLOW_SYNCS = 4;
    private static final int STEP_BYTES_MAX = 4 << 20;
    private static final long QUICK_SYNC_NS = TimeUnit.MILLISECONDS.toNanos(8);
    private static final long REST_MAX_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final long[] recentSyncsNs = new long[SLOW_SYNCS];
    private final LongSupplier clockNs;
    private final LongConsumer restNs;
    private int oldest;
    private int stepBytes = STEP_BYTES;

    /** A pace by the system's clock. */
    public DiskPace()
    {
        this(System::nanoTime, LockSupport::parkNanos);
    }

    DiskPace(final LongSupplier clockNs, final LongConsumer restNs)
    {
        this.clockNs = clockNs;
        this.restNs = restNs;
    }

    /** How much may be written before the next {@link #endStep}. */
    public int stepBytes()
    {
        return stepBytes;
    }

    /**
     * Syncs, and then leaves the disk to others for as long as that took, or for 50 ms if that is less.
     *
     * @param sync returns when the disk has the step's bytes.
     */
    public void endStep(final UncheckedIo.Work sync) throws IOException
    {
        final long startNs = clockNs.getAsLong();
        sync.run();
        final long syncNs = clockNs.getAsLong() - startNs;
        recentSyncsNs[oldest] = syncNs;
        oldest = (oldest + 1) % SLOW_SYNCS;

        // With small steps, a writer would fall behind for good on a disk whose every sync is slow.
        final long quickestNs = Arrays.stream(recentSyncsNs).min().orElseThrow();
        stepBytes = (int)Math.min(STEP_BYTES_MAX, Math.max(STEP_BYTES, STEP_BYTES * quickestNs / QUICK_SYNC_NS));
        restNs.accept(Math.min(syncNs, REST_MAX_NS));
    }
}
