package io.gavel.trading.fix;

import io.gavel.client.BackPressureException;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.FixOrigin;
import io.gavel.client.GavelClient;
import io.gavel.client.StoredFixSession;
import io.gavel.client.query.Futures;
import io.gavel.schema.RejectReason;
import io.gavel.trading.fix.LoggedSession.Place;
import io.gavel.trading.fix.LoggedSession.Verdict;
import io.gavel.trading.fix.SessionStore.Mark;
import io.gavel.trading.link.VenueLink;
import io.gavel.venue.FixWire;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static io.gavel.trading.fix.LinkLoop.await;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Keeps a session in the venue's log while a connection owns it. Saves go on beside the orders, and none waits for
 * them. Only a message that no lease covers, and the answer of a {@link Verdict}, wait. It saves nothing until the
 * venue has activated the rules for that. For the link's cycles.
 */
final class SessionJournal
{
    static final String TAKEN_OVER = "another connection has taken the session over";

    private static final long SAVE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long QUIET_SAVE_NS = TimeUnit.SECONDS.toNanos(2);
    // Saves that are needed sooner have a budget, as a flood of refused requests must not fill the log.
    private static final long EARLY_SAVE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long EARLY_SAVES_AT_ONCE = 100;
    // A lease lasts through an election. One for a Logon that may fail again and again must not use numbers up.
    private static final int LEASED_MIN = 10_000;
    private static final int LEASED_SAVES = 25;
    private static final int LEASED_FOR_LOGON = 10;
    private static final int RETRY_MS = 10;
    private static final int TRIES_MAX = 1_000;

    private final VenueLink venue;
    private final SessionDefinition definition;
    private final SessionStore store;
    private final long key;
    private final Runnable wake;
    private LoggedSession logged;
    // 0 while the session is not in the log.
    private volatile long owner;
    private Takeover takeover;
    private int logonSeqNum;
    private int resets;
    private CompletableFuture<Void> saving = completedFuture(null);
    // What the save that is under way has, and what the log is known to have.
    private Saved underWay = Saved.NOTHING;
    private Saved saved = Saved.NOTHING;
    private long verdicts;
    private long savedNs = System.nanoTime();
    private long budgetNs = savedNs;

    /** The counts are those of resets, verdicts and stored messages since the logon. */
    private record Saved(int resets, long verdicts, long messages, int sentSeqNum, long reportedSeq, int leasedSeqNum)
    {
        static final Saved NOTHING = new Saved(-1, 0, 0, 0, 0, 0);
    }

    /** {@code wake} is called when a save has ended. */
    SessionJournal(
        final VenueLink venue, final SessionDefinition definition, final SessionStore store, final Runnable wake)
    {
        this.venue = venue;
        this.definition = definition;
        this.store = store;
        this.wake = wake;
        key = FixWire.keyOf(definition.compId);
        logged = new LoggedSession(definition, new byte[0]);
    }

    /** By which events name the session. */
    long key()
    {
        return key;
    }

    /** The number by which the venue knows this connection; 0 while the session is not in the log. */
    long owner()
    {
        return owner;
    }

    /** Makes this connection the session's owner. The venue executes nothing more of any other. */
    void take(final StoredFixSession stored)
    {
        owner = await(venue.fixSessions().take(key, stored.owner()));
        // The former owner may have saved once more.
        final StoredFixSession taken = await(venue.fixSessions().find(definition.compId)).orElseThrow();
        logged = new LoggedSession(definition, taken.journal());
    }

    /** Gets the store ready for a Logon. */
    void open(final int seqNum) throws IOException
    {
        logonSeqNum = seqNum;
        await(venue.self());
        final Takeover begun = new Takeover(store, logged, venue.epochs().current());
        takeover = begun.begin(seqNum) ? begun : null;
        if (takeover == null)
        {
            claimStore();
        }
        logged.leaseEpoch = begun.epoch();
    }

    /** Takes a session into the log that has gone on without it so far. */
    void join(final StoredFixSession stored)
    {
        take(stored);
        logged.reset();
        claimStore();
        logged.leaseEpoch = venue.epochs().current();
    }

    private void claimStore()
    {
        if (owner != 0 && (store.get(Mark.CACHE_ID) != logged.cacheId || logged.cacheId == 0))
        {
            logged.reset();
            logged.cacheId = Takeover.newCacheId();
            store.set(Mark.CACHE_ID, logged.cacheId);
        }
        if (store.get(Mark.RESET_MS) != logged.get(Mark.RESET_MS))
        {
            logged.reset();
        }
    }

    /** Whether it has to know which messages the broker lacks, before the session can go on. */
    boolean awaitsGap()
    {
        return takeover != null;
    }

    /** The broker lacks the messages from this number on; 0 where he does not say. */
    void onGap(final int missedSeqNum)
    {
        takeover.end(missedSeqNum, logonSeqNum, await(venue.self()).eventSeq());
        takeover = null;
    }

    /** Gives a client whose commands name the session, and are refused once it has another owner. For any thread. */
    GavelClient naming(final GavelClient trader, final Route route)
    {
        // Only the store has a longer one.
        final String fields = route.fields().length() <= FixOrigin.ROUTE_LENGTH_MAX ? route.fields() : "";
        return owner == 0 ? trader : trader.fromFix(new FixOrigin(key, owner, fields));
    }

    LoggedSession logged()
    {
        return logged;
    }

    /** Gives the number for {@link #hasSaved}. */
    long add(final Verdict verdict)
    {
        noteReset();
        logged.add(verdict);
        return ++verdicts;
    }

    boolean hasSaved(final long verdictNumber)
    {
        return owner == 0 || verdictNumber <= saved.verdicts;
    }

    /** Has to come before the first report that follows a Logon or a reset. */
    void beforeReports() throws IOException
    {
        noteReset();
        endSave();
        if (logged.isBlank())
        {
            addPlace();
        }
    }

    private void noteReset()
    {
        if (resets != store.resets())
        {
            resets = store.resets();
            logged.reset();
        }
    }

    private void addPlace()
    {
        if (!awaitsGap() && store.has(Mark.REPORTED_SEQ))
        {
            final Place place = new Place(sentSeqNum(), store.answeredSeqNum(), (int)store.get(Mark.EPOCH),
                store.get(Mark.REPORTED_SEQ));
            if (logged.isBlank() || !place.equals(logged.newest()))
            {
                logged.add(place);
            }
        }
    }

    private int sentSeqNum()
    {
        return store.getNextSenderMsgSeqNum() - 1;
    }

    /**
     * Begins a save where one is due. The store has no change that is not committed.
     *
     * @return false where one has to wait for its budget, or for room.
     */
    boolean saveIfDue()
    {
        if (owner == 0 || saved != underWay)
        {
            return true;
        }
        final long nowNs = System.nanoTime();
        if (verdicts > saved.verdicts)
        {
            if (budgetNs - nowNs > EARLY_SAVES_AT_ONCE * EARLY_SAVE_NS)
            {
                return false;
            }
            budgetNs = nowNs + Math.max(0, budgetNs - nowNs) + EARLY_SAVE_NS;
            return beginSave();
        }
        // Heartbeats and market data are no reason, so a quiet venue's log stays quiet.
        final boolean hasReported = store.messages() != saved.messages && nowNs - savedNs >= SAVE_NS;
        final boolean hasPassedOver =
            store.get(Mark.REPORTED_SEQ) != saved.reportedSeq && nowNs - savedNs >= QUIET_SAVE_NS;
        final boolean isDue = hasReported || hasPassedOver || isLeaseEnding();
        return !isDue || beginSave();
    }

    private boolean isLeaseEnding()
    {
        return !awaitsGap() && saved.leasedSeqNum - sentSeqNum() < LEASED_MIN / 2;
    }

    /** Returns once no other gateway can use the numbers of the messages so far. The store is committed. */
    void awaitLease() throws IOException
    {
        for (int tries = 0; owner != 0 && !isLeased(); tries++)
        {
            if (tries == TRIES_MAX)
            {
                throw new IOException("the session can't be saved, as the gateway has too many commands under way");
            }
            if (saved == underWay && !beginSave())
            {
                await(new CompletableFuture<>().completeOnTimeout(null, RETRY_MS, TimeUnit.MILLISECONDS));
            }
            await(saving.exceptionally(failure -> null));
            endSave();
        }
    }

    private boolean isLeased()
    {
        return saved.resets == store.resets() && sentSeqNum() <= saved.leasedSeqNum;
    }

    /** False where the gateway has no room for a command. */
    private boolean beginSave()
    {
        noteReset();
        addPlace();
        final long recent = saved.resets == resets ? sentSeqNum() - saved.sentSeqNum : 0;
        final long leased = awaitsGap() ? LEASED_FOR_LOGON : Math.max(LEASED_MIN, LEASED_SAVES * recent);
        // Messages may leave under the former lease until this one is known to be in the log.
        logged.leasedSeqNum = Math.max(
            saved.resets == resets ? saved.leasedSeqNum : 0, Math.toIntExact(sentSeqNum() + leased));
        LoggedSession.COPIED.forEach(mark -> logged.marks.put(mark, store.get(mark)));
        try
        {
            saving = venue.fixSessions().save(key, owner, logged.bytes());
        }
        catch (final BackPressureException e)
        {
            return false;
        }
        underWay = new Saved(
            resets, verdicts, store.messages(), sentSeqNum(), store.get(Mark.REPORTED_SEQ), logged.leasedSeqNum);
        savedNs = System.nanoTime();
        final boolean isAwaited = verdicts > saved.verdicts;
        saving.whenComplete((done, failure) ->
        {
            if (isAwaited || failure != null)
            {
                wake.run();
            }
        });
        return true;
    }

    /** Fails where the save has. */
    private void endSave() throws IOException
    {
        if (saved != underWay && saving.isDone())
        {
            if (saving.isCompletedExceptionally())
            {
                final Throwable cause = Futures.cause(saving.exceptionNow());
                final boolean isFenced =
                    cause instanceof CommandRejectedException e && e.reason() == RejectReason.SESSION_FENCED;
                throw new IOException(isFenced ? TAKEN_OVER : "the session can't be saved: " + cause.getMessage());
            }
            saved = underWay;
        }
    }

    /** Saves where the session has ended, without waiting. The store is committed. */
    void onEnd()
    {
        if (owner != 0 && sentSeqNum() != saved.sentSeqNum)
        {
            beginSave();
        }
    }
}
