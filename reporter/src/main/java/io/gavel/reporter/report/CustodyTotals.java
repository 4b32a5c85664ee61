package io.gavel.reporter.report;

import io.gavel.reporter.ledger.Entry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the ledger says of whole assets at the end of some days, in minor units. */
final class CustodyTotals
{
    private final Selection selection;
    // All are by asset id.
    private final Map<Integer, Long> balances = new HashMap<>();
    private final Map<Integer, Long> debts = new HashMap<>();
    private final Map<Integer, Long> byHand = new HashMap<>();
    private final Map<Integer, Long> byHandInDays = new HashMap<>();
    private final Map<Integer, Long> onFeeAccount = new HashMap<>();

    CustodyTotals(final Selection selection)
    {
        this.selection = selection;
        Holders.balances(selection, new TreeMap<>(),
            (balance, minor) -> balances.merge(balance.assetId(), minor, Long::sum));
        for (final Entry.Kind kind : List.of(Entry.Kind.DEBT, Entry.Kind.DEBT_PAID))
        {
            selection.view().entries(kind, entry -> add(entry, 1, debts));
        }
        for (final Entry.Kind kind : List.of(Entry.Kind.DEPOSIT, Entry.Kind.WITHDRAWAL))
        {
            selection.view().entries(kind, this::addByHand);
        }
    }

    private void addByHand(final Entry entry)
    {
        if (0 == entry.paymentId())
        {
            add(entry, 1, byHand);
            add(entry, selection.range().firstDayId(), byHandInDays);
            if (entry.postings().stream().anyMatch(posting -> selection.catalog().isFeeAccount(posting.accountId())))
            {
                add(entry, selection.range().firstDayId(), onFeeAccount);
            }
        }
    }

    private void add(final Entry entry, final int firstDayId, final Map<Integer, Long> sums)
    {
        if (entry.stamp().dayId() >= firstDayId && entry.stamp().dayId() < selection.range().endDayId())
        {
            entry.postings().forEach(posting -> sums.merge(posting.assetId(), posting.minor(), Long::sum));
        }
    }

    long balancesMinor(final int assetId)
    {
        return balances.getOrDefault(assetId, 0L);
    }

    long debtsMinor(final int assetId)
    {
        return debts.getOrDefault(assetId, 0L);
    }

    /** What the custodian should hold. A debt is part of a balance, but no money stands behind it. */
    long dueMinor(final int assetId)
    {
        return balancesMinor(assetId) - debtsMinor(assetId);
    }

    /** What operators have paid in, less what they have paid out, since the ledger began. */
    long byHandMinor(final int assetId)
    {
        return byHand.getOrDefault(assetId, 0L);
    }

    /** The same within the days. */
    long byHandInDaysMinor(final int assetId)
    {
        return byHandInDays.getOrDefault(assetId, 0L);
    }

    /** The fee account's part of that. */
    long onFeeAccountMinor(final int assetId)
    {
        return onFeeAccount.getOrDefault(assetId, 0L);
    }
}
