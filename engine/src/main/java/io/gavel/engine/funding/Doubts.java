package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.ActionLog;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.Payers;
import io.gavel.engine.account.Payment;
import io.gavel.engine.table.Lists;
import io.gavel.schema.SnapshotLoggedActionDecoder;

import java.util.ArrayList;
import java.util.List;

/** Says which payments a restore may have put on the wrong side of a corporate action. It changes nothing. */
public final class Doubts
{
    private final Venue venue;
    private final Custody custody;
    private final ActionLog log;

    public Doubts(final Venue venue)
    {
        this.venue = venue;
        custody = venue.custody();
        log = venue.assets().actionLog();
    }

    /** Whether staff has to place a payment before its asset's wait can end. */
    public boolean isUnplaced(final Payment payment)
    {
        final int assetId = payment.instruction().assetId();

        return switch (payment.place().basis())
        {
            case GUESSED -> hasActionSinceRestore(assetId);
            case LAST_SO_FAR -> !log.after(assetId, payment.place().afterSeq()).isEmpty();
            default -> false;
        };
    }

    /** Those of an earlier owner of the symbol count too, as they may be this asset's. */
    boolean hasUnplaced(final int assetId)
    {
        return hasActionSinceRestore(assetId) && !Lists.all(log.namesakesOf(assetId),
            (id) -> !custody.payments().forEachProvisional(id, 0, (row, each) -> !isUnplaced(each))).isEmpty();
    }

    /** Such an action may be the repeat of a lost one. */
    boolean hasActionSinceRestore(final int assetId)
    {
        final int epoch = venue.lineage().epoch();

        return epoch > 0 &&
            !actionsAfter(assetId, Math.min(custody.asset(assetId).reconciledEpoch, epoch - 1)).isEmpty();
    }

    /** Whether a rename came back after an epoch. It overtook lost actions, so versions count differently since. */
    boolean isRenumbered(final int assetId, final int afterEpoch)
    {
        return !Lists.all(actionsAfter(assetId, afterEpoch), (each) -> 1 == each.cameBack()).isEmpty();
    }

    /** Whether a custodian that names an asset may mean a lost payment of one that had the symbol before. */
    boolean isAmbiguous(final int assetId, final int custodianId)
    {
        return !Lists.all(log.namesakesOf(assetId), (id) -> id != assetId && null != custody.asset(id) &&
            Payers.ListState.RENAMED == custody.asset(id).payers.listOf(custodianId)).isEmpty();
    }

    private List<SnapshotLoggedActionDecoder> actionsAfter(final int assetId, final int epoch)
    {
        final List<SnapshotLoggedActionDecoder> found = new ArrayList<>();
        log.namesakesOf(assetId).forEach((id) -> found.addAll(log.after(id, venue.lineage().events().keptSeq(epoch))));

        return found;
    }
}
