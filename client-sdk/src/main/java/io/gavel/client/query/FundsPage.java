package io.gavel.client.query;

import io.gavel.venue.FundsTotal;

import java.util.List;

/**
 * Totals of funds between one shard and others.
 *
 * @param epoch       of that shard.
 * @param amountMinor what it has just sent, where it was asked to.
 */
public record FundsPage(int epoch, long amountMinor, long nextCursor, boolean hasMore, List<Row> rows)
{
    /** What one balance has ever sent to another shard and received from it, and what it owes since a restore. */
    public record Row(long accountId, int assetId, int shardId, FundsTotal sent, FundsTotal received, long sendSeq,
        long debtMinor)
    {
    }

    /** Of a page about one balance: its totals with a shard. */
    public Row with(final int shardId)
    {
        return rows.stream().filter((each) -> each.shardId == shardId).findFirst()
            .orElse(new Row(0, 0, shardId, FundsTotal.ZERO, FundsTotal.ZERO, 0, 0));
    }
}
