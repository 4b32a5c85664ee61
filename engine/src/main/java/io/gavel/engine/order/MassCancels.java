package io.gavel.engine.order;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.risk.PreTradeRisk;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;
import java.util.ArrayList;
import java.util.List;

/**
 * Cancels many orders without holding trading up: in slices, by ascending order slot, the first within the command that
 * asks for it and each other one by a timer. Those that are asked for meanwhile wait their turn. A
 * customer's orders are found without a search, and end at once.
 */
public final class MassCancels
{
    /** Orders that one slice cancels. */
    public static final int CANCELS_PER_SLICE = 1_000;

    private static final int SLOTS_PER_SLICE = 65_536;
    /** Those that participants and operators asked for: what the venue cancels of its own accord is not bounded. */
    private static final int ASKED_MAX = 1_024;
    private static final int STAFF_ASKED_MAX = 64;

    /** What is under way, and behind it what waits. */
    public final List<MassCancel> queue = new ArrayList<>();
    private final Venue venue;
    private final EngineOutput output;
    private final OpenOrders openOrders;
    private final PreTradeRisk risk;

    MassCancels(final Venue venue, final EngineOutput output, final OpenOrders openOrders)
    {
        this.venue = venue;
        this.output = output;
        this.openOrders = openOrders;
        risk = new PreTradeRisk(venue);
    }

    boolean mayBar()
    {
        return !queue.isEmpty() && venue.behaviour().has(Feature.CONTROLLED_MATCHING);
    }

    /** Whether an order must not trade, as its owner may have no orders and the slices have yet to reach it. */
    boolean isBarred(final int slot)
    {
        return mayBar() && RejectReason.NONE != risk.checkMayHaveOrders(venue.accountId(slot),
            venue.participants().get(venue.orders().participantId(slot)),
            venue.participants().connection(venue.orders().connection(slot)).participantId());
    }

    boolean cancelIfBarred(final int slot)
    {
        final boolean isBarred = isBarred(slot);
        if (isBarred)
        {
            openOrders.end(slot, ExecType.CANCELED, venue.accounts().isVerified(venue.accountId(slot)) ?
                CancelReason.KILL_SWITCH : CancelReason.ACCOUNT_STATUS);
        }
        return isBarred;
    }

    /** Whether a participant, of which each has one at most, or {@link MassCancel#ANY} may ask for another one. */
    public boolean canBegin(final int participantId)
    {
        int asked = 0;
        boolean isFirst = true;
        for (int i = 0; i < queue.size(); i++)
        {
            asked += CancelReason.MASS_CANCEL == queue.get(i).reason ? 1 : 0;
            isFirst &= MassCancel.ANY == participantId || participantId != queue.get(i).participantId;
        }
        final boolean isOfStaff = MassCancel.ANY == participantId && venue.behaviour().has(Feature.EXIT_RESERVE);
        return isFirst && asked < ASKED_MAX + (isOfStaff ? STAFF_ASKED_MAX : 0);
    }

    /** As {@link #begin}, but extends a queued mass cancel of the same orders to newer ones: repeats don't pile up. */
    public void beginOrExtend(final MassCancel massCancel)
    {
        for (int i = 1; i < queue.size(); i++)
        {
            if (massCancel.isLike(queue.get(i)) && mayTakeLonger(massCancel.participantId, massCancel.accountId))
            {
                queue.get(i).from(venue.eventSeq(), 0);
                remember(massCancel);
                return;
            }
        }
        begin(massCancel);
    }

    /** Whether what would be begun now may need more than its first slice. Either id may be nobody's. */
    public boolean mayTakeLonger(final int participantId, final long accountId)
    {
        final boolean isSearchLong = !queue.isEmpty() || venue.pool().slotCount() > SLOTS_PER_SLICE ||
            venue.orders().openCount() > CANCELS_PER_SLICE;
        return isSearchLong && null == CustomerOrders.slotsOf(venue, participantId, accountId);
    }

    /** Cancels the orders that fit, of those accepted up to now. Emits for each its report and OrderDeleted. */
    public void begin(final MassCancel massCancel)
    {
        remember(massCancel.from(venue.eventSeq(), 0));
        final int[] slots = CustomerOrders.slotsOf(venue, massCancel.participantId, massCancel.accountId);
        if (null == slots)
        {
            queue.add(massCancel);
            start();
            return;
        }
        for (final int slot : slots)
        {
            cancelIfMeant(massCancel, slot);
        }
    }

    private boolean cancelIfMeant(final MassCancel massCancel, final int slot)
    {
        final boolean isMeant = venue.isOpen(slot) && venue.orders().isListed(slot) && massCancel.matches(slot, venue);
        if (isMeant)
        {
            openOrders.end(slot, massCancel.execType, massCancel.reason);
        }
        return isMeant;
    }

    /** As {@link #begin}, but without the search through all orders if none that fits is open. */
    public void beginOrRemember(final boolean hasOpenOrders, final MassCancel massCancel)
    {
        if (hasOpenOrders)
        {
            begin(massCancel);
        }
        else
        {
            endWaiting(massCancel);
        }
    }

    /** As {@link #remember}, for the causes that older behaviours overlook. */
    public void endWaiting(final MassCancel massCancel)
    {
        if (venue.behaviour().has(Feature.OVERTAKEN_ORDERS))
        {
            remember(massCancel);
        }
    }

    /** Has it cancel the orders that wait for funds at their senders, when they come again. */
    public void remember(final MassCancel massCancel)
    {
        venue.otherClusters().onMassCancel(massCancel);
    }

    /**
     * The day of an instrument has ended. Its orders for the day expire once {@link #start()} is called, together with
     * those of all others whose day ends until then.
     */
    public void wantDayEnd()
    {
        boolean isWaiting = 0 == venue.orders().openDayCount();
        for (int i = 0; !isWaiting && i < queue.size(); i++)
        {
            isWaiting = queue.get(i).isDayEnd() && 0 == queue.get(i).cursor;
        }
        if (!isWaiting)
        {
            queue.add(new MassCancel().because(ExecType.EXPIRED, CancelReason.DAY_ENDED));
        }
    }

    /** Begins with what waits, where nothing is under way. */
    public void start()
    {
        if (!queue.isEmpty() && 0 == venue.timers().deadlineNs(Timers.MASS_CANCELS))
        {
            step();
        }
    }

    /** One slice; nothing where none is under way. */
    public void step()
    {
        int slots = SLOTS_PER_SLICE;
        int cancels = CANCELS_PER_SLICE;
        while (!queue.isEmpty() && slots > 0 && cancels > 0)
        {
            final MassCancel next = queue.get(0);
            final int end = (int)Math.min(venue.pool().slotCount(), (long)next.cursor + slots);
            slots -= Math.max(1, end - next.cursor);
            for (; next.cursor < end && cancels > 0; next.cursor++)
            {
                cancels -= cancelIfMeant(next, next.cursor) ? 1 : 0;
            }
            if (next.cursor >= venue.pool().slotCount())
            {
                queue.remove(0);
            }
        }
        if (!queue.isEmpty())
        {
            venue.timers().want(Timers.MASS_CANCELS, venue.timeNs() + Timers.SLICE_PAUSE_NS, output);
        }
    }
}
