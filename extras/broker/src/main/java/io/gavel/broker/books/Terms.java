package io.gavel.broker.books;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.function.LongToIntFunction;

/**
 * What a split or a dividend does, by the ledger's assets.
 *
 * @param cash        for one share: the dividend, or the price at which a split's fractions are paid.
 * @param cashAssetId 0 where the cash is zero.
 */
record Terms(long assetId, int newShares, int oldShares, BigDecimal cash, long cashAssetId)
{
    // Far more than an asset has, so that rounding at this place changes no balance.
    private static final int DECIMALS = 30;

    boolean isSplit()
    {
        return newShares != oldShares;
    }

    /** Venues may pay a split's fractions at different prices. */
    boolean isSameAs(final Terms other)
    {
        return (long)newShares * other.oldShares == (long)oldShares * other.newShares &&
            (isSplit() || cashAssetId == other.cashAssetId && cash.compareTo(other.cash) == 0);
    }

    /** What a holding becomes, rounded down to whole units of the asset. */
    BigDecimal sharesFor(final BigDecimal quantity, final LongToIntFunction decimals)
    {
        return quantity.multiply(BigDecimal.valueOf(newShares))
            .divide(BigDecimal.valueOf(oldShares), decimals.applyAsInt(assetId), RoundingMode.FLOOR);
    }

    /** The dividend of a holding, or the worth of the fraction that a split leaves. Rounded towards zero. */
    BigDecimal cashFor(final BigDecimal quantity, final LongToIntFunction decimals)
    {
        if (cash.signum() == 0)
        {
            return BigDecimal.ZERO;
        }
        final BigDecimal old = BigDecimal.valueOf(oldShares);
        final BigDecimal parts = !isSplit() ? quantity.multiply(old) :
            quantity.multiply(BigDecimal.valueOf(newShares)).subtract(sharesFor(quantity, decimals).multiply(old));
        return parts.multiply(cash).divide(old, decimals.applyAsInt(cashAssetId), RoundingMode.DOWN);
    }

    /** A number of old shares in new shares, with its fraction. */
    BigDecimal inNewShares(final BigDecimal quantity)
    {
        return scale(quantity, newShares, oldShares);
    }

    /** An amount for each old share, as that for each new share. */
    BigDecimal perNewShare(final BigDecimal amount)
    {
        return scale(amount, oldShares, newShares);
    }

    /** A dividend for each old share, as the dividend for each new share of a split. */
    Terms after(final Terms split)
    {
        return isSplit() ? this : new Terms(assetId, newShares, oldShares, split.perNewShare(cash), cashAssetId);
    }

    private static BigDecimal scale(final BigDecimal number, final int times, final int divisor)
    {
        return number.multiply(BigDecimal.valueOf(times)).divide(BigDecimal.valueOf(divisor), DECIMALS, RoundingMode.UP)
            .stripTrailingZeros();
    }
}
