package io.gavel.client;

import io.gavel.schema.CorporateActionType;

import java.math.BigDecimal;

/**
 * A split, a dividend or a change of symbol, and how far it has come.
 *
 * @param actionId     from 1, as in the report that answered its command.
 * @param newShares    for oldShares; both are 1 unless it is a split.
 * @param cash         for one share: the dividend, or the price of fractions.
 * @param cashAssetId  0 for none.
 * @param accountsDone of the venue's accountCount.
 * @param holders      whose balances it has changed so far.
 * @param paidMinor    cash so far, in its asset's smallest units.
 */
public record CorporateAction(
    long actionId, CorporateActionType type, int assetId, int newShares, int oldShares, BigDecimal cash,
    int cashAssetId, long payerAccountId, boolean isUnderWay, int accountsDone, int accountCount, int holders,
    long paidMinor)
{
}
