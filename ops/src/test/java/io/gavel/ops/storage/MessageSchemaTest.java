package io.gavel.ops.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.gavel.schema.BracketEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleEncoder;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class MessageSchemaTest
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderSingleEncoder order =
        new NewOrderSingleEncoder().wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, header);

    @Test
    void shouldShowTheBracketOfAnOrder()
    {
        order.limit(new BracketEncoder().wrap(order.buffer(), order.limit()).stopLossTicks(90).limit());
        header.blockLength(order.encodedLength());

        assertEquals(90, read().path("stopLossTicks").asLong());
    }

    @Test
    void shouldShowNoBracketOfAPlainOrder()
    {
        assertFalse(read().has("takeProfitTicks"));
    }

    private JsonNode read()
    {
        return MessageSchema.load("order-entry.xml").read(order.buffer(), 0, order.clOrdId("a").limit());
    }
}
