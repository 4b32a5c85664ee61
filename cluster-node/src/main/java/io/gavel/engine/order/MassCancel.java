package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.Connection;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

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
    /** Orders that were accepted at or before this event are meant. */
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

    /** Whether it means the orders for the day of each instrument whose day has ended since they were accepted. */
    boolean isDayEnd()
    {
        return CancelReason.DAY_ENDED == reason;
    }

    /** Whether a cause means a waiting order of this kind. The end of an auction leaves those that may rest. */
    static boolean means(final CancelReason reason, final OrderForm form)
    {
        final boolean isForClose = TimeInForce.AT_THE_CLOSE == form.timeInForce;

        return switch (reason)
        {
            case AUCTION_ENDED -> isForClose;
            case MARKET_REMAINDER -> !isForClose && !form.isStop() && (form.isMarket() || form.isForAuction());
            default -> true;
        };
    }

    boolean isLike(final MassCancel other)
    {
        return participantId == other.participantId && connection == other.connection &&
            accountId == other.accountId && instrumentId == other.instrumentId && side == other.side &&
            reason == other.reason;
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

    boolean matches(
        final Venue venue, final int owner, final int handle, final int account, final int instrument, final Side of)
    {
        return (ANY == participantId || participantId == owner ||
            participantId == venue.participants().ids().id(Connection.participantIndex(handle))) &&
            (ANY == connection || connection == handle) && (ANY == accountId || accountId == account) &&
            (ANY == instrumentId || instrumentId == instrument) && (Side.NULL_VAL == side || side == of);
    }
}
