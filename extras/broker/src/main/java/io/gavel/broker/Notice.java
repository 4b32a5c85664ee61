package io.gavel.broker;

import java.math.BigDecimal;

/**
 * The terms of a split or a dividend.
 *
 * @param newShares for oldShares. Both are 1 for a dividend.
 * @param cash      for one share: the dividend, or the price at which a split's fractions are paid.
 */
public record Notice(String asset, int newShares, int oldShares, BigDecimal cash, String cashAsset)
{
    public boolean isSplit()
    {
        return newShares != oldShares;
    }
}
