package io.gavel.engine;

import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.OrderCancelReplaceRequestEncoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An order takes the straight path if its optional fields are unset, so no byte of them may be overlooked. */
class UnsetFieldsTest
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    @Test
    void shouldNoticeEachOptionalByteOfAnOrderInEachVersion()
    {
        check(NewOrderSingleEncoder.TEMPLATE_ID, NewOrderSingleEncoder.BLOCK_LENGTH,
            NewOrderSingleEncoder.timeInForceEncodingOffset() + 1);
    }

    @Test
    void shouldNoticeEachOptionalByteOfAReplaceInEachVersion()
    {
        check(OrderCancelReplaceRequestEncoder.TEMPLATE_ID, OrderCancelReplaceRequestEncoder.BLOCK_LENGTH,
            OrderCancelReplaceRequestEncoder.stopPriceTicksEncodingOffset());
    }

    private static void check(final int templateId, final int newestLength, final int firstOptional)
    {
        final byte[] unset = new byte[newestLength];
        final InboundMessage message = new InboundMessage();
        int versions = 0;
        for (int number = 0; number <= SchemaVersion.NEWEST.number(); number++)
        {
            final SchemaVersion version = SchemaVersion.of(number);
            if (null == version)
            {
                continue;
            }
            versions++;
            final int length = version.blockLength(NewOrderSingleEncoder.SCHEMA_ID, templateId, newestLength);
            for (int changed = 0; changed <= length; changed++)
            {
                final UnsafeBuffer bytes = new UnsafeBuffer(new byte[HEADER + length + 2]);
                new MessageHeaderEncoder().wrap(bytes, 0).blockLength(length).templateId(templateId)
                    .schemaId(NewOrderSingleEncoder.SCHEMA_ID).version(number);
                bytes.putByte(HEADER + changed, (byte)1);
                message.wrap(bytes, 0, bytes.capacity());

                assertEquals(changed < firstOptional || changed == length, message.hasFieldsFrom(firstOptional, unset),
                    "version " + number + ", byte " + changed);
            }
        }
        assertTrue(versions > 1);
    }
}
