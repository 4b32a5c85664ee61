package io.gavel.engine;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** With many open orders the engine reads ahead what an order id leads to: an order of any kind, or nobody's. */
class ManyOpenOrdersTest implements EngineOutput
{
    private static final int RESTING = 9_000;

    private final Exchange exchange = new Exchange(this, Behaviour.FIRST);
    private final CommandEncoder encoder = new CommandEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    // Of the newest report.
    private ExecType execType;
    private RejectReason rejectReason;
    private long operatorSeq;
    private long traderSeq;

    ManyOpenOrdersTest()
    {
        exchange.onSessionOpened(1, 0, BY_PASSWORD, 1);
        send(1, encoder.resume(0, 0));
        send(1, encoder.addAsset(++operatorSeq, "USD", 4));
        send(1, encoder.addAsset(++operatorSeq, "AAPL", 0));
        send(1, encoder.addInstrument(++operatorSeq, "AAPL", 2, 1, CommandEncoder.TICK, 1));
        send(1, encoder.addParticipant(++operatorSeq, "alice", Role.TRADER, 4096));
        send(1, encoder.addAccount(++operatorSeq, 1));
        send(1, encoder.adjustBalance(++operatorSeq, 1, 1, 1_000_000_000));
        exchange.onSessionOpened(2, 1, BY_PASSWORD, 1);
        send(2, encoder.resume(0, 0));
        for (int i = 1; i <= RESTING; i++)
        {
            send(2, encoder.newOrder(++traderSeq, 1, i, 1, Side.BUY, 10, 1 + i % 50, TimeInForce.GTC));
        }
    }

    private void send(final long session, final int length)
    {
        exchange.onMessage(session, encoder.buffer, 0, length, 1);
    }

    @Test
    void shouldReplaceAndCancelOrdersOfEveryKind()
    {
        final OrderSpec stop = order(RESTING + 1);
        stop.type = OrdType.STOP_LIMIT;
        stop.stop = 90;
        final OrderSpec atTheClose = order(RESTING + 2);
        atTheClose.tif = TimeInForce.AT_THE_CLOSE;
        final OrderSpec iceberg = order(RESTING + 3);
        iceberg.display = 2;
        final OrderSpec untilLater = order(RESTING + 4);
        untilLater.tif = TimeInForce.GTD;
        untilLater.expire = 1_000_000_000L;
        for (final OrderSpec order : List.of(stop, atTheClose, iceberg, untilLater, order(RESTING + 5)))
        {
            send(2, encoder.newOrder(++traderSeq, order));
            final long orderId = orderId(order.clOrdId.toString());
            send(2, encoder.replace(++traderSeq, orderId, 0, 0, 7, 95));
            assertEquals(ExecType.REPLACED, execType, () -> "order " + order.clOrdId);
            assertEquals(RESTING + 1, exchange.venue().orders().openCount());
            send(2, encoder.cancel(++traderSeq, orderId, 0));
            assertEquals(ExecType.CANCELED, execType, () -> "order " + order.clOrdId);
            assertEquals(RESTING, exchange.venue().orders().openCount());
        }
    }

    @Test
    void shouldRefuseIdsThatAreNobodysOrderWhateverTheyAre()
    {
        final long canceled = orderId(NumberedIds.of(1));
        send(2, encoder.cancel(++traderSeq, canceled, 0));
        final int slots = exchange.venue().pool().slotCount();
        LongStream.of(canceled, canceled + (2L << 32), 1L << 32 | slots, 1L << 32 | slots - 1 + (1 << 12),
            1L << 32 | Integer.MAX_VALUE, 1L << 32 | 0x8000_0000L, -1, Long.MIN_VALUE, Long.MAX_VALUE).forEach(id ->
            {
                send(2, encoder.cancel(++traderSeq, id, 0));
                assertEquals(RejectReason.UNKNOWN_ORDER, rejectReason, () -> "order id " + id);
                send(2, encoder.replace(++traderSeq, id, 0, 0, 7, 95));
                assertEquals(RejectReason.UNKNOWN_ORDER, rejectReason, () -> "order id " + id);
            });
        assertEquals(RESTING - 1, exchange.venue().orders().openCount());
    }

    @Test
    void shouldWriteAFrozenSnapshotAsTheStateWasWhileEveryOrderChanges()
    {
        final List<byte[]> direct = RecordedOutput.snapshot(exchange);
        final FrozenSnapshot frozen = new FrozenSnapshot(exchange.venue());
        exchange.freezeSnapshot(frozen);
        for (int i = 1; i <= RESTING; i++)
        {
            send(2, encoder.cancel(++traderSeq, orderId(NumberedIds.of(i)), 0));
            send(2, encoder.newOrder(++traderSeq, order(RESTING + 2 * i)));
            send(2, encoder.newOrder(++traderSeq, order(RESTING + 2 * i + 1)));
        }

        assertEquals(2 * RESTING, exchange.venue().orders().openCount());
        assertArrayEquals(direct.toArray(), RecordedOutput.records(frozen::write).toArray());
        frozen.reserve(1);
        exchange.freezeSnapshot(frozen);
        assertArrayEquals(RecordedOutput.snapshot(exchange).toArray(), RecordedOutput.records(frozen::write).toArray());
    }

    private static OrderSpec order(final long number)
    {
        final OrderSpec order = new OrderSpec();
        order.clOrdId = NumberedIds.of(number);
        order.lots = 9;
        order.price = 95;
        return order;
    }

    private long orderId(final String clOrdId)
    {
        final long salt = exchange.venue().participants().get(1).hashSalt();
        return exchange.venue().pool().orderId(
            exchange.venue().orders().find(1, NumberedIds.read(clOrdId, salt)));
    }

    @Override
    public void onSessionMessage(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        header.wrap(buffer, offset);
        if (ExecutionReportDecoder.SCHEMA_ID == header.schemaId() &&
            ExecutionReportDecoder.TEMPLATE_ID == header.templateId())
        {
            report.wrapAndApplyHeader(buffer, offset, header);
            execType = report.execType();
            rejectReason = report.rejectReason();
        }
    }
}
