package io.gavel.venue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** An hour passes with each look at the clock, so a sleeper that is not woken outlasts the test. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SleeperTest
{
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final int TURNS = 20_000;

    private final AtomicLong nowNs = new AtomicLong();
    private final AtomicLong count = new AtomicLong();

    @Test
    void shouldLoseNoWakeUpBetweenAParkedAndASelectingThread() throws IOException
    {
        try (Selector selector = Selector.open())
        {
            final Sleeper even = deepSleeper();
            final Sleeper odd = deepSleeper().watching(() -> selector).wakes(even, count::get);
            even.wakes(odd);
            final CompletableFuture<?> other = CompletableFuture.runAsync(() -> takeTurns(odd, 1));
            takeTurns(even, 0);
            other.join();
            assertEquals(TURNS, count.get());
        }
    }

    @Test
    void shouldWakeForAPacketAndLeaveItToBeRead() throws IOException
    {
        try (Selector selector = Selector.open(); DatagramChannel socket = DatagramChannel.open())
        {
            socket.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false)
                .register(selector, SelectionKey.OP_READ);
            socket.send(ByteBuffer.allocate(1), socket.getLocalAddress());
            deepSleeper().watching(() -> selector).idle(0);
            assertEquals(1, selector.selectNow());
        }
    }

    @Test
    void shouldWakeItsReaderThoughItNeverRunsOutOfWork()
    {
        final Sleeper reader = deepSleeper();
        final Sleeper writer = deepSleeper().wakes(reader);
        IntStream.range(0, 100).forEach(i -> writer.idle(1));
        reader.idle(0);
    }

    @Test
    void shouldSleepBrieflyWhileItIsAlerted()
    {
        deepSleeper().alertedBy(count::incrementAndGet).idle(0);
        assertEquals(1, count.get());
    }

    @Test
    void shouldSleepLongerAfterAStirIfToldButNeverBeyondItsDeadline()
    {
        final AtomicLong leftNs = new AtomicLong(Long.MAX_VALUE);
        final Sleeper sleeper = new Sleeper(nowNs::get).alertedBy(() -> 0).stirredBy(count::incrementAndGet)
            .stirredSleepMinMs(5).dueIn(now -> leftNs.get());
        nowNs.set(HOUR_NS);
        sleeper.idle(0);

        assertEquals(TimeUnit.MILLISECONDS.toNanos(5), sleeper.sleepNs(HOUR_NS));
        leftNs.set(TimeUnit.MILLISECONDS.toNanos(2));
        assertEquals(leftNs.get(), sleeper.sleepNs(HOUR_NS));
    }

    private Sleeper deepSleeper()
    {
        return new Sleeper(() -> nowNs.addAndGet(HOUR_NS)).alertedBy(() -> 0).sleepMaxNs(HOUR_NS);
    }

    private void takeTurns(final Sleeper sleeper, final int first)
    {
        for (long next = first; next < TURNS; next += 2)
        {
            while (!count.compareAndSet(next, next + 1))
            {
                sleeper.idle(0);
            }
            sleeper.idle(1);
        }
        sleeper.idle();
    }
}
