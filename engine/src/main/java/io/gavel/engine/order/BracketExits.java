package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.PreTradeRisk;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;
import org.agrona.concurrent.UnsafeBuffer;

import static io.gavel.schema.RejectReason.NONE;

/**
 * Places the exits of brackets. A <i>bracket</i> is an order, its <i>entry</i>, with a take profit or a stop loss.
 * When the entry has ended, the venue places its <i>exit</i>: an order on the other side, for what the entry has
 * traded. {@link DueExits} says which cancels leave no exit. The entry has reserved the balance and the limits that its
 * exit needs, so few things can reject an exit.
 */
public final class BracketExits
{
    // No command of the owner's has caused an exit's report.
    private static final long NO_CLIENT_SEQ = 0;

    private final Venue venue;
    private final ReportEncoder reports;
    private final DueExits dueExits;
    private final Matcher matcher;
    private final PreTradeRisk risk;
    private final LimitAndBalanceChecks limitsAndBalances;
    private final CapacityChecks capacity;
    private final NewOrders newOrders;
    private final Candidate candidate;
    private final UnsafeBuffer clOrdIdText = new UnsafeBuffer(new byte[ClOrdId.WORDS_MAX * Long.BYTES]);

    BracketExits(
        final Venue venue, final ReportEncoder reports, final OpenOrders openOrders, final Matcher matcher,
        final FillCheck fillCheck)
    {
        this.venue = venue;
        this.reports = reports;
        this.matcher = matcher;
        dueExits = openOrders.dueExits;
        risk = new PreTradeRisk(venue);
        limitsAndBalances = new LimitAndBalanceChecks(venue, fillCheck);
        capacity = new CapacityChecks(venue);
        newOrders = new NewOrders(venue, reports, openOrders);
        candidate = Candidate.forNewOrders(venue);
    }

    /** Emits the acceptance or rejection of each exit that is due, and then its trades and its place in the book. */
    public void placeDue()
    {
        for (DueExits.Exit exit = dueExits.poll(); null != exit; exit = dueExits.poll())
        {
            place(exit);
        }
    }

    private void place(final DueExits.Exit exit)
    {
        final Participant owner = venue.participants().get(venue.accounts().participantId(exit.accountId));
        final Connection connection = venue.participants().connection(exit.connection);
        describe(exit, owner);
        if (exit.isReserved)
        {
            exit.reserve.release();
        }

        final RejectReason reason = check(exit, owner, connection.participantId());
        if (NONE != reason)
        {
            newOrders.beginRejection(candidate, owner, connection, NO_CLIENT_SEQ, reason);
            reports.end(connection);
            return;
        }

        final Order order = newOrders.accept(candidate, owner, connection, NO_CLIENT_SEQ);
        if (exit.isReserved)
        {
            matcher.enterExit(order);
        }
        else
        {
            matcher.enter(order, candidate.isWithinDayNotional);
        }
    }

    private void describe(final DueExits.Exit exit, final Participant owner)
    {
        candidate.accountId = exit.accountId;
        candidate.instrumentId = exit.instrumentId;
        candidate.instrument = venue.instruments().get(exit.instrumentId);
        OrderAdapter.describeExit(exit, candidate);
        candidate.clOrdId.ofExit(exit.entryOrderId, clOrdIdText, owner.hashSalt());
        candidate.feeRate = reservedFeeRate(exit, owner);
        candidate.findRows(owner);
    }

    private int reservedFeeRate(final DueExits.Exit exit, final Participant owner)
    {
        return venue.behaviour().has(Feature.RESERVED_EXIT_FEES) ? exit.feeRate : feeRateByOldRule(exit, owner);
    }

    private int feeRateByOldRule(final DueExits.Exit exit, final Participant owner)
    {
        final int feeClass = candidate.instrument.trading().feeClass;
        return Math.min(exit.feeRate, venue.fees().highestRate(owner.participantId(), feeClass));
    }

    // The order rate and the exit's prices were checked with its entry. In a phase that takes no orders, it waits.
    private RejectReason check(final DueExits.Exit exit, final Participant owner, final int senderId)
    {
        final Instrument instrument = candidate.instrument;
        if (instrument.trading().isDelisted)
        {
            return venue.instruments().checkListed(instrument);
        }
        if (instrument.isFrozenBy(venue.corporateAction()))
        {
            return RejectReason.INSTRUMENT_HALTED;
        }
        if (!exit.isReserved)
        {
            return checkUnreservedExit(exit, owner, senderId);
        }
        // The entry has left a slot free, unless that slot has used up its order ids.
        if (venue.pool().isFull())
        {
            return RejectReason.ORDERS_FULL;
        }
        return risk.checkMayHaveOrders(exit.accountId, owner, senderId);
    }

    // An entry that was accepted under older rules has reserved nothing, so its exit is checked as a new order is.
    private RejectReason checkUnreservedExit(final DueExits.Exit exit, final Participant owner, final int senderId)
    {
        RejectReason reason = risk.checkStanding(exit.accountId, owner, senderId, PreTradeRisk.ANY_PARTIES);
        if (NONE != reason)
        {
            return reason;
        }
        reason = limitsAndBalances.checkNewOrder(candidate);
        if (NONE != reason)
        {
            return reason;
        }
        return capacity.checkBounds(candidate, owner);
    }
}
