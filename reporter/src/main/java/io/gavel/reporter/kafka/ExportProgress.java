package io.gavel.reporter.kafka;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.monitoring.Meters;

import java.util.concurrent.TimeUnit;

/** How far an export is. The exporter's thread writes, and any thread reads. */
final class ExportProgress
{
    /** Null until Kafka has told it. */
    volatile Checkpoint committed;
    volatile boolean isLive;
    // Kafka has every event up to this time; 0 while that is not known.
    private volatile long completeMs;
    private final long startMs = System.currentTimeMillis();
    private volatile long failures;

    void onCommitted(final Checkpoint checkpoint)
    {
        committed = checkpoint;
        completeMs = Math.max(completeMs, TimeUnit.NANOSECONDS.toMillis(Math.abs(checkpoint.timeNs())));
    }

    /** Nothing came, and nothing waits for a commit. */
    void onIdle()
    {
        if (isLive)
        {
            completeMs = System.currentTimeMillis();
        }
    }

    void onFailure()
    {
        isLive = false;
        failures++;
    }

    void register(final Meters meters)
    {
        meters.gauge("gavel_kafka_event_seq", "The last event that is committed in Kafka.",
            () -> null == committed ? Double.NaN : committed.eventSeq());
        meters.gauge("gavel_kafka_lag_seconds", "How long ago Kafka last had every event of the venue.",
            () -> Math.max(0, System.currentTimeMillis() - (0 == completeMs ? startMs : completeMs)) / 1e3);
        meters.counter("gavel_kafka_failures_total", "Times that Kafka failed, and the export began again.",
            () -> failures);
    }
}
