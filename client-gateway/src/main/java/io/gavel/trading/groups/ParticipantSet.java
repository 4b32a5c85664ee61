package io.gavel.trading.groups;

import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Some of a venue's participants, those that are not added yet included. It names them by their ids, so that every
 * process comes to the same answer without asking the venue. Immutable.
 */
public final class ParticipantSet
{
    private static final Pattern TERM = Pattern.compile("all|([0-9]{1,5})/([0-9]{1,5})|([+-]?)([0-9]{1,5})");
    // As many as a venue can have.
    private static final int PARTICIPANTS_MAX = 65_536;
    private static final int TEXT_LENGTH_MAX = 64 * 1024;
    private static final int SHOWN_LENGTH_MAX = 40;

    /** Everybody. */
    public static final ParticipantSet ALL = parse("all");

    private final String text;
    private final BitSet ids;
    private final boolean isAll;

    private ParticipantSet(final String text, final BitSet ids)
    {
        this.text = text;
        this.ids = ids;
        isAll = PARTICIPANTS_MAX == ids.cardinality();
    }

    /**
     * Reads terms with commas between them. {@code all} is everybody, and {@code 3/8} those whose id leaves 3 when it
     * is divided by 8. {@code 12} or {@code +12} adds one participant, and {@code -12} leaves it out.
     *
     * @throws IllegalArgumentException where the text is wrong, or names nobody.
     */
    public static ParticipantSet parse(final String text)
    {
        if (text.length() > TEXT_LENGTH_MAX)
        {
            throw new IllegalArgumentException("expected participants in at most " + TEXT_LENGTH_MAX + " characters");
        }
        final BitSet ids = new BitSet();
        final BitSet leftOut = new BitSet();
        for (final String term : text.split(",", -1))
        {
            add(term.strip(), ids, leftOut);
        }
        ids.andNot(leftOut);
        if (ids.isEmpty())
        {
            throw new IllegalArgumentException(
                "'" + shown(text) + "' names nobody: to leave participants out, write as in all,-12");
        }
        return new ParticipantSet(text.replaceAll("\\s", ""), ids);
    }

    private static void add(final String term, final BitSet ids, final BitSet leftOut)
    {
        final Matcher parts = TERM.matcher(term);
        if (!parts.matches())
        {
            throw wrong(term, "all, a share such as 3/8, or a participant's id such as 12 or -12");
        }
        if (null != parts.group(4))
        {
            final int id = Integer.parseInt(parts.group(4));
            if (id >= PARTICIPANTS_MAX)
            {
                throw wrong(term, "a participant's id below " + PARTICIPANTS_MAX);
            }
            ("-".equals(parts.group(3)) ? leftOut : ids).set(id);
            return;
        }
        final int remainder = null == parts.group(1) ? 0 : Integer.parseInt(parts.group(1));
        final int divisor = null == parts.group(2) ? 1 : Integer.parseInt(parts.group(2));
        if (remainder >= divisor)
        {
            throw wrong(term, "a remainder below its divisor: the shares of three groups are 0/3, 1/3 and 2/3");
        }
        for (int id = remainder; id < PARTICIPANTS_MAX; id += divisor)
        {
            ids.set(id);
        }
    }

    private static IllegalArgumentException wrong(final String term, final String expected)
    {
        return new IllegalArgumentException("'" + shown(term) + "': expected " + expected);
    }

    private static String shown(final String text)
    {
        final String plain = text.replaceAll("[^ -~]", "?");
        return plain.length() > SHOWN_LENGTH_MAX ? plain.substring(0, SHOWN_LENGTH_MAX) + "..." : plain;
    }

    /** Every set has an id below 0, which stands for an owner who is not known. */
    public boolean has(final int participantId)
    {
        return participantId < 0 || isAll || ids.get(participantId);
    }

    public boolean isAll()
    {
        return isAll;
    }

    void addTo(final BitSet others)
    {
        others.or(ids);
    }

    /** The lowest id that another set has and this one lacks; -1 where it has them all. */
    public int firstMissingOf(final ParticipantSet other)
    {
        final BitSet missing = (BitSet)other.ids.clone();
        missing.andNot(ids);
        return missing.nextSetBit(0);
    }

    /** Sets are equal if they have the same participants, however they are written. */
    @Override
    public boolean equals(final Object other)
    {
        return other instanceof ParticipantSet set && ids.equals(set.ids);
    }

    @Override
    public int hashCode()
    {
        return ids.hashCode();
    }

    /** As {@link #parse} reads it. */
    @Override
    public String toString()
    {
        return text;
    }
}
