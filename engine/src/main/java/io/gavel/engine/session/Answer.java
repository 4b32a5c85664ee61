package io.gavel.engine.session;

import io.gavel.schema.RejectReason;

/** What came of the sequenced command that is being executed. */
public final class Answer
{
    /** What was made: order id, or what an admin command made. */
    public long resultId;
    public long eventSeq;
    public RejectReason reason = RejectReason.NONE;

    /** Notes the id that the command has made (or 0), the event that reports it, and the reject reason (or NONE). */
    public void set(final long id, final long seq, final RejectReason why)
    {
        resultId = id;
        eventSeq = seq;
        reason = why;
    }
}
