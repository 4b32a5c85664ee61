package io.gavel.engine.shard.state;

import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.Table;
import io.gavel.venue.Feature;

/**
 * Bounds the changes that shard 0 keeps for a shard that lacks them. Customers may fill only half of that room, so
 * staff can still act, and its last quarter is for restrictions. Before behaviour 18, all share
 * {@link CopyLog#COMMANDS_MAX} changes.
 */
public record Backlog(Venue venue)
{
    // Each half is this part of the capacity, but holds at least COMMANDS_MAX changes.
    private static final int CAPACITY_DIVISOR = 8;
    // So many may be on their way on a full venue too.
    private static final int IN_FLIGHT_MAX = 1_024;
    private static final int USUAL_BYTES = 400;
    private static final long DEFAULT_CAPACITY_BYTES = 1L << 30;

    /** The cursor at which it begins, as far as the log has to keep it beside its newest commands. */
    public long cursor()
    {
        return mayBeLong() ? confirmedCursor() : Long.MAX_VALUE;
    }

    boolean hasRoomFor(final int more)
    {
        return mayBeLong() ? fits(more, 4) : count() + more <= CopyLog.COMMANDS_MAX;
    }

    /** Whether a sign-up, or a customer's own change, leaves staff their room. */
    public boolean hasRoomForCustomers()
    {
        return !mayBeLong() || count() < IN_FLIGHT_MAX || fits(1, 2) && !isVenueFull();
    }

    /** Whether a change by staff leaves restrictions their room. */
    public boolean hasRoomForStaff()
    {
        return fits(1, 3);
    }

    /** What counts against the capacity. */
    public long bytes()
    {
        return venue.shards().copies.backlogBytes() + venue.shards().kept.bytes();
    }

    /** The most that the older changes may take, which only a restored shard needs. */
    public long historyBytesMax()
    {
        return venue.behaviour().has(Feature.LONG_HISTORIES) ? halfBytes() : 0;
    }

    /** Those don't count against the capacity, so they give way as the venue fills. */
    public void shrinkHistory()
    {
        final Capacity capacity = venue.capacity();
        if (0 != historyBytesMax() && 0 != capacity.bytes() && venue.shards().copies.isLong())
        {
            capacity.measure(venue);
            venue.shards().copies.trim(Math.min(historyBytesMax(), (capacity.bytes() - capacity.usedBytes()) / 2));
        }
    }

    /** About how many changes of the present sizes fit, before those of customers are refused. */
    public long countMax()
    {
        final long bytes = venue.shards().copies.backlogBytes();
        final long roomBytes = venue.capacity().bytes() / CAPACITY_DIVISOR;

        return !mayBeLong() ? CopyLog.COMMANDS_MAX : Math.max(CopyLog.COMMANDS_MAX,
            0 == bytes ? roomBytes / USUAL_BYTES : count() * roomBytes / bytes);
    }

    private boolean isVenueFull()
    {
        final Capacity capacity = venue.capacity();

        return 0 != capacity.bytes() && (capacity.usedBytes() >= capacity.bytes() ||
            capacity.liveBytes(Table.REFERENCE_DATA) >= capacity.shareBytes(Table.REFERENCE_DATA));
    }

    private boolean fits(final int more, final long quarters)
    {
        return count() + more <= quarters * CopyLog.COMMANDS_MAX / 2 || bytes() < quarters * halfBytes() / 2;
    }

    private long halfBytes()
    {
        return (0 == venue.capacity().bytes() ? DEFAULT_CAPACITY_BYTES : venue.capacity().bytes()) / CAPACITY_DIVISOR;
    }

    private boolean mayBeLong()
    {
        return 0 == venue.shards().ownId && venue.behaviour().has(Feature.LONG_BACKLOGS);
    }

    /** The changes that the slowest shard lacks, on shard 0. */
    public long count()
    {
        return venue.shards().copies.cursor() - confirmedCursor();
    }

    private long confirmedCursor()
    {
        final Shards shards = venue.shards();
        long cursor = shards.copies.cursor();
        for (int id = 1; id < shards.count(); id++)
        {
            cursor = Math.min(cursor, shards.get(id).confirmedCopies);
        }

        return cursor;
    }
}
