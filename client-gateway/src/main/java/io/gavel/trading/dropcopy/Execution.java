package io.gavel.trading.dropcopy;

import com.fasterxml.jackson.core.JsonGenerator;
import io.gavel.client.query.WireEnum;
import io.gavel.gateway.republish.Json;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.venue.EnumNames;
import io.gavel.venue.Listing;
import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An ExecutionReport as it was recorded.
 *
 * @param eventSeq of it, which is its execId.
 * @param bytes    header and body; never changed.
 */
record Execution(long eventSeq, int participantId, byte[] bytes)
{
    /**
     * Copies one out of the event stream.
     *
     * @param length header and body, bytes.
     * @return the copy.
     */
    static Execution copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        final ExecutionReportDecoder report = decode(bytes);
        return new Execution(report.eventSeq(), report.participantId(), bytes);
    }

    /** Whose an execution is, without a copy. */
    static int participantId(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset + MessageHeaderDecoder.ENCODED_LENGTH +
            ExecutionReportDecoder.participantIdEncodingOffset(), ExecutionReportDecoder.BYTE_ORDER);
    }

    private static ExecutionReportDecoder decode(final byte[] bytes)
    {
        return new ExecutionReportDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(bytes), 0, new MessageHeaderDecoder());
    }

    /** The message that a reader gets. */
    String json(final Instruments instruments)
    {
        final ExecutionReportDecoder report = decode(bytes);
        return Json.object((json) ->
        {
            json.writeStringField("type", "execution");
            json.writeNumberField("eventSeq", report.eventSeq());
            json.writeStringField("timeNs", Long.toString(report.timeNs()));
            json.writeStringField("execType", EnumNames.of(report.execType()));
            json.writeStringField("ordStatus", EnumNames.of(report.ordStatus()));
            json.writeNumberField("participantId", report.participantId());
            json.writeNumberField("accountId", report.accountId());
            json.writeNumberField("orderId", report.orderId());
            json.writeStringField("clOrdId", report.clOrdId());
            json.writeStringField("origClOrdId", report.origClOrdId());
            json.writeNumberField("matchId", report.matchId());
            json.writeNumberField("senderId", report.senderId());
            json.writeNumberField("connectionId", report.connectionId());
            json.writeNumberField("clientSeq", report.clientSeq());
            json.writeNumberField("reportSeq", report.reportSeq());
            json.writeStringField("side", EnumNames.of(report.side()));
            json.writeStringField("ordType", EnumNames.of(WireEnum.ORD_TYPE.get(report.ordTypeRaw())));
            json.writeStringField("timeInForce", EnumNames.of(report.timeInForce()));
            json.writeStringField("cancelReason", EnumNames.of(report.cancelReason()));
            json.writeStringField("rejectReason", EnumNames.of(WireEnum.REJECT_REASON.get(report.rejectReasonRaw())));
            json.writeNumberField("instrumentId", report.instrumentId());
            amounts(json, report, instruments.get(report.instrumentId()));
        });
    }

    private static void amounts(
        final JsonGenerator json, final ExecutionReportDecoder report, final Listing instrument) throws IOException
    {
        if (null != instrument)
        {
            json.writeStringField("symbol", instrument.symbol());
            json.writeStringField("base", instrument.base().symbol());
            json.writeStringField("quote", instrument.quote().symbol());
            Json.decimal(json, "tickSize", instrument.tick());
            Json.decimal(json, "lotSize", instrument.lot());
        }
        price(json, "price", report.priceTicks(), instrument);
        price(json, "lastPx", report.lastPxTicks(), instrument);
        price(json, "stopPrice", orZero(report.stopPriceTicks()), instrument);
        quantity(json, "orderQty", report.orderQtyLots(), instrument);
        quantity(json, "lastQty", report.lastQtyLots(), instrument);
        quantity(json, "cumQty", report.cumQtyLots(), instrument);
        quantity(json, "leavesQty", report.leavesQtyLots(), instrument);
        json.writeNumberField("feeMinor", orZero(report.feeMinor()));
        if (null != instrument)
        {
            Json.decimal(json, "fee", instrument.quote().toDecimal(orZero(report.feeMinor())));
        }
        json.writeStringField("liquidity", EnumNames.of(report.liquidity()));
    }

    // What an event of an older version does not have.
    private static long orZero(final long value)
    {
        return Long.MIN_VALUE == value ? 0 : value;
    }

    private static void price(
        final JsonGenerator json, final String name, final long ticks, final Listing instrument) throws IOException
    {
        json.writeNumberField(name + "Ticks", ticks);
        if (null != instrument)
        {
            Json.decimal(json, name, instrument.price(ticks));
        }
    }

    private static void quantity(
        final JsonGenerator json, final String name, final long lots, final Listing instrument) throws IOException
    {
        json.writeNumberField(name + "Lots", lots);
        if (null != instrument)
        {
            Json.decimal(json, name, instrument.quantity(lots));
        }
    }
}
