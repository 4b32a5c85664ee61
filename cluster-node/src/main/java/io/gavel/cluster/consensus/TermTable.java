package io.gavel.cluster.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.RecordingLog;

/**
 * The terms in a node's recording log, each with the log position at which it begins. No number is left out: a term
 * whose election came to nothing is there without entries. Each change is on the disk when its method returns.
 */
final class TermTable
{
    /** In place of a {@linkplain #beginningOf beginning} that the table does not reach back to. */
    static final long UNKNOWN = 0;

    private static final int SYNC_DATA = 1;
    private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;

    private final RecordingLog log;

    TermTable(final RecordingLog log)
    {
        this.log = log;
    }

    /** -1 if there is none. */
    long lastTermId()
    {
        final RecordingLog.Entry last = log.findLastTerm();
        return null == last ? Aeron.NULL_VALUE : last.leadershipTermId;
    }

    /** Adds a term that begins at the log's end, unless the table has it. */
    void store(final long recordingId, final long termId, final long logEnd, final long timeNs)
    {
        if (termId > lastTermId())
        {
            for (long next = lastTermId() + 1; next <= termId; next++)
            {
                log.appendTerm(recordingId, next, logEnd, timeNs);
            }
            log.force(SYNC_DATA);
        }
    }

    /** The log must have no entry of that term. */
    void dropLast()
    {
        final RecordingLog.Entry last = log.findLastTerm();
        PrivateMethod.REMOVE_RECORDING_LOG_ENTRY.call(log, last.leadershipTermId, last.entryIndex);
        log.force(SYNC_DATA);
    }

    /** Whether it has a later term, but not the next one. A table that was made from a copy begins with its log. */
    boolean lacksTermAfter(final long termId)
    {
        return termId < lastTermId() && log.isUnknown(termId + 1);
    }

    /** The next term that has entries, or else the last term. */
    long nextWithEntries(final long termId)
    {
        final long end = endOf(termId);
        long next = lastTermId();
        while (log.isUnknown(next) || log.getTermEntry(next).termBaseLogPosition > end)
        {
            next--;
        }
        return next;
    }

    long baseOf(final long termId)
    {
        return endOf(termId - 1);
    }

    /** {@link Long#MAX_VALUE} for the last term. */
    long endOf(final long termId)
    {
        return MatchedLog.endOfTerm(termId, log);
    }

    boolean hasEntries(final long termId, final long logEnd)
    {
        return baseOf(termId) < Math.min(endOf(termId), logEnd);
    }

    /**
     * A hash of where a term begins, and of the term of the entry before that: Raft's prevLogIndex and prevLogTerm. Two
     * logs in which a term has the same beginning are equal up to there.
     *
     * @return {@link LeaderNote#BEGINNING_BITS} bits, or {@link #UNKNOWN}.
     */
    long beginningOf(final long termId)
    {
        final long base = baseOf(termId);
        for (long earlier = termId; !log.isUnknown(earlier); earlier--)
        {
            if (log.getTermEntry(earlier).termBaseLogPosition < base || 0 == base)
            {
                return (base * HASH_FACTOR + earlier) * HASH_FACTOR >>> (Long.SIZE - LeaderNote.BEGINNING_BITS) | 1;
            }
        }
        return UNKNOWN;
    }
}
