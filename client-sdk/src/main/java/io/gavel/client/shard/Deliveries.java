package io.gavel.client.shard;

import io.gavel.client.QueryRejectedException;
import io.gavel.client.ShardStatus;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Progress;
import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.ShardQueries;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ShardStepType;
import io.gavel.venue.CopiedCommands;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import static io.gavel.venue.CopiedCommands.CONTROLS;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** Carries what one shard has for another. Each step may be repeated, and any number of callers may take it at once. */
public final class Deliveries
{
    private final ShardLinks links;

    public Deliveries(final ShardLinks links)
    {
        this.links = links;
    }

    /** Has the target refuse the source's earlier epochs. Gives the sending up to which it has credited all. */
    public CompletableFuture<Long> fence(final int sourceId, final int targetId)
    {
        return links.ask(sourceId, ShardQueries.sendings(targetId, Long.MAX_VALUE, false))
            .thenCompose((none) -> links.ask(targetId, ShardQueries.receive(sourceId, none, Long.MAX_VALUE, false)))
            .thenApply(Progress::value);
    }

    /** Delivers all sendings behind one. Gives how far the target is, and why the first has to wait that does. */
    public CompletableFuture<Progress> funds(
        final int sourceId, final int targetId, final long afterSeq, final boolean waits)
    {
        final long[] cursor = {afterSeq};
        final Progress[] reached = {new Progress(0, RejectReason.NONE)};

        return Futures.repeat(() -> links.ask(sourceId, ShardQueries.sendings(targetId, cursor[0], waits))
            .thenCompose((page) -> links.ask(targetId, ShardQueries.receive(sourceId, page, cursor[0], false))
            .thenApply((progress) ->
            {
                cursor[0] = page.nextCursor();
                reached[0] = reached[0].reason() == RejectReason.NONE ? progress :
                    new Progress(progress.value(), reached[0].reason());

                return page.hasMore();
            }))).thenApply((done) -> reached[0]);
    }

    /**
     * Delivers one page of changes, or with a moveId of that move's terms. Gives the target's cursor.
     *
     * @param target as it was at any time before this call. It refuses the page if it was restored since.
     */
    public CompletableFuture<Progress> copies(final int sourceId, final int targetId, final ShardStatus target,
        final long moveId, final long cursor, final boolean waits)
    {
        return page(sourceId, targetId, target, moveId, cursor, waits)
            .thenCompose((progress) -> moveId == 0 && progress.reason() == RejectReason.ACTION_UNDER_WAY ?
            repeatTerms(sourceId, targetId, target, progress) : completedFuture(progress));
    }

    private CompletableFuture<Progress> page(final int sourceId, final int targetId, final ShardStatus target,
        final long moveId, final long cursor, final boolean waits)
    {
        return links.ask(sourceId, ShardQueries.copies(targetId, moveId, cursor, waits))
            .thenCompose((page) -> links.ask(targetId, ShardQueries.apply(sourceId, page, target, moveId, cursor)));
    }

    // A restored shard does not take the end of a move before it has the terms again. Their shard may lag as well.
    private CompletableFuture<Progress> repeatTerms(
        final int sourceId, final int targetId, final ShardStatus target, final Progress refusal)
    {
        return links.ask(targetId, ShardQueries.status()).thenCompose((now) ->
        {
            final ShardStatus.Move move = now.move();
            final boolean lacksTerms =
                move != null && move.targetId() == targetId && move.termsCursor() != CopiedCommands.TERMS_DONE;
            if (!lacksTerms)
            {
                // Another caller may have brought them just now.
                return page(sourceId, targetId, target, 0, refusal.value(), false);
            }

            return Futures.repeat(() -> links.ask(move.sourceId(), ShardQueries.status()).thenCompose((former) ->
                former.copyCursor() >= move.moveId() ? completedFuture(false) :
                copies(sourceId, move.sourceId(), former, 0, former.copyCursor(), false)
                .thenApply((progress) -> copied(progress, move.sourceId()) > former.copyCursor())))
                .thenCompose((caughtUp) -> terms(now))
                .thenCompose((done) -> copies(sourceId, targetId, target, 0, refusal.value(), false));
        });
    }

    /** Delivers the rest of the terms to the target of a move. */
    CompletableFuture<Void> terms(final ShardStatus target)
    {
        final ShardStatus.Move move = target.move();
        final long[] cursor = {move.termsCursor()};

        return Futures.repeat(() -> cursor[0] == CopiedCommands.TERMS_DONE ? completedFuture(false) :
            page(move.sourceId(), move.targetId(), target, move.moveId(), cursor[0], false).thenApply((progress) ->
            {
                cursor[0] = taken(progress, move.targetId(), "the terms of an instrument").value();

                return true;
            }));
    }

    /** Offers unconfirmed changes of controls. Only with a delay are releases among them that go to all shards. */
    CompletableFuture<?> controls(final int sourceId, final int targetId, final Duration delay)
    {
        final AtomicLong cursor = new AtomicLong(delay.isZero() ? 0 : 1);

        return ShardReads.unlessRefused(Futures.repeat(() ->
            links.ask(sourceId, ShardQueries.copies(0, CONTROLS, cursor.get(), false))
            .thenCompose((page) -> page.commands().length == 0 ? completedFuture(false) :
            links.ask(targetId, ShardQueries.status()).thenCompose((target) -> links.after(delay)
            .thenCompose((over) -> links.ask(targetId, ShardQueries.apply(sourceId, page, target, CONTROLS, 0))))
            .thenApply((done) -> CopiedCommands.forEach(
            page.commands(), (after, buffer, offset, length) -> cursor.addAndGet(2) > 0)))));
    }

    /** Fails unless the target takes each unconfirmed stop. Confirmations shift the pages, so all must fit one. */
    CompletableFuture<Void> allStops(final int sourceId, final int targetId)
    {
        return Futures.repeat(() -> links.ask(sourceId, ShardQueries.copies(0, CONTROLS, 0, false)).thenCompose(
            (page) -> page.commands().length == 0 ? completedFuture(false) :
            page.commands().length > CopiedCommands.PAGE_BYTES_MAX / 2 ?
            links.after(CourierTasks.PAUSE).thenApply((over) -> true) :
            links.ask(targetId, ShardQueries.status())
            .thenCompose((target) -> links.ask(targetId, ShardQueries.apply(sourceId, page, target, CONTROLS, 0)))
            .thenAccept((progress) -> taken(progress, targetId, "a stop")).thenApply((done) -> false)));
    }

    /** Brings a shard the changes that shard 0 has, up to a count or to one that it can't take now. */
    CompletableFuture<Void> catchUp(final int targetId, final long count)
    {
        return catchUp(targetId, count, new CompletableFuture<>());
    }

    /** The same, but it leaves the rest of a long backlog to a courier. */
    CompletableFuture<Void> catchUp(final int targetId, final long count, final CompletableFuture<Void> timeUp)
    {
        return Futures.repeat(() -> links.ask(targetId, ShardQueries.status()).thenCompose((target) ->
            target.copyCursor() >= count || target.sentSeqs().isEmpty() ? completedFuture(false) :
            copies(0, targetId, target, 0, target.copyCursor(), false)
            .thenApply((progress) -> progress.value() > target.copyCursor() && !timeUp.isDone())));
    }

    /** Tells the target who is above his share of a limit on the source. */
    CompletableFuture<?> excess(final int sourceId, final int targetId)
    {
        return links.ask(sourceId, ShardQueries.awaitCopies(0))
            .thenCompose((copies) -> excess(sourceId, targetId, copies.value()));
    }

    private CompletableFuture<?> excess(final int sourceId, final int targetId, final long copyCursor)
    {
        final long[] from = {0};

        return ShardReads.unlessRefused(Futures.repeat(() ->
            links.ask(sourceId, ShardQueries.step(ShardStepType.FIND_EXCESS, sourceId, from[0]))
            .thenCompose((found) -> links.ask(targetId,
            ShardQueries.tellExcess(sourceId, from[0], found.value(), copyCursor)))
            .thenApply((told) ->
            {
                from[0] = told.value() + 1;

                return told.value() < Integer.MAX_VALUE;
            })));
    }

    /** Tells the target of all debts that the source has by now. The target then sends funds for them. */
    public CompletableFuture<Void> debts(final int sourceId, final int targetId)
    {
        // The target comes first, so that a client who may not ask never waits for the source.
        return links.ask(targetId, ShardQueries.status()).thenCompose((target) ->
            target.debtVersions().isEmpty() ? completedFuture(null) :
            links.ask(sourceId, ShardQueries.status()).thenCompose((source) ->
            target.lacksDebtsOf(source) ? debtPages(source, targetId) : completedFuture(null)));
    }

    /** Brings shard 0's debts to a shard and confirms that, so that shard 0 may make those that it has announced. */
    CompletableFuture<?> confirmDebts(final int targetId)
    {
        return debts(0, targetId).thenCompose((told) -> links.ask(targetId, ShardQueries.status()))
            .thenCompose((target) -> target.debtVersions().isEmpty() || target.debtVersions().get(0) == 0 ?
            links.after(CourierTasks.PAUSE).thenApply((over) -> null) :
            links.ask(0, ShardQueries.step(ShardStepType.CONFIRM_DEBTS, targetId, target.debtVersions().get(0))));
    }

    // Another caller may have begun with an older first page. The pages then go once more.
    private CompletableFuture<Void> debtPages(final ShardStatus source, final int targetId)
    {
        final long[] afterKey = {0};

        return Futures.repeat(() -> links.ask(source.shardId(), ShardQueries.debts(afterKey[0]))
            .thenCompose((page) -> links.ask(targetId, ShardQueries.receive(source.shardId(), page)))
            .thenCompose((progress) ->
            {
                afterKey[0] = progress.value();

                return afterKey[0] != 0 ? completedFuture(true) :
                    links.ask(targetId, ShardQueries.status()).thenApply((target) -> target.lacksDebtsOf(source));
            }));
    }

    /** As {@link #taken}, for a page of changes. */
    public static long copied(final Progress progress, final int shardId)
    {
        if (progress.reason() == RejectReason.INVALID_SHARD)
        {
            throw new QueryRejectedException("shard " + shardId + " has other changes of reference data than the " +
                "venue: give it an empty cluster if it is new, or else restore the shards from backups that agree",
                progress.reason());
        }

        return taken(progress, shardId, "a change").value();
    }

    /** Has a shard send home all balances that belong on another. */
    public CompletableFuture<Void> sweep(final int shardId)
    {
        final long[] lastAccountId = {0};

        return Futures.repeat(
            () -> links.ask(shardId, ShardQueries.step(ShardStepType.SWEEP, shardId, lastAccountId[0]))
            .thenApply((progress) ->
            {
                lastAccountId[0] = progress.value();

                return progress.value() != 0;
            }));
    }

    /** Fails where a shard has not taken something. */
    public static Progress taken(final Progress progress, final int shardId, final String what)
    {
        if (progress.reason() != RejectReason.NONE)
        {
            throw new QueryRejectedException(
                "shard " + shardId + " does not take " + what + ": " + progress.reason(), progress.reason());
        }

        return progress;
    }
}
