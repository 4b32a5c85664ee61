package io.gavel.venue;

/** What has ever gone from one shard to another, in minor units. It has 128 bits, so it never overflows. */
public record FundsTotal(long high, long low)
{
    public static final FundsTotal ZERO = new FundsTotal(0, 0);

    /** This and an amount from 0. */
    public FundsTotal plus(final long amountMinor)
    {
        final long sum = low + amountMinor;

        return new FundsTotal(high + (Long.compareUnsigned(sum, low) < 0 ? 1 : 0), sum);
    }

    /** By how much this is above another: 0 where it is not, and at most what a long holds. */
    public long above(final FundsTotal other)
    {
        final long difference = low - other.low;
        final boolean borrows = Long.compareUnsigned(low, other.low) < 0;
        if (high < other.high || high == other.high && borrows)
        {
            return 0;
        }

        return difference < 0 || high - (borrows ? 1 : 0) != other.high ? Long.MAX_VALUE : difference;
    }
}
