package io.gavel.chaos.check;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

import static io.gavel.chaos.check.Violations.Kind.LOST;

/**
 * Remembers each event that any node of one cluster has told. Within an epoch a number means one event for good. So an
 * event is lost if its number is told again with other bytes, or if the final history lacks it and has no later epoch
 * that begins at or before it. For any thread.
 */
final class ToldEvents
{
    private static final int PAGE_EVENTS = 1 << 14;
    // The newest 33 million events of an epoch, in 128 MiB.
    private static final int PAGES_MAX = 1 << 11;
    // The hash of an event is odd, and so is neither of these.
    private static final int NOT_TOLD = 0;
    private static final int COUNTED = 2;

    private final NavigableMap<Integer, Epoch> epochs = new TreeMap<>(Map.of(0, new Epoch(0, 1)));
    private Violations lost = new Violations();

    /** A run of events of one epoch, with both ends. */
    record Span(int epoch, long firstSeq, long lastSeq)
    {
    }

    private static final class Epoch
    {
        private final int id;
        private final long firstSeq;
        private final NavigableMap<Long, int[]> pages = new TreeMap<>();
        private long lastSeq;

        Epoch(final int id, final long firstSeq)
        {
            this.id = id;
            this.firstSeq = firstSeq;
        }

        int hash(final long eventSeq)
        {
            final int[] page = pages.get(eventSeq / PAGE_EVENTS);
            return page == null ? NOT_TOLD : page[(int)(eventSeq % PAGE_EVENTS)];
        }

        void put(final long eventSeq, final int hash)
        {
            lastSeq = Math.max(lastSeq, eventSeq);
            if (pages.size() == PAGES_MAX && eventSeq / PAGE_EVENTS < pages.firstKey())
            {
                return;
            }
            final int[] page = pages.computeIfAbsent(eventSeq / PAGE_EVENTS, any -> new int[PAGE_EVENTS]);
            page[(int)(eventSeq % PAGE_EVENTS)] = hash;
            if (pages.size() > PAGES_MAX)
            {
                pages.pollFirstEntry();
            }
        }
    }

    /** Takes the events of one source, in their order. For one thread. */
    final class Reader implements EventListener
    {
        private final String source;
        // By epoch: the first event that was read of it.
        private final NavigableMap<Integer, Long> firstSeqs = new TreeMap<>(Map.of(0, 1L));
        private int epoch;
        private long lastSeq;

        private Reader(final String source)
        {
            this.source = source;
        }

        @Override
        public void onBegin(final Checkpoint from)
        {
            lastSeq = from.eventSeq();
            epoch = epochAt(lastSeq);
            firstSeqs.clear();
            // Nothing can be said against the events that were purged before these.
            firstSeqs.put(epoch, 1L);
        }

        @Override
        public void onEvent(
            final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
        {
            if (templateId == EpochBeganDecoder.TEMPLATE_ID)
            {
                epoch = new EpochBeganDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).epoch();
                firstSeqs.put(epoch, eventSeq);
            }
            lastSeq = eventSeq;
            tell(source, epoch, eventSeq, Long.hashCode(EventHashes.of(buffer, offset, length)) | 1);
        }

        /** The told events that this source has neither brought so far, nor voided by an epoch. */
        List<Span> lacks(final List<Span> told)
        {
            final List<Span> lacking = new ArrayList<>();
            for (final Span span : told)
            {
                final Map.Entry<Integer, Long> next = firstSeqs.higherEntry(span.epoch);
                final long first = firstSeqs.containsKey(span.epoch) ? lastSeq + 1 : span.firstSeq;
                final long last = next == null ? span.lastSeq : Math.min(span.lastSeq, next.getValue() - 1);
                if (first <= last)
                {
                    lacking.add(new Span(span.epoch, first, last));
                }
            }
            return lacking;
        }
    }

    /** @param source how a sentence names it, such as "node 1". */
    Reader reader(final String source)
    {
        return new Reader(source);
    }

    private synchronized int epochAt(final long eventSeq)
    {
        return epochs.values().stream().filter(epoch -> epoch.firstSeq <= eventSeq).mapToInt(epoch -> epoch.id)
            .max().orElse(0);
    }

    private synchronized void tell(final String source, final int epochId, final long eventSeq, final int hash)
    {
        final Epoch epoch = epochs.computeIfAbsent(epochId, id -> new Epoch(id, eventSeq));
        final int told = epoch.hash(eventSeq);
        if (told == NOT_TOLD)
        {
            epoch.put(eventSeq, hash);
        }
        else if (told != hash)
        {
            lose(epoch, eventSeq, source + " has another event of that number");
        }
    }

    private void lose(final Epoch epoch, final long eventSeq, final String how)
    {
        if (epoch.hash(eventSeq) != COUNTED)
        {
            epoch.put(eventSeq, COUNTED);
            lost.add(LOST, "event " + eventSeq + " of epoch " + epoch.id + " was told, and " + how);
        }
    }

    /** All that was told so far. */
    synchronized List<Span> spans()
    {
        return epochs.values().stream().map(epoch -> new Span(epoch.id, epoch.firstSeq, epoch.lastSeq)).toList();
    }

    /** Counts events that the final history {@linkplain Reader#lacks lacks}. */
    synchronized void countVanished(final Span span)
    {
        for (long eventSeq = span.firstSeq; eventSeq <= span.lastSeq; eventSeq++)
        {
            lose(epochs.get(span.epoch), eventSeq, "the final history lacks it");
        }
    }

    /** The losses since the last call. Each event counts once. */
    synchronized Violations takeLost()
    {
        final Violations taken = lost;
        lost = new Violations();
        return taken;
    }
}
