package io.gavel.gateway.alerts;

import io.gavel.events.LostEvents;
import io.gavel.events.LostEventsException;
import io.gavel.events.MemoryEvents;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.republish.Republisher;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Test;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BacklogTest
{
    private final EventEncoder events = new EventEncoder();
    private final AtomicReference<LostEvents> restore = new AtomicReference<>();
    private final List<byte[]> batches = new ArrayList<>();
    private final Backlog backlog = new Backlog((from, listener) -> new MemoryEvents(new AbstractList<>()
    {
        @Override
        public byte[] get(final int index)
        {
            return batches.get(index);
        }

        @Override
        public int size()
        {
            if (null != restore.get())
            {
                throw new LostEventsException(restore.getAndSet(null));
            }
            return batches.size();
        }
    }).apply(from, listener), new Places.Mark(Checkpoint.BEGINNING, Map.of(1L, 99L)),
        new Instruments(new Republisher()));

    private void trade(final EventEncoder venue, final long priceTicks)
    {
        batches.add(venue.executed(1, 1, Side.BUY, priceTicks, 1, 0).batch());
    }

    private List<String> read()
    {
        int work;
        do
        {
            work = backlog.poll();
        }
        while (work > 0);
        return backlog.trades(1).stream().map(seen -> seen.figures().lastTicks() + " to " + seen.figures().priceTicks())
            .toList();
    }

    @Test
    void shouldDropLostTradesAndTakeNewOnesThatHaveTheirNumbers()
    {
        List.of(100, 101, 102).forEach(price -> trade(events, price));
        assertEquals(List.of("99 to 100", "100 to 101", "101 to 102"), read());
        backlog.onDone(1, backlog.trades(1).stream().skip(1).findFirst().orElseThrow().place());

        batches.subList(1, 3).clear();
        restore.set(new LostEvents(1, 3, 7, new Checkpoint(1, 1)));
        assertEquals(List.of(), read());
        trade(new EventEncoder().skip(1).at(EventEncoder.FIRST_TIME_NS + TimeUnit.HOURS.toNanos(1)), 200);

        assertEquals(1, read().size());
        assertEquals(2, backlog.trades(1).element().eventSeq());
    }

    @Test
    void shouldStopReadingWhileItIsFullAndMissNothing()
    {
        final int count = 140_000;
        IntStream.range(0, count).forEach(i -> trade(events, 100));
        final int first = read().size();
        assertTrue(first < count && backlog.isFit(), first + " trades");

        backlog.onDone(1, backlog.read());
        assertEquals(count - first, read().size());
    }
}
