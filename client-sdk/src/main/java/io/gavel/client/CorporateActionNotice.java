package io.gavel.client;

import io.gavel.schema.CorporateActionType;

import java.math.BigDecimal;

/**
 * A corporate action as the venue keeps it for everybody. One that has begun is never called off, and its terms never
 * change. Between its two events the asset is neither traded nor moved, so the balances at beginSeq are entitled.
 *
 * @param actionId    rises by one with each action, in the order of the events, and by more after a restore.
 * @param beginSeq    eventSeq of its first event.
 * @param endSeq      eventSeq of its last event; 0 while it is under way, which only the newest can be.
 * @param timeNs      log time at which it began, nanoseconds since 1970.
 * @param symbol      that the asset had when it began.
 * @param newSymbol   of a SYMBOL_CHANGE; else null.
 * @param newShares   that replace oldShares; both are 1 unless it is a split.
 * @param cash        for one share: the dividend, or the price at which a split pays for fractions of a new share.
 * @param cashAssetId 0 for none.
 */
public record CorporateActionNotice(
    long actionId, long beginSeq, long endSeq, long timeNs, CorporateActionType type, int assetId, String symbol,
    String newSymbol, int newShares, int oldShares, BigDecimal cash, int cashAssetId)
{
}
