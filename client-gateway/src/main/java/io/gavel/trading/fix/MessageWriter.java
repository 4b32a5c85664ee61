package io.gavel.trading.fix;

import org.agrona.ExpandableArrayBuffer;
import quickfix.SessionID;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.PossResend;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;

import static io.gavel.trading.fix.Fields.SOH;

/** Writes a session's application messages. The engine takes several times as long. For one thread. */
final class MessageWriter
{
    // The body is written first, as its length goes in front of it.
    private static final int BODY_OFFSET = 32;
    private static final int CHECKSUM_DIGITS = 3;
    private static final char LATIN_1_MAX = 0xFF;

    private final SessionID id;
    private final String begin;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private int position;

    MessageWriter(final SessionID id)
    {
        this.id = id;
        begin = "8=" + id.getBeginString() + SOH + "9=";
    }

    byte[] write(final Outgoing message, final int seqNum, final Instant now)
    {
        position = BODY_OFFSET;
        put(MsgType.FIELD, message.type);
        put(MsgSeqNum.FIELD, Integer.toString(seqNum));
        put(SenderCompID.FIELD, id.getSenderCompID());
        put(SendingTime.FIELD, FixTime.text(now));
        put(TargetCompID.FIELD, id.getTargetCompID());
        put(message.route.fields());
        if (message.isPossResend)
        {
            put(PossResend.FIELD, "Y");
        }
        put(message);

        final int bodyEnd = position;
        final String head = begin + (bodyEnd - BODY_OFFSET) + SOH;
        final int start = BODY_OFFSET - head.length();
        position = start;
        put(head);
        position = bodyEnd;
        put("10=000" + SOH);
        buffer.putNaturalPaddedIntAscii(
            position - 1 - CHECKSUM_DIGITS, CHECKSUM_DIGITS, checksum(buffer.byteArray(), start, bodyEnd));
        return Arrays.copyOfRange(buffer.byteArray(), start, position);
    }

    static int checksum(final byte[] bytes, final int from, final int to)
    {
        int sum = 0;
        for (int i = from; i < to; i++)
        {
            sum += bytes[i];
        }
        return sum & 0xFF;
    }

    /** The groups come last, so that no reader takes another field for a part of their last entry. */
    private void put(final Fields fields)
    {
        for (int i = 0; i < fields.size(); i++)
        {
            if (fields.entries(fields.tagAt(i)).isEmpty())
            {
                put(fields.tagAt(i), fields.valueAt(i));
            }
        }
        for (int i = 0; fields.hasGroups() && i < fields.size(); i++)
        {
            final List<Fields> entries = fields.entries(fields.tagAt(i));
            if (!entries.isEmpty())
            {
                put(fields.tagAt(i), fields.valueAt(i));
                entries.forEach(this::put);
            }
        }
    }

    private void put(final int tag, final String value)
    {
        position += buffer.putNaturalIntAscii(position, tag);
        buffer.putByte(position++, (byte)'=');
        put(value);
        buffer.putByte(position++, (byte)SOH);
    }

    private void put(final String text)
    {
        buffer.checkLimit(position + text.length());
        final byte[] bytes = buffer.byteArray();
        final int offset = position;
        for (int i = 0; i < text.length(); i++)
        {
            final char each = text.charAt(i);
            bytes[offset + i] = (byte)(each <= LATIN_1_MAX ? each : '?');
        }
        position += text.length();
    }
}
