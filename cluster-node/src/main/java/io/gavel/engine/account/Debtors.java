package io.gavel.engine.account;

import io.gavel.engine.Ints;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.IntArrayQueue;
import org.agrona.collections.Long2ObjectHashMap;

/** Finds the accounts that have debts, by trader. It follows from {@link Funds}, and is in no snapshot. */
public final class Debtors
{
    private static final int ALL_TRADERS = -1;

    private final Accounts accounts;
    // By trader and asset, and once more under ALL_TRADERS. Each list ascends, and none is empty.
    private final Long2ObjectHashMap<IntArrayList> accountIds = new Long2ObjectHashMap<>();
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
        debtsByTrader.addAndGet(traderId, list(Ledger.key(traderId, assetId), accountId, owes));
        list(Ledger.key(ALL_TRADERS, assetId), accountId, owes);
        isAny = !accountIds.isEmpty();
    }

    // Gives by how much the list has grown.
    private int list(final long key, final int accountId, final boolean owes)
    {
        final IntArrayList ids = accountIds.computeIfAbsent(key, (absent) -> new IntArrayList());
        final int before = ids.size();
        final int at = Ints.countUpTo(before, ids::getInt, accountId - 1L);
        final boolean isListed = at < before && accountId == ids.getInt(at);
        if (owes && !isListed)
        {
            ids.addInt(at, accountId);
        }
        else if (!owes && isListed)
        {
            ids.removeAt(at);
        }
        if (ids.isEmpty())
        {
            accountIds.remove(key);
        }

        return ids.size() - before;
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
        final IntArrayList ids = accountIds.get(Ledger.key(traderId, assetId));

        return null == ids ? new int[0] : ids.toIntArray();
    }

    /** All accounts that owe an asset, ascending. */
    public int[] accountsIn(final int assetId)
    {
        return accountsOf(ALL_TRADERS, assetId);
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
