package io.gavel.broker.web;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * A balance, or a later entry that is to be taken off it. One query reads both, so they are of one moment, and add up
 * to an earlier balance while trading goes on.
 */
record Amount(boolean isBalance, long assetId, BigDecimal amount)
{
    /** Adds to sums by the asset's id, and returns them. */
    static Map<Long, BigDecimal> addUp(final List<Amount> amounts, final Map<Long, BigDecimal> sums)
    {
        amounts.forEach(
            each -> sums.merge(each.assetId, each.isBalance ? each.amount : each.amount.negate(), BigDecimal::add));
        return sums;
    }
}
