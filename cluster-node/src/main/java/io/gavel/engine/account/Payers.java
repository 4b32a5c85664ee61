package io.gavel.engine.account;

import io.gavel.engine.Lists;

import java.util.ArrayList;
import java.util.List;

/**
 * Who pays an asset's withdrawals, or has paid them: staff and its custodians. Each has a list of its own, and tells
 * the venue after a restore what that list has.
 */
public final class Payers
{
    /** In the place of a custodian's id. */
    public static final int STAFF = -1;

    // Beyond this, the oldest for whom nothing waits is forgotten. Its payments stay its own.
    private static final int PAYERS_MAX = 16;

    private final Custody.FundedAsset asset;
    // Staff and the present custodian may lack a row. They have then reconciled when the asset's wait last ended.
    private final List<Payer> rows = new ArrayList<>();

    /** @param isAwaited whether it was replaced as the custodian while withdrawals waited for it. */
    public record Payer(int id, int reconciledEpoch, boolean isAwaited)
    {
    }

    Payers(final Custody.FundedAsset asset)
    {
        this.asset = asset;
    }

    /** Oldest first. */
    public List<Payer> rows()
    {
        return rows;
    }

    private Payer find(final int id)
    {
        return Lists.first(rows, (each) -> id == each.id,
            STAFF == id || asset.terms.custodianId() == id ? new Payer(id, asset.reconciledEpoch, false) : null);
    }

    public void put(final Payer payer)
    {
        rows.removeIf((each) -> payer.id == each.id);
        if (PAYERS_MAX == rows.size())
        {
            rows.remove(Lists.all(rows, this::isRetired).get(0));
        }
        rows.add(payer);
    }

    private boolean isRetired(final Payer payer)
    {
        return STAFF != payer.id && !mayBook(payer.id);
    }

    /** Whether the custodian can be replaced once more before the replaced ones have reconciled. */
    public boolean hasRoomForChange()
    {
        return Lists.all(rows, Payer::isAwaited).size() < PAYERS_MAX / 2;
    }

    public boolean contains(final int id)
    {
        return null != find(id);
    }

    /** Whether a custodian may book payments that the venue does not know as its own. */
    public boolean mayBook(final int id)
    {
        return asset.terms.custodianId() == id || contains(id) && find(id).isAwaited;
    }

    /** Whether one of them has yet to reconcile in an epoch. Withdrawals need not wait for it. */
    public boolean isDue(final int id, final int epoch)
    {
        return contains(id) && find(id).reconciledEpoch != epoch;
    }

    /** Whether withdrawals wait for staff. */
    public boolean awaitsStaff(final int epoch)
    {
        return asset.reconciledEpoch != epoch && isDue(STAFF, epoch);
    }

    /** Whether withdrawals wait for a custodian. */
    public boolean awaitsCustodian(final int epoch)
    {
        return awaitsPresentCustodian(epoch) || !Lists.all(rows, Payer::isAwaited).isEmpty();
    }

    private boolean awaitsPresentCustodian(final int epoch)
    {
        final int id = asset.terms.custodianId();

        return asset.reconciledEpoch != epoch && FundingTerms.NONE != id && isDue(id, epoch);
    }

    /** The present custodian is about to be replaced. */
    public void retire(final int epoch)
    {
        final int id = asset.terms.custodianId();
        if (FundingTerms.NONE != id)
        {
            put(new Payer(id, find(id).reconciledEpoch, awaitsPresentCustodian(epoch)));
        }
    }

    /** The asset has got a custodian. It is due after a restore, which may have lost that it was the custodian. */
    public void appoint()
    {
        final int id = asset.terms.custodianId();
        if (FundingTerms.NONE != id && Lists.all(rows, (each) -> id == each.id).isEmpty())
        {
            put(new Payer(id, 0, false));
        }
    }

    /** Staff has booked a deposit of a custodian whose time in office a restore may have lost. */
    public void remember(final int id)
    {
        if (!contains(id))
        {
            put(new Payer(id, 0, false));
        }
    }

    /** One of them has told all that its list has. Withdrawals go on if they waited for nobody else. */
    public void onReconciled(final int id, final int epoch)
    {
        put(new Payer(id, epoch, false));
        if (!awaitsStaff(epoch) && !awaitsCustodian(epoch))
        {
            endWait(epoch);
        }
    }

    /** Lets withdrawals go on. A custodian that has not reconciled stays due, so that its program still does. */
    public void endWait(final int epoch)
    {
        put(find(asset.terms.custodianId()));
        rows.replaceAll((each) -> new Payer(each.id, each.reconciledEpoch, false));
        asset.reconciledEpoch = epoch;
    }
}
