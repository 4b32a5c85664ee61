package io.gavel.cluster;

import tools.jackson.databind.node.ObjectNode;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * How long the newest snapshot held the service up, and how long the one took to load that the node began with. Written
 * by the threads of the service and of its snapshot, read by any.
 */
final class SnapshotTimes
{
    private static final long NONE = -1;

    private volatile long pauseMs = NONE;
    private volatile long bytes = NONE;
    private volatile long loadMs = NONE;
    // When the snapshot that is being taken began, and whether it is over; the service's thread alone.
    private long takenAtNs;
    private BooleanSupplier isOver;

    /** A snapshot begins. */
    void begin(final BooleanSupplier over)
    {
        takenAtNs = System.nanoTime();
        isOver = over;
    }

    /** The state is written. */
    void written(final long recordedBytes)
    {
        bytes = recordedBytes;
    }

    /** The service's thread is at its duties, or does them while it waits for the archive in the middle of it. */
    void onDuty()
    {
        if (null != isOver && isOver.getAsBoolean())
        {
            isOver = null;
            pauseMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - takenAtNs);
        }
    }

    /** The node's first snapshot was loaded. */
    void loaded(final long durationMs)
    {
        loadMs = durationMs;
    }

    /** Of the newest snapshot; -1 before the first. */
    long pauseMs()
    {
        return pauseMs;
    }

    /** Appends fields to a JSON object. */
    void appendTo(final ObjectNode json)
    {
        json.put("snapshotPauseMs", pauseMs).put("snapshotBytes", bytes).put("snapshotLoadMs", loadMs);
    }
}
