package io.gavel.engine;

import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.schema.AssetRenamedDecoder;
import io.gavel.schema.BehaviourActivatedDecoder;
import io.gavel.schema.ConnectionTimedOutDecoder;
import io.gavel.schema.DayRolledDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.ParticipantDisabledDecoder;
import io.gavel.schema.PasswordSetDecoder;
import io.gavel.schema.TradeBustedDecoder;
import io.gavel.schema.TradeCorrectedDecoder;
import io.gavel.schema.TransferredDecoder;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What has to hold whatever comes in. One seed again: {@code -Dflow.seed=N}; others: {@code -Dflow.from=N}. */
class RandomFlowTest
{
    private static final int SEEDS = Integer.getInteger("flow.seeds", 6);
    private static final int STEPS = Integer.getInteger("flow.steps", 5_000);
    // A wide flow takes longer, and needs several seeds to meet its rarest command.
    private static final int WIDE_SEEDS = Math.max(12, SEEDS / 10);
    // Once is not enough, as a damaged message may by chance be a valid one of another kind.
    private static final int ACCEPTED_MIN = 5;
    private static final int STEPS_PER_RESTART = 500;
    private static final int THREADS = 2;
    private static final int FAILURES_MAX = 5;
    private static final int TRACED = Integer.getInteger("flow.traced", 50);
    private static final ThreadLocal<UnsafeBuffer> LOG =
        ThreadLocal.withInitial(() -> new UnsafeBuffer(ByteBuffer.allocateDirect(16_384)));

    /** One input of the log. */
    private record Entry(int kind, long sessionId, byte[] bytes, long number, int restores, long nowNs)
    {
        void apply(final Exchange exchange)
        {
            switch (kind)
            {
                case 0 -> exchange.onSessionOpened(sessionId, (int)number, BY_PASSWORD, nowNs);
                case 1 -> exchange.onSessionClosed(sessionId, nowNs);
                case 2 -> exchange.onMessage(sessionId, new UnsafeBuffer(bytes), 0, bytes.length, nowNs);
                case 3 -> exchange.onTimer(number, nowNs);
                // Every second restore leaves the venue closed.
                default -> exchange.onNewLeadershipTerm(
                    nowNs, (int)number, new Restores(restores, restores % 2 * restores));
            }
        }

        /** As a node does: the message lies outside of the heap, among the bytes of others. */
        void applyInPlace(final Exchange exchange, final UnsafeBuffer log)
        {
            if (null == bytes)
            {
                apply(exchange);
                return;
            }
            final int offset = Math.floorMod(Arrays.hashCode(bytes), log.capacity() - bytes.length + 1);
            log.putBytes(offset, bytes);
            exchange.onMessage(sessionId, log, offset, bytes.length, nowNs);
        }
    }

    /** Records the inputs, applies them, and checks what has to hold after each. */
    private static final class Log implements RandomFlow.Input
    {
        private final List<Entry> entries = new ArrayList<>(STEPS + 200);
        private final Exchange exchange;
        private final VenueChecks checks;

        private Log(final Exchange exchange, final VenueChecks checks)
        {
            this.exchange = exchange;
            this.checks = checks;
        }

        @Override
        public void onOpen(final long sessionId, final int participantId, final long nowNs)
        {
            add(new Entry(0, sessionId, null, participantId, 0, nowNs));
        }

        @Override
        public void onClose(final long sessionId, final long nowNs)
        {
            add(new Entry(1, sessionId, null, 0, 0, nowNs));
        }

        @Override
        public void onMessage(final long sessionId, final DirectBuffer buffer, final int length, final long nowNs)
        {
            final byte[] bytes = new byte[length];
            buffer.getBytes(0, bytes);
            add(new Entry(2, sessionId, bytes, 0, 0, nowNs));
        }

        @Override
        public void onTimer(final long timerId, final long nowNs)
        {
            add(new Entry(3, 0, null, timerId, 0, nowNs));
        }

        @Override
        public void onNewTerm(final long nowNs, final int behaviourVersionMax, final int restores)
        {
            add(new Entry(4, 0, null, behaviourVersionMax, restores, nowNs));
        }

        private void add(final Entry entry)
        {
            entries.add(entry);
            entry.apply(exchange);
            checks.check();
        }
    }

    /** What the flows did, all together: a flow that does nothing proves nothing. */
    private static final class Activity
    {
        private final AtomicLong accepted = new AtomicLong();
        private final AtomicLong traded = new AtomicLong();
        private final AtomicLong uncrossed = new AtomicLong();
        private final AtomicLong triggered = new AtomicLong();
        private final AtomicLong restated = new AtomicLong();
        private final AtomicLong expired = new AtomicLong();
        private final AtomicLong busted = new AtomicLong();
        private final AtomicLong transferred = new AtomicLong();
        private final AtomicLong timedOut = new AtomicLong();
        private final AtomicLong activated = new AtomicLong();
        private final AtomicLong lockedOut = new AtomicLong();
        private final AtomicLong entitled = new AtomicLong();
        private final AtomicLong restored = new AtomicLong();
        private final AtomicLong rolled = new AtomicLong();

        private void add(final VenueChecks checks)
        {
            accepted.addAndGet(checks.accepted());
            traded.addAndGet(checks.traded());
            uncrossed.addAndGet(checks.uncrossed());
            triggered.addAndGet(checks.count(ExecType.TRIGGERED));
            restated.addAndGet(checks.count(ExecType.RESTATED));
            expired.addAndGet(checks.count(ExecType.EXPIRED));
            busted.addAndGet(Math.min(
                checks.count(TradeBustedDecoder.TEMPLATE_ID), checks.count(TradeCorrectedDecoder.TEMPLATE_ID)));
            transferred.addAndGet(checks.count(TransferredDecoder.TEMPLATE_ID));
            timedOut.addAndGet(checks.count(ConnectionTimedOutDecoder.TEMPLATE_ID));
            activated.addAndGet(checks.count(BehaviourActivatedDecoder.TEMPLATE_ID));
            restored.addAndGet(checks.count(EpochBeganDecoder.TEMPLATE_ID));
            rolled.addAndGet(checks.count(DayRolledDecoder.TEMPLATE_ID));
            entitled.addAndGet(
                Math.min(checks.count(EntitlementDecoder.TEMPLATE_ID), checks.count(AssetRenamedDecoder.TEMPLATE_ID)));
            lockedOut.addAndGet(Math.min(
                checks.count(ParticipantDisabledDecoder.TEMPLATE_ID), checks.count(PasswordSetDecoder.TEMPLATE_ID)));
        }

        @Override
        public String toString()
        {
            return "accepted " + accepted + ", traded " + traded + ", uncrossed " + uncrossed + ", triggered " +
                triggered + ", restated " + restated + ", expired " + expired + ", busted " + busted +
                ", transferred " + transferred + ", timed out " + timedOut + ", activated " + activated +
                ", locked out " + lockedOut + ", entitled and renamed " + entitled + ", restored " + restored +
                ", rolled " + rolled;
        }
    }

    @Test
    void shouldKeepEveryInvariantAndReplayToTheSameStateAndEvents() throws Exception
    {
        runPlainFlows(SEEDS);
    }

    @Test
    @Tag("long")
    void shouldKeepEveryInvariantAndReplayToTheSameStateAndEventsAtLength() throws Exception
    {
        runPlainFlows(120);
    }

    private void runPlainFlows(final int seeds) throws Exception
    {
        final Long only = Long.getLong("flow.seed");
        final Activity activity = new Activity();
        final long flows = run(seeds, RandomFlowTest::flow, activity);
        assertTrue(activity.accepted.get() > flows * STEPS / 8, activity::toString);
        assertTrue(activity.traded.get() > flows * STEPS / 8, activity::toString);
        assertTrue(activity.uncrossed.get() > flows * STEPS / 1_000, activity::toString);
        assertTrue(activity.triggered.get() > flows * STEPS / 200, activity::toString);
        assertTrue(activity.restated.get() > flows * STEPS / 2_000, activity::toString);
        assertTrue(activity.expired.get() > flows * STEPS / 200, activity::toString);
        assertTrue(activity.busted.get() > flows * STEPS / 2_000, activity::toString);
        assertTrue(activity.transferred.get() > flows * STEPS / 2_000, activity::toString);
        assertTrue(activity.timedOut.get() > flows * STEPS / 5_000, activity::toString);
        assertTrue(null != only || activity.activated.get() > flows / 10, activity::toString);
        assertTrue(null != only || activity.lockedOut.get() > flows / 20, activity::toString);
        assertTrue(null != only || activity.entitled.get() > flows / 10, activity::toString);
    }

    @Test
    @Tag("slow")
    @Tag("everyday")
    void shouldKeepEveryInvariantOverRestartsWhenEveryCommandOfTheSchemaIsMixed() throws Exception
    {
        final Map<String, Long> accepted = new ConcurrentSkipListMap<>();
        final Activity activity = new Activity();
        final long flows = run(WIDE_SEEDS, (seed) -> wideFlow(seed, accepted), activity);

        assertTrue(activity.traded.get() > flows * STEPS / 12, activity::toString);
        if (null == Long.getLong("flow.seed"))
        {
            final Map<String, Long> missing = new TreeMap<>(accepted);
            missing.values().removeIf((count) -> count >= ACCEPTED_MIN);
            assertEquals(Map.of(), missing, "messages that the mix has too seldom: add them to WideFlow");
            assertTrue(activity.busted.get() > flows && activity.entitled.get() > flows / 2, activity::toString);
            assertTrue(activity.restored.get() > flows && activity.rolled.get() > flows / 2, activity::toString);
        }
    }

    // Gives the number of flows that ran.
    private static long run(final int seeds, final LongFunction<VenueChecks> flow, final Activity activity)
        throws InterruptedException
    {
        final Long only = Long.getLong("flow.seed");
        final long from = null == only ? Long.getLong("flow.from", 1) : only;
        final long to = null == only ? from + seeds - 1 : only;
        final AtomicLong next = new AtomicLong(from);
        final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        final List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < THREADS; i++)
        {
            threads.add(new Thread(() -> flows(flow, next, to, activity, failures)));
            threads.get(i).start();
        }
        for (final Thread thread : threads)
        {
            thread.join();
        }
        if (!failures.isEmpty())
        {
            final AssertionError first = new AssertionError("flows fail", failures.remove());
            failures.forEach(first::addSuppressed);
            throw first;
        }
        return to - from + 1;
    }

    private static void flows(final LongFunction<VenueChecks> flow, final AtomicLong next, final long to,
        final Activity activity, final Queue<Throwable> failures)
    {
        long seed = next.getAndIncrement();
        for (; seed <= to && failures.size() < FAILURES_MAX; seed = next.getAndIncrement())
        {
            try
            {
                activity.add(flow.apply(seed));
            }
            catch (final RuntimeException | AssertionError e)
            {
                failures.add(new AssertionError("seed " + seed + ": run it alone with -Dflow.seed=" + seed, e));
            }
        }
    }

    private static VenueChecks flow(final long seed)
    {
        final RecordedOutput output = new RecordedOutput();
        final Exchange exchange = new Exchange(output, Behaviour.SIXTH);
        final VenueChecks checks = new VenueChecks(exchange);
        final Deque<String> last = watch(output, checks);
        final Log log = new Log(exchange, checks);
        final RandomFlow flow = new RandomFlow(seed, log, exchange, output);
        flow.setUp();
        if (0 == seed % 2)
        {
            flow.activateConditions();
        }
        if (2 == seed % 4)
        {
            flow.activate(Behaviour.SIXTH);
        }
        final int snapshotStep = (int)(seed * 7919 % STEPS);
        int snapshotEntries = 0;
        List<byte[]> snapshot = List.of();
        final FrozenSnapshot frozen = new FrozenSnapshot(exchange.venue());
        int eventBytes = 0;
        int messageBytes = 0;
        for (int i = 0; i < STEPS; i++)
        {
            if (0 == seed % 6 && STEPS / 2 == i)
            {
                flow.activateCapacity();
            }
            step(flow::step, i, last);
            if (0 == i % 500)
            {
                checks.checkBooks();
            }
            if (0 == i % 500 && i < snapshotStep)
            {
                // The memory of the copy has served before, and has grown in part.
                exchange.freezeSnapshot(frozen);
            }
            else if (0 == i % 100 && i < snapshotStep)
            {
                frozen.reserve(1);
            }
            if (i == snapshotStep)
            {
                snapshot = RecordedOutput.snapshot(exchange);
                exchange.freezeSnapshot(frozen);
                snapshotEntries = log.entries.size();
                eventBytes = output.events.size();
                messageBytes = output.sessionMessages.size();
            }
        }

        final RecordedOutput replayed = new RecordedOutput();
        final Exchange second = new Exchange(replayed, Behaviour.SIXTH);
        log.entries.forEach((entry) -> entry.applyInPlace(second, LOG.get()));
        compare(exchange, output, second, replayed, 0, 0);

        final RecordedOutput resumed = new RecordedOutput();
        final Exchange third = RecordedOutput.restore(snapshot, resumed);
        resumed.lastEventSeq = third.eventSeq();
        log.entries.subList(snapshotEntries, log.entries.size()).forEach((entry) -> entry.apply(third));
        compare(exchange, output, third, resumed, eventBytes, messageBytes);

        flow.end();
        checks.checkEmpty();
        assertArrayEquals(snapshot.toArray(), RecordedOutput.records(frozen::write).toArray());
        return checks;
    }

    // One engine never stops. Another starts again and again from its own snapshot, and must do the same.
    private static VenueChecks wideFlow(final long seed, final Map<String, Long> accepted)
    {
        final RecordedOutput output = new RecordedOutput();
        final Exchange exchange = new Exchange(output, Behaviour.NEWEST);
        final VenueChecks checks = new VenueChecks(exchange);
        final Deque<String> last = watch(output, checks);
        final Log log = new Log(exchange, checks);
        final RandomFlow flow = new RandomFlow(seed, log, exchange, output);
        final WideFlow wide = new WideFlow(flow);
        wide.setUp();
        final SplittableRandom restarts = new SplittableRandom(seed);
        RecordedOutput restartedOutput = new RecordedOutput();
        Exchange restarted = new Exchange(restartedOutput, Behaviour.NEWEST);
        int applied = 0;
        for (int i = 1; i <= STEPS; i++)
        {
            step(wide::step, i, last);
            if (STEPS == i || 0 == restarts.nextInt(STEPS_PER_RESTART))
            {
                checks.checkBooks();
                while (applied < log.entries.size())
                {
                    log.entries.get(applied++).applyInPlace(restarted, LOG.get());
                }
                compare(exchange, output, restarted, restartedOutput, 0, 0);
                output.events.reset();
                output.sessionMessages.reset();
                restartedOutput = new RecordedOutput();
                restarted = RecordedOutput.restore(RecordedOutput.snapshot(restarted), restartedOutput);
                restartedOutput.lastEventSeq = restarted.eventSeq();
            }
        }
        countAccepted(log, exchange, accepted);
        for (final String effect : List.of("warned", "MAX_DAY_WORTH REJECTED", "MAX_DAY_WORTH REPLACE_REJECTED",
            "MAX_DAY_WORTH CANCELED", "MAX_OPEN_WORTH REJECTED", "MAX_OPEN_WORTH REPLACE_REJECTED"))
        {
            accepted.merge(effect, checks.worth.hits.getOrDefault(effect, 0L), Long::sum);
        }
        flow.end();
        checks.checkEmpty();
        return checks;
    }

    // A third engine executes the whole log.
    private static void countAccepted(final Log log, final Exchange expected, final Map<String, Long> accepted)
    {
        final SchemaCoverage coverage = new SchemaCoverage();
        final Exchange exchange = new Exchange(coverage, Behaviour.NEWEST);
        for (final Entry entry : log.entries)
        {
            if (null == entry.bytes)
            {
                entry.apply(exchange);
            }
            else
            {
                coverage.onMessage(exchange, entry.sessionId, new UnsafeBuffer(entry.bytes), entry.nowNs);
            }
        }
        assertEquals(expected.stateHash(), exchange.stateHash());
        coverage.accepted().forEach((name, count) -> accepted.merge(name, count, Long::sum));
    }

    // Hands each event to the checks, and gives the last ones as text.
    private static Deque<String> watch(final RecordedOutput output, final VenueChecks checks)
    {
        final Deque<String> last = new ArrayDeque<>();
        output.consumer = null == Long.getLong("flow.seed") ? checks::onEvent :
            (templateId, buffer, offset, length, eventSeq) ->
            {
                trace(last, new MessageText().event(buffer, offset));
                checks.onEvent(templateId, buffer, offset, length, eventSeq);
            };
        return last;
    }

    // What happened last, where a seed is run alone.
    private static void trace(final Deque<String> last, final String event)
    {
        last.add(event);
        if (last.size() > TRACED)
        {
            last.remove();
        }
    }

    private static void step(final Runnable flow, final int step, final Deque<String> last)
    {
        try
        {
            flow.run();
        }
        catch (final RuntimeException | AssertionError e)
        {
            throw new AssertionError("step " + step + "\n" + String.join("\n", last), e);
        }
    }

    private static void compare(
        final Exchange expected,
        final RecordedOutput expectedOutput,
        final Exchange actual,
        final RecordedOutput actualOutput,
        final int eventBytes,
        final int messageBytes)
    {
        assertEquals(expected.eventSeq(), actual.eventSeq());
        assertEqual(expectedOutput.events.toByteArray(), eventBytes, actualOutput.events.toByteArray());
        assertEqual(expectedOutput.sessionMessages.toByteArray(), messageBytes,
            actualOutput.sessionMessages.toByteArray());
        final List<byte[]> expectedSnapshot = RecordedOutput.snapshot(expected);
        final List<byte[]> actualSnapshot = RecordedOutput.snapshot(actual);
        assertEquals(expectedSnapshot.size(), actualSnapshot.size());
        for (int i = 0; i < expectedSnapshot.size(); i++)
        {
            // The last record has the hash.
            assertArrayEquals(expectedSnapshot.get(i), actualSnapshot.get(i));
        }
    }

    private static void assertEqual(final byte[] expected, final int from, final byte[] actual)
    {
        assertEquals(-1, Arrays.mismatch(expected, from, expected.length, actual, 0, actual.length));
    }
}
