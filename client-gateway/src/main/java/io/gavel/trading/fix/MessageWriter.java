package io.gavel.trading.fix;

import quickfix.Field;
import quickfix.FieldMap;
import quickfix.Message;
import quickfix.SessionID;
import quickfix.field.MsgType;

import java.time.Instant;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Writes an application message without groups as the engine would, in one pass. The engine takes several times as
 * long. For one thread.
 */
final class MessageWriter
{
    private static final char SOH = '\001';

    private final String begin;
    private final String sender;
    private final String target;
    private final StringBuilder body = new StringBuilder();

    MessageWriter(final SessionID id)
    {
        begin = "8=" + id.getBeginString() + SOH + "9=";
        sender = SOH + "49=" + id.getSenderCompID() + SOH + "52=";
        target = SOH + "56=" + id.getTargetCompID() + SOH;
    }

    /** False for a message that is left to the engine. */
    static boolean writes(final Message message)
    {
        return !message.groupKeys().iterator().hasNext();
    }

    /** The message's own header has its type, and perhaps a route and PossResend. */
    String write(final Message message, final int seqNum, final Instant now)
    {
        body.setLength(0);
        body.append("35=").append(message.getHeader().getOptionalString(MsgType.FIELD).orElseThrow())
            .append("\00134=").append(seqNum).append(sender).append(FixTime.text(now)).append(target);
        append(message.getHeader());
        append(message);
        final String text = begin + body.length() + SOH + body;
        int sum = 0;
        for (final byte each : text.getBytes(ISO_8859_1))
        {
            sum += each;
        }
        sum &= 0xFF;
        return text + "10=" + sum / 100 + sum / 10 % 10 + sum % 10 + SOH;
    }

    private void append(final FieldMap fields)
    {
        for (final Field<?> field : fields)
        {
            if (field.getTag() != MsgType.FIELD)
            {
                body.append(field.getTag()).append('=').append(field.getObject()).append(SOH);
            }
        }
    }
}
