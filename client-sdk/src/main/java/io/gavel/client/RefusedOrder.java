package io.gavel.client;

import io.gavel.client.transport.Message;
import io.gavel.schema.RecordRefusalEncoder;
import io.gavel.schema.Side;

/**
 * An order that a gateway has refused without asking the venue, as its sender wrote it. Any part may be null. The venue
 * keeps the beginning of a long text, with a question mark for each character that is not printable ASCII.
 *
 * @param reason what the sender was told.
 */
public record RefusedOrder(String clOrdId, String symbol, Side side, String price, String quantity, String reason)
{
    RecordRefusalEncoder encode()
    {
        return Message.message(new RecordRefusalEncoder())
            .side(null == side ? Side.NULL_VAL : side)
            .clOrdId(fitted(clOrdId, RecordRefusalEncoder.clOrdIdLength()))
            .symbol(fitted(symbol, RecordRefusalEncoder.symbolLength()))
            .price(fitted(price, RecordRefusalEncoder.priceLength()))
            .quantity(fitted(quantity, RecordRefusalEncoder.quantityLength()))
            .reason(fitted(reason, RecordRefusalEncoder.reasonLength()));
    }

    private static String fitted(final String text, final int lengthMax)
    {
        return null == text ? "" : text.substring(0, Math.min(text.length(), lengthMax)).replaceAll("[^ -~]", "?");
    }
}
