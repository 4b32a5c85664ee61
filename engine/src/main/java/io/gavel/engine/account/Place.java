package io.gavel.engine.account;

/**
 * Where a payment stands among its asset's corporate actions.
 *
 * @param afterSeq    the actions that began after this event apply to it.
 * @param reversedSeq the event at which a credited deposit was taken back; else 0.
 */
public record Place(long afterSeq, long reversedSeq, Basis basis)
{
    /** Of a payment that counts from its newest change: a request, and all from before behaviour 13. */
    public static final Place NONE = new Place(0, 0, Basis.STATED);

    /** How the venue knows the place. Snapshots have the ordinals. */
    public enum Basis
    {
        /** By a version, or from staff. */
        STATED,
        /** It came without a version, and counts from its booking. */
        ASSUMED,
        /** The same after a restore, when an action may be repeated on the wrong side of it. */
        GUESSED,
        /** It follows all actions that the venue had, but staff may repeat another. */
        LAST_SO_FAR
    }

    /** Whether an action during the wait after a restore calls it into question. */
    public boolean isProvisional()
    {
        return Basis.GUESSED == basis || Basis.LAST_SO_FAR == basis;
    }

    /** What a provisional place is once the wait has ended. */
    Place confirmed()
    {
        return new Place(afterSeq, reversedSeq, Basis.GUESSED == basis ? Basis.ASSUMED : Basis.STATED);
    }

    public Place reversedAt(final long eventSeq)
    {
        return new Place(afterSeq, eventSeq, basis);
    }
}
