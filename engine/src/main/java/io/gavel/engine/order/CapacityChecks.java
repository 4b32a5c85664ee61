package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Feature;

import static io.gavel.schema.RejectReason.NONE;

/**
 * Checks that the venue has room for an order. The <i>bounds</i> are the fixed sizes of the venue's tables. The
 * <i>capacity</i> is the memory that the venue may use. Once memory runs short, each participant gets a fair share.
 */
public final class CapacityChecks
{
    private final Venue venue;
    private final OrderPool pool;
    private final Admission admission;

    public CapacityChecks(final Venue venue)
    {
        this.venue = venue;
        pool = venue.pool();
        admission = new Admission(venue);
    }

    RejectReason checkBounds(final Candidate candidate, final Participant owner)
    {
        if (pool.isFull())
        {
            return RejectReason.ORDERS_FULL;
        }
        if (!candidate.isPlain && exceedsOldBoundOnWatchedOrders(candidate, owner))
        {
            return RejectReason.WATCHED_ORDERS_FULL;
        }
        if (!pool.hasRoomForNewLevel() && needsNewLevel(candidate))
        {
            return RejectReason.PRICE_LEVELS_FULL;
        }
        if (owner.openOrders() >= Limits.OPEN_ORDERS_PER_PARTICIPANT_MAX && outlastsItsCommand(candidate))
        {
            return RejectReason.TOO_MANY_OPEN_ORDERS;
        }
        return candidate.rows.canObtain() ? NONE : RejectReason.TOO_MANY;
    }

    /** For a new order. A bracket's exit is not asked, as it takes the room that its entry leaves. */
    public RejectReason checkCapacity(final Candidate candidate, final Participant owner)
    {
        if (venue.capacity().isDiskFull())
        {
            return RejectReason.DISK_FULL;
        }
        return admission.isRoomy() ? NONE : checkShareOfCapacity(candidate, owner);
    }

    private RejectReason checkShareOfCapacity(final Candidate candidate, final Participant owner)
    {
        final boolean mayAddLevel = candidate.mayStay() && mayAddLevel(candidate, candidate.isStop(), candidate.side);
        return admission.checkOrder(owner, outlastsItsCommand(candidate), mayAddLevel || exitAddsLevel(candidate),
            candidate.rows.needsExposure(), candidate.rows.needsBalance());
    }

    /** A replace needs no further slot, but it may need a price level. */
    RejectReason checkReplace(final Candidate candidate, final Participant owner)
    {
        final Order order = candidate.replaced;
        if (!candidate.isReduction)
        {
            if (venue.capacity().isDiskFull())
            {
                return RejectReason.DISK_FULL;
            }
            if (!admission.isRoomy() && mayAddLevel(candidate, Orders.PLACE_STOPS == order.place(), order.side()) &&
                !admission.hasRoomForLevel(owner))
            {
                return RejectReason.PRICE_LEVELS_FULL;
            }
        }
        final boolean hasLevel = pool.hasRoomForNewLevel() || canStay(
            candidate, order.place(), order.is(OrderFlags.WATCHED), order.side(), OrderFlags.awaitsRise(order.flags));
        return hasLevel ? NONE : RejectReason.PRICE_LEVELS_FULL;
    }

    private boolean exceedsOldBoundOnWatchedOrders(final Candidate candidate, final Participant owner)
    {
        return !venue.behaviour().has(Feature.RESERVED_EXITS) && candidate.isWatched() &&
            !candidate.instrument.trading().watched().hasRoomFor(owner.participantId());
    }

    // Whether the order, or its bracket's exit, may still be open after the command.
    private boolean outlastsItsCommand(final Candidate candidate)
    {
        return candidate.mayStay() || candidate.reservesExit(venue.behaviour());
    }

    private boolean needsNewLevel(final Candidate candidate)
    {
        final boolean isWatched = !candidate.isPlain && candidate.isWatched();
        return exitAddsLevel(candidate) || candidate.mayStay() &&
            !canStay(candidate, placeOf(candidate), isWatched, candidate.side, candidate.awaitsRise());
    }

    private boolean exitAddsLevel(final Candidate candidate)
    {
        return candidate.reservesExit(venue.behaviour()) && 0 != candidate.takeProfitTicks &&
            !candidate.instrument.book().hasLevel(OpenOrders.opposite(candidate.side), candidate.takeProfitTicks);
    }

    private static boolean mayAddLevel(final Candidate candidate, final boolean isStop, final Side side)
    {
        return isStop || !candidate.instrument.book().hasLevel(side, candidate.priceTicks);
    }

    // Where a new order would stay: among the stops, among the orders for the close, or in the book.
    private static int placeOf(final Candidate candidate)
    {
        if (candidate.isStop())
        {
            return Orders.PLACE_STOPS;
        }
        final boolean awaitsClose = TimeInForce.AT_THE_CLOSE == candidate.timeInForce &&
            TradingPhase.CLOSING_AUCTION != candidate.instrument.trading().phase();
        return awaitsClose ? Orders.PLACE_AT_CLOSE : Orders.PLACE_BOOK;
    }

    // Whether that place has a price level for the order, or can get one.
    private static boolean canStay(
        final Candidate candidate, final int place, final boolean isWatched, final Side side, final boolean awaitsRise)
    {
        final Instrument instrument = candidate.instrument;
        return switch (place)
        {
            case Orders.PLACE_STOPS ->
                isWatched || OpenOrders.canAwaitStop(awaitsRise, candidate.stopTicks, instrument);
            case Orders.PLACE_AT_CLOSE -> instrument.trading().atClose().canRest(side, 1);
            default -> instrument.book().canRest(side, candidate.priceTicks);
        };
    }
}
