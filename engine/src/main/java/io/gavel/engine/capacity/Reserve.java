package io.gavel.engine.capacity;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.Role;
import io.gavel.venue.Feature;
import io.gavel.venue.Roles;

/**
 * Room for leaving a full venue. It lies beyond the capacity and the tables' shares, in the part of the heap that
 * those leave free. So neither what fills a venue nor a lower capacity can take it. Commands ask here once
 * {@link Admission} has refused them.
 */
public final class Reserve
{
    /** A trader who has so many rows of a kind gets no more of them from the reserve's second half. */
    public static final int FEW_ROWS = 4;

    private static final int CAPACITY_DIVISOR = 16;
    private static final int DEBTS_DIVISOR = 8;
    private static final long BYTES_MIN = 16 << 20;

    private final Venue venue;

    public Reserve(final Venue venue)
    {
        this.venue = venue;
    }

    /** Its size; 0 where the venue has none. */
    public static long bytes(final Venue venue)
    {
        return venue.behaviour().has(Feature.EXIT_RESERVE) && 0 != venue.capacity().bytes() ?
            Math.max(BYTES_MIN, venue.capacity().bytes() / CAPACITY_DIVISOR) : 0;
    }

    /** What is taken of it, as last measured. The connections of staff come on top, as they are never refused. */
    public static long usedBytes(final Venue venue)
    {
        long beyond = beyondCapacity(venue) - usedByLimits(venue);
        if (beyond <= 0 || 0 == bytes(venue))
        {
            return 0;
        }
        for (final int id : venue.participants().staffIds())
        {
            final Participant staff = venue.participants().get(id);
            beyond -= runsVenue(staff.role()) || venue.participants().staff().isConsole(staff) ?
                ConnectionRoom.bytes(staff) : 0;
        }

        return Math.max(0, beyond);
    }

    /** The room of new risk limits. It comes on top, so that limits and withdrawals can't crowd each other out. */
    public static long bytesForLimits(final Venue venue)
    {
        return venue.behaviour().has(Feature.RESTRICTIONS_WHEN_FULL) ? bytes(venue) / 2 : 0;
    }

    public static long usedByLimits(final Venue venue)
    {
        return Math.min((long)venue.capacity().reservedLimits * Table.LIMIT_BYTES, beyondCapacity(venue));
    }

    private static long beyondCapacity(final Venue venue)
    {
        return Math.max(0, venue.capacity().usedBytes() - venue.capacity().bytes());
    }

    public boolean coversLimit()
    {
        return 0 == bytesForLimits(venue) ? coversAid(Table.LIMIT_BYTES) :
            usedByLimits(venue) + Table.LIMIT_BYTES <= bytesForLimits(venue);
    }

    /** Counts new or removed risk limits. Those that fit into the capacity by now count no more. */
    public void countLimits(final int more)
    {
        if (0 != bytesForLimits(venue))
        {
            venue.capacity().measure(venue);
            venue.capacity().reservedLimits = Math.max(0, venue.capacity().reservedLimits + more);
            venue.capacity().reservedLimits = (int)(usedByLimits(venue) / Table.LIMIT_BYTES);
        }
    }

    public static boolean runsVenue(final Role role)
    {
        return Role.OPERATOR == role || Role.RISK_OFFICER == role || Role.GATEWAY == role ||
            Roles.isOutsideSystem(role);
    }

    /** Whether the connections and keys of a role always have room. */
    public boolean coversStaff(final Role role)
    {
        return 0 != bytes(venue) && runsVenue(role);
    }

    public boolean coversNewStaff(final Role role)
    {
        return coversStaff(role) && venue.participants().staffIds().length < Limits.STAFF_RESERVE;
    }

    /** For a row that a withdrawal needs, and of which no trader can ask for many. */
    public boolean coversExit()
    {
        return coversExit(0);
    }

    /** For a row that a withdrawal needs, where its trader has so many of that kind already. */
    public boolean coversExit(final int ownRows)
    {
        return usedBytes(venue) < bytes(venue) / (ownRows < FEW_ROWS ? 1 : 2);
    }

    /** For a row that the payment of a debt needs. It may go a little beyond, where withdrawals have used all. */
    public boolean coversDebtPayment()
    {
        return usedBytes(venue) < bytes(venue) + bytes(venue) / DEBTS_DIVISOR;
    }

    /** For what may be needed on the way out, but has other uses too. It gets the first quarter only. */
    public boolean coversAid(final long bytes)
    {
        return usedBytes(venue) + bytes < bytes(venue) / 4;
    }

    /** For any connection of staff, and for the only wide one of a trader who has a balance. */
    boolean coversConnection(final Participant participant)
    {
        final long beyondShare =
            venue.capacity().liveBytes(Table.CONNECTIONS) - venue.capacity().shareBytes(Table.CONNECTIONS);
        final boolean isNeeded = ConnectionRoom.bytes(participant) < Table.CONNECTION_BYTES &&
            venue.accounts().balances().rowCountOf(participant.participantId()) > 0;

        return coversStaff(participant.role()) ||
            isNeeded && beyondShare < bytes(venue) / 4 && coversAid(Table.CONNECTION_BYTES);
    }
}
