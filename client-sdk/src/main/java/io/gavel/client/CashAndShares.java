package io.gavel.client;

import io.gavel.schema.RejectReason;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import io.gavel.venue.Money;

import java.math.BigDecimal;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Gives the operator's deprecated calls the meaning of release b0dbf227. There nobody adds assets, and a report counts
 * cash in 1/10,000 and shares in lots.
 */
@SuppressWarnings("deprecation")
record CashAndShares(GavelOperator operator, ClientCore core)
{
    private static final BigDecimal RESULT_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    CompletableFuture<AdminReport> list(
        final String symbol, final String currency, final BigDecimal tickSize, final long lotSize)
    {
        AdminChecks.symbol(symbol);
        AdminChecks.check(lotSize > 0, "lot size " + lotSize + " must be above zero");
        return withCurrency(currency, tickSize, "tick size", () -> withAsset(symbol, 0,
            () -> operator.addInstrument(symbol, symbol, currency, tickSize, BigDecimal.valueOf(lotSize))));
    }

    CompletableFuture<AdminReport> deposit(
        final long accountId, final String currency, final BigDecimal amount, final long requestKey)
    {
        AdminChecks.account(accountId);
        AdminChecks.requestKey(requestKey);
        return withCurrency(currency, amount, "amount",
            () -> asCash(currency, operator.ledger().deposit(accountId, currency, amount, requestKey)));
    }

    /** The command is done when its balance is converted, so a balance that does not fit is rounded down. */
    CompletableFuture<AdminReport> asCash(final String currency, final CompletableFuture<AdminReport> answer)
    {
        final Asset asset = core.asset(currency);
        return convert(answer,
            minor -> asset.toDecimal(minor).movePointRight(Money.DECIMALS).min(RESULT_MAX).longValue());
    }

    /** Moves whole lots of an instrument's base asset. */
    CompletableFuture<AdminReport> moveShares(final String symbol, final long shares,
        final BiFunction<String, BigDecimal, CompletableFuture<AdminReport>> move)
    {
        final Listing instrument = core.instrument(symbol);
        final long lots = instrument.toLots(BigDecimal.valueOf(shares));
        return convert(
            move.apply(instrument.base().symbol(), instrument.quantity(lots)), minor -> minor / instrument.lotSize());
    }

    /** Checks the arguments first, because an asset cannot be removed again. */
    private CompletableFuture<AdminReport> withCurrency(final String currency, final BigDecimal amount,
        final String what, final Supplier<CompletableFuture<AdminReport>> next)
    {
        AdminChecks.check(currency != null && currency.matches("[A-Z]{3}"),
            "currency '" + currency + "': expected three capital letters, such as USD");
        AdminChecks.check(
            amount != null && Money.toMinor(amount, what) > 0, what + " " + amount + " must be above zero");
        return withAsset(currency, Money.DECIMALS, next);
    }

    /** Waits until a missing asset is added, so that the caller's commands keep their order. */
    private CompletableFuture<AdminReport> withAsset(
        final String symbol, final int decimals, final Supplier<CompletableFuture<AdminReport>> next)
    {
        try
        {
            core.asset(symbol);
        }
        catch (final UnknownSymbolException missing)
        {
            final AdminReport added = core.await(operator.addAsset(symbol, decimals));
            if (added.isRejected() && added.rejectReason() != RejectReason.DUPLICATE_SYMBOL)
            {
                return CompletableFuture.completedFuture(added);
            }
        }
        return next.get();
    }

    private static CompletableFuture<AdminReport> convert(
        final CompletableFuture<AdminReport> answer, final LongUnaryOperator balance)
    {
        return answer.thenApply(report -> report.isRejected() ? report : new AdminReport(
            report.eventSeq(), report.timeNs(), report.reportSeq(), report.clientSeq(),
            balance.applyAsLong(report.resultId()), report.commandTemplateId(), report.rejectReason(), report.why()));
    }
}
