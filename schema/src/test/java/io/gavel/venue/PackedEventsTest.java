package io.gavel.venue;

import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportEncoder;
import io.gavel.schema.Liquidity;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.OrderAddedEncoder;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PackedEventsTest
{
    private static final long SEED = 20_261_225;
    private static final long TIME_NS = 1_798_178_400_123_456_789L;
    private static final String FROZEN = "a2803041420f28158d234eba69f41860ea1250c3056109000000000001200e7d016400" +
        "81640300000000000101030102028600000000ff05000731323334353601373500000000050300000001e8";

    private final Random random = new Random(SEED);
    private final UnsafeBuffer batch = new UnsafeBuffer(new byte[EventStream.BATCH_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final PackedEvents packer = new PackedEvents();
    private final PackedEvents reader = new PackedEvents();
    private int length;

    @Test
    void shouldKeepTheBytesOfARestingOrder()
    {
        report(1_000_001, "1234567");
        final int added = SchemaVersion.FIRST.rewrite(batch, 0, length);
        length = new OrderAddedEncoder().wrapAndApplyHeader(batch, added, header).eventSeq(1_000_002).timeNs(TIME_NS)
            .orderId(1L << 40).priceTicks(32_014).quantityLots(100).instrumentId(3).side(Side.BUY).limit();
        length = added + SchemaVersion.FIRST.rewrite(batch, added, length - added);

        assertEquals(FROZEN, HexFormat.of().formatHex(packed()));
        assertArrayEquals(events(), unpacked(HexFormat.of().parseHex(FROZEN)));
    }

    @Test
    void shouldGiveAnyEventsBackAndNeverGrow()
    {
        final ByteBuffer outside = ByteBuffer.allocateDirect(EventStream.BATCH_BYTES_MAX);
        for (int i = 0; i < 2_000; i++)
        {
            fill();
            final byte[] packed = packed();
            assertTrue(packed.length <= length + 1, "seed " + SEED);
            assertArrayEquals(events(), unpacked(packed), "seed " + SEED);
            // From an array that ends with the batch, and from outside of the heap.
            for (final UnsafeBuffer copy : List.of(new UnsafeBuffer(new byte[length + 4], 3, length + 1),
                new UnsafeBuffer(outside, 0, length + 1)))
            {
                copy.putBytes(0, batch, 0, length + 1);
                final int packedLength = packer.pack(copy, 0, length + 1);
                assertArrayEquals(packed, Arrays.copyOf(packer.buffer().byteArray(), packedLength), "seed " + SEED);
            }
        }
    }

    @Test
    void shouldRefuseAnEventThatIsCutShort()
    {
        report(7, "id");
        final byte[] whole = packed();
        for (int bytes = 1; bytes < whole.length; bytes++)
        {
            final byte[] cut = Arrays.copyOf(whole, bytes);
            cut[bytes - 1] = PackedEvents.END;
            assertThrows(IllegalStateException.class, () -> unpacked(cut), bytes + " bytes");
        }
    }

    @Test
    void shouldReadNothingBeyondGarbage()
    {
        for (int i = 0; i < 10_000; i++)
        {
            final byte[] garbage = new byte[1 + random.nextInt(300)];
            random.nextBytes(garbage);
            garbage[garbage.length - 1] = PackedEvents.END;
            assertThrows(IllegalStateException.class, () -> unpacked(garbage), "seed " + SEED);
        }
    }

    private void fill()
    {
        length = 0;
        final int zeroTenths = random.nextInt(11);
        for (int events = 1 + random.nextInt(8); events > 0; events--)
        {
            if (random.nextBoolean())
            {
                report(random.nextLong(), "x".repeat(random.nextInt(65)));
                continue;
            }
            final int blockLength = Long.BYTES + random.nextInt(900);
            header.wrap(batch, length).blockLength(blockLength).templateId(random.nextInt(50));
            length += header.encodedLength();
            for (int i = 0; i < blockLength; i++)
            {
                batch.putByte(length++, (byte)(random.nextInt(10) < zeroTenths ? 0 : random.nextInt()));
            }
        }
    }

    private void report(final long eventSeq, final String clOrdId)
    {
        length = new ExecutionReportEncoder().wrapAndApplyHeader(batch, length, header).eventSeq(eventSeq)
            .timeNs(TIME_NS).reportSeq(60_000).clientSeq(50_000).participantId(5).accountId(9).orderId(1L << 40)
            .priceTicks(32_014).orderQtyLots(100).leavesQtyLots(100).instrumentId(3).execType(ExecType.NEW)
            .ordStatus(OrdStatus.NEW).side(Side.BUY).ordType(OrdType.LIMIT).timeInForce(TimeInForce.GTC)
            .liquidity(Liquidity.NULL_VAL).senderId(5).clOrdId(clOrdId).origClOrdId("").limit();
    }

    private byte[] events()
    {
        return Arrays.copyOf(batch.byteArray(), length);
    }

    private byte[] packed()
    {
        batch.putByte(length, EventStream.BATCH_END);
        packer.pack(batch, 0, length + 1);
        return Arrays.copyOf(packer.buffer().byteArray(), packer.length());
    }

    private byte[] unpacked(final byte[] packed)
    {
        final ByteArrayOutputStream events = new ByteArrayOutputStream();
        reader.forEachEvent(new UnsafeBuffer(packed), 0, packed.length,
            (templateId, event, at, bytes, eventSeq) -> events.write(event.byteArray(), at, bytes));
        return events.toByteArray();
    }
}
