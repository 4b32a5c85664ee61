package io.gavel.client;

/**
 * One asset on one shard, or on all of them, in minor units. On all, {@code netSentMinor} is what is in transit, and
 * balances plus that, less debts, are deposits less withdrawals.
 */
public record AssetTotal(int assetId, long balanceMinor, long netSentMinor, long debtMinor)
{
    public AssetTotal plus(final AssetTotal other)
    {
        return new AssetTotal(
            assetId, balanceMinor + other.balanceMinor, netSentMinor + other.netSentMinor, debtMinor + other.debtMinor);
    }
}
