package io.gavel.engine.account;

import io.gavel.engine.table.Lists;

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

    // Beyond this, the oldest for whom nothing waits is forgotten. Its successors then share its references.
    private static final int PAYERS_MAX = 16;

    private final Custody.FundedAsset asset;
    // Staff and the present custodian may lack a row. They have then reconciled when the asset's wait last ended.
    private final List<Payer> rows = new ArrayList<>();
    private final Runnable onNewRow;

    /** What the venue knows of a custodian's list during a wait. Snapshots have the ordinals. */
    public enum ListState
    {
        USUAL,
        /** It may not book one of its payments. Staff names it as the custodian, or books its list. */
        REFUSED,
        /** A rename came back ahead of its payments, so their symbols are ambiguous. Staff books its list. */
        RENAMED,
        /** It has a payment from after an action that the venue lacks. */
        AHEAD,
        /** That action has come, so it has to reconcile again. */
        RECALLED,
        /** An operator has said that the venue has all of it. */
        VOUCHED;

        private boolean needsStaff()
        {
            return REFUSED == this || RENAMED == this || AHEAD == this;
        }
    }

    /**
     * @param isAwaited  whether it was replaced as the custodian while withdrawals waited for it.
     * @param ownsFromId its deposits with lower ids are from a time when its successor took its references over.
     */
    public record Payer(int id, int reconciledEpoch, boolean isAwaited, long ownsFromId, ListState list)
    {
        private Payer with(final int epoch, final boolean awaited)
        {
            return new Payer(id, epoch, awaited, ownsFromId, list);
        }

        private Payer with(final ListState next)
        {
            return new Payer(id, reconciledEpoch, isAwaited, ownsFromId, next);
        }

        private boolean isUnheard()
        {
            return list.needsStaff() || ListState.RECALLED == list;
        }
    }

    Payers(final Custody.FundedAsset asset, final Runnable onNewRow)
    {
        this.asset = asset;
        this.onNewRow = onNewRow;
    }

    /** Oldest first. */
    public List<Payer> rows()
    {
        return rows;
    }

    private Payer find(final int id)
    {
        return Lists.first(rows, (each) -> id == each.id, STAFF == id || asset.terms.custodianId() == id ?
            new Payer(id, asset.reconciledEpoch, false, 0, ListState.USUAL) : null);
    }

    public void put(final Payer payer)
    {
        if (!rows.removeIf((each) -> payer.id == each.id) && rows.size() < PAYERS_MAX)
        {
            onNewRow.run();
        }
        if (PAYERS_MAX == rows.size())
        {
            rows.remove(Lists.all(rows, this::isRetired).get(0));
        }
        rows.add(payer);
    }

    private boolean isRetired(final Payer payer)
    {
        return STAFF != payer.id && !mayBook(payer.id) && !payer.isUnheard();
    }

    /** Whether the custodian can be replaced once more before the replaced ones have reconciled. */
    public boolean hasRoomForChange()
    {
        return Lists.all(rows, (each) -> each.isAwaited || each.isUnheard()).size() < PAYERS_MAX / 2;
    }

    public boolean contains(final int id)
    {
        return null != find(id);
    }

    /** Whether a deposit's reference is its custodian's alone. */
    boolean owns(final Payment deposit)
    {
        return contains(deposit.custodianId()) && deposit.paymentId() >= find(deposit.custodianId()).ownsFromId;
    }

    public ListState listOf(final int id)
    {
        return contains(id) ? find(id).list : ListState.USUAL;
    }

    /** Whether a custodian may book payments that the venue does not know as its own. */
    public boolean mayBook(final int id)
    {
        return asset.terms.custodianId() == id || contains(id) && find(id).isAwaited;
    }

    /** Whether one of them has yet to reconcile in an epoch. Withdrawals need not wait for it. */
    public boolean isDue(final int id, final int epoch)
    {
        return contains(id) && (find(id).reconciledEpoch != epoch || find(id).isUnheard());
    }

    /** Whether withdrawals wait for staff. */
    public boolean awaitsStaff(final int epoch)
    {
        return asset.reconciledEpoch != epoch && isDue(STAFF, epoch);
    }

    /** Whether withdrawals wait for a custodian. */
    public boolean awaitsCustodian(final int epoch)
    {
        return holdsActionsBack(epoch) || 0 != unheardId();
    }

    /** A custodian of whose list the venue may lack a part; 0 for none. */
    public int unheardId()
    {
        final Payer first = Lists.first(rows, Payer::isUnheard, null);

        return null == first ? 0 : first.id;
    }

    /** Whether a custodian has yet to send its list for the first time. */
    public boolean holdsActionsBack(final int epoch)
    {
        return awaitsPresentCustodian(epoch) || !Lists.all(rows, Payer::isAwaited).isEmpty();
    }

    private boolean awaitsPresentCustodian(final int epoch)
    {
        final int id = asset.terms.custodianId();

        return asset.reconciledEpoch != epoch && FundingTerms.NONE != id && find(id).reconciledEpoch != epoch;
    }

    /** The present custodian is about to be replaced. */
    public void retire(final int epoch)
    {
        final int id = asset.terms.custodianId();
        if (FundingTerms.NONE != id)
        {
            put(find(id).with(find(id).reconciledEpoch, awaitsPresentCustodian(epoch)));
        }
    }

    /** The asset has got a custodian. It is due after a restore, which may have lost that it was the custodian. */
    public void appoint(final long ownsFromId)
    {
        final int id = asset.terms.custodianId();
        if (FundingTerms.NONE != id && Lists.all(rows, (each) -> id == each.id).isEmpty())
        {
            put(new Payer(id, 0, false, ownsFromId, ListState.USUAL));
        }
        else if (ListState.REFUSED == listOf(id))
        {
            put(find(id).with(ListState.RECALLED));
        }
    }

    /** Staff has booked a deposit of a custodian whose time in office a restore may have lost. */
    public void remember(final int id, final long ownsFromId)
    {
        if (!contains(id))
        {
            put(new Payer(id, 0, false, ownsFromId, ListState.USUAL));
        }
    }

    /** The venue could not take a payment of a custodian's list during the wait. */
    public void onRefused(final int id, final ListState why, final long ownsFromId, final int epoch)
    {
        final boolean isDismissed = ListState.REFUSED == why && ListState.VOUCHED == listOf(id) && !isDue(id, epoch);
        if (!isDismissed && !listOf(id).needsStaff() && (mayBook(id) || hasRoomForChange()))
        {
            remember(id, ownsFromId);
            put(find(id).with(why));
        }
    }

    /** An action has begun during the wait. Payments under a lost symbol have not even reached the venue so far. */
    public void onAction(final boolean isRename, final boolean cameBack, final int epoch)
    {
        put(find(asset.terms.custodianId()));
        for (final Payer each : Lists.all(rows, (row) -> STAFF != row.id))
        {
            // A former custodian counts too, as staff may have booked a late payment for it.
            final boolean canBeAwaited = mayBook(each.id) || hasRoomForChange();
            final boolean mayHaveMore = isRename && !isDue(each.id, epoch) && canBeAwaited;
            if (cameBack && canBeAwaited)
            {
                put(each.with(ListState.RENAMED));
            }
            else if (ListState.AHEAD == each.list || mayHaveMore)
            {
                put(each.with(ListState.RECALLED));
            }
        }
    }

    /** One of them has told all that its list has. Withdrawals go on if they waited for nobody else. */
    public void onReconciled(final int id, final int epoch, final boolean isVouched)
    {
        final boolean stays = listOf(id).needsStaff() || !isDue(id, epoch);
        put(find(id).with(epoch, false).with(isVouched ? ListState.VOUCHED : stays ? listOf(id) : ListState.USUAL));
        if (!awaitsStaff(epoch) && !awaitsCustodian(epoch))
        {
            endWait(epoch);
        }
    }

    /** Lets withdrawals go on. A custodian that has not reconciled stays due, so that its program still does. */
    public void endWait(final int epoch)
    {
        put(find(asset.terms.custodianId()));
        rows.replaceAll((each) -> each.with(each.reconciledEpoch, false).with(ListState.USUAL));
        asset.reconciledEpoch = epoch;
    }

    /** Lets withdrawals wait again in an epoch after a restore: for the custodian if it is due, or for staff too. */
    public void resumeWait(final int epoch, final boolean isForStaff)
    {
        put(find(asset.terms.custodianId()));
        put(find(STAFF).with(isForStaff || awaitsStaff(epoch) ? 0 : epoch, false));
        asset.reconciledEpoch = Math.min(asset.reconciledEpoch, epoch - 1);
    }
}
