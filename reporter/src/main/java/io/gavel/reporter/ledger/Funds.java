package io.gavel.reporter.ledger;

import java.util.Comparator;

/**
 * Names a total of what one shard has sent to another for an account, or has received from it. Such a total can exceed
 * a long, so only its lower 64 bits are kept. Differences between totals are still right.
 *
 * @param shardId the other shard.
 */
public record Funds(long accountId, int assetId, int shardId, boolean isSent) implements Comparable<Funds>
{
    private static final Comparator<Funds> ORDER = Comparator.comparingLong(Funds::accountId)
        .thenComparingInt(Funds::assetId).thenComparingInt(Funds::shardId).thenComparing(Funds::isSent);

    /** The total to which an entry {@linkplain Entry.Kind#isBetweenShards() between shards} adds its base amount. */
    public static Funds of(final Entry entry)
    {
        final boolean isSent = Entry.Kind.FUNDS_SENT == entry.kind();
        return new Funds((isSent ? entry.from() : entry.to()).accountId(), entry.base().assetId(),
            (int)entry.terms().matchId(), isSent);
    }

    /** The other shard's total of the same funds, where this one is on a shard. */
    public Funds opposite(final int ownShardId)
    {
        return new Funds(accountId, assetId, ownShardId, !isSent);
    }

    @Override
    public int compareTo(final Funds other)
    {
        return ORDER.compare(this, other);
    }
}
