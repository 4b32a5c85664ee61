package io.gavel.venue;

import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Kind;
import io.gavel.venue.OrderParties.Party;
import io.gavel.venue.OrderParties.ShortSale;
import io.gavel.venue.OrderParties.Term;

import static io.gavel.venue.OrderParties.markOf;

/**
 * The format of {@link OrderParties}, for code that must not allocate. The first word has the fields clientCode and
 * decisionMakerCode, and the second executorCode and partyMarks, as order-entry.xml describes them.
 */
public final class PartyWords
{
    /** Of both words, in bytes. */
    public static final int LENGTH = 2 * Long.BYTES;

    static final int YES = 1;
    static final int NO = 2;

    private static final Term[] TERMS = Term.values();
    private static final int MARK_BITS = 4;
    private static final long MARK = (1 << MARK_BITS) - 1;
    private static final long CODE = Party.CODE_MAX;

    private PartyWords()
    {
    }

    /** 0 where the term is not given. */
    public static int mark(final long second, final Term term)
    {
        return (int)(second >>> shift(term) & MARK);
    }

    /** 0 for a term that is no party. */
    public static long code(final long first, final long second, final Term term)
    {
        return switch (term)
        {
            case CLIENT -> first & CODE;
            case DECISION_MAKER -> first >>> Integer.SIZE;
            case EXECUTOR -> second & CODE;
            default -> 0;
        };
    }

    /** The first word with one term changed. */
    public static long first(final long first, final Term term, final long code)
    {
        return Term.CLIENT == term ? first & ~CODE | code :
            Term.DECISION_MAKER == term ? first & CODE | code << Integer.SIZE : first;
    }

    /** The second word with one term changed. */
    public static long second(final long second, final Term term, final int mark, final long code)
    {
        final long marked = second & ~(MARK << shift(term)) | (long)mark << shift(term);
        return Term.EXECUTOR == term ? marked & ~CODE | code : marked;
    }

    /** As {@link Term#bitsOf}. */
    public static int givenTerms(final long second)
    {
        int bits = 0;
        for (final Term term : TERMS)
        {
            bits |= 0 == mark(second, term) ? 0 : 1 << term.ordinal();
        }
        return bits;
    }

    /** Whether an order of this side may have them. */
    public static boolean areValid(final long first, final long second, final boolean isSell)
    {
        boolean areValid = 0 == second >>> Integer.SIZE + MARK_BITS * TERMS.length;
        for (final Term term : TERMS)
        {
            areValid &= isValid(term, mark(second, term), code(first, second, term));
        }
        return areValid && (isSell || 0 == mark(second, Term.SHORT_SALE));
    }

    static boolean isValid(final Term term, final int mark, final long code)
    {
        final boolean isReserved = code <= Party.NORE.code();
        final boolean isUnspecified = markOf(Kind.UNSPECIFIED) == mark;
        return 0 == mark ? 0 == code : switch (term)
        {
            case CAPACITY -> mark <= markOf(Capacity.RISKLESS_PRINCIPAL);
            case CLIENT -> isReserved ? isUnspecified && Party.NORE.code() != code :
                mark <= markOf(Kind.PERSON) || markOf(Kind.FIRM) == mark;
            case DECISION_MAKER -> isReserved ? isUnspecified && Party.NONE.code() == code : mark < markOf(Kind.FIRM);
            case EXECUTOR -> isReserved ? isUnspecified && Party.NORE.code() == code : mark < markOf(Kind.FIRM);
            case ALGORITHMIC -> mark <= NO;
            case SHORT_SALE -> mark <= markOf(ShortSale.LONG);
        };
    }

    private static int shift(final Term term)
    {
        return Integer.SIZE + MARK_BITS * term.ordinal();
    }
}
