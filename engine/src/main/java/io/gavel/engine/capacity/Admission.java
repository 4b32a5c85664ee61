package io.gavel.engine.capacity;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.participant.EarlierIds;
import io.gavel.engine.participant.IdTable;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.participant.UsedIds;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;

/**
 * Who may add to a table. Below 80% everybody may. Above, a participant may hold 25 times the square of the share that
 * is free: a quarter at 90%, and a hundredth at 98%. So the heaviest is refused first, and room is left for who comes
 * later. The rule holds for each table within its share, and for the whole where a table has to grow.
 */
public final class Admission
{
    /** What only operators may fill, as a divisor of the capacity. */
    private static final int OPERATORS_PART = 32;
    private static final int ALLOWANCE_FACTOR = 25;
    private static final int SCALE = 1_024;

    private final Venue venue;
    private final Capacity capacity;

    public Admission(final Venue venue)
    {
        this.venue = venue;
        capacity = venue.capacity();
    }

    /** Whether nothing has to be asked, as is usual. */
    public boolean isRoomy()
    {
        return !capacity.isTight();
    }

    public boolean hasRoomForId(final Participant participant)
    {
        return isRoomy() || admits(Table.CL_ORD_IDS, IdTable.BUCKET_BYTES, participant);
    }

    /**
     * Whether there is room for a new order.
     *
     * @param mayStay whether it may outlast its command. Any other order gives its slot back at once.
     */
    public RejectReason checkOrder(
        final Participant participant, final boolean mayStay, final boolean needsLevel, final boolean needsExposure,
        final boolean needsBalance)
    {
        if (mayStay && !admits(Table.ORDERS, Table.ORDER_BYTES, participant))
        {
            return RejectReason.ORDERS_FULL;
        }
        if (needsLevel && !hasRoomForLevel(participant))
        {
            return RejectReason.PRICE_LEVELS_FULL;
        }
        if (needsExposure && !admits(Table.EXPOSURES, 2 * Table.EXPOSURE_BYTES, participant))
        {
            return RejectReason.TOO_MANY;
        }
        if (needsBalance && !admits(Table.BALANCES, 2 * Table.BALANCE_BYTES, participant))
        {
            return RejectReason.TOO_MANY;
        }
        return RejectReason.NONE;
    }

    public boolean hasRoomForLevel(final Participant participant)
    {
        return admits(Table.PRICE_LEVELS, OrderPool.LEVEL_BYTES_MAX, participant);
    }

    /** For the new id of a replace that only reduces an order: what else the participant holds does not count. */
    public boolean hasRoomForIdOfReduction(final Participant participant)
    {
        return 0 != capacity.bytes() &&
            admits(Table.CL_ORD_IDS, IdTable.BUCKET_BYTES, participant, ownBytes(Table.CL_ORD_IDS, participant));
    }

    /** Staff and their consoles can always come in. Nobody's orders count, as he may have come to cancel them. */
    public boolean hasRoomForConnection(final Participant participant)
    {
        return StaffLogons.isStaff(participant.role()) || venue.participants().staff().isConsole(participant) ||
            admits(Table.CONNECTIONS, Table.CONNECTION_BYTES, participant, ownBytes(Table.CONNECTIONS, participant)) ||
            new Reserve(venue).coversConnection(participant);
    }

    /** Whether an admin command may add so many bytes to a table. Only a trader is held to a fair part. */
    public boolean hasRoomFor(final Table table, final long bytes, final Participant sender)
    {
        return isRoomy() || (Role.TRADER == sender.role() ? admits(table, bytes, sender) :
            capacity.liveBytes(table) + bytes <= capacity.shareBytes(table) &&
            capacity.usedBytes() + bytes <= capacity.bytes());
    }

    private boolean admits(final Table table, final long bytes, final Participant participant)
    {
        return isRoomy() || admits(table, bytes, participant, ownBytes(participant));
    }

    private boolean admits(final Table table, final long bytes, final Participant participant, final long ownOfWhole)
    {
        if (isRoomy())
        {
            return true;
        }
        final long live = capacity.liveBytes(table);
        final long tradersBytes = capacity.bytes() - capacity.bytes() / OPERATORS_PART;
        return isFair(ownBytes(table, participant), live + bytes, capacity.shareBytes(table)) &&
            (live + bytes <= capacity.heldBytes(table) ||
            isFair(ownOfWhole, capacity.usedBytes() + bytes, tradersBytes));
    }

    private static boolean isFair(final long own, final long used, final long bound)
    {
        final long free = bound - used;
        return free >= 0 &&
            (!Capacity.isTight(used, bound) || own <= free * (free * ALLOWANCE_FACTOR * SCALE / bound) / SCALE);
    }

    /** What a participant is taken to hold of the capacity. */
    public long ownBytes(final Participant participant)
    {
        return ownBytes(Table.ORDERS, participant) + ownBytes(Table.EXPOSURES, participant) +
            ownBytes(Table.BALANCES, participant) + ownBytes(Table.CL_ORD_IDS, participant) +
            ownBytes(Table.CONNECTIONS, participant) + ownBytes(Table.REFERENCE_DATA, participant);
    }

    // Levels are shared, so a participant's orders stand for them. Its balances stand for its exposures.
    private long ownBytes(final Table table, final Participant participant)
    {
        final long balances = venue.accounts().balances().rowCountOf(participant.participantId());
        return switch (table)
        {
            case ORDERS -> (long)participant.openOrders() * Table.ORDER_BYTES;
            case PRICE_LEVELS ->
                Math.min(capacity.liveBytes(table), (long)participant.openOrders() * OrderPool.LEVEL_BYTES_MAX);
            case EXPOSURES -> Math.min(capacity.liveBytes(table), 2 * balances * Table.EXPOSURE_BYTES);
            case BALANCES -> balances * Table.BALANCE_BYTES;
            case CL_ORD_IDS -> idBytes(participant);
            case CONNECTIONS -> ConnectionRoom.bytes(participant);
            case REFERENCE_DATA -> (long)participant.requestKeys().count() * Table.REQUEST_KEY_BYTES;
        };
    }

    // Who has just been given a window must be able to go on, as only new ids push the old ones out.
    private long idBytes(final Participant participant)
    {
        final EarlierIds earlier = venue.participants().earlierIds();
        final long earlierBytes = null == earlier ? 0 : earlier.bytes(participant);
        final long bytes = participant.usedIdBytes() + earlierBytes + participant.clOrdIds().bytes();
        final long window = venue.participantLimits().limit(participant.participantId(), 0, LimitType.CL_ORD_ID_WINDOW);
        return window > 0 && window < bytes ? Math.min(bytes, 2 * window * UsedIds.ID_BYTES_MAX) : bytes;
    }
}
