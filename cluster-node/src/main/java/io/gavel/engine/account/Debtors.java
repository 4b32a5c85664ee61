package io.gavel.engine.account;

import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.IntArrayQueue;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2ObjectHashMap;

/** Finds the accounts that have debts, by trader. It follows from {@link Funds}, and is in no snapshot. */
public final class Debtors
{
    private final Accounts accounts;
    // By trader and asset.
    private final Long2ObjectHashMap<IntHashSet> accountIds = new Long2ObjectHashMap<>();
    private final Int2IntCounterMap debtsByTrader = new Int2IntCounterMap(0);
    // Rows of the ledger. Invariant: empty between two inputs of the engine.
    private final IntArrayQueue freedRows = new IntArrayQueue(Ledger.NIL);
    private boolean isAny;

    Debtors(final Accounts accounts, final Funds funds)
    {
        this.accounts = accounts;
        funds.onDebtChange((row) ->
            set(funds.owner(row), funds.assetId(row), funds.debtMinor(funds.owner(row), funds.assetId(row)) > 0));
    }

    private void set(final int accountId, final int assetId, final boolean owes)
    {
        final int traderId = accounts.participantId(accountId);
        final long key = Ledger.key(traderId, assetId);
        final IntHashSet ids = accountIds.computeIfAbsent(key, (absent) -> new IntHashSet());
        if (owes ? ids.add(accountId) : ids.remove(accountId))
        {
            debtsByTrader.addAndGet(traderId, owes ? 1 : -1);
        }
        if (ids.isEmpty())
        {
            accountIds.remove(key);
        }
        isAny = !accountIds.isEmpty();
    }

    boolean isAny()
    {
        return isAny;
    }

    /** Whether the trader who has this account has a debt on this shard, in any account and asset. */
    public boolean hasOwnerOf(final int accountId)
    {
        return 0 != debtsByTrader.get(accounts.participantId(accountId));
    }

    /** A trader's accounts that owe an asset, ascending. */
    public int[] accountsOf(final int traderId, final int assetId)
    {
        final IntHashSet ids = accountIds.get(Ledger.key(traderId, assetId));

        return null == ids ? new int[0] : ids.stream().mapToInt(Integer::intValue).sorted().toArray();
    }

    /** All accounts that owe an asset, ascending. */
    public int[] accountsIn(final int assetId)
    {
        return accountIds.keySet().stream().filter((key) -> assetId == key.intValue())
            .flatMap((key) -> accountIds.get(key).stream()).mapToInt(Integer::intValue).sorted().toArray();
    }

    /** Notes that more of a balance is available, if its trader owes that asset. */
    void onFreed(final int row, final int accountId, final int assetId)
    {
        if (accountIds.containsKey(Ledger.key(accounts.participantId(accountId), assetId)))
        {
            freedRows.addInt(row);
        }
    }

    /** Takes the oldest such row; {@link Ledger#NIL} where none is left. */
    public int pollFreed()
    {
        return freedRows.pollInt();
    }
}
