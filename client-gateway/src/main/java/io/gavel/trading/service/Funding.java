package io.gavel.trading.service;

import io.gavel.client.AdminReport;
import io.gavel.client.Destination;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.Payment;
import io.gavel.client.PaymentArchive;
import io.gavel.client.PaymentListing;
import io.gavel.client.PaymentLists;
import io.gavel.client.PaymentPage;
import io.gavel.client.Withdrawal;
import io.gavel.http.ApiException;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.RejectReason;
import io.gavel.trading.keys.Key;
import io.gavel.trading.link.VenueLink;
import io.gavel.venue.Asset;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;

import static io.gavel.trading.link.VenueLink.rejected;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Traders' deposits and withdrawals. The venue has the newer ones, and an archive the others. No call blocks.
 */
public final class Funding
{
    /** A page ends once it has this many payments. It may have about as many again. */
    public static final int PAGE_PAYMENTS = 96;
    // Of the venue's own pages, which a filter may leave empty.
    private static final int PAGE_QUERIES_MAX = 32;

    private final Trading trading;
    private final VenueLink link;
    private final Lookups lookups;
    private final Listings listings;
    private volatile PaymentArchive archive;

    Funding(final Trading trading, final Lookups lookups, final Listings listings)
    {
        this.trading = trading;
        this.lookups = lookups;
        this.listings = listings;
        link = trading.link;
    }

    /** Says where forgotten payments are read; null for nowhere. */
    public void archive(final PaymentArchive newArchive)
    {
        archive = newArchive;
    }

    PaymentLists lists(final FundingDesk desk)
    {
        return desk.lists(archive);
    }

    /** The assets that have funding terms, with what the participant has used of today's limits. */
    public CompletableFuture<List<FundedAsset>> assets(final int participantId)
    {
        return ask(participantId, null, FundingDesk::assets);
    }

    /** Oldest first. */
    public CompletableFuture<List<Destination>> destinations(final int participantId)
    {
        return ask(participantId, null, desk -> desk.destinations(participantId));
    }

    /**
     * Registers a destination, unless it is there. The venue checks that the key may withdraw.
     *
     * @param key that of the request.
     * @param tag null or empty for none.
     */
    public CompletableFuture<Destination> addDestination(
        final Key key, final String symbol, final String address, final String tag)
    {
        final int ownerId = key.participantId();
        return send(ownerId, trading.deadline(), symbol,
            (desk, asset) -> desk.addDestination(symbol, address, tag, key.keyId()))
            .thenCompose(added -> destinations(ownerId))
            .thenApply(all -> all.stream().filter(each -> each.asset().symbol().equals(symbol) &&
            each.address().equals(address) && each.tag().equals(Objects.toString(tag, ""))).findFirst()
            .orElseThrow(() -> rejected(RejectReason.UNKNOWN_DESTINATION)));
    }

    /** Removes a destination, however late the venue gets the command. The key must be able to trade or withdraw. */
    public CompletableFuture<?> removeDestination(
        final Key key, final String symbol, final String address, final String tag)
    {
        requireMoreThanReading(key);
        return send(key.participantId(), null, symbol,
            (desk, asset) -> desk.removeDestination(key.participantId(), symbol, address, tag));
    }

    /**
     * Asks for a withdrawal, unless its client id was used for it before. The venue checks that the key may withdraw.
     *
     * @param key    that of the request.
     * @param wanted with the accountId 0 for the main account.
     * @return the withdrawal as it stands now.
     */
    public CompletableFuture<Payment> withdraw(final Key key, final Withdrawal wanted)
    {
        return withdraw(key, wanted, trading.deadline());
    }

    /** The same with a time, by this machine's clock, after which the venue does not do it. */
    public CompletableFuture<Payment> withdraw(final Key key, final Withdrawal wanted, final Instant deadline)
    {
        return withdraw(key, wanted, false, deadline);
    }

    /** The same for an amount that includes the fee. */
    public CompletableFuture<Payment> withdrawIncludingFee(
        final Key key, final Withdrawal gross, final Instant deadline)
    {
        return withdraw(key, gross, true, deadline);
    }

    private CompletableFuture<Payment> withdraw(
        final Key key, final Withdrawal wanted, final boolean includesFee, final Instant deadline)
    {
        final int ownerId = key.participantId();
        return change(ownerId, deadline, wanted.asset(), (desk, asset) -> lookups.accountId(ownerId, wanted.accountId())
            .thenApply(accountId ->
            new Withdrawal(wanted.clientId(), accountId, wanted.asset(), wanted.amount(), wanted.address(),
            wanted.tag()))
            .thenCompose(request ->
            includesFee ? desk.withdrawIncludingFee(request, key.keyId()) : desk.withdraw(request, key.keyId())));
    }

    /** Cancels a withdrawal that the custodian has not taken. The key must be able to trade or withdraw. */
    public CompletableFuture<Payment> cancel(final Key key, final long paymentId)
    {
        requireMoreThanReading(key);
        return change(key.participantId(), null, null, (desk, none) -> desk.cancel(paymentId));
    }

    /** For a dialect that refuses such a key before it reads the request. The venue checks it in any case. */
    public static void requireRightToWithdraw(final Key key)
    {
        if (!key.mayWithdraw())
        {
            throw rejected(RejectReason.NO_WITHDRAWAL_RIGHT);
        }
    }

    /** The same for a cancel, and for the removal of a destination. */
    public static void requireMoreThanReading(final Key key)
    {
        if (key.rights() != KeyRights.TRADE && !key.mayWithdraw())
        {
            throw new ApiException(403, "NOT_PERMITTED", "the key may only read: use one that may trade or withdraw");
        }
    }

    /** It fails with {@code UNKNOWN_PAYMENT} where the participant has none of this id. */
    public CompletableFuture<Payment> payment(final int participantId, final long paymentId)
    {
        return ask(participantId, null, desk -> lists(desk).payment(paymentId));
    }

    /** Whether a payment's asset has this symbol, or has had it since the payment was made. */
    public CompletableFuture<Boolean> hasHadSymbol(final Payment payment, final String symbol)
    {
        return payment.asset().symbol().equals(symbol) ? completedFuture(true) :
            link.onBehalfOf(payment.participantId()).shard(0).corporateActions(0).thenApply(all -> all.stream()
            .filter(each -> each.assetId() == payment.asset().assetId() && each.timeNs() >= payment.createdNs())
            .anyMatch(each -> each.symbol().equals(symbol)));
    }

    /**
     * A page of a trader's payments, newest first.
     *
     * @param kind   null for both.
     * @param symbol of the asset; null for all.
     * @param cursor 0 for the first page.
     */
    public CompletableFuture<PaymentPage> history(
        final int participantId, final PaymentKind kind, final String symbol, final long cursor)
    {
        return listHistory(participantId, kind, symbol, cursor).thenApply(PaymentListing::page);
    }

    /** The same with what the list may lack. */
    public CompletableFuture<PaymentListing> listHistory(
        final int participantId, final PaymentKind kind, final String symbol, final long cursor)
    {
        return ask(participantId, symbol,
            desk -> gather(cursor, at -> lists(desk).history(participantId, kind, symbol, at)));
    }

    /** Joins the venue's small pages. */
    static CompletableFuture<PaymentListing> gather(
        final long cursor, final LongFunction<CompletableFuture<PaymentListing>> pages)
    {
        CompletableFuture<PaymentListing> joined = pages.apply(cursor);
        for (int i = 1; i < PAGE_QUERIES_MAX; i++)
        {
            joined = joined.thenCompose(before ->
                !before.page().hasMore() || before.page().payments().size() >= PAGE_PAYMENTS ?
                completedFuture(before) : pages.apply(before.page().nextCursor()).thenApply(before::then));
        }
        return joined;
    }

    /** Asks the venue. The symbol is that of the asset that the question names; null for none. */
    <T> CompletableFuture<T> ask(
        final int participantId, final String symbol, final Function<FundingDesk, CompletableFuture<T>> question)
    {
        return link.ask(participantId, asker -> asset(symbol).thenCompose(known -> question.apply(asker.funding())));
    }

    /** Sends a command on a payment, and then reads the payment. */
    CompletableFuture<Payment> change(final int participantId, final Instant deadline, final String symbol,
        final BiFunction<FundingDesk, Asset, CompletableFuture<AdminReport>> command)
    {
        return send(participantId, deadline, symbol, command)
            .thenCompose(answer -> lists(link.onBehalfOf(participantId).funding()).payment(answer.resultId()));
    }

    CompletableFuture<AdminReport> send(final int participantId, final Instant deadline, final String symbol,
        final BiFunction<FundingDesk, Asset, CompletableFuture<AdminReport>> command)
    {
        return link.send(participantId, deadline,
            sender -> asset(symbol).thenCompose(asset -> command.apply(sender.funding(), asset)))
            .thenApply(VenueLink::accepted);
    }

    // The client library would block on a symbol that it has not seen.
    private CompletableFuture<Asset> asset(final String symbol)
    {
        return symbol == null ? completedFuture(null) : listings.assets().thenApply(assets -> assets.stream()
            .filter(each -> each.symbol().equals(symbol)).findFirst()
            .orElseThrow(() -> rejected(RejectReason.UNKNOWN_ASSET)));
    }
}
