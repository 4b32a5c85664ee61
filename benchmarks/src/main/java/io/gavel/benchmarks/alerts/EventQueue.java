package io.gavel.benchmarks.alerts;

import io.gavel.gateway.alerts.SharedAlerts;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderExecutedDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Hands the made events to the shared alerts, which read a real venue's events by a feed of their own. */
final class EventQueue
{
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private volatile Checkpoint written = Checkpoint.BEGINNING;

    private record Event(int templateId, UnsafeBuffer bytes, Checkpoint place)
    {
    }

    /** Feed's thread: takes a trade. */
    void add(final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[length]);
        bytes.putBytes(0, buffer, offset, length);
        final long timeNs =
            new OrderExecutedDecoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder()).timeNs();
        written = new Checkpoint(eventSeq, eventSeq, timeNs);
        events.add(new Event(templateId, bytes, written));
    }

    SharedAlerts.Venue venue()
    {
        return new SharedAlerts.Venue(Reader::new, () -> written);
    }

    private final class Reader implements Projection.Stream
    {
        private final EventListener listener;
        private Checkpoint reached;

        Reader(final Checkpoint from, final EventListener listener)
        {
            this.listener = listener;
            reached = from;
            listener.onStateChange(FeedState.LIVE, 0);
        }

        @Override
        public int poll()
        {
            int count = 0;
            for (Event event = events.poll(); null != event; event = events.poll())
            {
                listener.onEvent(event.templateId, event.bytes, 0, event.bytes.capacity(), event.place.eventSeq());
                reached = event.place;
                count++;
            }
            return count;
        }

        @Override
        public Checkpoint reached()
        {
            return reached;
        }

        @Override
        public void close()
        {
            // The queue holds nothing for a reader.
        }
    }
}
