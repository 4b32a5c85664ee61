package io.gavel.reporter.ledger;

/** Names what one account has of one asset. */
public record Balance(long accountId, int assetId) implements Comparable<Balance>
{
    @Override
    public int compareTo(final Balance other)
    {
        return accountId == other.accountId ?
            Integer.compare(assetId, other.assetId) : Long.compare(accountId, other.accountId);
    }
}
