package io.gavel.engine.account;

import io.gavel.engine.id.Ids;
import io.gavel.engine.row.MarkedRows;
import io.gavel.engine.table.ArrayCopier;
import io.gavel.engine.table.RowTable;
import io.gavel.venue.FundsTotal;
import io.gavel.venue.ShardMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongCounterMap;

import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/**
 * What each balance has ever sent to each other shard, and received from it. A delivery names the total, so one that is
 * repeated or late credits nothing. An account has, over all shards, the sum of balance + sent - received.
 */
public final class Funds extends RowTable
{
    private static final int SENT = 1;
    private static final int RECEIVED = 3;
    private static final int SEND_SEQ = 5;
    private static final int DEBT = 6;
    private static final int PART = 7;
    private static final int ROW_SHIFT = 3;

    private final Int2ObjectHashMap<Sendings> sendingsByShard = new Int2ObjectHashMap<>();
    private final IntFunction<Sendings> newSendings = (shardId) -> new Sendings(this);
    // By asset. Sums of the lower 64 bits are exact, as the differences are small.
    private final Long2LongCounterMap netSent = new Long2LongCounterMap(0);
    private final Long2LongCounterMap debts = new Long2LongCounterMap(0);
    private final MarkedRows debtRows = new MarkedRows();
    private final Ids assetIds;
    private IntConsumer debtListener = (row) -> {};

    Funds(final Ids assetIds)
    {
        super(ROW_SHIFT, ROWS_MAX);
        this.assetIds = assetIds;
    }

    /** The listener gets each row whose debt has changed. */
    void onDebtChange(final IntConsumer listener)
    {
        debtListener = listener;
    }

    void copyTo(final Funds copy, final ArrayCopier copier)
    {
        copyRowsTo(copy, copier);
    }

    public int find(final int accountId, final int assetId, final int shardId)
    {
        return find(accountId, assetIds.index(assetId) * ShardMap.SHARDS_MAX + shardId);
    }

    public int obtain(final int accountId, final int assetId, final int shardId)
    {
        return obtain(accountId, assetIds.index(assetId) * ShardMap.SHARDS_MAX + shardId);
    }

    public int assetId(final int row)
    {
        return assetIds.id(item(row) / ShardMap.SHARDS_MAX);
    }

    public int shardId(final int row)
    {
        return item(row) % ShardMap.SHARDS_MAX;
    }

    public FundsTotal sent(final int row)
    {
        return new FundsTotal(get(row, SENT), get(row, SENT + 1));
    }

    public FundsTotal received(final int row)
    {
        return new FundsTotal(get(row, RECEIVED), get(row, RECEIVED + 1));
    }

    public long sendSeq(final int row)
    {
        return get(row, SEND_SEQ);
    }

    /**
     * What the account had sent before a restore, and could not pay again. The row of shard 0 with itself has what the
     * account could not pay of a reversed deposit or a restated withdrawal.
     */
    public long debtMinor(final int row)
    {
        return get(row, DEBT);
    }

    /** The other shard's balance + sent - received, as last told to the home of an asset that is traded. */
    public long partMinor(final int row)
    {
        return get(row, PART);
    }

    public void partMinor(final int row, final long value)
    {
        set(row, PART, value);
    }

    /** A restore may have lost that shard's parts. It tells again those that it has. */
    public void forgetParts(final int shardId)
    {
        for (int row = 0; row < rowCount(); row++)
        {
            partMinor(row, shardId == shardId(row) ? 0 : partMinor(row));
        }
    }

    /** What a balance owes on this shard. */
    public long debtMinor(final int accountId, final int assetId)
    {
        long sum = 0;
        for (int shardId = 0; 0 != debtMinorIn(assetId) && shardId < ShardMap.SHARDS_MAX; shardId++)
        {
            sum += debtMinor(find(accountId, assetId, shardId));
        }

        return sum;
    }

    public void sent(final int row, final FundsTotal total, final long sendSeq)
    {
        netSent.addAndGet(assetId(row), total.low() - get(row, SENT + 1));
        put(row, SENT, total);
        sendSeq(row, sendSeq);
    }

    public void sendSeq(final int row, final long sendSeq)
    {
        final long seqBefore = sendSeq(row);
        set(row, SEND_SEQ, sendSeq);
        if (sendSeq != seqBefore)
        {
            sendings(shardId(row)).onRenumbered(row, seqBefore);
        }
    }

    public void received(final int row, final FundsTotal total)
    {
        netSent.addAndGet(assetId(row), get(row, RECEIVED + 1) - total.low());
        put(row, RECEIVED, total);
    }

    public void addDebt(final int row, final long deltaMinor)
    {
        debts.addAndGet(assetId(row), deltaMinor);
        set(row, DEBT, debtMinor(row) + deltaMinor);
        if (0 != deltaMinor)
        {
            debtRows.set(row, 0 != debtMinor(row));
            debtListener.accept(row);
        }
    }

    /** The first row from one on that has a debt; or {@link MarkedRows#END}. */
    public int nextDebt(final int from)
    {
        return debtRows.next(from);
    }

    private void put(final int row, final int cell, final FundsTotal total)
    {
        set(row, cell, total.high());
        set(row, cell + 1, total.low());
    }

    /** The first rows that have sent to a shard after a sending, oldest first. */
    public int[] sentAfter(final int shardId, final long sendSeq, final int countMax)
    {
        return sendings(shardId).after(sendSeq, countMax);
    }

    private Sendings sendings(final int shardId)
    {
        return sendingsByShard.computeIfAbsent(shardId, newSendings);
    }

    /** What a balance has sent to so many shards, less what it has received from them. */
    public long netSentMinor(final int accountId, final int assetId, final int shardCount)
    {
        long sum = 0;
        for (int shardId = 0; shardId < shardCount; shardId++)
        {
            final int row = find(accountId, assetId, shardId);
            sum += get(row, SENT + 1) - get(row, RECEIVED + 1);
        }

        return sum;
    }

    /** The same of all balances of an asset. */
    public long netSentMinorIn(final int assetId)
    {
        return netSent.get(assetId);
    }

    /** In how many assets there are debts. */
    public int assetsOwed()
    {
        return debts.size();
    }

    public long debtMinorIn(final int assetId)
    {
        return debts.get(assetId);
    }
}
