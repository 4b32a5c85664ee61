package io.gavel.engine.risk;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.venue.Feature;
import io.gavel.venue.ShardMap;

import static io.gavel.engine.RowTable.NIL;

/** Frees the balances of shares that a customer no longer has, so that his rows don't grow with the years. */
public final class EmptyBalances
{
    /** A customer with fewer balances keeps the empty ones until his account is closed. */
    public static final int KEPT = 16;

    private EmptyBalances()
    {
    }

    /** Frees those of an account that nothing refers to, but for one row. */
    public static void free(final Venue venue, final int accountId, final int keptRow)
    {
        if (!venue.behaviour().has(Feature.MANY_CUSTOMERS) || venue.accounts().openOrders(accountId) > 0 ||
            venue.corporateAction().isUnderWay ||
            venue.participants().get(venue.accounts().participantId(accountId)).hasPassword())
        {
            return;
        }
        final Ledger ledger = venue.accounts().balances();
        int before = NIL;
        for (int row = ledger.first(accountId); NIL != row; )
        {
            final int next = ledger.next(row);
            if (row != keptRow && 0 == ledger.balance(row) && !isNeeded(venue, accountId, ledger.asset(row)))
            {
                forgetPlace(venue, accountId, ledger.asset(row));
                ledger.free(row, before);
            }
            else
            {
                before = row;
            }
            row = next;
        }
    }

    // Busts, fees, payments, debts and other shards count on these rows. An asset's last one says that it was used.
    private static boolean isNeeded(final Venue venue, final int accountId, final int assetId)
    {
        boolean isNeeded = venue.instruments().isQuote(assetId) || null != venue.custody().asset(assetId) ||
            1 == venue.accounts().balances().rowCountIn(assetId);
        for (int shardId = 0; !isNeeded && shardId < ShardMap.SHARDS_MAX; shardId++)
        {
            isNeeded = NIL != venue.accounts().funds().find(accountId, assetId, shardId);
        }
        return isNeeded;
    }

    private static void forgetPlace(final Venue venue, final int accountId, final int assetId)
    {
        for (Instrument each = venue.instruments().firstOfBase(assetId); null != each; each = each.nextOfBase())
        {
            final int row = venue.accountExposures().find(accountId, each.instrumentId());
            if (NIL != row)
            {
                venue.accountExposures().balances(row, 0);
            }
        }
    }
}
