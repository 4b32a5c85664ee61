package io.gavel.trading.groups;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Some of a venue's participants, those that are not added yet included. It names them by their ids, so that every
 * process comes to the same answer without asking the venue. Immutable.
 */
public final class ParticipantSet
{
    private static final Pattern TERM = Pattern.compile("all|([0-9]{1,5})/([0-9]{1,5})|([+-]?)([0-9]{1,10})");
    // Sets are compared by these ids. Each share has two of them at least, as a divisor has five digits.
    private static final int LOW_IDS = 200_000;
    private static final int TEXT_LENGTH_MAX = 64 * 1024;
    private static final int SHOWN_LENGTH_MAX = 40;

    /** Everybody. */
    public static final ParticipantSet ALL = parse("all");

    private final String text;
    // The ids below LOW_IDS. The terms decide about higher ones.
    private final BitSet ids = new BitSet();
    private final List<Share> shares = new ArrayList<>();
    // Whether an id that a term names is in the set.
    private final NavigableMap<Integer, Boolean> named = new TreeMap<>();
    private final boolean isAll;

    private record Share(int remainder, int divisor)
    {
    }

    private ParticipantSet(final String text)
    {
        this.text = text.replaceAll("\\s", "");
        for (final String term : text.split(",", -1))
        {
            add(term.strip());
        }
        named.headMap(LOW_IDS).forEach(ids::set);
        isAll = LOW_IDS == ids.cardinality() && !named.containsValue(false);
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
        final ParticipantSet set = new ParticipantSet(text);
        if (set.ids.isEmpty() && !set.named.containsValue(true))
        {
            throw new IllegalArgumentException(
                "'" + shown(text) + "' names nobody: to leave participants out, write as in all,-12");
        }
        return set;
    }

    private void add(final String term)
    {
        final Matcher parts = TERM.matcher(term);
        if (!parts.matches())
        {
            throw wrong(term, "all, a share such as 3/8, or a participant's id such as 12 or -12");
        }
        if (null != parts.group(4))
        {
            final long id = Long.parseLong(parts.group(4));
            if (id > Integer.MAX_VALUE)
            {
                throw wrong(term, "a participant's id of at most " + Integer.MAX_VALUE);
            }
            named.merge((int)id, !"-".equals(parts.group(3)), Boolean::logicalAnd);
            return;
        }
        final int remainder = null == parts.group(1) ? 0 : Integer.parseInt(parts.group(1));
        final int divisor = null == parts.group(2) ? 1 : Integer.parseInt(parts.group(2));
        if (remainder >= divisor)
        {
            throw wrong(term, "a remainder below its divisor: the shares of three groups are 0/3, 1/3 and 2/3");
        }
        if (shares.contains(new Share(remainder, divisor)))
        {
            return;
        }
        shares.add(new Share(remainder, divisor));
        for (int id = remainder; id < LOW_IDS; id += divisor)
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
        return participantId < 0 || isAll ||
            (participantId < LOW_IDS ? ids.get(participantId) : hasHigh(participantId));
    }

    private boolean hasHigh(final int id)
    {
        boolean isInShare = false;
        for (int i = 0; i < shares.size() && !isInShare; i++)
        {
            isInShare = id % shares.get(i).divisor == shares.get(i).remainder;
        }
        return named.isEmpty() ? isInShare : named.getOrDefault(id, isInShare);
    }

    public boolean isAll()
    {
        return isAll;
    }

    /** The lowest id that this set has and all the others lack; else -1. */
    public int firstOutside(final List<ParticipantSet> others)
    {
        final BitSet missing = (BitSet)ids.clone();
        others.forEach(other -> missing.andNot(other.ids));
        if (!missing.isEmpty())
        {
            return missing.nextSetBit(0);
        }
        // The low ids have compared the shares. Of the high ones, only those that a term names can differ.
        return Stream.concat(Stream.of(this), others.stream()).flatMap(set -> set.named.keySet().stream())
            .filter(id -> has(id) && others.stream().noneMatch(other -> other.has(id)))
            .min(Integer::compare).orElse(-1);
    }

    /** The lowest id that another set has and this one lacks; -1 where it has them all. */
    public int firstMissingOf(final ParticipantSet other)
    {
        return other.firstOutside(List.of(this));
    }

    /** Sets are equal if they have the same participants, however they are written. */
    @Override
    public boolean equals(final Object other)
    {
        return other instanceof ParticipantSet set && firstMissingOf(set) < 0 && set.firstMissingOf(this) < 0;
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
