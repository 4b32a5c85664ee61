package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Funds;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.shard.state.Shards;
import io.gavel.venue.Feature;

/**
 * A buy may pass a gain on another shard, as one engine takes both if the buy comes first. But if two shards each pass
 * the other's gain, no order of the commands explains it. So a shard's own news of a trader must arrive before his buy.
 */
final class CrossingPositions
{
    private CrossingPositions()
    {
    }

    /** Whether a position of this buyer is on its way from here, while one in what he buys may be on its way here. */
    static boolean mayCross(final Venue venue, final OrderRows rows)
    {
        if (!venue.behaviour().has(Feature.STRICT_SHARES) || !hasSendings(venue.shards()))
        {
            return false;
        }
        final Participant owner = venue.participants().get(rows.participantId);
        for (int i = 0; i < owner.accountCount(); i++)
        {
            if (hasPositionOnItsWay(venue, owner.accountId(i)))
            {
                return isEarnedElsewhere(venue, rows.instrument.baseAssetId());
            }
        }

        return false;
    }

    private static boolean hasSendings(final Shards shards)
    {
        for (int id = 0; id < shards.count(); id++)
        {
            if (shards.get(id).sentSeq > shards.get(id).takenSeq)
            {
                return true;
            }
        }

        return false;
    }

    private static boolean hasPositionOnItsWay(final Venue venue, final int accountId)
    {
        final Ledger ledger = venue.accounts().balances();
        final Funds funds = venue.accounts().funds();
        for (int balance = ledger.first(accountId); Ledger.NIL != balance; balance = ledger.next(balance))
        {
            final int assetId = ledger.asset(balance);
            final int homeId = venue.shards().homeOf(assetId);
            final int row = funds.find(accountId, assetId, homeId);
            if (Funds.NIL != row && funds.sendSeq(row) > venue.shards().get(homeId).takenSeq &&
                null != venue.instruments().firstOfBase(assetId))
            {
                return true;
            }
        }

        return false;
    }

    private static boolean isEarnedElsewhere(final Venue venue, final int assetId)
    {
        for (int index = 1; index <= venue.instruments().count(); index++)
        {
            final Instrument each = venue.instruments().at(index);
            if (assetId == each.quoteAssetId() && !venue.shards().isHome(each.baseAssetId()))
            {
                return true;
            }
        }

        return false;
    }
}
