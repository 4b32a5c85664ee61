package io.gavel.trading.fix;

import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.field.BeginString;
import quickfix.field.GapFillFlag;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;

import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Sends a session's stored messages again, and fills the gaps between them. For the link's cycles. */
record Resends(Link link, Desk desk, Route logonRoute, Clock clock)
{
    /** So many messages are read from the store at once. */
    static final int PAGE = 1_000;

    /**
     * Resends until at most {@code leftMax} numbers are left, and returns the number that the broker expects then. The
     * engine would hold a whole day's messages in memory.
     */
    int resendPages(final int first, final int last, final int leftMax) throws FieldNotFound
    {
        final SessionStore store = link.store();
        int next = Math.max(1, first);
        final int goneSeqNum = store.goneSeqNum();
        if (next <= goneSeqNum)
        {
            link.publish(Reports.news("Messages are not kept",
                "Messages " + next + " to " + Math.min(last, goneSeqNum) +
                " are no longer kept, and their gap is filled: ask for the status of your orders"));
        }
        try
        {
            for (int from = Math.max(next, goneSeqNum + 1); (long)from + leftMax <= last; from += PAGE)
            {
                desk.onResending();
                final List<String> page = new ArrayList<>();
                store.get(from, from + PAGE - 1, page);
                for (final String text : page)
                {
                    next = resend(link.version().parse(text), next);
                }
                desk.beforeSending();
                link.transport().flush();
                link.transport().awaitReader();
            }
        }
        catch (final IOException | InvalidMessage e)
        {
            throw new IllegalStateException("cannot resend", e);
        }
        return next;
    }

    private int resend(final Message message, final int expectedSeqNum) throws FieldNotFound
    {
        final FieldMap header = message.getHeader();
        final int seqNum = header.getInt(MsgSeqNum.FIELD);
        if (seqNum > expectedSeqNum)
        {
            fillGap(expectedSeqNum, seqNum);
        }
        sendAgain(message, header.getString(SendingTime.FIELD));
        return seqNum + 1;
    }

    void fillGap(final int seqNum, final int newSeqNum)
    {
        final Message gapFill = logonRoute.address(PlainMessages.of(MsgType.SEQUENCE_RESET));
        gapFill.getHeader().setString(BeginString.FIELD, link.version().beginString());
        gapFill.getHeader().setString(SenderCompID.FIELD, link.definition().venueCompId);
        gapFill.getHeader().setString(TargetCompID.FIELD, link.definition().compId);
        gapFill.getHeader().setInt(MsgSeqNum.FIELD, seqNum);
        gapFill.setBoolean(GapFillFlag.FIELD, true);
        gapFill.setInt(NewSeqNo.FIELD, newSeqNum);
        sendAgain(gapFill, FixTime.text(clock.instant()));
    }

    private void sendAgain(final Message message, final String firstSent)
    {
        message.getHeader().setBoolean(PossDupFlag.FIELD, true);
        message.getHeader().setString(OrigSendingTime.FIELD, firstSent);
        message.getHeader().setString(SendingTime.FIELD, FixTime.text(clock.instant()));
        link.transport().send(message.toString());
    }
}
