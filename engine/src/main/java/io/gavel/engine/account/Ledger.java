package io.gavel.engine.account;

import io.gavel.engine.id.Ids;
import io.gavel.engine.row.PagedInts;
import io.gavel.engine.row.RowLists;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.ArrayCopier;
import io.gavel.engine.table.RowTable;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Balances by account and asset, in minor units of the asset. The rows of an account are linked by ascending asset.
 *
 * <p>No sum can overflow: all balances of an asset together never exceed {@link #TOTAL_MAX}, which
 * {@link #adjust(int, long)} keeps, and everything else only moves an asset between accounts that never go below zero.
 * What would leave its bounds is an {@link InvariantViolation}: the caller has to ask first.
 */
public final class Ledger extends RowTable
{
    /** All balances of an asset together, and so each of them, stay at or below this. */
    public static final long TOTAL_MAX = 1L << 62;

    private static final int BALANCE = 1;
    private static final int HELD = 2;
    /** Next row of the account, and above it the number of the position that the row counts for. */
    private static final int LINKS = 3;
    private static final int ROW_SHIFT = 2;
    private static final int UNCOUNTED = 0;

    private final Accounts accounts;
    private final Debtors debtors;
    private final Ids assetIds;
    private final Ids participantIds;
    // Invariant: 0 <= held <= balance of each row, and the balances of an asset add up to its total.
    private final long[] totals = new long[Limits.ASSETS_MAX + 1];
    private int[] firstOfAccount = {};
    private final PagedInts rowsByParticipant = new PagedInts();
    private final Int2IntCounterMap rowsByAsset = new Int2IntCounterMap(0);
    private final RowLists listsByAsset = new RowLists();
    private final IntHashSet counted = new IntHashSet();
    // What participants have of assets, by the number that each such pair is given.
    private long[] positions = new long[64];
    private final Long2LongHashMap positionNumbers = new Long2LongHashMap(UNCOUNTED);
    private IntConsumer balanceListener = (row) -> {};

    Ledger(final Accounts accounts, final Ids assetIds, final Ids participantIds)
    {
        super(ROW_SHIFT, ROWS_MAX);
        this.accounts = accounts;
        debtors = accounts.debtors();
        this.assetIds = assetIds;
        this.participantIds = participantIds;
    }

    /** The listener gets each row whose balance has changed. */
    public void onBalanceChange(final IntConsumer listener)
    {
        balanceListener = listener;
    }

    void copyTo(final Ledger copy, final ArrayCopier copier)
    {
        copyRowsTo(copy, copier);
        copy.firstOfAccount = copier.copy(firstOfAccount, copy.firstOfAccount);
    }

    /** Whether the row of an account is there, or there is room for it. */
    public boolean canObtain(final int accountId, final int asset)
    {
        return hasRoomFor(1) || NIL != find(accountId, asset);
    }

    /** What may be spent: the balance without the held part. */
    public long available(final int row)
    {
        return NIL == row ? 0 : cells(row)[at(row) + BALANCE] - cells(row)[at(row) + HELD];
    }

    /** What belongs to the account, held part included. */
    public long balance(final int row)
    {
        return get(row, BALANCE);
    }

    /** What is set aside for open orders and withdrawals, and for a corporate action that the account pays. */
    public long held(final int row)
    {
        return get(row, HELD);
    }

    /** Sets aside more, or less. */
    public void hold(final int row, final long delta)
    {
        final long[] cells = cells(row);
        final int at = at(row);
        final long heldAfter = cells[at + HELD] + delta;
        require(heldAfter >= 0 && heldAfter <= cells[at + BALANCE], row, 0, delta);
        cells[at + HELD] = heldAfter;
        onAvailable(row, -delta);
    }

    private void onAvailable(final int row, final long delta)
    {
        if (debtors.isAny() && delta > 0)
        {
            debtors.onFreed(row, accountId(row), asset(row));
        }
    }

    /** Takes out an amount and, with it, what was held for it. */
    public void debit(final int row, final long amount, final long released)
    {
        require(amount >= 0 && released >= 0, row, -amount, -released);
        change(row, -amount, -released);
    }

    /** Puts in what was taken out elsewhere. */
    public void credit(final int row, final long amount)
    {
        require(amount >= 0 && amount <= TOTAL_MAX - cells(row)[at(row) + BALANCE], row, amount, 0);
        change(row, amount, 0);
    }

    /** Whether a deposit keeps the asset's total within {@link #TOTAL_MAX}. */
    public boolean canDeposit(final int asset, final long delta)
    {
        return delta <= TOTAL_MAX - totals[assetIds.index(asset)];
    }

    /** A deposit, a withdrawal below 0 or a split, which changes the asset's total. */
    public void adjust(final int row, final long delta)
    {
        require(canDeposit(asset(row), delta), row, delta, 0);
        change(row, delta, 0);
        totals[assetIds.index(asset(row))] += delta;
    }

    private void change(final int row, final long delta, final long heldDelta)
    {
        final long[] cells = cells(row);
        final int at = at(row);
        final int position = (int)(cells[at + LINKS] >>> Integer.SIZE);
        final long balanceAfter = cells[at + BALANCE] + delta;
        final long heldAfter = cells[at + HELD] + heldDelta;
        require(heldAfter >= 0 && heldAfter <= balanceAfter, row, delta, heldDelta);
        cells[at + BALANCE] = balanceAfter;
        cells[at + HELD] = heldAfter;
        if (UNCOUNTED != position)
        {
            positions[position] += delta;
        }
        onAvailable(row, delta - heldDelta);
        balanceListener.accept(row);
    }

    /** Begins to count what a participant has in all of its accounts, as only limits ask for it. */
    public void countPosition(final int participantId, final IntArrayList accountIds)
    {
        if (counted.add(participantId))
        {
            for (int i = 0; i < accountIds.size(); i++)
            {
                for (int row = first(accountIds.getInt(i)); NIL != row; row = next(row))
                {
                    count(row, participantId);
                }
            }
        }
    }

    /** What a participant has of an asset in all of its accounts; 0 where it is not counted. */
    public long position(final int participantId, final int asset)
    {
        return positions[(int)positionNumbers.get(key(participantId, asset))];
    }

    /** The same, found faster by a row of one of its accounts in that asset, which may be {@link #NIL}. */
    public long position(final int row, final int participantId, final int asset)
    {
        return NIL == row ? position(participantId, asset) : positions[(int)(get(row, LINKS) >>> Integer.SIZE)];
    }

    /** Reads a row, and the position that it counts for. The result has no meaning. */
    public long readPositionAhead(final int row)
    {
        final long[] cells = cells(row);
        final int at = at(row);
        return cells[at + BALANCE] ^ positions[(int)(cells[at + LINKS] >>> Integer.SIZE)];
    }

    private void count(final int row, final int participantId)
    {
        final long key = key(participantId, asset(row));
        if (!positionNumbers.containsKey(key))
        {
            positionNumbers.put(key, positionNumbers.size() + 1);
        }
        final int number = (int)positionNumbers.get(key);
        positions = number < positions.length ? positions : Arrays.copyOf(positions, 2 * number);
        positions[number] += balance(row);
        set(row, LINKS, key(number, next(row)));
    }

    private void next(final int row, final int next)
    {
        set(row, LINKS, key((int)(get(row, LINKS) >>> Integer.SIZE), next));
    }

    /** How many balances a participant has in all of its accounts. */
    public int rowCountOf(final int participantId)
    {
        return rowsByParticipant.get(participantIds.index(participantId));
    }

    /** How many accounts have a balance of an asset, which may be 0. */
    public int rowCountIn(final int asset)
    {
        return rowsByAsset.get(asset);
    }

    /** The {@link #key}s of all balances of some assets, ascending. It looks at no other balance. */
    public long[] keysIn(final int... assets)
    {
        final LongArrayList keys = new LongArrayList();
        for (final int asset : assets)
        {
            for (final int row : listsByAsset.rows(assetIds.index(asset), rowCountIn(asset)))
            {
                keys.addLong(key(accountId(row), asset));
            }
        }
        final long[] sorted = keys.toLongArray();
        Arrays.sort(sorted);
        return sorted;
    }

    /** All balances of an asset together: deposits less withdrawals, and what splits added or took. */
    public long total(final int asset)
    {
        return totals[assetIds.index(asset)];
    }

    public int accountId(final int row)
    {
        return owner(row);
    }

    public int asset(final int row)
    {
        return item(row);
    }

    /** The row of the lowest asset of an account, or {@link #NIL}. */
    public int first(final int accountId)
    {
        final int index = accounts.ids().index(accountId);
        return index < firstOfAccount.length ? firstOfAccount[index] : NIL;
    }

    /** The account's row of the next higher asset, or {@link #NIL}. */
    public int next(final int row)
    {
        return (int)get(row, LINKS);
    }

    /** Puts a row back as a snapshot has it. */
    public void restore(final int accountId, final int asset, final long balance, final long heldPart)
    {
        final boolean isAsset = assetIds.index(asset) >= 0 && assetIds.index(asset) < totals.length;
        final boolean areAmounts = balance >= 0 && heldPart >= 0 && heldPart <= balance;
        if (!isAsset || !areAmounts || !canDeposit(asset, balance) || NIL != find(accountId, asset))
        {
            throw new InvariantViolation("snapshot: balance row of account " + accountId + ", asset " + asset +
                ": balance " + balance + ", held " + heldPart + " is a duplicate or out of its bounds");
        }
        final int row = obtain(accountId, asset);
        set(row, BALANCE, balance);
        set(row, HELD, heldPart);
        totals[assetIds.index(asset)] += balance;
    }

    @Override
    protected void onRow(final int row)
    {
        final int accountId = accountId(row);
        countRow(row, 1);
        final int length = firstOfAccount.length;
        final int index = accounts.ids().index(accountId);
        if (index >= length)
        {
            firstOfAccount = Arrays.copyOf(firstOfAccount, Math.max(grown(length), index + 1));
            Arrays.fill(firstOfAccount, length, firstOfAccount.length, NIL);
        }
        int before = NIL;
        int after = firstOfAccount[index];
        while (NIL != after && asset(after) < asset(row))
        {
            before = after;
            after = next(after);
        }
        next(row, after);
        if (counted.contains(accounts.participantId(accountId)))
        {
            count(row, accounts.participantId(accountId));
        }
        link(index, before, row);
    }

    /** Takes out an empty row that nothing refers to. It follows another of its account, or {@link #NIL}. */
    public void free(final int row, final int before)
    {
        require(0 == balance(row), row, 0, 0);
        link(accounts.ids().index(accountId(row)), before, next(row));
        countRow(row, -1);
        remove(row);
    }

    private void countRow(final int row, final int delta)
    {
        final int owner = participantIds.index(accounts.participantId(accountId(row)));
        rowsByParticipant.set(owner, rowsByParticipant.get(owner) + delta);
        rowsByAsset.addAndGet(asset(row), delta);
        listsByAsset.set(assetIds.index(asset(row)), row, delta > 0);
    }

    private void link(final int accountIndex, final int before, final int row)
    {
        if (NIL == before)
        {
            firstOfAccount[accountIndex] = row;
        }
        else
        {
            next(before, row);
        }
    }

    private static int at(final int row)
    {
        return (row & CHUNK_MASK) << ROW_SHIFT;
    }

    private void require(final boolean isWithinBounds, final int row, final long delta, final long heldDelta)
    {
        if (!isWithinBounds)
        {
            throw new InvariantViolation("ledger: change by " + delta + ", held by " + heldDelta + ", on account " +
                accountId(row) + ", asset " + asset(row) + ": balance " + balance(row) + ", held " + held(row));
        }
    }
}
