package io.gavel.ops.recorded;

import io.gavel.client.transport.Message;
import io.gavel.schema.ApplyCopiesEncoder;
import io.gavel.schema.BracketEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.SetOutsideIdEncoder;
import io.gavel.schema.SetWorthLimitEncoder;
import io.gavel.schema.SnapshotCopyEncoder;
import io.gavel.schema.SnapshotOrderPartiesEncoder;
import io.gavel.venue.FundsCodes;
import io.gavel.venue.OrderParties;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.Symbols;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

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
    void shouldTellTheKnownActionFromTheBracketThatLayThereInOlderVersions()
    {
        order.limit(new BracketEncoder().wrap(order.buffer(), order.limit()).takeProfitTicks(90).limit());
        header.blockLength(order.nextActionId(4).encodedLength());
        assertEquals(4, read().path("nextActionId").asLong());

        final int length = SchemaVersion.of(SchemaVersion.BATCHES).rewrite(order.buffer(), 0, order.limit());
        final JsonNode older = MessageSchema.load("order-entry.xml").read(order.buffer(), 0, length);
        assertFalse(older.has("nextActionId"));
        assertEquals(90, older.path("takeProfitTicks").asLong());
    }

    @Test
    void shouldShowAnOutsideId()
    {
        final int length = new SetOutsideIdEncoder().wrapAndApplyHeader(order.buffer(), 0, header)
            .outsideId("US0378331005").why("x").limit();

        assertEquals("US0378331005",
            MessageSchema.load("admin.xml").read(order.buffer(), 0, length).path("outsideId").asString());
    }

    @Test
    void shouldShowOnlyTheLengthOfCopiedCommandsAsTheyHoldVerifiers()
    {
        final byte[] secret = "a verifier".getBytes(StandardCharsets.US_ASCII);

        final int applied = new ApplyCopiesEncoder().wrapAndApplyHeader(order.buffer(), 0, header)
            .putCommands(secret, 0, secret.length).limit();
        assertEquals("10 bytes",
            MessageSchema.load("order-entry.xml").read(order.buffer(), 0, applied).path("commands").asString());
        final int kept = new SnapshotCopyEncoder().wrapAndApplyHeader(order.buffer(), 0, header)
            .putCommand(secret, 0, secret.length).limit();
        assertEquals("{\"command\":\"10 bytes\"}",
            MessageSchema.load("snapshot.xml").read(order.buffer(), 0, kept).toString());
    }

    @Test
    void shouldShowNoBracketOfAPlainOrder()
    {
        assertFalse(read().has("takeProfitTicks"));
    }

    @Test
    void shouldShowTheDeadlineWithAndWithoutTheTraderOfAGateway()
    {
        final int end = order.clOrdId("a").limit();
        order.buffer().putLong(end, 1_234, ByteOrder.LITTLE_ENDIAN);
        order.buffer().putInt(end + Long.BYTES, 7, ByteOrder.LITTLE_ENDIAN);
        final MessageSchema schema = MessageSchema.load("order-entry.xml");

        assertEquals(1_234, schema.read(order.buffer(), 0, end + Long.BYTES).path("deadlineNs").asLong());
        final JsonNode ofGateway = schema.read(order.buffer(), 0, end + Long.BYTES + Integer.BYTES);
        assertEquals(1_234, ofGateway.path("deadlineNs").asLong());
        assertEquals(7, ofGateway.path("onBehalfOf").asInt());
    }

    @Test
    void shouldShowACommandThatClaimsItsSymbol()
    {
        final SetWorthLimitEncoder limit = Message.message(new SetWorthLimitEncoder()).valueMinor(500);
        final DirectBuffer sent =
            Message.bytes(Message.claim(limit, Symbols.ASSET_MARK, 1, "USD"), Message.ONESELF, 1_234, 0);
        final MessageSchema schema = MessageSchema.load("admin.xml");

        final JsonNode shown = schema.read(sent, 0, sent.capacity());
        assertEquals(500, shown.path("valueMinor").asLong());
        assertEquals(1_234, shown.path("deadlineNs").asLong());
        assertNull(schema.read(sent, 0, sent.capacity() - 1));
    }

    @Test
    void shouldShowAnOrderThatTellsAShardWhichTryItIs()
    {
        final int end = order.clOrdId("a").limit();
        order.buffer().putInt(end, 7, ByteOrder.LITTLE_ENDIAN);
        final int last = end + Integer.BYTES + Long.BYTES;
        order.buffer().putByte(last, (byte)FundsCodes.FIRST_TRY);

        assertEquals(7,
            MessageSchema.load("order-entry.xml").read(order.buffer(), 0, last + 1).path("onBehalfOf").asInt());
    }

    @Test
    void shouldPutPartiesIntoWordsWhateverWasSent()
    {
        final int end = order.limit();
        assertFalse(read().has("parties"));
        order.partyMarks(0xFFFF_FFFFL).limit(end);
        assertEquals(0xFFFF_FFFFL, read().path("partyMarks").asLong());

        final OrderParties parties = OrderParties.NONE.withClient(OrderParties.Party.parse("firm:17"));
        parties.write(order.buffer(), order.offset() + NewOrderSingleEncoder.clientCodeEncodingOffset());
        order.limit(end);
        assertEquals("client=firm:17", read().path("parties").asString());
        order.clientCode(0).limit(end);
        assertEquals(0, read().path("clientCode").asLong());

        final SnapshotOrderPartiesEncoder kept =
            new SnapshotOrderPartiesEncoder().wrapAndApplyHeader(order.buffer(), 0, header);
        kept.ordersCount(1).next().first(parties.first()).second(parties.second());
        assertEquals("client=firm:17",
            MessageSchema.load("snapshot.xml").read(order.buffer(), 0, kept.limit()).at("/orders/0/parties")
            .asString());
    }

    private JsonNode read()
    {
        return MessageSchema.load("order-entry.xml").read(order.buffer(), 0, order.clOrdId("a").limit());
    }
}
