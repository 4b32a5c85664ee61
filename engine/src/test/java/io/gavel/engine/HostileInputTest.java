package io.gavel.engine;

import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.rule.Behaviour;
import io.gavel.mutation.MutationCheck;
import io.gavel.schema.AccountListQueryDecoder;
import io.gavel.schema.AccountQueryDecoder;
import io.gavel.schema.AddAccountDecoder;
import io.gavel.schema.AddAssetDecoder;
import io.gavel.schema.AddInstrumentDecoder;
import io.gavel.schema.AddParticipantDecoder;
import io.gavel.schema.AdjustBalanceDecoder;
import io.gavel.schema.AssetQueryDecoder;
import io.gavel.schema.BracketDecoder;
import io.gavel.schema.BustTradeDecoder;
import io.gavel.schema.CalendarQueryDecoder;
import io.gavel.schema.CancelOrdersDecoder;
import io.gavel.schema.CloseDayDecoder;
import io.gavel.schema.CorrectTradeDecoder;
import io.gavel.schema.GroupQueryDecoder;
import io.gavel.schema.HaltDecoder;
import io.gavel.schema.InstrumentQueryDecoder;
import io.gavel.schema.KillDecoder;
import io.gavel.schema.LimitQueryDecoder;
import io.gavel.schema.MassCancelRequestDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OpenOrdersQueryDecoder;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.OrderCancelRequestDecoder;
import io.gavel.schema.OrderQueryDecoder;
import io.gavel.schema.ParticipantQueryDecoder;
import io.gavel.schema.ReleaseDecoder;
import io.gavel.schema.ResumeDecoder;
import io.gavel.schema.ResumeTradingDecoder;
import io.gavel.schema.SelfQueryDecoder;
import io.gavel.schema.SetAccountStatusDecoder;
import io.gavel.schema.SetCancelOnDisconnectDecoder;
import io.gavel.schema.SetCollarDecoder;
import io.gavel.schema.SetDeadMansTimerDecoder;
import io.gavel.schema.SetFeeAccountDecoder;
import io.gavel.schema.SetFeesDecoder;
import io.gavel.schema.SetInstrumentDecoder;
import io.gavel.schema.SetLimitDecoder;
import io.gavel.schema.SetPhaseDecoder;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingStateQueryDecoder;
import io.gavel.schema.TransferDecoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Nothing that a session sends makes the state machine throw, or money come or go. */
class HostileInputTest
{
    // Schema, template, length of the fixed part, and how many client order ids follow.
    private static final int[][] FRAMES = {
        { 1, NewOrderSingleDecoder.TEMPLATE_ID, SchemaVersion.FIRST.bracketOffset(), 1 },
        { 1, NewOrderSingleDecoder.TEMPLATE_ID, SchemaVersion.FIRST.bracketOffset() + BracketDecoder.BLOCK_LENGTH, 1 },
        { 1, NewOrderSingleDecoder.TEMPLATE_ID, NewOrderSingleDecoder.stopPriceTicksEncodingOffset(), 1 },
        { 1, OrderCancelReplaceRequestDecoder.TEMPLATE_ID,
            OrderCancelReplaceRequestDecoder.stopPriceTicksEncodingOffset(), 2 },
        { 1, OrderCancelRequestDecoder.TEMPLATE_ID, OrderCancelRequestDecoder.accountIdEncodingOffset(), 1 },
        { 1, OrderCancelReplaceRequestDecoder.TEMPLATE_ID,
            OrderCancelReplaceRequestDecoder.postOnlyEncodingOffset(), 2 },
        { 1, ResumeDecoder.TEMPLATE_ID, ResumeDecoder.venueIdEncodingOffset(), 0 },
        { 1, MassCancelRequestDecoder.TEMPLATE_ID, MassCancelRequestDecoder.BLOCK_LENGTH, 0 },
        { 1, SetCancelOnDisconnectDecoder.TEMPLATE_ID, SetCancelOnDisconnectDecoder.BLOCK_LENGTH, 0 },
        { 1, SetDeadMansTimerDecoder.TEMPLATE_ID, SetDeadMansTimerDecoder.BLOCK_LENGTH, 0 },
        { 1, AccountQueryDecoder.TEMPLATE_ID, AccountQueryDecoder.withTransitEncodingOffset(), 0 },
        { 1, AccountListQueryDecoder.TEMPLATE_ID, AccountListQueryDecoder.BLOCK_LENGTH, 0 },
        { 1, OrderQueryDecoder.TEMPLATE_ID, OrderQueryDecoder.BLOCK_LENGTH, 1 },
        { 1, OpenOrdersQueryDecoder.TEMPLATE_ID, OpenOrdersQueryDecoder.BLOCK_LENGTH, 0 },
        { 1, InstrumentQueryDecoder.TEMPLATE_ID, InstrumentQueryDecoder.BLOCK_LENGTH, 0 },
        { 1, ParticipantQueryDecoder.TEMPLATE_ID, ParticipantQueryDecoder.BLOCK_LENGTH, 0 },
        { 1, SelfQueryDecoder.TEMPLATE_ID, SelfQueryDecoder.BLOCK_LENGTH, 0 },
        { 1, TradingStateQueryDecoder.TEMPLATE_ID, TradingStateQueryDecoder.BLOCK_LENGTH, 0 },
        { 1, LimitQueryDecoder.TEMPLATE_ID, LimitQueryDecoder.BLOCK_LENGTH, 0 },
        { 1, GroupQueryDecoder.TEMPLATE_ID, GroupQueryDecoder.BLOCK_LENGTH, 0 },
        { 1, CalendarQueryDecoder.TEMPLATE_ID, CalendarQueryDecoder.BLOCK_LENGTH, 0 },
        { 3, AddInstrumentDecoder.TEMPLATE_ID, AddInstrumentDecoder.referencePriceTicksEncodingOffset(), 0 },
        { 3, AddParticipantDecoder.TEMPLATE_ID, AddParticipantDecoder.BLOCK_LENGTH, 0 },
        { 3, AddAccountDecoder.TEMPLATE_ID, AddAccountDecoder.BLOCK_LENGTH, 0 },
        { 3, AddAssetDecoder.TEMPLATE_ID, AddAssetDecoder.BLOCK_LENGTH, 0 },
        { 1, AssetQueryDecoder.TEMPLATE_ID, AssetQueryDecoder.BLOCK_LENGTH, 0 },
        { 3, AdjustBalanceDecoder.TEMPLATE_ID, AdjustBalanceDecoder.BLOCK_LENGTH, 0 },
        { 3, CloseDayDecoder.TEMPLATE_ID, CloseDayDecoder.BLOCK_LENGTH, 0 },
        { 3, SetInstrumentDecoder.TEMPLATE_ID, SetInstrumentDecoder.BLOCK_LENGTH, 0 },
        { 3, SetCollarDecoder.TEMPLATE_ID, SetCollarDecoder.BLOCK_LENGTH, 0 },
        { 3, SetPhaseDecoder.TEMPLATE_ID, SetPhaseDecoder.BLOCK_LENGTH, 0 },
        { 3, HaltDecoder.TEMPLATE_ID, HaltDecoder.stopKeyEncodingOffset(), 0 },
        { 3, ResumeTradingDecoder.TEMPLATE_ID, ResumeTradingDecoder.stopKeyEncodingOffset(), 0 },
        { 3, SetLimitDecoder.TEMPLATE_ID, SetLimitDecoder.assetIdEncodingOffset(), 0 },
        { 3, KillDecoder.TEMPLATE_ID, KillDecoder.stopKeyEncodingOffset(), 0 },
        { 3, ReleaseDecoder.TEMPLATE_ID, ReleaseDecoder.stopKeyEncodingOffset(), 0 },
        { 3, SetAccountStatusDecoder.TEMPLATE_ID, SetAccountStatusDecoder.BLOCK_LENGTH, 0 },
        { 3, SetFeesDecoder.TEMPLATE_ID, SetFeesDecoder.makerRebateRateEncodingOffset(), 0 },
        { 3, SetFeeAccountDecoder.TEMPLATE_ID, SetFeeAccountDecoder.BLOCK_LENGTH, 0 },
        { 3, TransferDecoder.TEMPLATE_ID, TransferDecoder.BLOCK_LENGTH, 0 },
        { 3, BustTradeDecoder.TEMPLATE_ID, BustTradeDecoder.instrumentIdEncodingOffset(), 0 },
        { 3, CorrectTradeDecoder.TEMPLATE_ID, CorrectTradeDecoder.tickSizeEncodingOffset(), 0 },
        { 3, CancelOrdersDecoder.TEMPLATE_ID, CancelOrdersDecoder.BLOCK_LENGTH, 0 } };

    private final RecordedOutput output = new RecordedOutput();
    private final Exchange exchange = new Exchange(output, Behaviour.NEWEST);
    private final VenueChecks checks = new VenueChecks(exchange);
    private final Random random = new Random(20260101);

    private void setUp()
    {
        output.consumer = checks::onEvent;
        final RandomFlow flow = new RandomFlow(1, new DirectInput(exchange), exchange, output);
        flow.setUp();
        // Time stands still afterwards, so a halt or an auction would never end.
        for (int i = 0; i < 500 || !exchange.venue().instruments().get(1).trading().isContinuous(); i++)
        {
            flow.step();
        }
    }

    @Test
    void shouldSurviveRandomBytes()
    {
        sendRandomBytes(10_000);
    }

    @Test
    @Tag("long")
    void shouldSurviveRandomBytesAtLength()
    {
        sendRandomBytes(200_000);
    }

    private void sendRandomBytes(final int count)
    {
        setUp();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[4096]);
        final long malformedBefore = exchange.venue().malformedCount();
        for (int i = 0; i < count; i++)
        {
            final int length = random.nextInt(0 == i % 100 ? 4096 : 120);
            random.nextBytes(buffer.byteArray());
            if (0 != i % 3 && length >= 8)
            {
                // A header that leads further in.
                buffer.putShort(2, (short)random.nextInt(20), java.nio.ByteOrder.LITTLE_ENDIAN);
                buffer.putShort(4, (short)random.nextInt(5), java.nio.ByteOrder.LITTLE_ENDIAN);
                buffer.putShort(6, (short)(1 == i % 3 ? 1 : random.nextInt(3)), java.nio.ByteOrder.LITTLE_ENDIAN);
            }
            exchange.onMessage(random.nextInt(12), buffer, 0, length, i);
        }
        assertTrue(exchange.venue().malformedCount() > malformedBefore + count / 2);
        checks.check();
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldSurviveMutationsOfValidCommandsInLittleMemory(final boolean hasNewestRules)
    {
        // By schema, template and length, so that a rare command is spoiled as often as an order.
        final Map<List<Integer>, byte[]> commands = new LinkedHashMap<>();
        final RandomFlow flow = new RandomFlow(1, new DirectInput(exchange)
        {
            @Override
            public void onMessage(final long sessionId, final DirectBuffer buffer, final int length, final long nowNs)
            {
                final byte[] command = new byte[length];
                buffer.getBytes(0, command);
                commands.putIfAbsent(List.of(length < 8 ? 0 : buffer.getInt(2), length / 32), command);
                super.onMessage(sessionId, buffer, length, nowNs);
            }
        }, exchange, output);
        output.consumer = checks::onEvent;
        flow.setUp();
        if (hasNewestRules)
        {
            flow.activateConditions();
            flow.activate(Behaviour.NEWEST);
        }
        final Runnable next = hasNewestRules ? new WideFlow(flow)::step : flow::step;
        IntStream.range(0, 3_000).forEach(step -> next.run());
        final long malformedBefore = exchange.venue().malformedCount();
        final long eventsBefore = exchange.eventSeq();

        new MutationCheck(20_000).bytes(List.copyOf(commands.values()), command ->
        {
            final UnsafeBuffer buffer = new UnsafeBuffer(command.clone());
            final long session = 1 + random.nextInt(20);
            if (command.length >= 16 && random.nextBoolean())
            {
                buffer.putLong(8, dueClientSeq(session), java.nio.ByteOrder.LITTLE_ENDIAN);
            }
            exchange.onMessage(session, buffer, 0, command.length, 0);
        });

        assertTrue(exchange.venue().malformedCount() > malformedBefore + 1_000);
        assertTrue(exchange.eventSeq() > eventsBefore + 100);
        checks.check();
    }

    @Test
    void shouldSurviveWholeFramesOfRandomFields()
    {
        sendRandomFields(20_000);
    }

    @Test
    @Tag("long")
    void shouldSurviveWholeFramesOfRandomFieldsAtLength()
    {
        sendRandomFields(200_000);
    }

    private void sendRandomFields(final int count)
    {
        setUp();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final long malformedBefore = exchange.venue().malformedCount();
        final long eventsBefore = exchange.eventSeq();
        for (int i = 0; i < count; i++)
        {
            final int[] frame = FRAMES[random.nextInt(FRAMES.length)];
            random.nextBytes(buffer.byteArray());
            header.wrap(buffer, 0).blockLength(frame[2]).templateId(frame[1]).schemaId(frame[0]).version(1);
            final long session = 1 + random.nextInt(20);
            if (3 == frame[0] || frame[1] < 10 && 4 != frame[1])
            {
                buffer.putLong(8, dueClientSeq(session), java.nio.ByteOrder.LITTLE_ENDIAN);
            }
            int length = 8 + frame[2];
            for (int id = 0; id < frame[3]; id++)
            {
                final int characters = random.nextInt(ClOrdId.LENGTH_MAX + 2);
                buffer.putByte(length, (byte)characters);
                for (int at = 1; at <= characters && 0 != i % 4; at++)
                {
                    buffer.putByte(length + at, (byte)('!' + random.nextInt('~' - '!' + 1)));
                }
                length += 1 + characters;
            }
            exchange.onMessage(session, buffer, 0, length, i);
        }
        assertEquals(malformedBefore, exchange.venue().malformedCount(), "the frames were whole");
        assertTrue(exchange.eventSeq() > eventsBefore + count / 20, "commands must have been executed and rejected");
        checks.check();
    }

    @Test
    void shouldSurviveValidCommandsWithFlippedBits()
    {
        flipBits(40_000);
    }

    @Test
    @Tag("long")
    void shouldSurviveValidCommandsWithFlippedBitsAtLength()
    {
        flipBits(200_000);
    }

    private void flipBits(final int count)
    {
        setUp();
        final CommandEncoder encoder = new CommandEncoder();
        for (int i = 0; i < count; i++)
        {
            final long session = 1 + random.nextInt(exchange.venue().sessions().count() + 20);
            final var open = exchange.venue().sessions().get(session);
            final long account = null == open ? 1 : open.participantId() * 2L - random.nextInt(2);
            final long seq = dueClientSeq(session);
            final int length = switch (random.nextInt(5))
            {
                case 0 -> encoder.cancel(seq, exchange.venue().pool().orderId(0), 0);
                case 1 -> encoder.replace(seq, exchange.venue().pool().orderId(0), 0, 0, 10, 100);
                case 2 -> encoder.adjustBalance(seq, 1 + random.nextInt(8), 1, random.nextInt(100));
                default -> encoder.newOrder(seq, account, 1_000_000 + i, 1,
                    random.nextBoolean() ? Side.BUY : Side.SELL, 1 + random.nextInt(20), 95 + random.nextInt(10),
                    TimeInForce.GTC);
            };
            for (int flip = random.nextInt(3); flip > 0; flip--)
            {
                final int at = random.nextInt(length);
                encoder.buffer.putByte(at, (byte)(encoder.buffer.getByte(at) ^ 1 << random.nextInt(8)));
            }
            exchange.onMessage(session, encoder.buffer, 0, length, i);
            if (0 == i % 1000)
            {
                checks.check();
            }
        }
        assertTrue(checks.traded() > count / 200, "too few trades: " + checks.traded());
        checks.check();
    }

    private long dueClientSeq(final long sessionId)
    {
        final var session = exchange.venue().sessions().get(sessionId);
        return null == session || session.connectionId() < 0 ? 1 :
            exchange.venue().participants().get(session.participantId()).connection(session.connectionId())
                .outcomes().last() + 1;
    }
}
