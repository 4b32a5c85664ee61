package io.gavel.cluster.consensus;

/**
 * What a leader adds to the announcement of its term, about the term in which the receiver's log ends. It travels as a
 * negative number in the place of the announcement's timestamp, which Aeron does not use. So older builds ignore it.
 *
 * @param beginning  of that term in the leader's log, by {@link TermTable#beginningOf}.
 * @param hasEntries whether the leader's log has entries of that term.
 * @param laterEpoch whether an epoch has begun after that term.
 */
record LeaderNote(long beginning, boolean hasEntries, LaterEpoch laterEpoch)
{
    static final int BEGINNING_BITS = 60;

    private static final long HAS_ENTRIES = 1L << BEGINNING_BITS;
    private static final int EPOCH_SHIFT = BEGINNING_BITS + 1;
    private static final LeaderNote OF_OLDER_BUILD = new LeaderNote(TermTable.UNKNOWN, false, LaterEpoch.UNKNOWN);

    static LeaderNote decode(final long timestamp)
    {
        return timestamp >= 0 ? OF_OLDER_BUILD : new LeaderNote(timestamp & (HAS_ENTRIES - 1),
            0 != (timestamp & HAS_ENTRIES), LaterEpoch.values()[(int)((timestamp & Long.MAX_VALUE) >> EPOCH_SHIFT)]);
    }

    long encode()
    {
        return Long.MIN_VALUE | (long)laterEpoch.ordinal() << EPOCH_SHIFT | (hasEntries ? HAS_ENTRIES : 0) | beginning;
    }
}
