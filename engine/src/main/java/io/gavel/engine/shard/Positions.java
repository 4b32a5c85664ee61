package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Funds;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.shard.state.Shards;
import io.gavel.venue.Feature;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.IntHashSet;

/**
 * Tells the home of a traded asset what each account has of it here, for the position limits. A changed balance makes
 * a sending of nothing, whose delivery has the position. Nothing is left to tell between two inputs.
 */
public final class Positions
{
    private final Venue venue;
    private final Shards shards;
    private final Ledger ledger;
    private final IntArrayList changedRows = new IntArrayList();

    public Positions(final Venue venue)
    {
        this.venue = venue;
        shards = venue.shards();
        ledger = venue.accounts().balances();
        ledger.onBalanceChange(this::onChange);
    }

    private void onChange(final int row)
    {
        if (shards.isSharded() && isTold(ledger.asset(row)))
        {
            changedRows.addInt(row);
            venue.dueWork().mark();
        }
    }

    // A share that moves goes there as a whole.
    private boolean isTold(final int assetId)
    {
        final boolean isTradedElsewhere = null != venue.instruments().firstOfBase(assetId) && !shards.isHome(assetId);
        return isTradedElsewhere && venue.behaviour().has(Feature.TOLD_POSITIONS) &&
            !(shards.isMoving(assetId) && shards.staysAtHome(assetId, venue.instruments()));
    }

    /** Makes the sendings for what an input has changed. Gives whether there are any. */
    public boolean tell()
    {
        if (!shards.untoldAssetIds.isEmpty())
        {
            addUntoldBalances();
        }
        final boolean hasNews = !changedRows.isEmpty();
        while (!changedRows.isEmpty())
        {
            final int row = changedRows.popInt();
            send(venue, ledger.accountId(row), ledger.asset(row), shards.homeOf(ledger.asset(row)));
        }

        return hasNews;
    }

    static void send(final Venue venue, final int accountId, final int assetId, final int homeId)
    {
        final Shards shards = venue.shards();
        final Funds funds = venue.accounts().funds();
        if (shards.isOther(homeId) && (funds.hasRoomFor(1) || Funds.NIL != funds.find(accountId, assetId, homeId)))
        {
            funds.sendSeq(funds.obtain(accountId, assetId, homeId), ++shards.get(homeId).sentSeq);
        }
    }

    // By account, as a snapshot gives the rows other numbers.
    private void addUntoldBalances()
    {
        final IntHashSet assetIds = shards.untoldAssetIds;
        assetIds.removeIfInt((id) -> !isTold(id) || 0 == ledger.rowCountIn(id));
        if (assetIds.isEmpty())
        {
            return;
        }
        for (final long key : ledger.keysIn(venue.assets().ids().all(assetIds::contains)))
        {
            onChange(ledger.find((int)(key >> Integer.SIZE), (int)key));
        }
        assetIds.clear();
    }
}
