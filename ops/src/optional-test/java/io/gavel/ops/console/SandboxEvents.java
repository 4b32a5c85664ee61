package io.gavel.ops.console;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.Projection;
import io.gavel.ops.recorded.PastEvents;
import io.gavel.ops.recorded.RecordedEvents;
import io.gavel.sandbox.Sandbox;
import io.gavel.venue.EventStream;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/** A sandbox's events in the place of the nodes' archives. Every search begins at the first. */
record SandboxEvents(Sandbox sandbox) implements PastEvents
{
    @Override
    public Checkpoint before(final long eventSeq)
    {
        return Checkpoint.BEGINNING;
    }

    @Override
    public Checkpoint before(final Instant time)
    {
        return Checkpoint.BEGINNING;
    }

    @Override
    public RecordedEvents.End read(final Checkpoint from, final long knownSeq, final Duration patience,
        final EventStream.EventConsumer consumer, final BooleanSupplier isEnough)
    {
        try (Projection.Stream stream = sandbox.events().apply(from, consumer::onEvent))
        {
            boolean isNewest = false;
            while (!isNewest && !isEnough.getAsBoolean())
            {
                isNewest = 0 == stream.poll();
            }
            return new RecordedEvents.End(stream.reached(), isNewest);
        }
    }

    @Override
    public void close()
    {
    }
}
