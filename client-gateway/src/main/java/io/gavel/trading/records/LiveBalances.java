package io.gavel.trading.records;

import io.gavel.database.Sql;
import io.gavel.trading.groups.ParticipantSet;
import org.agrona.collections.Long2LongHashMap;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** The balances in memory. An account for whose balance there is no room is left out from then on. For one thread. */
final class LiveBalances extends Balances
{
    // A slot has 16 bytes, and just after the table has grown, two in three are free.
    private static final int BYTES_PER_BALANCE = 48;
    private static final int PAGE_ROWS = 10_000;
    private static final int ASSET_BITS = 20;
    private static final long NO_BALANCE = UNKNOWN + 1;
    // The low half of an account's entry is its owner, less NOBODY.
    private static final long COMPLETE = 1L << Integer.SIZE;
    private static final long LEFT_OUT = COMPLETE << 1;

    private final LongTable accounts = new LongTable();
    private final Long2LongHashMap balances = new Long2LongHashMap(NO_BALANCE);
    private final long balancesMax;

    /** Begins with what a database has. */
    LiveBalances(final Sql sql, final ParticipantSet participants, final long bytesMax)
    {
        super(participants, sql.number("SELECT fee_account_id FROM record_state"));
        balancesMax = bytesMax / BYTES_PER_BALANCE;
        readPages(sql, "SELECT id, participant_id, is_complete FROM record_accounts WHERE id > ? ORDER BY id", 1,
            row -> putOwner(row[0], (int)row[1], 1 == row[2]));
        readPages(sql, "SELECT account_id, asset_id, minor FROM record_balances " +
            "WHERE (account_id, asset_id) > (?, ?) ORDER BY account_id, asset_id", 2,
            row -> putBalance(row[0], (int)row[1], row[2]));
    }

    /** The query gives three numbers, and goes on behind the key with which they begin. */
    private static void readPages(
        final Sql sql, final String query, final int keyColumns, final Consumer<long[]> taker)
    {
        long[] last = {-1, -1};
        while (null != last)
        {
            final List<long[]> page = sql.list(row -> new long[]{row.getLong(1), row.getLong(2), row.getLong(3)},
                query + " LIMIT " + PAGE_ROWS, Arrays.stream(last, 0, keyColumns).boxed().toArray());
            page.forEach(taker);
            last = PAGE_ROWS == page.size() ? page.getLast() : null;
        }
    }

    /** Whether only the records know its balances. */
    boolean isLeftOut(final long accountId)
    {
        return 0 != (accounts.get(accountId) & LEFT_OUT);
    }

    @Override
    int participantId(final long accountId)
    {
        return (int)accounts.get(accountId) + NOBODY;
    }

    @Override
    boolean isComplete(final long accountId)
    {
        return 0 != (accounts.get(accountId) & COMPLETE);
    }

    @Override
    void putOwner(final long accountId, final int participantId, final boolean isComplete)
    {
        final long flags = accounts.get(accountId) & LEFT_OUT | (isComplete ? COMPLETE : 0);
        accounts.put(accountId, flags | Integer.toUnsignedLong(participantId - NOBODY));
    }

    @Override
    long balanceMinor(final long accountId, final int assetId)
    {
        final long minor = isLeftOut(accountId) ? UNKNOWN : balances.get(key(accountId, assetId));
        if (NO_BALANCE != minor)
        {
            return minor;
        }
        return isComplete(accountId) ? 0 : UNKNOWN;
    }

    @Override
    void putBalance(final long accountId, final int assetId, final long minor)
    {
        final long key = key(accountId, assetId);
        if (isLeftOut(accountId) || 0 == minor && isComplete(accountId))
        {
            balances.remove(key);
        }
        else if (balances.size() < balancesMax || balances.containsKey(key))
        {
            balances.put(key, minor);
        }
        else
        {
            accounts.put(accountId, accounts.get(accountId) | LEFT_OUT);
        }
    }

    private static long key(final long accountId, final int assetId)
    {
        return accountId << ASSET_BITS | assetId;
    }
}
