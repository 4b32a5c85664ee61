package io.gavel.itch.receiver;

import io.gavel.itch.ItchDecoder;
import io.gavel.itch.ItchField;
import io.gavel.itch.ItchType;
import io.gavel.itch.MoldUdp64;
import io.gavel.itch.receiver.ItchReceiver.State;
import io.gavel.mutation.MutationCheck;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static io.gavel.itch.receiver.ItchCounters.Counter.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SequencerTest implements ItchListener
{
    private static final long SEED = Long.getLong("gavel.seed", 1);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

    private final Random random = new Random(SEED);
    private final ItchCounters counters = new ItchCounters();
    private final ItchBooks books = new ItchBooks(this, 1_000);
    private final Sequencer sequencer = new Sequencer(2, SILENCE_NS, books, this, counters);
    private final List<Long> sequences = new ArrayList<>();
    private final ScriptedFeed feed = new ScriptedFeed("FIRST", "AAPL", "MSFT").random(random, 96);
    private final ScriptedFeed other = new ScriptedFeed("SECOND", "AAPL", "MSFT").random(random, 196);
    private long nowNs = -5;

    private record Arrival(int time, int line, byte[] packet)
    {
    }

    @Override
    public void onMessage(final long sequence, final ItchDecoder message, final ItchBook book)
    {
        sequences.add(sequence);
    }

    @Test
    void shouldTakeEachMessageOnceFromLinesThatCutLoseDoubleAndReorderDifferently()
    {
        feed.random(random, 20_000);
        final List<Arrival> arrivals = new ArrayList<>();
        for (int line = 0; line < 2; line++)
        {
            for (int first = 1, count; first <= feed.size(); first += count)
            {
                count = 1 + random.nextInt(30);
                for (int copies = random.nextInt(3); copies > 0; copies--)
                {
                    arrivals.add(new Arrival(first + random.nextInt(200), line, feed.packet(first, count)));
                }
            }
        }
        arrivals.sort(Comparator.comparingInt(Arrival::time));
        arrivals.forEach(arrival -> take(arrival.line(), arrival.packet()));
        take(0, feed.heartbeat());
        long requested = 0;
        while (sequencer.isBehind())
        {
            requested += sequencer.missing(30, nowNs);
            take(Sequencer.ANSWER, feed.packet(sequencer.next(), sequencer.missing(30, nowNs)));
        }

        assertEquals(LongStream.rangeClosed(1, feed.size()).boxed().toList(), sequences, "seed " + SEED);
        assertLiveWith(feed);
        assertTrue(requested > 0 && requested < feed.size() / 5, "a ninth is lost on both lines, actual " + requested);
    }

    @Test
    void shouldFetchAgainWhatTheBufferHadNoRoomFor()
    {
        feed.random(random, EarlyMessages.CAPACITY + 1_000);
        for (int first = 31; first <= feed.size(); first += 30)
        {
            take(0, feed.packet(first, 30));
        }
        assertTrue(sequencer.prefersSnapshot(nowNs));
        while (sequencer.isBehind())
        {
            take(Sequencer.ANSWER, feed.packet(sequencer.next(), sequencer.missing(30, nowNs)));
        }
        assertLiveWith(feed);
    }

    @Test
    void shouldBeLiveInAShortGapRecoveringInALongOneAndStaleInSilence()
    {
        assertEquals(State.STALE, sequencer.state());
        take(0, feed.packet(1, 10));
        take(0, feed.packet(21, 80));
        assertEquals(State.LIVE, sequencer.state());
        pass(Sequencer.GRACE_NS + 1);
        assertEquals(State.RECOVERING, sequencer.state());
        take(1, feed.packet(5, 20));
        assertLiveWith(feed);
        pass(SILENCE_NS + 1);
        assertEquals(State.STALE, sequencer.state());
        take(1, feed.heartbeat());
        assertLiveWith(feed);
    }

    @Test
    void shouldStayWithItsSessionUntilThatIsSilent()
    {
        take(0, feed.packet(1, 100));
        pass(SILENCE_NS);
        take(1, other.packet(1, 200));
        assertLiveWith(feed);
        pass(1);
        take(Sequencer.ANSWER, other.packet(1, 200));
        assertEquals("FIRST", sequencer.session());
        take(1, other.packet(1, 200));
        assertLiveWith(other);
        assertEquals(2, counters.get(OTHER_SESSION_PACKETS));
    }

    @Test
    void shouldFinishASessionThatEndsAndKeepNothingOfIt()
    {
        take(0, feed.packet(1, 50));
        take(0, feed.header(101, MoldUdp64.END_OF_SESSION));
        take(0, other.packet(1, 10));
        take(1, feed.packet(51, 50));
        assertEquals(State.STALE, sequencer.state());
        assertEquals(feed.orders(), ScriptedFeed.ordersOf(books));
        take(0, other.packet(11, 190));
        assertEquals(State.RECOVERING, sequencer.state());
        take(1, feed.packet(1, 100));
        take(1, other.packet(1, 10));
        assertLiveWith(other);
    }

    @Test
    void shouldLeaveAnEndedSessionWhoseGapIsNotFilled()
    {
        take(0, feed.packet(11, 90));
        take(0, feed.header(101, MoldUdp64.END_OF_SESSION));
        pass(Sequencer.STALL_NS + 1);
        take(0, other.packet(1, 10));
        assertEquals(11, sequencer.next());
        take(0, other.packet(11, 190));
        assertLiveWith(other);
    }

    @Test
    void shouldFollowItsLinesToAnotherSessionWhenTheEndWasLost()
    {
        take(0, feed.packet(1, 100));
        take(1, feed.packet(1, 100));
        take(0, other.packet(1, 10));
        pass(Sequencer.GRACE_NS + 1);
        take(0, other.packet(11, 10));
        take(1, other.packet(1, 20));
        assertLiveWith(feed);
        pass(Sequencer.GRACE_NS + 1);
        take(0, other.packet(21, 180));
        take(Sequencer.ANSWER, other.packet(1, 20));
        assertLiveWith(other);
        assertEquals(1, sequencer.joinSequence());
    }

    @Test
    void shouldNotBeLiveWhileASessionListsItsOrders()
    {
        final ScriptedFeed opening = new ScriptedFeed("THIRD");
        opening.append(ItchType.SYSTEM_EVENT, 0).put(ItchField.EVENT_CODE, 'O');
        opening.list(1, "AAPL");
        opening.add(1, 'B', 100, 1);
        opening.append(ItchType.SYSTEM_EVENT, 0).put(ItchField.EVENT_CODE, 'S');
        take(0, opening.packet(1, 3));
        assertEquals(State.RECOVERING, sequencer.state());
        take(0, opening.packet(4, 1));
        assertLiveWith(opening);
    }

    @Test
    void shouldRetransmitAfterASnapshotThatABusyFeedHasOutrun()
    {
        take(0, feed.header(1_000_000, MoldUdp64.HEARTBEAT));
        assertTrue(sequencer.prefersSnapshot(nowNs));
        sequencer.onSnapshot(new UnsafeBuffer(new byte[0]), 0, 500_000, nowNs);
        pass(1);
        assertFalse(sequencer.prefersSnapshot(nowNs));
    }

    @Test
    void shouldForgetANumberThatItsLineTakesBack()
    {
        take(0, feed.packet(1, 100));
        take(0, feed.header(1L << 60, MoldUdp64.HEARTBEAT));
        assertTrue(sequencer.isBehind());
        take(0, feed.heartbeat());
        assertFalse(sequencer.isBehind());
    }

    @Test
    void shouldSkipAnUnknownTypeAndStopAtAContradiction()
    {
        feed.append(new byte[]{ 'z', 1, 2 });
        feed.append(ItchType.ORDER_DELETE, 1).put(ItchField.REFERENCE, 12_345);
        take(0, feed.random(random, 10).packet(1, 200));

        assertEquals(State.RECOVERING, sequencer.state());
        assertEquals(100, sequences.size());
        assertEquals(1, counters.get(UNKNOWN_MESSAGES));
        assertTrue(counters.problem().startsWith("message 102 "), counters.problem());
        assertTrue(sequencer.prefersSnapshot(nowNs));
    }

    @Test
    void shouldNeverBeLiveWithMoreOrdersThanItMayHold()
    {
        for (int i = 0; i < 1_000; i++)
        {
            feed.add(1, 'B', 100, 1);
        }
        take(0, feed.packet(1, feed.size()));
        assertEquals(State.RECOVERING, sequencer.state());
        assertEquals(1_000, books.orderCount());
    }

    @Test
    void shouldCountGarbageAndTruncatedPacketsAndTakeNoHarm()
    {
        feed.random(random, 5_000);
        long bad = 0;
        for (int first = 1; first <= feed.size(); first += 3, bad += 2)
        {
            final byte[] packet = feed.packet(first, 3);
            final byte[] garbage = new byte[random.nextInt(200)];
            random.nextBytes(garbage);
            take(0, garbage);
            take(1, Arrays.copyOf(packet, random.nextInt(packet.length)));
            take(1, packet);
        }
        assertLiveWith(feed);
        assertEquals(bad, counters.get(MALFORMED_PACKETS), "seed " + SEED);
    }

    @Test
    void shouldSurviveChangedBytesAndFollowTheNextSession()
    {
        final ScriptedFeed spoiled = new ScriptedFeed("SPOILED", "AAPL", "MSFT").random(random, 200);
        new MutationCheck(2_000).bytes(List.of(spoiled.packet(1, 8), spoiled.packet(1, 40)), packet ->
        {
            // A heartbeat of another session makes the receiver begin anew.
            pass(SILENCE_NS + 1);
            take(0, other.heartbeat());
            pass(SILENCE_NS + 1);
            take(random.nextInt(2), packet);
            take(0, spoiled.packet(41, 20));
        });
        pass(SILENCE_NS + 1);
        take(0, feed.packet(1, 100));
        assertLiveWith(feed);
        assertTrue(counters.get(REFUSED_MESSAGES) > 100, "seed " + SEED);
    }

    private void take(final int line, final byte[] packet)
    {
        sequencer.onPacket(line, new UnsafeBuffer(packet), packet.length, nowNs);
        sequencer.update(nowNs);
    }

    private void pass(final long durationNs)
    {
        nowNs += durationNs;
        sequencer.update(nowNs);
    }

    private void assertLiveWith(final ScriptedFeed expected)
    {
        assertEquals(State.LIVE, sequencer.state(), "seed " + SEED);
        assertEquals(expected.size() + 1, sequencer.next(), "seed " + SEED);
        assertEquals(expected.orders(), ScriptedFeed.ordersOf(books), "seed " + SEED);
    }
}
