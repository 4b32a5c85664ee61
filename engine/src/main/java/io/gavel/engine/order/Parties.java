package io.gavel.engine.order;

import io.gavel.schema.Side;
import io.gavel.venue.OrderParties.Term;
import io.gavel.venue.PartyWords;
import org.agrona.DirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** The {@link PartyWords} of one order. An instance is filled again and again. */
public final class Parties
{
    private static final Term[] TERMS = Term.values();

    public long first;
    public long second;

    Parties set(final long firstWord, final long secondWord)
    {
        first = firstWord;
        second = secondWord;
        return this;
    }

    void read(final DirectBuffer command, final int at)
    {
        set(command.getLong(at, LITTLE_ENDIAN), command.getLong(at + Long.BYTES, LITTLE_ENDIAN));
    }

    boolean areValid(final Side side)
    {
        return 0 == (first | second) || PartyWords.areValid(first, second, Side.SELL == side);
    }

    /** Takes the terms that a replace gives, and keeps the others. */
    void restate(final Parties given)
    {
        for (final Term term : TERMS)
        {
            final int mark = PartyWords.mark(given.second, term);
            if (0 != mark)
            {
                final long code = PartyWords.code(given.first, given.second, term);
                set(PartyWords.first(first, term, code), PartyWords.second(second, term, mark, code));
            }
        }
    }

    /** An exit buys back, or sells what its entry has bought. So it is never a short sale. */
    void exitOf(final Parties entry)
    {
        set(entry.first, PartyWords.second(entry.second, Term.SHORT_SALE, 0, 0));
    }
}
