package io.gavel.cluster.consensus;

/**
 * What a leader adds to the announcement of its term, about the term in which the receiver's log ends. It travels as a
 * negative number in the place of the announcement's timestamp, which Aeron does not use.
 *
 * @param beginning  of that term in the leader's log, by {@link TermTable#beginningOf}. That is an odd number, or 0.
 * @param firstEntry of that term, by {@link #hashOf}. If there is one, it takes the lower half of the beginning's bits.
 * @param hasEntries whether the leader's log has entries of that term.
 * @param laterEpoch whether an epoch has begun after that term.
 */
record LeaderNote(long beginning, long firstEntry, boolean hasEntries, LaterEpoch laterEpoch)
{
    static final int BEGINNING_BITS = 60;

    private static final long HAS_ENTRIES = 1L << BEGINNING_BITS;
    private static final long LOWER_HALF = (1L << BEGINNING_BITS / 2) - 1;
    private static final int EPOCH_SHIFT = BEGINNING_BITS + 1;
    private static final LeaderNote OF_OLDER_BUILD =
        new LeaderNote(TermTable.UNKNOWN, TermTable.UNKNOWN, false, LaterEpoch.UNKNOWN);

    /** Of the time of a term's first entry: an even number that is 0 only if the time is unknown. */
    static long hashOf(final long timeNs)
    {
        return TermTable.UNKNOWN == timeNs ? TermTable.UNKNOWN : (timeNs << 2 | 2) & LOWER_HALF;
    }

    static LeaderNote decode(final long timestamp)
    {
        final long firstEntry = 0 == (timestamp & 1) ? timestamp & LOWER_HALF : TermTable.UNKNOWN;
        return timestamp >= 0 ? OF_OLDER_BUILD : new LeaderNote((timestamp & (HAS_ENTRIES - 1)) - firstEntry,
            firstEntry, 0 != (timestamp & HAS_ENTRIES),
            LaterEpoch.values()[(int)((timestamp & Long.MAX_VALUE) >> EPOCH_SHIFT)]);
    }

    long encode()
    {
        return Long.MIN_VALUE | (long)laterEpoch.ordinal() << EPOCH_SHIFT | (hasEntries ? HAS_ENTRIES : 0) |
            sentPart(beginning) | firstEntry;
    }

    boolean beginsElsewhere(final long ownBeginning)
    {
        return differ(sentPart(beginning), sentPart(ownBeginning));
    }

    boolean hasOtherFirstEntry(final long ownTimeNs)
    {
        return differ(firstEntry, hashOf(ownTimeNs));
    }

    private long sentPart(final long anyBeginning)
    {
        return TermTable.UNKNOWN == firstEntry ? anyBeginning : anyBeginning & ~LOWER_HALF;
    }

    private static boolean differ(final long hash, final long other)
    {
        return hash != other && TermTable.UNKNOWN != hash && TermTable.UNKNOWN != other;
    }
}
