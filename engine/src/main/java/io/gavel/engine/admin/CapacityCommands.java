package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.schema.CapacitySetEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SetCapacityDecoder;
import io.gavel.venue.Feature;

/** The command that sets the capacity, and what the capacity says to those that add limits or many balances. */
final class CapacityCommands
{
    // What limits may take beyond their table's share, as a divisor of the capacity.
    private static final int LIMITS_PART = 64;

    private final CommandContext context;
    private final Venue venue;
    private final Admission admission;

    CapacityCommands(final CommandContext context)
    {
        this.context = context;
        venue = context.venue;
        admission = new Admission(venue);
    }

    /** Emits AdminReport and CapacitySet. */
    void onSetCapacity(final SetCapacityDecoder command)
    {
        final Capacity capacity = venue.capacity();
        final long bytes = command.capacityBytes();
        capacity.measure(venue);
        final RejectReason reason =
            bytes <= 0 || bytes > capacity.leaderMaxBytes() ||
            bytes < Math.min(capacity.bytes(), capacity.neededBytes()) ? RejectReason.INVALID_CAPACITY :
            bytes == capacity.bytes() ? RejectReason.ALREADY_SO : RejectReason.NONE;
        if (context.answer(bytes, reason))
        {
            capacity.bytes(bytes);
            context.reserve.countLimits(0);
            context.events.begin(new CapacitySetEncoder()).capacityBytes(bytes);
        }
    }

    /** Whether so many balances fit at once, also where the venue is far from full now. */
    boolean hasRoomForBalances(final int rows)
    {
        final Capacity capacity = venue.capacity();
        final long bytes = (long)rows * Table.BALANCE_BYTES;
        return 0 == rows || 0 == capacity.bytes() || capacity.usedBytes() + bytes <= capacity.bytes() &&
            capacity.liveBytes(Table.BALANCES) + bytes <= capacity.shareBytes(Table.BALANCES);
    }

    /** Limits may be what stops a flood, so they are set in a full venue too. */
    boolean hasRoomForLimit(final boolean isNew)
    {
        if (venue.behaviour().has(Feature.EXIT_RESERVE))
        {
            return !isNew || admission.isRoomy() || context.reserve.coversLimit();
        }
        final Capacity capacity = venue.capacity();
        final long beyondShare = capacity.liveBytes(Table.REFERENCE_DATA) - capacity.shareBytes(Table.REFERENCE_DATA);
        return admission.isRoomy() || beyondShare <= capacity.bytes() / LIMITS_PART;
    }
}
