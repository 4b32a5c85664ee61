package io.gavel.engine;

import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.session.CommandBatch;
import io.gavel.schema.Side;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Consumer;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CommandBatchTest
{
    private static final int STEPS = 6_000;

    @ParameterizedTest
    @ValueSource(longs = { 1, 2, 3 })
    void shouldDoWithABatchWhatItDoesWithItsCommandsOneByOne(final long seed)
    {
        final Twins twins = new Twins();
        final RandomFlow flow = new RandomFlow(seed, twins, twins.single.exchange, twins.single.output);
        flow.setUp();
        flow.activateConditions();
        flow.activate(Behaviour.SEVENTH);
        for (int i = 0; i < STEPS; i++)
        {
            flow.step();
        }
        twins.flush();

        assertTrue(twins.shared > 200, twins.shared + " commands shared an entry");
        assertArrayEquals(twins.single.events.toByteArray(), twins.batched.events.toByteArray());
        assertArrayEquals(
            twins.single.output.sessionMessages.toByteArray(), twins.batched.output.sessionMessages.toByteArray());
        assertEquals(twins.single.exchange.stateHash(), twins.batched.exchange.stateHash());
        // Each message of the stream has one byte besides its events.
        assertTrue(twins.batched.output.events.size() < twins.single.output.events.size());
    }

    @ParameterizedTest
    @CsvSource({ "6, 0", "7, 2" })
    void shouldTakeABatchForMalformedUntilItsRulesHold(final int behaviour, final int openOrders)
    {
        final SmallVenue small = new SmallVenue(behaviour);
        final int trader = small.addTrader();
        final CommandBatch.Builder batch = twoOrders(small, trader);

        small.exchange.onMessage(trader, batch.buffer(), 0, batch.length(), 1);

        assertEquals(openOrders, small.venue().orders().openCount());
    }

    @Test
    void shouldReadNothingBeyondABatchWithAnyBytes()
    {
        final SplittableRandom random = new SplittableRandom(1);
        final SmallVenue small = new SmallVenue(Behaviour.SEVENTH);
        final int trader = small.addTrader();
        for (int i = 0; i < 5_000; i++)
        {
            small.connect(trader);
            final CommandBatch.Builder batch = twoOrders(small, trader);
            final byte[] bytes = Arrays.copyOf(batch.buffer().byteArray(), 1 + random.nextInt(batch.length()));
            bytes[random.nextInt(bytes.length)] = (byte)random.nextInt();
            small.exchange.onMessage(trader, new UnsafeBuffer(bytes), 0, bytes.length, 1 + i * 1_000_000_000L);
        }
        assertTrue(small.venue().orders().openCount() > 500, "whole commands before the damage are executed");
    }

    @Test
    void shouldHoldOnlyOrderCommandsAndFitOneFrame()
    {
        final CommandEncoder encoder = new CommandEncoder();
        final CommandBatch.Builder batch = new CommandBatch.Builder(0);
        assertFalse(batch.add(encoder.buffer, 0, encoder.resume(0, 0)));
        assertFalse(batch.add(encoder.buffer, 0, encoder.addAsset(1, "USD", 2)));

        final int length = encoder.newOrder(1, new OrderSpec());
        while (batch.add(encoder.buffer, 0, length))
        {
            assertEquals(batch.count(), CommandBatch.count(batch.buffer(), 0, batch.length()));
        }
        assertTrue(batch.length() <= CommandBatch.BYTES_MAX && batch.length() + length >= CommandBatch.BYTES_MAX);
    }

    private static CommandBatch.Builder twoOrders(final SmallVenue small, final int trader)
    {
        final CommandBatch.Builder batch = new CommandBatch.Builder(0);
        small.order.side = Side.BUY;
        small.order.price = 1;
        for (int i = 0; i < 2; i++)
        {
            small.order.clOrdId = small.randomId();
            assertTrue(batch.add(small.encoder.buffer, 0, small.encoder.newOrder(small.seq(trader) + i, small.order)));
        }
        return batch;
    }

    private static final class Twin
    {
        final RecordedOutput output = new RecordedOutput();
        final Exchange exchange = new Exchange(output, Behaviour.SEVENTH);
        final ByteArrayOutputStream events = new ByteArrayOutputStream();

        Twin()
        {
            output.consumer = (templateId, buffer, offset, length, eventSeq) ->
                events.write(buffer.byteArray(), offset, length);
        }
    }

    /** One twin gets each command alone. The other gets those that follow each other in a session as a batch. */
    private static final class Twins implements RandomFlow.Input
    {
        final Twin single = new Twin();
        final Twin batched = new Twin();
        int shared;

        private final CommandBatch.Builder batch = new CommandBatch.Builder(0);
        private long batchSessionId;
        private long batchNs;

        @Override
        public void onMessage(final long sessionId, final DirectBuffer buffer, final int length, final long nowNs)
        {
            if (sessionId != batchSessionId)
            {
                flush();
            }
            if (single.exchange.venue().behaviour().version() < Behaviour.SEVENTH || !batch.add(buffer, 0, length))
            {
                both((exchange) -> exchange.onMessage(sessionId, buffer, 0, length, nowNs));
                return;
            }
            batchSessionId = sessionId;
            batchNs = 1 == batch.count() ? nowNs : batchNs;
            single.exchange.onMessage(sessionId, buffer, 0, length, batchNs);
        }

        void flush()
        {
            if (batch.count() > 0)
            {
                shared += batch.count() - 1;
                batched.exchange.onMessage(batchSessionId, batch.buffer(), 0, batch.length(), batchNs);
                batch.clear();
            }
        }

        private void both(final Consumer<Exchange> input)
        {
            flush();
            input.accept(single.exchange);
            input.accept(batched.exchange);
        }

        @Override
        public void onOpen(final long sessionId, final int participantId, final long nowNs)
        {
            both((exchange) -> exchange.onSessionOpened(sessionId, participantId, BY_PASSWORD, nowNs));
        }

        @Override
        public void onClose(final long sessionId, final long nowNs)
        {
            both((exchange) -> exchange.onSessionClosed(sessionId, nowNs));
        }

        @Override
        public void onTimer(final long timerId, final long nowNs)
        {
            both((exchange) -> exchange.onTimer(timerId, nowNs));
        }

        @Override
        public void onNewTerm(final long nowNs, final int behaviourVersionMax, final int restores)
        {
            both((exchange) -> exchange.onNewLeadershipTerm(nowNs, behaviourVersionMax, Restores.leftOpen(restores)));
        }
    }
}
