package io.gavel.trading.service;

import io.gavel.client.AccountSummary;
import io.gavel.client.GavelClient;
import io.gavel.events.EventSource;
import io.gavel.trading.keys.Keys;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Records;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.records.Update;
import io.gavel.trading.records.Updates;
import io.gavel.trading.records.VenueRestoredException;
import io.gavel.venue.Epochs;
import io.gavel.venue.Sleeper;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Tells traders what happens to their orders and accounts, in one numbered sequence. No call blocks. */
public final class Subscriptions implements AutoCloseable
{
    /** To follow nothing from before the call. */
    public static final long FROM_NOW = -1;

    private static final int COUNTERS = 16_384;
    private static final long REACH_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    final Updates updates;

    // Participants share these counters, which only has a few of them ask the venue in vain. The last is everybody's.
    private final AtomicLongArray accessChanges = new AtomicLongArray(COUNTERS + 1);
    private final VenueLink link;
    final Records records;
    private final long patienceNs;
    private final Keys keys;

    /** Begins to follow the events. It has a participant's keys read anew whenever his access changes. */
    public Subscriptions(final VenueLink link, final Records records, final EventSource events, final Keys keys)
    {
        this.link = link;
        this.records = records;
        patienceNs = link.patience().toNanos();
        updates = new Updates(records, events, participantId ->
        {
            accessChanges.incrementAndGet(participantId < 0 ? COUNTERS : participantId % COUNTERS);
            keys.refresh(participantId);
        });
        this.keys = keys;
        keys.followedBy(this::hasReadAll);
    }

    private CompletableFuture<Boolean> hasReadAll()
    {
        return link.newestSeq().thenCompose(eventSeq -> updates.reached(epochs().current(), eventSeq, patienceNs));
    }

    /** Of the thread that follows the events. */
    public Sleeper sleeper()
    {
        return updates.sleeper();
    }

    /** False until that thread has begun with a commit of the records, and while it has to begin anew. */
    public boolean isFollowing()
    {
        return updates.isFollowing();
    }

    /** The last event that it has read. */
    public long liveEventSeq()
    {
        return updates.tailSeq();
    }

    /** A clause for an operator, while that thread is blocked. */
    public Optional<String> problem()
    {
        return updates.problem();
    }

    /**
     * Tells a listener of the participant's executions and transfers: each once, and in order.
     *
     * @param afterSeq the {@link Update#eventId()} of the last event that it knows, or {@link #FROM_NOW}. It fails
     *                 with a {@link VenueRestoredException} where a restore has lost that event.
     */
    public CompletableFuture<Updates.Subscription> follow(
        final int participantId, final long afterSeq, final AccountListener listener)
    {
        final GavelClient trader = link.onBehalfOf(participantId);
        final CompletableFuture<List<AccountSummary>> watched =
            listener.wantsBalances() ? trader.accounts() : completedFuture(List.of());
        updates.serve(participantId);
        return link.newestSeq().thenCombine(watched, (eventSeq, accounts) ->
        {
            final Epochs epochs = epochs();
            if (afterSeq > epochs.id(eventSeq) || afterSeq < FROM_NOW)
            {
                throw new IllegalArgumentException("afterSeq " + afterSeq + ": expected 0 to " + epochs.id(eventSeq));
            }
            if (epochs.isLost(afterSeq))
            {
                throw new VenueRestoredException();
            }
            final long beginSeq = afterSeq == FROM_NOW ? eventSeq : epochs.seq(afterSeq);
            listener.onBegin(epochs.id(beginSeq));
            if (!listener.wantsBalances())
            {
                return updates.subscribe(participantId, epochs.current(), beginSeq, listener);
            }
            final BalanceWatch watch = new BalanceWatch(trader, listener);
            final Updates.Subscription subscription =
                updates.subscribe(participantId, epochs.current(), beginSeq, watch);
            accounts.forEach(account -> watch.onChange(account.accountId()));
            return () -> CloseHelper.closeAll(subscription, watch::close);
        });
    }

    /** As {@link RecordsReader#keptAfter}, without waiting for records that are behind in this epoch. */
    public CompletableFuture<Long> keptAfter(final int participantId, final long afterSeq)
    {
        updates.serve(participantId);
        if (updates.hasRowsBehind(participantId, epochs().current(), afterSeq))
        {
            return completedFuture(afterSeq);
        }
        // Blank records can't tell: they may yet begin with a snapshot.
        return records.askBehind(1, patienceNs, reader -> reader.keptAfter(participantId, afterSeq));
    }

    /** As {@link RecordsReader#activeAfter}, of what is committed. */
    public CompletableFuture<RecordsReader.Active> activeAfter(final long afterSeq)
    {
        return records.ask(0, 0, reader -> reader.activeAfter(afterSeq));
    }

    /** As {@link RecordsReader#addedKeyId}, once that event is committed. */
    public CompletableFuture<Optional<String>> addedKeyId(final long eventSeq)
    {
        return records.askBehind(eventSeq, patienceNs, reader -> reader.addedKeyId(eventSeq));
    }

    /** The venue's newest event, once it has answered the commands that are under way here. */
    public CompletableFuture<Long> eventSeq()
    {
        return link.newestSeq();
    }

    /** Completes once subscriptions that are up to date have the events up to one, or after about 100 ms. */
    public CompletableFuture<Void> reached(final long eventSeq)
    {
        return updates.reached(epochs().current(), eventSeq, REACH_WAIT_NS).thenApply(isReached -> null);
    }

    /** The venue's id and its restores, as of the last {@link #eventSeq()} at least. */
    public Epochs epochs()
    {
        return link.epochs();
    }

    /** The same of the ledger that says who has an account. */
    public Epochs epochsOfAccounts()
    {
        return link.epochsOfFirstShard();
    }

    /** Grows whenever the participant may have lost the right to be served. {@link Lookups#identity} tells. */
    public long accessChanges(final int participantId)
    {
        return accessChanges.get(Math.floorMod(participantId, COUNTERS)) + accessChanges.get(COUNTERS);
    }

    @Override
    public void close()
    {
        updates.close();
    }
}
