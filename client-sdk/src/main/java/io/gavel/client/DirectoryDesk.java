package io.gavel.client;

import io.gavel.client.query.DirectoryQueries;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Query;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Selection;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

import static io.gavel.client.DirectoryPage.NO_CURSOR;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

/**
 * Finds participants and accounts. Operators and risk officers see all. Others see their own accounts, and get a
 * {@link QueryRejectedException} for participants.
 *
 * <p>Lists come in pages, by ascending id. Their cursor {@code after} is {@link DirectoryPage#NO_CURSOR}, a page's
 * {@link DirectoryPage#next()}, or the id of a row. The venue answers staff from indexes.
 */
public final class DirectoryDesk
{
    private final GavelClient client;

    DirectoryDesk(final GavelClient client)
    {
        this.client = client;
    }

    public CompletableFuture<Optional<Participant>> participant(final int participantId)
    {
        return participants(participantId - 1L).thenApply(
            (page) -> page.rows().stream().filter((each) -> each.participantId() == participantId).findFirst());
    }

    /** The participant of exactly this name. */
    public CompletableFuture<Optional<Participant>> participant(final String name)
    {
        return orElse(named(Selection.NAME, name, NO_CURSOR).thenApply(DirectoryPage::rows),
            () -> all(this::participants))
            .thenApply((rows) -> rows.stream().filter((each) -> each.name().equals(name)).findFirst());
    }

    public CompletableFuture<DirectoryPage<Participant>> participants(final long after)
    {
        return client.ask(DirectoryQueries.participants(after));
    }

    /** Those whose names begin so, in whatever case. They come in the order of their names. */
    public CompletableFuture<DirectoryPage<Participant>> participants(final String prefix, final long after)
    {
        return orElse(named(Selection.NAME_PREFIX, prefix, after), () -> filtered(participants(after),
            (each) -> completedFuture(each.name().regionMatches(true, 0, prefix, 0, prefix.length()))));
    }

    /** Staff, services and member firms: all but the traders who have signed up. */
    public CompletableFuture<DirectoryPage<Participant>> members(final long after)
    {
        return orElse(named(Selection.MEMBERS, "", after), () -> participants(after));
    }

    public CompletableFuture<DirectoryPage<Participant>> participantsWithLimits(final long after)
    {
        return orElse(merged(Participant::participantId,
            () -> DirectoryQueries.participants(Selection.LIMITED_PARTICIPANTS, "", after)),
            () -> filtered(participants(after), (each) -> hasLimits(Scope.PARTICIPANT, each.participantId())));
    }

    /** Of those who have an LEI or required terms. */
    public CompletableFuture<DirectoryPage<ParticipantTerms>> terms(final long after)
    {
        return client.ask(DirectoryQueries.terms(after));
    }

    /** Empty where there is no such participant. */
    public CompletableFuture<Optional<ParticipantTerms>> termsOf(final int participantId)
    {
        return client.ask(DirectoryQueries.termsOfAll(participantId - 1L)).thenApply(
            (page) -> page.rows().stream().filter((each) -> each.participantId() == participantId).findFirst());
    }

    /** Every participant may ask this. */
    public CompletableFuture<ParticipantTerms> ownTerms()
    {
        return client.ask(DirectoryQueries.ownTerms());
    }

    public CompletableFuture<DirectoryPage<AccountSummary>> accounts(final long after)
    {
        return client.ask(DirectoryQueries.accounts(after));
    }

    /** All accounts of one owner; none where there is no such participant. */
    public CompletableFuture<List<AccountSummary>> accountsOf(final int ownerId)
    {
        return all((after) -> accountsOf(ownerId, after));
    }

    public CompletableFuture<DirectoryPage<AccountSummary>> accountsOf(final int ownerId, final long after)
    {
        return orElse(client.ask(DirectoryQueries.accounts(Selection.OWNED_ACCOUNTS, ownerId, after)),
            () -> filtered(accounts(after), (each) -> completedFuture(each.participantId() == ownerId)));
    }

    public CompletableFuture<DirectoryPage<AccountSummary>> accountsWithLimits(final long after)
    {
        return orElse(
            merged(AccountSummary::accountId, () -> DirectoryQueries.accounts(Selection.LIMITED_ACCOUNTS, 0, after)),
            () -> filtered(accounts(after), (each) -> hasLimits(Scope.ACCOUNT, each.accountId())));
    }

    /** {@link GavelClient#account} tells what each of them owes. */
    public CompletableFuture<DirectoryPage<AccountSummary>> accountsWithDebts(final long after)
    {
        return orElse(
            merged(AccountSummary::accountId, () -> DirectoryQueries.accounts(Selection.OWING_ACCOUNTS, 0, after)),
            () -> filtered(accounts(after), this::hasDebts));
    }

    private CompletableFuture<Boolean> hasLimits(final Scope scope, final long ownerId)
    {
        return client.limits(scope, ownerId).thenApply((limits) -> !limits.isEmpty());
    }

    private CompletableFuture<Boolean> hasDebts(final AccountSummary summary)
    {
        return client.account(summary.accountId())
            .thenApply((account) -> account.balances().stream().anyMatch((each) -> each.debt().signum() > 0));
    }

    private CompletableFuture<DirectoryPage<Participant>> named(
        final Selection selection, final String name, final long after)
    {
        AdminChecks.check(name != null, "the name is missing");

        return name.matches("[a-zA-Z0-9._-]{0,32}") ?
            client.ask(DirectoryQueries.participants(selection, name, after)) :
            completedFuture(new DirectoryPage<>(List.of(), NO_CURSOR));
    }

    // The page ends where the first of the shards' pages does, so that the next one misses nothing.
    private <T> CompletableFuture<DirectoryPage<T>> merged(
        final ToLongFunction<T> id, final Supplier<Query<?, ?, DirectoryPage<T>>> query)
    {
        return client.askAll(query).thenApply((parts) ->
        {
            final long next =
                parts.stream().filter(DirectoryPage::hasMore).mapToLong(DirectoryPage::next).min().orElse(NO_CURSOR);
            final SortedMap<Long, T> rows = new TreeMap<>();
            parts.forEach((part) -> part.rows().forEach((row) -> rows.putIfAbsent(id.applyAsLong(row), row)));
            return new DirectoryPage<>(List.copyOf((next == NO_CURSOR ? rows : rows.headMap(next + 1)).values()), next);
        });
    }

    // Only staff may use the indexes.
    private static <T> CompletableFuture<T> orElse(
        final CompletableFuture<T> fromIndex, final Supplier<CompletableFuture<T>> fromList)
    {
        return fromIndex.exceptionallyCompose((failure) ->
        {
            final Throwable cause = Futures.cause(failure);
            final boolean isDenied =
                cause instanceof QueryRejectedException e && e.reason() == RejectReason.NOT_PERMITTED;
            return isDenied ? fromList.get() : failedFuture(failure);
        });
    }

    private static <T> CompletableFuture<DirectoryPage<T>> filtered(
        final CompletableFuture<DirectoryPage<T>> asked, final Function<T, CompletableFuture<Boolean>> isWanted)
    {
        return asked.thenCompose((page) -> Futures.all(page.rows().stream().map(isWanted).toList())
            .thenApply((wanted) -> new DirectoryPage<>(
            IntStream.range(0, wanted.size()).filter(wanted::get).mapToObj(page.rows()::get).toList(), page.next())));
    }

    private static <T> CompletableFuture<List<T>> all(final LongFunction<CompletableFuture<DirectoryPage<T>>> pages)
    {
        final List<T> rows = new ArrayList<>();
        final long[] after = {NO_CURSOR};

        return Futures.repeat(() -> pages.apply(after[0]).thenApply((page) ->
        {
            rows.addAll(page.rows());
            after[0] = page.next();
            return page.hasMore();
        })).thenApply((done) -> List.copyOf(rows));
    }
}
