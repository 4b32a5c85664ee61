package io.gavel.engine;

import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** An order that ends before its rare terms means the same as one that has them all unset. */
class PlainOrdersTest
{
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final CommandEncoder encoder = new CommandEncoder();

    static IntStream behaviours()
    {
        return IntStream.of(Behaviour.FIRST, Behaviour.NEWEST);
    }

    @ParameterizedTest
    @MethodSource("behaviours")
    void shouldComeToTheSameStateInBothForms(final int behaviour)
    {
        assertEquals(stateHash(behaviour, false), stateHash(behaviour, true));
    }

    private long stateHash(final int behaviour, final boolean isShortened)
    {
        final RecordedOutput output = new RecordedOutput();
        final Exchange exchange = new Exchange(output, behaviour);
        final Set<Integer> shortened = new HashSet<>();
        final RandomFlow flow = new RandomFlow(1, new DirectInput(exchange)
        {
            @Override
            public void onMessage(final long sessionId, final DirectBuffer buffer, final int length, final long nowNs)
            {
                final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
                final int cut = isShortened && length > HEADER + header.blockLength() ? unsetBytes(header, buffer) : 0;
                if (0 == cut)
                {
                    super.onMessage(sessionId, buffer, length, nowNs);
                    return;
                }
                final int end = HEADER + header.blockLength();
                final UnsafeBuffer plain = new UnsafeBuffer(new byte[length - cut]);
                plain.putBytes(0, buffer, 0, end - cut);
                plain.putBytes(end - cut, buffer, end, length - end);
                new MessageHeaderEncoder().wrap(plain, 0).blockLength(header.blockLength() - cut);
                shortened.add(header.templateId());
                super.onMessage(sessionId, plain, plain.capacity(), nowNs);
            }
        }, exchange, output);
        flow.setUp();
        flow.activate(behaviour);
        IntStream.range(0, 5_000).forEach(i -> flow.step());
        assertEquals(isShortened ? 2 : 0, shortened.size());
        assertEquals(behaviour, exchange.venue().behaviour().version());
        return exchange.stateHash();
    }

    private int unsetBytes(final MessageHeaderDecoder header, final DirectBuffer message)
    {
        final boolean isNew = NewOrderSingleDecoder.TEMPLATE_ID == header.templateId();
        if (isNew)
        {
            encoder.newOrder(1, 1, 1, 1, Side.BUY, 1, 1, TimeInForce.DAY);
        }
        else
        {
            encoder.replace(1, 1, "", "", 1, 1);
        }
        final int from = HEADER + (isNew ? NewOrderSingleDecoder.stopPriceTicksEncodingOffset() :
            OrderCancelReplaceRequestDecoder.stopPriceTicksEncodingOffset());
        final int to = HEADER + header.blockLength();
        return message.getLong(0) == encoder.buffer.getLong(0) &&
            IntStream.range(from, to).allMatch(i -> message.getByte(i) == encoder.buffer.getByte(i)) ? to - from : 0;
    }
}
