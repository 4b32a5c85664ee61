package io.gavel.chaos.check;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;

import io.gavel.schema.BalanceAdjustedDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What accounts have of each asset, in minor units, as deposits, trades and fees move it. */
final class LedgerModel
{
    private final Map<Long, Map<Integer, Long>> balances = new TreeMap<>();
    private final Map<Integer, Long> deposited = new TreeMap<>();
    private final PublicBooks books;
    private final Violations violations;
    private long feeAccountId;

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
        add(event.accountId(), event.assetId(), event.deltaMinor());
        final long balance = balanceMinor(event.accountId(), event.assetId());
        violations.check(balance == event.balanceMinor(), DIVERGED, "event " + event.eventSeq() + ": account " +
            event.accountId() + " has " + event.balanceMinor() + " of asset " + event.assetId() +
            ", but deposits, trades and fees make " + balance);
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

    /** What was deposited less what was withdrawn is what is there, of each asset. */
    void conclude()
    {
        deposited.forEach((assetId, sum) ->
        {
            final long there = accountIds().stream().mapToLong(accountId -> balanceMinor(accountId, assetId)).sum();
            violations.check(there == sum, DIVERGED,
                "all accounts have " + there + " of asset " + assetId + ", but " + sum + " were deposited");
        });
    }
}
