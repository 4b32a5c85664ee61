package io.gavel.trading.service;

import io.gavel.client.AdminReport;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.Payment;
import io.gavel.client.PaymentListing;
import io.gavel.client.PaymentPage;
import io.gavel.client.UnknownSymbolException;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.trading.link.VenueLink;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

import static io.gavel.schema.RejectReason.UNKNOWN_ASSET;

/**
 * What a custodian does, as {@link io.gavel.client.FundingDesk} describes it. Each command is safe to repeat, and has
 * no deadline: what it reports has happened. It gives the payment as it stands afterwards. No call blocks.
 */
public final class Custody
{
    private final Funding funding;

    /** A withdrawal as the custodian's own list has it. The tag and all after the status may be null. */
    public record Restatement(Long accountId, String asset, BigDecimal amount, BigDecimal fee, String address,
        String tag, String clientId, PaymentStatus status, String reference, String trader, Integer assetVersion)
    {
    }

    /** A deposit as the custodian reports it. The trader and the version may be null. */
    public record DepositReport(String reference, Long accountId, String trader, String asset, BigDecimal amount,
        PaymentStatus status, Integer assetVersion)
    {
    }

    Custody(final Funding funding)
    {
        this.funding = funding;
    }

    /** The assets whose terms name the custodian, and its former ones that it has yet to reconcile. */
    public CompletableFuture<List<FundedAsset>> assets(final int custodianId)
    {
        return funding.assets(custodianId).thenApply(all -> all.stream()
            .filter(each -> each.terms().custodianId() == custodianId || each.isAskerDue()).toList());
    }

    /** A page of the kept payments that have changed since a cursor. The kind and the symbol are null for all. */
    public CompletableFuture<PaymentPage> changes(
        final int custodianId, final PaymentKind kind, final String symbol, final long cursor)
    {
        return funding.ask(custodianId, symbol,
            desk -> Funding.gather(cursor, at -> desk.lists(null).changes(kind, symbol, at)))
            .thenApply(PaymentListing::page);
    }

    /** The same with the forgotten ones, or with what the list may lack. */
    public CompletableFuture<PaymentListing> listChanges(
        final int custodianId, final PaymentKind kind, final String symbol, final long cursor)
    {
        return funding.ask(custodianId, symbol,
            desk -> Funding.gather(cursor, at -> funding.lists(desk).changes(kind, symbol, at)));
    }

    /** The same of those that have not ended, oldest first. */
    public CompletableFuture<PaymentPage> open(
        final int custodianId, final PaymentKind kind, final String symbol, final long cursor)
    {
        return funding.ask(custodianId, symbol,
            desk -> Funding.gather(cursor, at -> desk.lists(null).open(kind, symbol, at)))
            .thenApply(PaymentListing::page);
    }

    public CompletableFuture<Payment> reportDeposit(final int custodianId, final DepositReport own)
    {
        return book(custodianId, own.asset, own.assetVersion, (desk, asset) -> desk.ofTrader(own.trader)
            .reportDeposit(own.reference, own.accountId, asset.symbol(), own.amount, own.status));
    }

    // The custodian's list may have the symbol from before a rename.
    private CompletableFuture<Payment> book(final int custodianId, final String symbol, final Integer version,
        final BiFunction<FundingDesk, Asset, CompletableFuture<AdminReport>> command)
    {
        return funding.change(custodianId, null, null, (desk, none) ->
            desk.atAssetVersion(version == null ? 0 : version).resolve(symbol)
            .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
            failure.getCause() instanceof UnknownSymbolException ? VenueLink.rejected(UNKNOWN_ASSET) : failure))
            .thenCompose(meant -> command.apply(meant.desk(), meant.asset())));
    }

    public CompletableFuture<Payment> take(final int custodianId, final long paymentId)
    {
        return funding.change(custodianId, null, null, (desk, none) -> desk.take(paymentId));
    }

    /** The asset's version is that at the time of the payment; 0 for none. */
    public CompletableFuture<Payment> complete(
        final int custodianId, final long paymentId, final String reference, final int assetVersion)
    {
        return funding.change(custodianId, null, null,
            (desk, none) -> desk.atAssetVersion(assetVersion).complete(paymentId, reference));
    }

    /** The reference may be null. */
    public CompletableFuture<Payment> fail(final int custodianId, final long paymentId, final String reference)
    {
        return funding.change(custodianId, null, null, (desk, none) -> desk.fail(paymentId, reference));
    }

    public CompletableFuture<Payment> restate(final int custodianId, final long paymentId, final Restatement own)
    {
        return book(custodianId, own.asset, own.assetVersion, (desk, asset) -> desk.ofTrader(own.trader).restate(
            new Payment(paymentId, 0, 0, 0, PaymentKind.WITHDRAWAL, own.status, 0, own.accountId, asset, own.amount,
            own.fee, custodianId, own.reference, own.clientId, own.address, own.tag), own.status, own.reference));
    }

    public CompletableFuture<?> endReconciliation(final int custodianId, final String symbol, final int epoch)
    {
        return funding.send(custodianId, null, symbol, (desk, asset) -> desk.endReconciliation(symbol, epoch));
    }
}
