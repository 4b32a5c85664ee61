package io.gavel.reporter.kafka;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.monitoring.Meters;

import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/** How far an export is. The exporter's thread writes, and any thread reads. */
final class ExportProgress
{
    /** Null until Kafka has told it. */
    volatile Checkpoint committed;
    volatile boolean isLive;
    // Kafka has every event up to this time; 0 while that is not known.
    private volatile long completeMs;
    private final InstantSource clock;
    private final long startMs;
    private volatile long failures;

    ExportProgress(final InstantSource clock)
    {
        this.clock = clock;
        startMs = clock.millis();
    }

    void onCommitted(final Checkpoint checkpoint)
    {
        committed = checkpoint;
        final long eventMs = TimeUnit.NANOSECONDS.toMillis(Math.abs(checkpoint.timeNs()));
        // The time of a venue that is ahead would hide a failure of Kafka until this clock has reached it.
        completeMs = Math.min(clock.millis(), Math.max(completeMs, eventMs));
    }

    /** Nothing came, and nothing waits for a commit. */
    void onIdle()
    {
        if (isLive)
        {
            completeMs = clock.millis();
        }
    }

    void onFailure()
    {
        isLive = false;
        failures++;
    }

    double lagSeconds()
    {
        return Math.max(0, clock.millis() - (0 == completeMs ? startMs : completeMs)) / 1e3;
    }

    void register(final Meters meters)
    {
        meters.gauge("gavel_kafka_event_seq", "The last event that is committed in Kafka.",
            () -> null == committed ? Double.NaN : committed.eventSeq());
        meters.gauge("gavel_kafka_lag_seconds", "How long ago Kafka last had every event of the venue.",
            this::lagSeconds);
        meters.counter("gavel_kafka_failures_total", "Times that Kafka failed, and the export began again.",
            () -> failures);
    }
}
