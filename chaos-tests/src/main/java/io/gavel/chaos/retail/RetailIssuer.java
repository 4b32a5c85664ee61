package io.gavel.chaos.retail;

import io.gavel.client.AdminReport;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.Role;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.ops.cli.VenueOptions.await;
import static io.gavel.ops.cli.VenueOptions.done;

/** Pays dividends on the share that the customers trade. It also splits and renames one that they only keep. */
public final class RetailIssuer
{
    static final String KEPT = "KEPT";
    static final BigDecimal DIVIDEND = new BigDecimal("0.25");
    /** What one kept share has become after all three rounds. */
    static final BigDecimal SHARES_FOR_ONE = BigDecimal.valueOf(8);

    // The last round restores the first symbol, by which the check of the venue knows the asset.
    private static final List<String> SYMBOLS = List.of(KEPT, "KEPU", "KEPV", KEPT);
    private static final BigDecimal FUNDS = BigDecimal.valueOf(1_000_000_000_000L);
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private final CorporateActionDesk desk;
    private final long payerAccountId;
    private int rounds;

    /** Lists the kept share, and funds the account that pays. */
    public RetailIssuer(final GavelClient client) throws InterruptedException
    {
        final GavelOperator operator = client.operator().because("corporate actions");
        Shares.list(operator, KEPT, new BigDecimal("0.01"));
        payerAccountId = done(operator.addAccount(
            (int)done(operator.addParticipant("issuer", Secrets.random().toCharArray(), Role.TRADER))));
        done(operator.deposit(payerAccountId, Shares.CURRENCY, FUNDS));
        desk = operator.corporateActions();
    }

    /** Makes one of three rounds: a dividend, a split and a change of symbol. */
    public void act() throws InterruptedException
    {
        finish(desk.payDividend(RetailCustomer.SYMBOL, new Payment(payerAccountId, DIVIDEND, Shares.CURRENCY), 0));
        finish(desk.split(SYMBOLS.get(rounds), 2, 1, Payment.NONE, 0));
        finish(desk.changeSymbol(SYMBOLS.get(rounds), SYMBOLS.get(++rounds), 0));
    }

    private void finish(final CompletableFuture<AdminReport> begun) throws InterruptedException
    {
        done(begun);
        new Patience(PATIENCE, 10).await(() -> !await(desk.newest()).orElseThrow().isUnderWay(),
            () -> new IllegalStateException("a corporate action has not ended in " + PATIENCE.toSeconds() + " s"));
    }
}
