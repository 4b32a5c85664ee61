package io.gavel.chaos.simulation;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelOperator;
import io.gavel.engine.Venue;

/**
 * Worth limits in a {@link Comparison}. A shard has only a share, so it may refuse sooner. But one engine must accept
 * all that the shards do, and count the same use.
 */
final class ComparedWorth
{
    private ComparedWorth()
    {
    }

    static boolean isRefusedForShare(final Object answer, final ComparedVenue venue)
    {
        if (!(answer instanceof ExecutionReport order) || !isLimited(venue.first(), (int)order.accountId()))
        {
            return false;
        }
        return switch (order.rejectReason())
        {
            case DAY_NOTIONAL_LIMIT, OPEN_ORDERS_LIMIT -> true;
            // A blocked owner gets this until his shard has heard from one that was away.
            case SHARD_NOT_READY -> venue.scene.shards.stream().map(SimulatedShard::venue)
                .anyMatch((each) -> each.shards().isAnySilent(each.timeNs()));
            default -> false;
        };
    }

    static boolean isLimited(final Venue venue, final int accountId)
    {
        return venue.accountLimits().worth(accountId).length > 0 ||
            venue.participantLimits().worth(ComparedDice.ownerOf(accountId)).length > 0;
    }

    static String use(final ComparedVenue venue)
    {
        return venue.await(venue.operator().worthLimits(GavelOperator.NO_PARTICIPANT)).stream()
            .map((each) -> each.limit() + " used=" + each.used()).toList().toString();
    }
}
