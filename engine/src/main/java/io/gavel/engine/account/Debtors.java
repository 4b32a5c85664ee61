package io.gavel.engine.account;

import io.gavel.engine.table.SortedKeys;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.IntArrayQueue;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.Arrays;

/** Finds debts by trader. It follows from {@link Funds}, the other shards' debts, announcements and holds. */
public final class Debtors
{
    private static final int ALL_TRADERS = -1;

    /** The keys of debts that are about to be made, to read only. Invariant: none of them is owed here. */
    public final SortedKeys announced = new SortedKeys();
    /** When each of them was announced. Before behaviour 15, all have the time of the newest. */
    public final Long2LongHashMap announcedNs = new Long2LongHashMap(0);
    /** The ids of the payments that wait for booking, to read only. Each counts as a debt. */
    public final SortedKeys holds = new SortedKeys();
    /** The account and the asset of each, to read only. */
    public final Long2LongHashMap heldBalances = new Long2LongHashMap(0);

    private final Accounts accounts;
    // By trader and asset, and once more under ALL_TRADERS. Each list ascends, and none is empty.
    private final Long2ObjectHashMap<SortedKeys> accountIds = new Long2ObjectHashMap<>();
    // The traders' keys of that map, and the announced and the held ones.
    private final SortedKeys keys = new SortedKeys();
    // The account and the asset of each debt on this shard.
    private final SortedKeys owing = new SortedKeys();
    // By the same keys as that map: how many debts the other shards have.
    private final Long2LongCounterMap elsewhere = new Long2LongCounterMap(0);
    private final Long2LongCounterMap holdsByKey = new Long2LongCounterMap(0);
    private final Int2IntCounterMap debtsByTrader = new Int2IntCounterMap(0);
    // Rows of the ledger. Invariant: empty between two inputs of the engine.
    private final IntArrayQueue freedRows = new IntArrayQueue(Ledger.NIL);
    private int count;
    private Runnable afterFreed = () -> {};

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
        add(traderId, list(key, accountId, owes));
        list(Ledger.key(ALL_TRADERS, assetId), accountId, owes);
        owing.set(Ledger.key(accountId, assetId), owes);
        setAnnounced(key, false);
    }

    /** The first account above an id that has a debt on this shard; else -1. */
    public int accountAfter(final int accountId)
    {
        return (int)(owing.after(Ledger.key(accountId, Integer.MAX_VALUE)) >> Integer.SIZE);
    }

    public void setAnnounced(final long key, final boolean isAnnounced)
    {
        announced.set(key, isAnnounced);
        announcedNs.remove(key);
        relist(key);
    }

    public void hold(final long paymentId, final long balance)
    {
        holds.set(paymentId, true);
        heldBalances.put(paymentId, balance);
        countHold(balance, 1);
    }

    public void release(final long paymentId)
    {
        holds.set(paymentId, false);
        countHold(heldBalances.remove(paymentId), -1);
    }

    private void countHold(final long balance, final int delta)
    {
        final long key = Ledger.key(accounts.participantId((int)(balance >> Integer.SIZE)), assetOf(balance));
        holdsByKey.addAndGet(key, delta);
        add(traderOf(key), delta);
        relist(key);
    }

    private void relist(final long key)
    {
        keys.set(key, announced.contains(key) || holdsByKey.containsKey(key) || accountIds.containsKey(key));
    }

    /** Counts a debt of another shard in, by 1, or out, by -1. */
    public void addElsewhere(final long key, final int delta)
    {
        elsewhere.addAndGet(key, delta);
        elsewhere.addAndGet(Ledger.key(ALL_TRADERS, assetOf(key)), delta);
        add(traderOf(key), delta);
    }

    private void add(final int traderId, final int delta)
    {
        debtsByTrader.addAndGet(traderId, delta);
        count += delta;
    }

    public static int traderOf(final long key)
    {
        return (int)(key >> Integer.SIZE);
    }

    public static int assetOf(final long key)
    {
        return (int)key;
    }

    /** Each trader and asset with a debt on this shard, made or announced, to read only. */
    public SortedKeys keys()
    {
        return keys;
    }

    /** The debts of all shards. */
    public int count()
    {
        return count;
    }

    public boolean isOwedElsewhere(final int assetId)
    {
        return elsewhere.containsKey(Ledger.key(ALL_TRADERS, assetId));
    }

    // Gives by how much the list has grown.
    private int list(final long key, final int accountId, final boolean owes)
    {
        final SortedKeys ids = accountIds.computeIfAbsent(key, (absent) -> new SortedKeys());
        final int growth = ids.set(accountId, owes);
        if (0 == ids.count())
        {
            accountIds.remove(key);
        }

        return growth;
    }

    boolean isAny()
    {
        return 0 != count;
    }

    /** Whether the trader who has this account has a debt, in any account and asset and on any shard. */
    public boolean hasOwnerOf(final int accountId)
    {
        return 0 != debtsByTrader.get(accounts.participantId(accountId));
    }

    /** A trader's accounts that owe an asset, ascending. */
    public int[] accountsOf(final int traderId, final int assetId)
    {
        final SortedKeys ids = accountIds.get(Ledger.key(traderId, assetId));
        final int[] all = new int[null == ids ? 0 : ids.count()];
        Arrays.setAll(all, (i) -> (int)ids.at(i));

        return all;
    }

    /** All accounts that owe an asset, ascending. */
    public int[] accountsIn(final int assetId)
    {
        return accountsOf(ALL_TRADERS, assetId);
    }

    /** Notes that more of a balance is available, if its trader owes that asset. */
    public void onFreed(final int row, final int accountId, final int assetId)
    {
        final long key = Ledger.key(accounts.participantId(accountId), assetId);
        if (accountIds.containsKey(key) || elsewhere.containsKey(key))
        {
            freedRows.addInt(row);
            afterFreed.run();
        }
    }

    /** Has a task run whenever such a row is noted. */
    public void afterFreed(final Runnable task)
    {
        afterFreed = task;
    }

    /** Takes the oldest such row; {@link Ledger#NIL} where none is left. */
    public int pollFreed()
    {
        return freedRows.pollInt();
    }

    public boolean hasFreed()
    {
        return !freedRows.isEmpty();
    }
}
