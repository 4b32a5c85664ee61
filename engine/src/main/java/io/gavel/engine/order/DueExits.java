package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.CancelReason;

import java.util.ArrayList;
import java.util.List;

/**
 * The exits of brackets whose entries have ended, in that order. They wait until the command or timer is done, because
 * no order may enter a book in the middle of a match. So none waits between commands, and a snapshot has none.
 */
final class DueExits
{
    private final Venue venue;
    // Used again and again, so that they cost no garbage.
    private final List<Exit> exits = new ArrayList<>();
    private int head;
    private int tail;

    /** What an exit takes from its entry, whose slot may have another order by then. */
    static final class Exit
    {
        final Parties parties = new Parties();
        ExitReserve reserve;
        // Whether the reserve is still bound, so that nothing else in the command can spend it.
        boolean isReserved;
        long entryOrderId;
        int entryFlags;
        int lots;
        int feeRate;
        long profitTicks;
        long lossTicks;
        long lossLimitTicks;
        int accountId;
        int instrumentId;
        int connection;
    }

    DueExits(final Venue venue)
    {
        this.venue = venue;
    }

    /** An order of a bracket has ended: cancelled for a reason, or NONE. An entry that has traded gets its exit. */
    void onEnded(final int slot, final CancelReason reason)
    {
        final Orders orders = venue.orders();
        if (0 != orders.parentOrderId(slot) || 0 == orders.cumQty(slot) || isWithdrawal(reason))
        {
            return;
        }
        if (tail == exits.size())
        {
            exits.add(new Exit());
            exits.get(tail).reserve = new ExitReserve(venue);
        }
        venue.dueWork().mark();
        final Exit exit = exits.get(tail++);
        exit.entryOrderId = venue.pool().orderId(slot);
        exit.entryFlags = orders.flags(slot);
        exit.lots = orders.cumQty(slot);
        exit.feeRate = orders.feeRate(slot);
        exit.profitTicks = orders.takeProfitTicks(slot);
        exit.lossTicks = orders.stopLossTicks(slot);
        exit.lossLimitTicks = orders.stopLossLimitTicks(slot);
        exit.accountId = venue.accountId(slot);
        exit.instrumentId = orders.instrumentId(slot);
        exit.connection = orders.connection(slot);
        orders.parties(slot, exit.parties);
        // A delisting or a corporate action rejects the exit, and may need the balances before that.
        final Instrument instrument = venue.instruments().get(exit.instrumentId);
        exit.isReserved = orders.reservesExit(slot) && !instrument.trading().isDelisted &&
            !instrument.isFrozenBy(venue.corporateAction());
        if (exit.isReserved)
        {
            exit.reserve.of(slot).bind();
        }
    }

    // Whoever takes orders out of the market wants no new one for it.
    private static boolean isWithdrawal(final CancelReason reason)
    {
        return switch (reason)
        {
            case REQUESTED, MASS_CANCEL, KILL_SWITCH, DISCONNECTED, DEAD_MAN, ACCOUNT_STATUS, CORPORATE_ACTION -> true;
            default -> false;
        };
    }

    /** The next exit, valid until the next call; null where there is none. */
    Exit poll()
    {
        if (head < tail)
        {
            return exits.get(head++);
        }
        head = 0;
        tail = 0;
        return null;
    }
}
