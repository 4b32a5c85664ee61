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
    private static final Places.Mark FIRST =
        new Places.Mark(Checkpoint.BEGINNING, Map.of(1, TradeWindows.Figures.ofPrice(99)));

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
    }).apply(from, listener), new Places.Start(FIRST, FIRST),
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

    /** The window of the trade before reaches back further than a gateway reads at its start. */
    @Test
    void shouldKnowTheAverageOfATradeThatWasLongAgo()
    {
        trade(events, 100);
        trade(events, 200);
        read();
        final Places.Mark exact = backlog.markAfter(0).orElseThrow();
        trade(events.at(EventEncoder.FIRST_TIME_NS + TimeUnit.HOURS.toNanos(1)), 300);
        final Backlog started = new Backlog(
            new MemoryEvents(batches), new Places.Start(new Places.Mark(new Checkpoint(1, 1), Map.of()), exact), null);
        IntStream.range(0, 3).forEach(i -> started.poll());

        assertEquals(List.of(150L * Condition.PARTS_OF_TICK),
            started.trades(1).stream().map(seen -> seen.figures().averageBefore(2)).toList());
    }

    @Test
    void shouldSeeNoMoveInASplit()
    {
        trade(events, 150);
        trade(events.adjusted(1, 100, 3, 2), 100);
        read();

        assertEquals(0, backlog.trades(1).getLast().figures().move(2));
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
