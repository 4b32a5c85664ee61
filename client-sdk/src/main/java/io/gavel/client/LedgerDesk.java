package io.gavel.client;

import io.gavel.client.query.DirectoryQueries;
import io.gavel.client.query.Queries;
import io.gavel.client.query.Query;
import io.gavel.schema.*;
import io.gavel.schema.SetFeeTiersEncoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static io.gavel.client.transport.Message.message;

/**
 * What an operator may do with balances, fees and trades. Fails as {@link GavelOperator} does. A command with a
 * request key is done once, however often and by whichever process it is sent: the same key with the same content is
 * answered as the first time, and with other content it is rejected ({@code REQUEST_KEY_REUSED}). The venue knows the
 * last 65,536 keys.
 */
public final class LedgerDesk
{
    /** For no request key. */
    public static final long NO_KEY = 0;

    private static final int NO_RATE = -1;
    private static final int TIER_ROWS_MAX = 128;

    private final GavelOperator operator;

    LedgerDesk(final GavelOperator operator)
    {
        this.operator = operator;
    }

    /**
     * Pays in.
     *
     * @param accountId  to which.
     * @param asset      its symbol.
     * @param amount     &gt; 0, with at most the asset's decimals.
     * @param requestKey &gt; 0, or {@link #NO_KEY}.
     * @return the report; its resultId is the balance after, in the asset's smallest unit. On a venue with shards it is
     * only the part on the asset's home shard, also for the other calls here.
     */
    public CompletableFuture<AdminReport> deposit(
        final long accountId, final String asset, final BigDecimal amount, final long requestKey)
    {
        final Asset of = operator.asset(asset);
        return adjust(accountId, of, AdminChecks.amountMinor(amount, of), requestKey);
    }

    /** Pays out, as {@link #deposit} pays in; never what is held for open orders. */
    public CompletableFuture<AdminReport> withdraw(
        final long accountId, final String asset, final BigDecimal amount, final long requestKey)
    {
        final Asset of = operator.asset(asset);
        return adjust(accountId, of, -AdminChecks.amountMinor(amount, of), requestKey);
    }

    private CompletableFuture<AdminReport> adjust(
        final long accountId, final Asset asset, final long deltaMinor, final long requestKey)
    {
        AdminChecks.account(accountId);
        AdminChecks.requestKey(requestKey);
        return operator.submit(operator.core().about(asset, message(new AdjustBalanceEncoder())).accountId(accountId)
            .deltaMinor(deltaMinor).assetId(asset.assetId()).requestKey(requestKey).why(operator.why()));
    }

    /**
     * Moves what is not held from one account to another.
     *
     * @param fromAccountId from which.
     * @param toAccountId   to which, another one.
     * @param asset         its symbol.
     * @param amount        &gt; 0, with at most the asset's decimals.
     * @param requestKey    &gt; 0, or {@link #NO_KEY}.
     * @return the report; its resultId is the sender's balance after, in the asset's smallest unit.
     */
    public CompletableFuture<AdminReport> transfer(
        final long fromAccountId,
        final long toAccountId,
        final String asset,
        final BigDecimal amount,
        final long requestKey)
    {
        return operator.submit(encodeTransfer(fromAccountId, toAccountId, asset, amount, requestKey));
    }

    TransferEncoder encodeTransfer(
        final long fromAccountId,
        final long toAccountId,
        final String asset,
        final BigDecimal amount,
        final long requestKey)
    {
        AdminChecks.account(fromAccountId);
        AdminChecks.account(toAccountId);
        AdminChecks.check(fromAccountId != toAccountId, "account " + fromAccountId + " cannot transfer to itself");
        AdminChecks.requestKey(requestKey);
        final Asset of = operator.asset(asset);
        return operator.core().about(of, message(new TransferEncoder())).fromAccountId(fromAccountId)
            .toAccountId(toAccountId).amountMinor(AdminChecks.amountMinor(amount, of)).requestKey(requestKey)
            .assetId(of.assetId()).why(operator.why());
    }

    /** Sets what trades in a class of instruments cost, for everyone or for one participant. */
    public CompletableFuture<AdminReport> setFees(final FeeRates fees)
    {
        return operator.submit(message(new SetFeesEncoder())
            .participantId(fees.participantId()).feeClass(fees.feeClass()).makerRate(fees.makerRate())
            .takerRate(fees.takerRate()).auctionRate(fees.auctionRate()).why(operator.why())
            .makerRebateRate(fees.makerRebateRate()));
    }

    /**
     * Removes a participant's own rates in a class, if it has any. It then pays those of its tier, or the common ones.
     */
    public CompletableFuture<AdminReport> removeFees(final int participantId, final int feeClass)
    {
        AdminChecks.check(participantId >= 0, "participantId " + participantId + ": expected a participant");
        AdminChecks.feeClass(feeClass, 0);

        return operator.submit(message(new SetFeesEncoder()).participantId(participantId)
            .feeClass(feeClass).makerRate(NO_RATE).takerRate(NO_RATE).auctionRate(NO_RATE).why(operator.why()));
    }

    /** What a trader pays now in each fee class, from class 0. For risk officers too. */
    public CompletableFuture<List<FeeRates>> feesOf(final int participantId)
    {
        return askAbout(participantId, Queries.fees());
    }

    /** A trader's tier and volume; empty where the venue has no tiers. For risk officers too. */
    public CompletableFuture<Optional<FeeStanding>> feeStandingOf(final int participantId)
    {
        return askAbout(participantId, Queries.feeStanding());
    }

    private <T> CompletableFuture<T> askAbout(final int participantId, final Query<?, ?, T> query)
    {
        AdminChecks.check(participantId > 0, "participantId " + participantId + ": expected a trader's");
        query.onBehalfOf(participantId);

        return operator.core().ask(query);
    }

    /** Replaces the fee tiers. With another asset than before, all volumes begin at zero. */
    public CompletableFuture<AdminReport> setFeeTiers(final FeeTiers tiers)
    {
        AdminChecks.check(tiers.rows().size() <= TIER_ROWS_MAX,
            tiers.rows().size() + " rates of tiers: expected at most " + TIER_ROWS_MAX);
        final Asset asset = tiers.rows().isEmpty() ? null : operator.asset(tiers.asset());
        final SetFeeTiersEncoder command = operator.core().about(asset, message(new SetFeeTiersEncoder()))
            .assetId(asset == null ? 0 : asset.assetId()).why(operator.why());
        final SetFeeTiersEncoder.RatesEncoder rows = command.ratesCount(tiers.rows().size());
        for (final FeeTier tier : tiers.rows().stream()
            .sorted(Comparator.comparing(FeeTier::volume).thenComparingInt((row) -> row.rates().feeClass())).toList())
        {
            final FeeRates rates = tier.rates();
            AdminChecks.check(rates.participantId() == GavelOperator.NO_PARTICIPANT,
                "a tier's rates are for everybody, and not for participant " + rates.participantId());
            rows.next().volumeMinor(AdminChecks.amountMinor(tier.volume(), asset)).feeClass(rates.feeClass())
                .makerRate(rates.makerRate()).takerRate(rates.takerRate()).auctionRate(rates.auctionRate())
                .makerRebateRate(rates.makerRebateRate());
        }
        return operator.submit(command);
    }

    /**
     * Pays a trader's debts in an asset with what he has available. The report's resultId is what is left of them, in
     * minor units. A venue with shards has {@link ShardDesk#settleDebt}.
     */
    public CompletableFuture<AdminReport> settleDebt(final long accountId, final String asset)
    {
        return operator.submit(debt(accountId, asset));
    }

    /**
     * Pays an account's whole debt from somebody else's account, such as the venue's own. A repeat is rejected as
     * {@code ALREADY_SO}.
     */
    public CompletableFuture<AdminReport> payDebt(final long accountId, final String asset, final long payerAccountId)
    {
        AdminChecks.account(payerAccountId);
        return operator.submit(debt(accountId, asset).payerAccountId(payerAccountId));
    }

    /** The same without a payer. It counts as a deposit by hand, so the venue owes its custodian that much. */
    public CompletableFuture<AdminReport> writeOffDebt(final long accountId, final String asset)
    {
        return operator.submit(debt(accountId, asset).writeOff((short)1));
    }

    /** Frees a trader who is held back for this balance's payments that wait for booking. */
    public CompletableFuture<AdminReport> endHold(final long accountId, final String asset)
    {
        return operator.submit(debt(accountId, asset).endHold((short)1));
    }

    private SettleDebtEncoder debt(final long accountId, final String asset)
    {
        final Asset of = operator.asset(asset);
        return operator.core().about(of, message(new SettleDebtEncoder())).accountId(accountId).assetId(of.assetId())
            .why(operator.why());
    }

    /** Says to which account, of the venue's own, fees go. */
    public CompletableFuture<AdminReport> setFeeAccount(final long accountId)
    {
        AdminChecks.account(accountId);
        return operator.submit(message(new SetFeeAccountEncoder()).accountId(accountId).why(operator.why()));
    }

    /**
     * Reverses one of the last 262,144 trades, fees included. Rejected where what is to be given back is not available.
     *
     * @param matchId of the trade.
     * @return the report; its resultId is the matchId.
     */
    public CompletableFuture<AdminReport> bustTrade(final long matchId)
    {
        AdminChecks.matchId(matchId);
        return operator.submit(message(new BustTradeEncoder()).matchId(matchId).why(operator.why()));
    }

    /** The same for a trade that must be of a symbol. A venue with shards needs it, as each counts its own trades. */
    public CompletableFuture<AdminReport> bustTrade(final long matchId, final String symbol)
    {
        AdminChecks.matchId(matchId);
        final Listing instrument = operator.instrument(symbol);

        return operator.submit(
            message(new BustTradeEncoder()).matchId(matchId).why(operator.why())
                .instrumentId(instrument.instrumentId()), instrument);
    }

    /**
     * Gives one of the last 262,144 trades another price, or a lower quantity.
     *
     * @param matchId  of the trade.
     * @param symbol   of its instrument. A trade of another one is not changed.
     * @param price    a whole number of ticks.
     * @param quantity a whole number of lots, at most what was traded.
     * @return the report; its resultId is the matchId.
     */
    public CompletableFuture<AdminReport> correctTrade(
        final long matchId, final String symbol, final BigDecimal price, final BigDecimal quantity)
    {
        AdminChecks.matchId(matchId);
        AdminChecks.check(price != null, "the price is missing");
        // Only the venue knows which of the symbol's instruments the trade was of.
        final Listing newest = operator.instrument(symbol);
        final Listing instrument =
            operator.core().cache().everUnder(newest).stream().reduce(Listing::finestWith).orElseThrow();
        final boolean hasChanged = operator.core().cache().hasPredecessor(newest);
        final long priceTicks = OrderChecks.ticks(price, instrument);
        final long quantityLots = OrderChecks.lots(quantity, instrument);
        return operator.submit(message(new CorrectTradeEncoder())
            .matchId(matchId).priceTicks(priceTicks).quantityLots(quantityLots).why(operator.why())
            .tickSize(hasChanged ? instrument.tickSize() : 0).lotSize(hasChanged ? instrument.lotSize() : 0)
            .instrumentId(newest.instrumentId()), newest);
    }

    /** All rates that were set, and the account that fees go to. For risk officers too. */
    public CompletableFuture<FeeTable> fees()
    {
        return operator.core().ask(Queries.feeTable());
    }

    /** The same rates in pages. The cursor is {@link DirectoryPage#NO_CURSOR}, or a page's {@code next}. */
    public CompletableFuture<DirectoryPage<FeeRates>> feeRates(final long cursor)
    {
        return operator.core().ask(DirectoryQueries.feeRates(cursor));
    }

    /** The account of {@link #fees()} by itself; 0 for none. */
    public CompletableFuture<Long> feeAccountId()
    {
        return operator.core().ask(DirectoryQueries.feeAccountId());
    }
}
