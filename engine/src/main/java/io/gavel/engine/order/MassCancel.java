package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.Connection;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;

/** One cancelling of many orders: which, why, and how far it has come. What is not said lets every order through. */
public final class MassCancel
{
    /** Of a filter that lets everything through. */
    public static final int ANY = -1;

    /** Who owns the orders, or entered them for others. */
    public int participantId = ANY;
    /** Handle of the connection that entered the orders. */
    public int connection = ANY;
    public int accountId = ANY;
    public int instrumentId = ANY;
    public Side side = Side.NULL_VAL;
    public ExecType execType = ExecType.CANCELED;
    public CancelReason reason = CancelReason.MASS_CANCEL;
    /** Orders that were accepted at or before this event are covered. */
    public long untilSeq;
    /** Slot at which it goes on. */
    public int cursor;

    public MassCancel participant(final int id)
    {
        participantId = id;
        return this;
    }

    public MassCancel connection(final int handle)
    {
        connection = handle;
        return this;
    }

    public MassCancel account(final int id)
    {
        accountId = id;
        return this;
    }

    public MassCancel instrument(final int id)
    {
        instrumentId = id;
        return this;
    }

    public MassCancel side(final Side ofOrders)
    {
        side = ofOrders;
        return this;
    }

    /** What is told of each order: CANCELED or EXPIRED, and why. */
    public MassCancel because(final ExecType type, final CancelReason why)
    {
        execType = type;
        reason = why;
        return this;
    }

    public MassCancel from(final long seq, final int slot)
    {
        untilSeq = seq;
        cursor = slot;
        return this;
    }

    /** Whether it covers the orders for the day of each instrument whose day has ended since they were accepted. */
    boolean isDayEnd()
    {
        return CancelReason.DAY_ENDED == reason;
    }

    /** Whether both have the same filter and the same reason. */
    public boolean isLike(final MassCancel other)
    {
        final boolean hasSameOwner =
            participantId == other.participantId && connection == other.connection && accountId == other.accountId;
        return hasSameOwner && instrumentId == other.instrumentId && side == other.side && reason == other.reason;
    }

    boolean matches(final int slot, final Venue venue)
    {
        final Orders orders = venue.orders();
        if (isDayEnd())
        {
            return orders.endsWithDay(slot) &&
                orders.entrySeq(slot) <= venue.instruments().get(orders.instrumentId(slot)).trading().dayEndSeq;
        }
        return orders.entrySeq(slot) <= untilSeq && matches(venue, orders.participantId(slot), orders.connection(slot),
            ANY == accountId ? ANY : venue.accountId(slot), orders.instrumentId(slot), orders.side(slot));
    }

    /** Whether the filter lets an order through that has this owner, connection, account, instrument and side. */
    public boolean matches(
        final Venue venue, final int owner, final int handle, final int account, final int instrument, final Side of)
    {
        final boolean isOfParticipant = allows(participantId, owner) ||
            participantId == venue.participants().ids().id(Connection.participantIndex(handle));
        final boolean isOfSender = isOfParticipant && allows(connection, handle) && allows(accountId, account);
        return isOfSender && allows(instrumentId, instrument) && (Side.NULL_VAL == side || side == of);
    }

    private static boolean allows(final int filter, final int id)
    {
        return ANY == filter || filter == id;
    }
}
