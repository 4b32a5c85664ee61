package io.gavel.engine.participant;

import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.Words;

/** What came of the last {@link Limits#COMMAND_WINDOW} commands of a connection, by client sequence. */
public final class OutcomeWindow extends Window
{
    // An outcome is two longs: what was made, and the event sequence above the 16 bits of the reason.
    private static final int REASON_BITS = 16;
    private static final int READ_AHEAD_OUTCOMES = 64;

    OutcomeWindow()
    {
        super(Limits.COMMAND_WINDOW, 2 * Long.BYTES, READ_AHEAD_OUTCOMES);
    }

    /** Keeps the outcome of the next command. */
    public void add(final long resultId, final long eventSeq, final int reason)
    {
        final long at = next();
        Words.put(records, at, resultId);
        Words.put(records, at + Long.BYTES, eventSeq << REASON_BITS | reason);
    }

    /** What a command made: order id, or what an admin command made. */
    public long resultId(final long clientSeq)
    {
        return Words.get(records, at(clientSeq));
    }

    @Override
    public long eventSeq(final long clientSeq)
    {
        return Words.get(records, at(clientSeq) + Long.BYTES) >> REASON_BITS;
    }

    public int reason(final long clientSeq)
    {
        return (char)Words.get(records, at(clientSeq) + Long.BYTES);
    }
}
