package io.gavel.ops.carry;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.GroupSizeEncodingDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.US_ASCII;

/** A snapshot record or an event of release b0dbf227. Its body is read field by field, in the schema's order. */
record OldMessage(int templateId, int blockLength, ByteBuffer body)
{
    private static final int VERSION = SchemaVersion.RETIRED;
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    /** Copies the message that fills these bytes. */
    static OldMessage of(final DirectBuffer buffer, final int offset, final int length)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (VERSION != header.version())
        {
            throw new CommandFailure("message " + header.templateId() + " of schema " + header.schemaId() +
                " has version " + header.version() + ", and release b0dbf227 wrote version " + VERSION +
                ": another build has written to these files, so upgrade another node or a backup");
        }
        final byte[] body = new byte[length - HEADER];
        buffer.getBytes(offset + HEADER, body);
        return new OldMessage(header.templateId(), header.blockLength(), ByteBuffer.wrap(body).order(LITTLE_ENDIAN));
    }

    /** Splits events that lie back to back. None of that release had a variable length. */
    static List<OldMessage> events(final DirectBuffer buffer, final int offset, final int length)
    {
        final List<OldMessage> events = new ArrayList<>();
        int at = offset;
        while (at < offset + length)
        {
            final int eventLength = HEADER + new MessageHeaderDecoder().wrap(buffer, at).blockLength();
            events.add(of(buffer, at, eventLength));
            at += eventLength;
        }
        return events;
    }

    /** The rows of a record's repeating group. */
    List<ByteBuffer> rows()
    {
        final int rowLength = body.getChar(blockLength);
        final int first = blockLength + GroupSizeEncodingDecoder.ENCODED_LENGTH;
        return IntStream.range(0, body.getChar(blockLength + Character.BYTES))
            .mapToObj(row -> body.slice(first + row * rowLength, rowLength).order(LITTLE_ENDIAN)).toList();
    }

    /** The bytes of a record's variable field. */
    UnsafeBuffer data()
    {
        return new UnsafeBuffer(body.array(), blockLength + Integer.BYTES, body.getInt(blockLength));
    }

    /** Reads the next field as text that is padded with zeros. */
    String text(final int length)
    {
        final byte[] text = new byte[length];
        body.get(text);
        return new String(text, US_ASCII).trim();
    }

    long eventSeq()
    {
        return body.getLong(0);
    }

    long timeNs()
    {
        return body.getLong(Long.BYTES);
    }
}
