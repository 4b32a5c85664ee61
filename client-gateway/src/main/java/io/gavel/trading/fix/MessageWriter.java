package io.gavel.trading.fix;

import quickfix.SessionID;
import quickfix.field.BeginString;
import quickfix.field.BodyLength;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.PossResend;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;

import java.nio.ByteBuffer;
import java.time.Instant;

/** Puts a session's header and trailer around application messages. For one thread. */
final class MessageWriter
{
    private static final int CHECKSUM_DIGITS = 3;

    private final FieldWriter begin = new FieldWriter();
    private final FieldWriter sender = new FieldWriter();
    private final FieldWriter target = new FieldWriter();
    // What BodyLength counts.
    private final FieldWriter counted = new FieldWriter();
    private final FieldWriter whole = new FieldWriter();

    MessageWriter(final SessionID id)
    {
        begin.set(BeginString.FIELD, id.getBeginString());
        sender.set(SenderCompID.FIELD, id.getSenderCompID());
        target.set(TargetCompID.FIELD, id.getTargetCompID());
    }

    /** The bytes are valid until the next call. */
    ByteBuffer write(final Outgoing message, final int seqNum, final Instant now)
    {
        counted.clear();
        counted.set(MsgType.FIELD, message.type);
        counted.set(MsgSeqNum.FIELD, seqNum);
        counted.append(sender);
        counted.set(SendingTime.FIELD, now);
        counted.append(target);
        counted.append(message.route.fields());
        if (message.isPossResend)
        {
            counted.set(PossResend.FIELD, true);
        }
        counted.append(message);

        whole.clear();
        whole.append(begin);
        whole.set(BodyLength.FIELD, counted.length());
        whole.append(counted);
        final int checksum = whole.checksum();
        whole.append("10=");
        whole.appendPadded(checksum, CHECKSUM_DIGITS);
        whole.append(Fields.SOH);
        return whole.bytes();
    }
}
