package io.gavel.broker;

/**
 * Money or shares as the broker's ledger knows them, whichever venues keep them.
 *
 * @param assetId   the broker's own. No change of symbol changes it.
 * @param symbol    what the home calls it now. No two assets have the same one.
 * @param outsideId such as an ISIN; empty for none.
 */
public record LedgerAsset(long assetId, String symbol, int decimals, String outsideId)
{
}
