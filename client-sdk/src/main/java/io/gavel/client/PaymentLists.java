package io.gavel.client;

import io.gavel.client.query.FundingQueries;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.PaymentView;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.venue.HistoryCursor;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Lists the payments that the venue keeps together with those that it has forgotten, and says where it can't. The
 * arguments and cursors are those of {@link FundingDesk}. The archive is read only where the venue lacks something.
 */
public final class PaymentLists
{
    private static final Set<PaymentStatus> OPEN = Set.of(
        PaymentStatus.PENDING, PaymentStatus.AWAITING_APPROVAL, PaymentStatus.REQUESTED, PaymentStatus.TAKEN);

    private final GavelClient client;
    private final ClientCore core;
    private final PaymentArchive archive;

    PaymentLists(final GavelClient client, final ClientCore core, final PaymentArchive archive)
    {
        this.client = client;
        this.core = core;
        this.archive = archive;
    }

    /** A page of a trader's payments, newest first. */
    public CompletableFuture<PaymentListing> history(
        final int participantId, final PaymentKind kind, final String asset, final long cursor)
    {
        return list(PaymentView.OF_TRADER, participantId, kind, asset, cursor);
    }

    /** A page of the payments that have changed since a cursor. */
    public CompletableFuture<PaymentListing> changes(final PaymentKind kind, final String asset, final long cursor)
    {
        return list(PaymentView.CHANGED, 0, kind, asset, cursor);
    }

    /** A page of the payments that have not ended, which the venue never forgets. */
    public CompletableFuture<PaymentListing> open(final PaymentKind kind, final String asset, final long cursor)
    {
        return list(PaymentView.OPEN, 0, kind, asset, cursor);
    }

    /** One payment. It {@linkplain Payment#isForgotten() stays forgotten} where the archive can't give it now. */
    public CompletableFuture<Payment> payment(final long paymentId)
    {
        final CompletableFuture<Payment> kept = client.funding().payment(paymentId);

        return archive == null ? kept : kept.thenCompose(this::complete).exceptionallyCompose((failure) ->
            failure.getCause() instanceof QueryRejectedException e && e.reason() == RejectReason.UNKNOWN_PAYMENT ?
            ownForgotten(paymentId).thenApply((own) -> own.orElseThrow(() -> e)) : kept);
    }

    private CompletableFuture<Payment> complete(final Payment kept)
    {
        return !kept.isForgotten() ? completedFuture(kept) : archived(kept.paymentId(), 0)
            .thenApply((found) -> found.filter((each) -> each.status() == kept.status()).orElse(kept));
    }

    // The venue does not know whose a forgotten payment is, so it shows a trader none.
    private CompletableFuture<Optional<Payment>> ownForgotten(final long paymentId)
    {
        final int ownId = client.participantId();

        return client.funding().lists(null).history(ownId, null, null, 0).thenCompose((own) -> own.isComplete() ?
            completedFuture(Optional.<Payment>empty()) : archived(paymentId, own.forgottenChangeId()))
            .thenApply((found) -> found.filter((each) -> each.participantId() == ownId));
    }

    private CompletableFuture<Optional<Payment>> archived(final long paymentId, final long changeId)
    {
        return search(PaymentView.BY_ID, 0, paymentId, changeId)
            .thenApply((found) -> found.page().payments().stream().findFirst());
    }

    private CompletableFuture<PaymentArchive.Found> search(
        final PaymentView view, final int participantId, final long cursor, final long changeId)
    {
        return client.shard(0).epochs().thenCompose(
            (epochs) -> archive.find(new PaymentArchive.Search(view, participantId, cursor, epochs, changeId)));
    }

    private CompletableFuture<PaymentListing> list(
        final PaymentView view, final int ownerId, final PaymentKind kind, final String asset, final long cursor)
    {
        final int assetId = asset == null ? 0 : core.asset(asset).assetId();
        final CompletableFuture<PaymentListing> listed = client.ask(
            FundingQueries.listing(view, ownerId, kind == null ? PaymentKind.NULL_VAL : kind, assetId, cursor));
        if (archive == null || view == PaymentView.OF_TRADER && HistoryCursor.isOfRow(cursor))
        {
            return listed;
        }
        final Predicate<Payment> isWanted = (each) -> !OPEN.contains(each.status()) &&
            (kind == null || kind == each.kind()) && (asset == null || assetId == each.asset().assetId());

        return listed.thenCompose((kept) -> kept.isComplete() ? listed :
            search(view, ownerId, cursor, kept.forgottenChangeId()).thenCombine(shown(), (found, isShown) ->
            {
                final PaymentPage page = merge(view, kept.page(), found.page(), isWanted.and(isShown));
                return found.isComplete() ? new PaymentListing(page, 0, 0) : kept.with(page);
            }));
    }

    // The venue has allowed the list. Only a custodian sees less than all of it.
    private CompletableFuture<Predicate<Payment>> shown()
    {
        final int ownId = client.participantId();

        return client.shard(0).self().thenCompose((self) -> self.role() != Role.CUSTODIAN ?
            CompletableFuture.<Predicate<Payment>>completedFuture((each) -> true) :
            client.funding().assets().<Predicate<Payment>>thenApply((assets) -> (each) ->
            each.custodianId() == ownId || assets.stream().anyMatch((funded) ->
            funded.terms().custodianId() == ownId && funded.asset().assetId() == each.asset().assetId())));
    }

    // Both pages begin at the same cursor. The result ends where the shorter of them does.
    private static PaymentPage merge(
        final PaymentView view, final PaymentPage kept, final PaymentPage archived, final Predicate<Payment> isWanted)
    {
        final boolean isByChange = view == PaymentView.CHANGED;
        final Comparator<Long> order = isByChange ? Comparator.naturalOrder() : Comparator.reverseOrder();
        final TreeMap<Long, Payment> byCursor = new TreeMap<>(order);
        Stream.concat(archived.payments().stream().filter(isWanted), kept.payments().stream()).forEach((each) ->
            byCursor.merge(isByChange ? each.changeId() : HistoryCursor.below(each.paymentId()), each,
            (first, second) -> second.changeId() > first.changeId() ? second : first));
        final Optional<Long> end =
            Stream.of(kept, archived).filter(PaymentPage::hasMore).map(PaymentPage::nextCursor).min(order);
        end.ifPresent((last) -> byCursor.tailMap(last, false).clear());

        return new PaymentPage(List.copyOf(byCursor.values()), end.orElse(kept.nextCursor()), end.isPresent());
    }
}
