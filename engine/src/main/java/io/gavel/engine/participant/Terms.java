package io.gavel.engine.participant;

import io.gavel.venue.OrderParties.Term;

/**
 * What a venue keeps of a participant for its supervisor.
 *
 * @param lei      empty for none.
 * @param required the terms that its orders must have, as {@link Term#bitsOf} gives them.
 */
public record Terms(String lei, short required)
{
    public static final Terms NONE = new Terms("", (short)0);
    public static final int REQUIRABLE = Term.bitsOf(Term.REQUIRABLE);

    public boolean isEmpty()
    {
        return lei.isEmpty() && 0 == required;
    }
}
