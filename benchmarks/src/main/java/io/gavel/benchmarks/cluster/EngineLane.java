package io.gavel.benchmarks.cluster;

import io.gavel.benchmarks.engine.VenueCommands;
import io.gavel.engine.Exchange;
import io.gavel.engine.table.SaltedHash;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.OrderCancelReplaceRequestEncoder;
import io.gavel.schema.OrderCancelRequestEncoder;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.SchemaVersion;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** A broker with a {@link MixedFlow} in its own instrument, who calls the state machine and allocates nothing. */
final class EngineLane
{
    private static final int RANDOM_ID_LENGTH = 32;
    private static final int LENGTH_MAX = 256;

    private final MixedFlow flow = new MixedFlow();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH_MAX]);
    private final UnsafeBuffer id = new UnsafeBuffer(new byte[RANDOM_ID_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderSingleEncoder order = new NewOrderSingleEncoder();
    private final OrderCancelRequestEncoder cancel = new OrderCancelRequestEncoder();
    private final OrderCancelReplaceRequestEncoder replace = new OrderCancelReplaceRequestEncoder();
    private final int index;
    private final boolean hasRandomIds;
    private long clientSeq;

    EngineLane(final int index, final boolean hasRandomIds)
    {
        this.index = index;
        this.hasRandomIds = hasRandomIds;
    }

    /** Places the orders that are open before the mix begins. */
    void fill(final Exchange exchange, final long timeNs)
    {
        for (int i = 0; i < MixedFlow.DEPTH; i++)
        {
            flow.nextDeep();
            exchange.onMessage(VenueCommands.session(index), buffer, 0, encode(), timeNs);
        }
    }

    void send(final Exchange exchange, final int commands, final long timeNs)
    {
        for (int i = 0; i < commands; i++)
        {
            flow.next();
            exchange.onMessage(VenueCommands.session(index), buffer, 0, encode(), timeNs);
        }
    }

    // Zero says of each other field that it is not given.
    private int encode()
    {
        final int idLength = encodeId();
        buffer.setMemory(0, LENGTH_MAX, (byte)0);
        final MessageEncoderFlyweight message = switch (flow.kind())
        {
            case CANCEL -> cancel.wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeq)
                .putOrigClOrdId(id, 0, idLength);
            case REPLACE -> replace.wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeq)
                .priceTicks(flow.priceTicks()).orderQtyLots(flow.lots()).putOrigClOrdId(id, 0, idLength)
                .putClOrdId(id, 0, 0);
            default -> order.wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeq)
                .accountId(2L * index + 1 + flow.account()).instrumentId(index + 1).priceTicks(flow.priceTicks())
                .quantityLots(flow.lots()).side(flow.isBuy() ? Side.BUY : Side.SELL).ordType(OrdType.LIMIT)
                .timeInForce(MixedFlow.Kind.IMMEDIATE == flow.kind() ? TimeInForce.IOC : TimeInForce.DAY)
                .selfTradeScope(SelfTradeScope.ACCOUNT).putClOrdId(id, 0, idLength);
        };
        return SchemaVersion.FIRST.rewrite(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }

    private int encodeId()
    {
        if (!hasRandomIds)
        {
            return id.putLongAscii(0, flow.clOrdId());
        }
        // Eight letters from a to p out of each hash.
        for (int at = 0; at < RANDOM_ID_LENGTH; at += Long.BYTES)
        {
            id.putLong(at, (SaltedHash.mix(flow.clOrdId(), at) & 0x0F0F_0F0F_0F0F_0F0FL) + 0x6161_6161_6161_6161L);
        }
        return RANDOM_ID_LENGTH;
    }
}
