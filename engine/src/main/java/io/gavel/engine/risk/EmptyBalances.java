package io.gavel.engine.risk;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.venue.Feature;
import io.gavel.venue.ShardMap;

import static io.gavel.engine.table.RowTable.NIL;

/** Frees the balances of shares that a trader no longer has, so that his rows don't grow with the years. */
public final class EmptyBalances
{
    /** A customer with fewer balances keeps the empty ones until his account is closed. */
    public static final int KEPT = 16;

    // A refused order may come again and again, so it looks at no more rows than this.
    private static final int ROWS_PER_ORDER_MAX = 1_024;

    private EmptyBalances()
    {
    }

    /** Frees those of a customer's account that nothing refers to, but for one row. */
    public static void free(final Venue venue, final int accountId, final int keptRow)
    {
        final boolean hasOrders = venue.accounts().openOrders(accountId) > 0;
        if (venue.behaviour().has(hasOrders ? Feature.FREED_BALANCES : Feature.MANY_CUSTOMERS) &&
            !venue.participants().get(venue.accounts().participantId(accountId)).hasPassword())
        {
            free(venue, accountId, keptRow, hasOrders);
        }
    }

    /** The same for anybody's order that needs a balance in a venue that is filling up, be it taken or not. */
    public static void makeRoom(final Venue venue, final OrderRows rows)
    {
        if (rows.needsBalance() && venue.behaviour().has(Feature.FREED_BALANCES))
        {
            free(venue, rows.accountId, rows.base, true);
            venue.capacity().beginInput(venue);
        }
    }

    private static void free(final Venue venue, final int accountId, final int keptRow, final boolean mayHaveOrders)
    {
        if (venue.corporateAction().isUnderWay)
        {
            return;
        }
        final Ledger ledger = venue.accounts().balances();
        int before = NIL;
        int left = mayHaveOrders ? ROWS_PER_ORDER_MAX : Integer.MAX_VALUE;
        for (int row = ledger.first(accountId); NIL != row && left > 0; left--)
        {
            final int next = ledger.next(row);
            final boolean isEmpty = row != keptRow && 0 == ledger.balance(row);
            if (isEmpty && !isNeeded(venue, accountId, ledger.asset(row)) &&
                (!mayHaveOrders || isIdle(venue, accountId, ledger.asset(row))))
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

    // Each open order, and each exit that a bracket reserves, counts in its account's exposure.
    private static boolean isIdle(final Venue venue, final int accountId, final int assetId)
    {
        final Exposures exposures = venue.accountExposures();
        boolean isIdle = true;
        for (Instrument each = venue.instruments().firstOfBase(assetId); null != each; each = each.nextOfBase())
        {
            isIdle &= exposures.isIdle(exposures.find(accountId, each.instrumentId()));
        }
        return isIdle;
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
