package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Funds;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;

/** What a risk limit has to know of the other shards, and whether that knowledge is recent enough to rely on. */
final class SharedLimits
{
    private final Venue venue;
    private final Shards shards;

    SharedLimits(final Venue venue)
    {
        this.venue = venue;
        shards = venue.shards();
    }

    long positionElsewhereMinor(final OrderRows rows, final boolean isOfAccount)
    {
        final int assetId = rows.instrument.baseAssetId();
        if (!mayBeElsewhere(assetId))
        {
            return 0;
        }
        if (isPositionInDoubt(rows))
        {
            return Long.MAX_VALUE;
        }
        if (isOfAccount)
        {
            return elsewhereMinor(rows.accountId, assetId);
        }
        final Participant owner = venue.participants().get(rows.participantId);
        long sumMinor = 0;
        for (int i = 0; i < owner.accountCount(); i++)
        {
            sumMinor = Exposures.sum(sumMinor, elsewhereMinor(owner.accountId(i), assetId));
        }
        return sumMinor;
    }

    /** Whether a limit has refused an order only for lack of news from another shard. */
    boolean lacksNews(final RejectReason reason, final OrderRows rows)
    {
        return switch (reason)
        {
            case OPEN_ORDERS_LIMIT, OPEN_WORTH_LIMIT ->
                venue.behaviour().has(Feature.STRICT_SHARES) && awaitsNewsOfExcess(rows);
            case DAY_NOTIONAL_LIMIT, DAY_WORTH_LIMIT ->
                venue.behaviour().has(Feature.WORTH_LIMITS) && awaitsNewsOfExcess(rows);
            case POSITION_LIMIT -> limitsSharedPosition(rows) && isPositionInDoubt(rows);
            default -> false;
        };
    }

    /** Whether a buy meets a limit on a position of which other shards may have a part. */
    boolean limitsSharedPosition(final OrderRows rows)
    {
        final boolean hasLimit = limitsPosition(venue.accountLimits(), rows.accountId, rows) ||
            limitsPosition(venue.participantLimits(), rows.participantId, rows);
        return hasLimit && mayBeElsewhere(rows.instrument.baseAssetId());
    }

    private static boolean limitsPosition(final LimitTable limits, final int ownerId, final OrderRows rows)
    {
        return LimitTable.NONE != limits.limit(ownerId, rows.instrument.instrumentId(), LimitType.MAX_POSITION_LOTS);
    }

    private boolean awaitsNewsOfExcess(final OrderRows rows)
    {
        return shards.isAnySilent(venue.timeNs()) &&
            (venue.accountLimits().isHeld(rows.accountId) || venue.participantLimits().isHeld(rows.participantId));
    }

    private boolean isPositionInDoubt(final OrderRows rows)
    {
        return shards.isAnySilent(venue.timeNs()) || CrossingPositions.mayCross(venue, rows);
    }

    // What an account has in transit, or on other shards.
    private long elsewhereMinor(final int accountId, final int assetId)
    {
        final Funds funds = venue.accounts().funds();
        long minor = funds.netSentMinor(accountId, assetId, shards.count());
        for (int shardId = 0; shardId < shards.count(); shardId++)
        {
            minor += funds.partMinor(funds.find(accountId, assetId, shardId));
        }
        return Math.max(0, minor);
    }

    private boolean mayBeElsewhere(final int assetId)
    {
        return shards.isSharded() && venue.behaviour().has(Feature.NEEDED_FUNDS) &&
            (!shards.staysAtHome(assetId, venue.instruments()) || venue.hasLeftHome(assetId));
    }
}
