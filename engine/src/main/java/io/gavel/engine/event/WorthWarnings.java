package io.gavel.engine.event;

import io.gavel.engine.Venue;
import io.gavel.engine.risk.WorthLimits;
import io.gavel.engine.risk.WorthRow;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthLimitNearEncoder;

/** Emits WorthLimitNear for the limits that an input has left nearly used up. */
public record WorthWarnings(Venue venue, EventEncoder events, WorthLimitNearEncoder event)
    implements WorthLimits.Listener
{
    public void emit()
    {
        venue.worthWarningDue(false);
        venue.worthLimits(Scope.ACCOUNT).warn(this);
        venue.worthLimits(Scope.PARTICIPANT).warn(this);
    }

    @Override
    public void onNear(final WorthLimits limits, final int ownerId, final WorthRow row, final long shareMinor)
    {
        events.begin(event).valueMinor(row.valueMinor).shareMinor(shareMinor).usedMinor(limits.usedMinor(row))
            .ownerId(ownerId).participantId(limits.participantOf(ownerId)).shardId(venue.shards().ownId)
            .assetId(row.assetId).scope(limits.scope).worthType(row.type)
            .decimals((short)venue.assets().decimals(row.assetId));
        venue.assets().symbols().encode(
            row.assetId, event.buffer(), event.offset() + WorthLimitNearEncoder.symbolEncodingOffset());
    }
}
