package io.gavel.trading.fix;

import io.gavel.trading.fix.LoggedSession.Place;
import io.gavel.trading.fix.SessionStore.Mark;

import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Makes a gateway's store fit to go on with a session, by what the log has of that. A store that can't be trusted is
 * filled anew in two steps, as only the broker can tell where to go on: a message that was sent may not have arrived.
 *
 * @param epoch the venue's.
 */
record Takeover(SessionStore store, LoggedSession logged, int epoch)
{
    /** For messages that nobody knows of. A broker's engine fills a gap, but gives up on a number that it has seen. */
    static final int SKIPPED_SEQ_NUMS = 1_000_000;

    /**
     * The first step, before the Logon is answered.
     *
     * @return whether the second has to follow.
     */
    boolean begin(final int logonSeqNum) throws IOException
    {
        if (isTrusted() || logged.isBlank())
        {
            // The broker may have been at another gateway, in a part of the log that is lost.
            final boolean mayHaveMoved = isRestored() && logonSeqNum > store.getNextTargetMsgSeqNum();
            if (!store.isWhole() || mayHaveMoved)
            {
                skipUnknown();
            }
            return false;
        }

        final boolean isSameNumbering = store.get(Mark.RESET_MS) == logged.get(Mark.RESET_MS);
        final long sentSeqNum = Math.max(logged.leasedSeqNum, isSameNumbering ? store.get(Mark.SENT_SEQ_NUM) : 0);
        store.clear();
        LoggedSession.COPIED.forEach(mark -> store.set(mark, logged.get(mark)));
        store.set(Mark.SENT_SEQ_NUM, sentSeqNum + (logged.leaseEpoch < epoch ? SKIPPED_SEQ_NUMS : 0));
        // His Logon counts as the next message, unless its number is known to be used.
        final int usedSeqNum = isRestored() ? 0 : logged.newest().answeredSeqNum();
        store.set(Mark.RECEIVED_SEQ_NUM, Math.max(logonSeqNum - 1, usedSeqNum));
        // No log has this id, so a connection that ends now leaves the store untrusted.
        store.set(Mark.CACHE_ID, 0);
        logged.cacheId = newCacheId();
        return true;
    }

    /**
     * The second step.
     *
     * @param missedSeqNum the first message that the broker lacks; 0 where he does not say.
     * @param newestSeq    the venue's newest event.
     */
    void end(final int missedSeqNum, final int logonSeqNum, final long newestSeq)
    {
        if (missedSeqNum != 0)
        {
            logged.goBackBefore(missedSeqNum);
        }
        final Place place = logged.newest();
        if (place.epoch() != store.get(Mark.EPOCH))
        {
            store.set(Mark.EPOCH, place.epoch());
            store.set(Mark.EPOCH_AFTER_SEQ, 0);
        }
        store.set(Mark.REPORTED_SEQ, place.reportedSeq());
        // He may have acted on a message, and lost count of it.
        store.raise(Mark.REPLAYED_SEQ, newestSeq);
        store.set(Mark.GONE_SEQ_NUM, place.sentSeqNum());
        store.set(Mark.RECEIVED_SEQ_NUM, Math.min(logonSeqNum - 1, place.answeredSeqNum()));
        store.set(Mark.RESENT_SEQ_NUM, logonSeqNum - 1);
        store.raiseToNow(Mark.ADOPTED_NS);
        store.set(Mark.CACHE_ID, logged.cacheId);
    }

    static long newCacheId()
    {
        return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }

    private boolean isRestored()
    {
        return !logged.isBlank() && logged.newest().epoch() < epoch;
    }

    /** Whether the store has all that was sent. */
    private boolean isTrusted()
    {
        if (!store.isWhole() || logged.isBlank())
        {
            return false;
        }
        if (store.get(Mark.CACHE_ID) == logged.cacheId)
        {
            // Somebody may have put an older copy in its place.
            return compareToLog() >= 0;
        }
        return isNewToLog() || isRestored() && store.get(Mark.CACHE_ID) != 0 && compareToLog() > 0;
    }

    /** Whether the store has never been in the log, and has got further than what is there. */
    boolean isNewToLog()
    {
        return !store.has(Mark.CACHE_ID) && store.has(Mark.REPORTED_SEQ) && (logged.isBlank() || compareToLog() > 0);
    }

    /** Above 0 where the store has got further. */
    private int compareToLog()
    {
        final int byReset = Long.compare(store.get(Mark.RESET_MS), logged.get(Mark.RESET_MS));
        return byReset != 0 ? byReset : Long.compare(store.get(Mark.SENT_SEQ_NUM), logged.newest().sentSeqNum());
    }

    /** Goes on with a store that lacks its end. */
    private void skipUnknown() throws IOException
    {
        store.set(Mark.SENT_SEQ_NUM, store.get(Mark.SENT_SEQ_NUM) + SKIPPED_SEQ_NUMS);
        store.raiseToNow(Mark.ADOPTED_NS);
        if (store.has(Mark.REPORTED_SEQ))
        {
            store.set(Mark.REPLAYED_SEQ, Long.MAX_VALUE);
        }
        if (!store.isWhole())
        {
            store.raiseToNow(Mark.UNNAMED_NS);
            // They may have been refused since. Those that were executed have their reports.
            store.requests().forEach(request -> store.removeRequest(request.getKey()));
            store.markWhole();
        }
    }
}
