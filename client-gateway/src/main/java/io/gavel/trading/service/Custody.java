package io.gavel.trading.service;

import io.gavel.client.FundedAsset;
import io.gavel.client.Payment;
import io.gavel.client.PaymentPage;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What a custodian does, as {@link io.gavel.client.FundingDesk} describes it. Each command is safe to repeat, and has
 * no deadline: what it reports has happened. It gives the payment as it stands afterwards. No call blocks.
 */
public final class Custody
{
    private final Funding funding;

    /** A withdrawal as the custodian's own list has it. The tag and the reference may be null. */
    public record Restatement(Long accountId, String asset, BigDecimal amount, BigDecimal fee, String address,
        String tag, String clientId, PaymentStatus status, String reference, String trader)
    {
    }

    Custody(final Funding funding)
    {
        this.funding = funding;
    }

    /** The assets whose terms name the custodian. */
    public CompletableFuture<List<FundedAsset>> assets(final int custodianId)
    {
        return funding.assets(custodianId)
            .thenApply(all -> all.stream().filter(each -> each.terms().custodianId() == custodianId).toList());
    }

    /** A page of the payments that have changed since a cursor. The kind and the symbol are null for all. */
    public CompletableFuture<PaymentPage> changes(
        final int custodianId, final PaymentKind kind, final String symbol, final long cursor)
    {
        return funding.ask(custodianId, symbol, desk -> Funding.gather(cursor, at -> desk.changes(kind, symbol, at)));
    }

    /** The same of those that have not ended, oldest first. */
    public CompletableFuture<PaymentPage> open(
        final int custodianId, final PaymentKind kind, final String symbol, final long cursor)
    {
        return funding.ask(custodianId, symbol, desk -> Funding.gather(cursor, at -> desk.open(kind, symbol, at)));
    }

    /** The name of the trader whose account it must be may be null. */
    public CompletableFuture<Payment> reportDeposit(final int custodianId, final String reference, final long accountId,
        final String trader, final String symbol, final BigDecimal amount, final PaymentStatus status)
    {
        return funding.change(custodianId, null, symbol,
            (desk, asset) -> desk.ofTrader(trader).reportDeposit(reference, accountId, symbol, amount, status));
    }

    public CompletableFuture<Payment> take(final int custodianId, final long paymentId)
    {
        return funding.change(custodianId, null, null, (desk, none) -> desk.take(paymentId));
    }

    public CompletableFuture<Payment> complete(final int custodianId, final long paymentId, final String reference)
    {
        return funding.change(custodianId, null, null, (desk, none) -> desk.complete(paymentId, reference));
    }

    /** The reference may be null. */
    public CompletableFuture<Payment> fail(final int custodianId, final long paymentId, final String reference)
    {
        return funding.change(custodianId, null, null, (desk, none) -> desk.fail(paymentId, reference));
    }

    public CompletableFuture<Payment> restate(final int custodianId, final long paymentId, final Restatement own)
    {
        return funding.change(custodianId, null, own.asset, (desk, asset) -> desk.ofTrader(own.trader).restate(
            new Payment(paymentId, 0, 0, 0, PaymentKind.WITHDRAWAL, own.status, 0, own.accountId, asset, own.amount,
            own.fee, custodianId, own.reference, own.clientId, own.address, own.tag), own.status, own.reference));
    }

    public CompletableFuture<?> endReconciliation(final int custodianId, final String symbol, final int epoch)
    {
        return funding.send(custodianId, null, symbol, (desk, asset) -> desk.endReconciliation(symbol, epoch));
    }
}
