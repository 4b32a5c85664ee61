package io.gavel.chaos.simulation;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelOperator;
import io.gavel.engine.Venue;
import io.gavel.schema.RejectReason;

/**
 * Worth limits in a {@link Comparison}. A shard has only a share, so it may refuse sooner. But one engine must accept
 * all that the shards do, and count the same use.
 */
final class ComparedWorth
{
    private ComparedWorth()
    {
    }

    static boolean isRefusedForShare(final Object answer, final Venue venue)
    {
        return answer instanceof ExecutionReport order && (RejectReason.DAY_NOTIONAL_LIMIT == order.rejectReason() ||
            RejectReason.OPEN_ORDERS_LIMIT == order.rejectReason()) && isLimited(venue, (int)order.accountId());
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
