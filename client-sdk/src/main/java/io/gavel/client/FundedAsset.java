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
 * @param assetVersion      1, plus the corporate actions that there were under the asset's symbol; 0 before behaviour
 *                          12. See {@link FundingDesk#atAssetVersion}.
 * @param awaitsStaff       whether its withdrawals wait for staff.
 * @param awaitsCustodian   whether they wait for a custodian.
 * @param isAskerDue        whether the asker is or was its custodian, and has not reconciled since the restore. The
 *                          asker then gets the epoch, also where withdrawals no longer wait.
 * @param unheardCustodianId for staff: a custodian of whose list the venue may lack a part; else 0.
 */
public record FundedAsset(
    Asset asset, FundingTerms terms, int unreconciledEpoch, BigDecimal withdrawnToday, BigDecimal creditedToday,
    int assetVersion, boolean awaitsStaff, boolean awaitsCustodian, boolean isAskerDue, int unheardCustodianId)
{
    /** Whether its withdrawals wait after a restore, or the asker has yet to reconcile. */
    public boolean isUnreconciled()
    {
        return unreconciledEpoch != 0;
    }
}
