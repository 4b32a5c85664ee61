package io.gavel.client.transport;

import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.venue.FixWire;
import io.gavel.venue.Retries;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.Symbols;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Messages to the venue, each in a buffer of its own. */
public final class Message
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    // For client order ids as most are; the buffer grows for longer ones.
    private static final int IDS = 24;
    /** Nobody else, for whom a message is sent. */
    public static final int ONESELF = -1;

    private static final class Draft extends ExpandableArrayBuffer
    {
        private ByteBuffer claims;

        Draft(final int capacity)
        {
            super(capacity);
        }
    }

    private Message()
    {
    }

    /** Gives an encoder a message to write, whose header is there already. */
    public static <E extends MessageEncoderFlyweight> E message(final E encoder)
    {
        return message(
            encoder, new MessageHeaderEncoder(), new Draft(HEADER + encoder.sbeBlockLength() + IDS));
    }

    /** The same in a buffer of zeros that the caller has. */
    public static <E extends MessageEncoderFlyweight> E message(
        final E encoder, final MessageHeaderEncoder header, final MutableDirectBuffer buffer)
    {
        header.wrap(buffer, 0)
            .blockLength(encoder.sbeBlockLength())
            .templateId(encoder.sbeTemplateId())
            .schemaId(encoder.sbeSchemaId())
            .version(encoder.sbeSchemaVersion());
        encoder.wrap(buffer, HEADER);
        return encoder;
    }

    /** Adds a claim to a command that {@link #message(MessageEncoderFlyweight)} has begun. */
    public static <E extends MessageEncoderFlyweight> E claim(
        final E encoder, final int mark, final int id, final String symbol)
    {
        beginClaim(encoder, mark, Symbols.CLAIM_LENGTH).putInt(id).put(symbol.getBytes(StandardCharsets.US_ASCII));
        return encoder;
    }

    /** Adds the claim that an order repeats none up to a log time. */
    public static void claimLook(final MessageEncoderFlyweight order, final long lookedUpToNs)
    {
        beginClaim(order, Retries.LOOKED_MARK, Symbols.CLAIM_LENGTH).putInt(0).putLong(lookedUpToNs);
    }

    /** Adds the FIX session from which a command comes. No claim may be added after that. */
    public static void claimOrigin(
        final MessageEncoderFlyweight command, final long sessionKey, final long owner, final String route)
    {
        beginClaim(command, FixWire.ORIGIN_MARK, FixWire.originLength(route.length())).putInt(route.length())
            .putLong(sessionKey).putLong(owner).put(route.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static ByteBuffer beginClaim(final MessageEncoderFlyweight encoder, final int mark, final int length)
    {
        final Draft draft = (Draft)encoder.buffer();
        final byte[] earlier = draft.claims == null ? new byte[0] : draft.claims.array();
        draft.claims = ByteBuffer.allocate(earlier.length + length).order(ByteOrder.LITTLE_ENDIAN)
            .put(earlier).putInt(mark);
        return draft.claims;
    }

    public static short flag(final boolean isSet)
    {
        return (short)(isSet ? 1 : 0);
    }

    /** Ends the fixed fields after so many bytes, which may be fewer or more than the schema's. */
    public static void endFields(final MessageEncoderFlyweight encoder, final int blockLength)
    {
        encoder.limit(HEADER + blockLength);
        encoder.buffer().putShort(
            MessageHeaderEncoder.blockLengthEncodingOffset(), (short)blockLength, ByteOrder.LITTLE_ENDIAN);
    }

    /** What the encoder has written, header included. */
    public static UnsafeBuffer bytes(final MessageEncoderFlyweight encoder)
    {
        return bytes(encoder, ONESELF);
    }

    /**
     * What the encoder has written, header included, and for whom a gateway sends it: {@link #ONESELF} for nobody.
     * It is in the oldest schema version that holds it, which is the shortest.
     */
    public static UnsafeBuffer bytes(final MessageEncoderFlyweight encoder, final int onBehalfOf)
    {
        return bytes(encoder, onBehalfOf, 0, 0);
    }

    /**
     * The same for a command.
     *
     * @param deadlineNs log time; 0 for none.
     * @param versionMin the schema version that its values need, where its fields do not show that.
     */
    public static UnsafeBuffer bytes(
        final MessageEncoderFlyweight encoder, final int onBehalfOf, final long deadlineNs, final int versionMin)
    {
        final int length = finish(encoder, onBehalfOf, deadlineNs, versionMin);
        return new UnsafeBuffer(encoder.buffer().byteArray(), 0, length);
    }

    /** Makes those bytes in the encoder's own buffer, and gives their length. */
    public static int finish(
        final MessageEncoderFlyweight encoder, final int onBehalfOf, final long deadlineNs, final int versionMin)
    {
        // A draft has grown only to the last field that was given, and a group's last row may have more.
        encoder.buffer().checkLimit(HEADER + encoder.encodedLength());
        int length = SchemaVersion.rewriteAsOldest(encoder.buffer(), 0, HEADER + encoder.encodedLength(),
            Math.max(versionMin, deadlineNs == 0 ? 0 : SchemaVersion.CONDITIONS));
        if (encoder.buffer() instanceof Draft draft && draft.claims != null)
        {
            draft.putBytes(length, draft.claims.array());
            length += draft.claims.capacity();
        }
        if (deadlineNs != 0)
        {
            encoder.buffer().putLong(length, deadlineNs, ByteOrder.LITTLE_ENDIAN);
            length += Long.BYTES;
        }
        if (onBehalfOf != ONESELF)
        {
            encoder.buffer().putInt(length, onBehalfOf, ByteOrder.LITTLE_ENDIAN);
            length += Integer.BYTES;
        }
        return length;
    }
}
