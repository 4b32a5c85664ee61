package io.gavel.chaos.check;

import io.gavel.schema.BalanceAdjustedDecoder;
import io.gavel.schema.DebtChangedDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.FundsReceivedDecoder;
import io.gavel.schema.FundsSentDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.Side;
import io.gavel.schema.TransferredDecoder;
import io.gavel.venue.Listing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;

/** What accounts have of each asset, in minor units, as deposits, trades and fees move it. */
final class LedgerModel
{
    private final Map<Long, Map<Integer, Long>> balances = new TreeMap<>();
    private final Map<Integer, Long> deposited = new TreeMap<>();
    private final Map<Integer, Long> debts = new HashMap<>();
    // What each open withdrawal holds, by its id.
    private final Map<Long, Hold> withdrawals = new HashMap<>();
    private final Set<String> creditedDeposits = new HashSet<>();
    // By the other shard.
    private final Map<Integer, Map<Holding, Long>> sent = new HashMap<>();
    private final Map<Integer, Map<Holding, Long>> received = new HashMap<>();
    private final PublicBooks books;
    private final Violations violations;
    private long feeAccountId;
    private long loans;

    /** An account's balance of one asset. */
    record Holding(long accountId, int assetId)
    {
    }

    private record Hold(Holding holding, long minor)
    {
    }

    LedgerModel(final PublicBooks books, final Violations violations)
    {
        this.books = books;
        this.violations = violations;
    }

    void onFeeAccount(final long accountId)
    {
        feeAccountId = accountId;
    }

    void onAdjusted(final BalanceAdjustedDecoder event)
    {
        deposited.merge(event.assetId(), event.deltaMinor(), Math::addExact);
        change(event.eventSeq(), new Holding(event.accountId(), event.assetId()), event.deltaMinor(),
            event.balanceMinor());
    }

    /** Also the fee of a withdrawal. */
    void onTransferred(final TransferredDecoder event)
    {
        change(event.eventSeq(), new Holding(event.fromAccountId(), event.assetId()), -event.amountMinor(),
            event.fromBalanceMinor());
        change(event.eventSeq(), new Holding(event.toAccountId(), event.assetId()), event.amountMinor(),
            event.toBalanceMinor());
    }

    /** Money moves by the events that follow it. */
    void onPayment(final PaymentChangedDecoder event)
    {
        switch (event.status())
        {
            case AWAITING_APPROVAL, REQUESTED, TAKEN -> withdrawals.put(event.paymentId(),
                new Hold(new Holding(event.accountId(), event.assetId()), event.amountMinor() + event.feeMinor()));
            case CREDITED -> violations.check(creditedDeposits.add(event.assetId() + " " + event.reference()),
                DUPLICATED, "event " + event.eventSeq() + ": deposit " + event.reference() + " is credited again");
            default -> withdrawals.remove(event.paymentId());
        }
    }

    /** What open withdrawals hold of a balance, with their fees. */
    long withdrawingMinor(final long accountId, final int assetId)
    {
        return withdrawals.values().stream().filter(each -> each.holding.equals(new Holding(accountId, assetId)))
            .mapToLong(Hold::minor).sum();
    }

    void onSent(final FundsSentDecoder event)
    {
        final Holding holding = new Holding(event.accountId(), event.assetId());
        sentTo(event.shardId()).merge(holding, event.amountMinor(), Math::addExact);
        change(event.eventSeq(), holding, -event.amountMinor(), event.balanceMinor());
    }

    void onReceived(final FundsReceivedDecoder event)
    {
        final Holding holding = new Holding(event.accountId(), event.assetId());
        receivedFrom(event.shardId()).merge(holding, event.amountMinor(), Math::addExact);
        change(event.eventSeq(), holding, event.amountMinor(), event.balanceMinor());
    }

    void onDebt(final DebtChangedDecoder event)
    {
        loans += event.deltaMinor() > 0 ? 1 : 0;
        debts.merge(event.assetId(), event.deltaMinor(), Math::addExact);
        change(event.eventSeq(), new Holding(event.accountId(), event.assetId()), event.deltaMinor(),
            event.balanceMinor());
    }

    private void change(final long eventSeq, final Holding holding, final long deltaMinor, final long toldMinor)
    {
        add(holding.accountId, holding.assetId, deltaMinor);
        final long balance = balanceMinor(holding.accountId, holding.assetId);
        violations.check(balance == toldMinor, DIVERGED, "event " + eventSeq + ": account " + holding.accountId +
            " has " + toldMinor + " of asset " + holding.assetId + ", but deposits, trades and fees make " + balance);
    }

    Map<Holding, Long> sentTo(final int shardId)
    {
        return sent.computeIfAbsent(shardId, id -> new HashMap<>());
    }

    Map<Holding, Long> receivedFrom(final int shardId)
    {
        return received.computeIfAbsent(shardId, id -> new HashMap<>());
    }

    /** Deposits less withdrawals, by asset. */
    Map<Integer, Long> deposited()
    {
        return deposited;
    }

    long loans()
    {
        return loans;
    }

    long debtMinor(final int assetId)
    {
        return debts.getOrDefault(assetId, 0L);
    }

    private static long sum(final Map<Integer, Map<Holding, Long>> totals, final int assetId)
    {
        return totals.values().stream().flatMap(each -> each.entrySet().stream())
            .filter(each -> each.getKey().assetId == assetId).mapToLong(Map.Entry::getValue).sum();
    }

    /** A split counts as a deposit or a withdrawal of its asset. Cash only moves. */
    void onEntitlement(final EntitlementDecoder event)
    {
        final long held = balanceMinor(event.accountId(), event.assetId());
        violations.check(held == event.heldMinor(), DIVERGED, "event " + event.eventSeq() + ": account " +
            event.accountId() + " is entitled for " + event.heldMinor() + ", but the events make " + held);
        deposited.merge(event.assetId(), event.deltaMinor(), Math::addExact);
        add(event.accountId(), event.assetId(), event.deltaMinor());
        if (event.cashMinor() != 0)
        {
            add(event.accountId(), event.cashAssetId(), event.cashMinor());
            add(event.payerAccountId(), event.cashAssetId(), -event.cashMinor());
        }
    }

    void onExecution(final ExecutionReportDecoder event)
    {
        final Listing instrument = books.listings().get(event.instrumentId());
        final long quoteMinor = instrument.notionalMinor(event.lastPxTicks(), event.lastQtyLots());
        final long sign = event.side() == Side.BUY ? 1 : -1;
        final int quote = instrument.quote().assetId();
        add(event.accountId(), instrument.base().assetId(), sign * event.lastQtyLots() * instrument.lotSize());
        add(event.accountId(), quote, -sign * quoteMinor - event.feeMinor());
        add(feeAccountId, quote, event.feeMinor());
    }

    private void add(final long accountId, final int assetId, final long deltaMinor)
    {
        balances.computeIfAbsent(accountId, id -> new TreeMap<>()).merge(assetId, deltaMinor, Math::addExact);
    }

    /** Every account that ever had something. */
    Set<Long> accountIds()
    {
        return balances.keySet();
    }

    long balanceMinor(final long accountId, final int assetId)
    {
        return balances.getOrDefault(accountId, Map.of()).getOrDefault(assetId, 0L);
    }

    /** What was deposited less what was withdrawn is what is there or at other shards, less debts, of each asset. */
    void conclude()
    {
        deposited.forEach((assetId, sum) ->
        {
            final long there = accountIds().stream().mapToLong(accountId -> balanceMinor(accountId, assetId)).sum() +
                sum(sent, assetId) - sum(received, assetId) - debtMinor(assetId);
            violations.check(there == sum, DIVERGED,
                "all accounts have " + there + " of asset " + assetId + ", but " + sum + " were deposited");
        });
    }
}
