package io.gavel.client;

import io.gavel.venue.Asset;

import java.math.BigDecimal;

/**
 * An asset that has funding terms, as the asker sees it.
 *
 * @param unreconciledEpoch where its withdrawals wait after a restore, the epoch for
 *                          {@link FundingDesk#endReconciliation}; else 0.
 * @param withdrawnToday    by the asker. For a custodian: what it has taken and reversed.
 * @param creditedToday     by the asker as a custodian.
 */
public record FundedAsset(
    Asset asset, FundingTerms terms, int unreconciledEpoch, BigDecimal withdrawnToday, BigDecimal creditedToday)
{
    /** Whether its withdrawals wait for the custodian's list after a restore. */
    public boolean isUnreconciled()
    {
        return unreconciledEpoch != 0;
    }
}
