package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.PreTradeRisk;
import io.gavel.engine.session.Answer;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;

import static io.gavel.schema.RejectReason.NONE;

/**
 * Executes the command that gives an open order other terms. If it only lowers the open quantity, the order keeps its
 * place in the queue. After any other change the order is entered anew, and may trade.
 */
public final class Replaces
{
    private final Venue venue;
    private final Orders orders;
    private final OtherClusters otherClusters;
    private final ReportEncoder reports;
    private final OpenOrders openOrders;
    private final Matcher matcher;
    private final Admission admission;
    private final ClOrdIdUse idUse;
    private final OrderAdapter adapter = new OrderAdapter();
    private final FormChecks form;
    private final PreTradeRisk risk;
    private final MarketChecks market;
    private final LimitAndBalanceChecks limitsAndBalances;
    private final CapacityChecks capacity;
    private final OrderFinder finder;
    private final Order order;
    private final Candidate candidate;
    private final OrderNeeds needs;
    private final ClOrdId origClOrdId = new ClOrdId();
    // Empty if the order is to keep its id.
    private final ClOrdId newClOrdId;

    Replaces(
        final Venue venue, final ReportEncoder reports, final OpenOrders openOrders, final Matcher matcher,
        final FillCheck fillCheck)
    {
        this.venue = venue;
        this.reports = reports;
        this.openOrders = openOrders;
        this.matcher = matcher;
        orders = venue.orders();
        otherClusters = venue.otherClusters();
        admission = new Admission(venue);
        idUse = new ClOrdIdUse(venue, admission);
        form = new FormChecks(venue);
        risk = new PreTradeRisk(venue);
        market = new MarketChecks(venue, fillCheck);
        limitsAndBalances = new LimitAndBalanceChecks(venue, fillCheck);
        capacity = new CapacityChecks(venue);
        finder = new OrderFinder(venue);
        order = finder.order;
        candidate = Candidate.forReplacesOf(venue, order);
        newClOrdId = candidate.clOrdId;
        needs = new OrderNeeds(venue, fillCheck, candidate);
    }

    /**
     * Emits the report REPLACED or REPLACE_REJECTED. An order that keeps its place then gets OrderReduced if the book
     * shows less of it. Any other gets OrderDeleted if it was in the book, and then the events of a new order.
     */
    public void onReplace(
        final InboundMessage command, final Participant owner, final Connection connection, final Answer answer)
    {
        final int newIdOffset = command.readClOrdId(command.blockLength(), owner.hashSalt(), origClOrdId);
        command.readClOrdId(newIdOffset, owner.hashSalt(), newClOrdId);
        final boolean isFound = finder.find(owner, orderId(command), origClOrdId, priceTicks(command));

        RejectReason reason = takeRateTokens(owner, isFound) ?
            check(command, owner, connection, isFound) : checkBeyondRate(command, owner, connection, isFound);
        if (NONE != reason || command.isNumberedTry() && mayNeedMore())
        {
            reason = otherClusters.review(reason, command, connection, needs);
        }
        if (command.hasOrigin() && 0 != command.routeLength())
        {
            reports.origin(owner.participantId(), command.originKey(), command.route(), reason);
        }
        if (NONE != reason)
        {
            answer.set(0, venue.eventSeq() + 1, reason);
            reportRejection(command, owner, connection, isFound, reason);
            return;
        }

        // After this point the order must be replaced.
        replace(owner, connection, command.clientSeq(), answer);
    }

    private static long orderId(final InboundMessage command)
    {
        return command.field(OrderCancelReplaceRequestDecoder.orderIdEncodingOffset());
    }

    private static long priceTicks(final InboundMessage command)
    {
        return command.field(OrderCancelReplaceRequestDecoder.priceTicksEncodingOffset());
    }

    // A replace counts against the order rates, even if a check then rejects it.
    private boolean takeRateTokens(final Participant owner, final boolean isFound)
    {
        if (!venue.participantLimits().acquire(owner.participantId(), venue.timeNs()))
        {
            return false;
        }
        return !isFound || venue.accountLimits().acquire(order.accountId, venue.timeNs());
    }

    // Like a cancel, a replace that only lowers the quantity passes whatever the order rate.
    private RejectReason checkBeyondRate(
        final InboundMessage command, final Participant owner, final Connection connection, final boolean isFound)
    {
        final boolean passes = venue.behaviour().has(Feature.FREE_REDUCTIONS) &&
            NONE == check(command, owner, connection, isFound) && !mayNeedMore();

        return passes ? NONE : RejectReason.RATE_EXCEEDED;
    }

    // The first check that fails gives the reason. No check changes the venue. This is one long method, so that the JIT
    // compiles it by itself: inlined together with the commit, the checks make a replace about 5 % slower.
    private RejectReason check(
        final InboundMessage command, final Participant owner, final Connection connection, final boolean isFound)
    {
        final RejectReason ofId = checkNewId(owner);
        // A participant without room for further ids may still reduce orders. A little room is kept for those ids.
        final boolean mayOnlyReduce = RejectReason.CL_ORD_IDS_FULL == ofId && admission.hasRoomForIdOfReduction(owner);
        if (NONE != ofId && !mayOnlyReduce)
        {
            return ofId;
        }
        if (!isFound)
        {
            return RejectReason.UNKNOWN_ORDER;
        }
        RejectReason reason = checkInstrument(command, connection);
        if (NONE != reason)
        {
            return reason;
        }
        adapter.decodeReplace(command, orders, candidate);
        reason = candidate.isPlain ? NONE : form.checkReplace(command, candidate);
        if (NONE != reason)
        {
            return reason;
        }
        candidate.instrument = order.instrument;
        if (endsOrder())
        {
            // Ending an order is allowed whenever a cancel is.
            candidate.isReduction = false;
            candidate.feeRate = order.feeRate;
            return NONE;
        }
        final boolean lowersOnlyQuantity = candidate.lowersOnlyQuantity(orders);
        if (lowersOnlyQuantity && venue.behaviour().has(Feature.FREE_REDUCTIONS))
        {
            // So is a reduction, as it cancels a part of the order.
            candidate.isReduction = true;
            candidate.feeRate = order.feeRate;
            return NONE;
        }

        // Under older rules, a waiting stop is entered anew by any replace.
        candidate.isReduction = lowersOnlyQuantity && Orders.PLACE_STOPS != order.place();
        order.rows(candidate.rows);
        final long parties = lowersOnlyQuantity ? PreTradeRisk.ANY_PARTIES : candidate.parties.second;
        reason = risk.checkStanding(order.accountId, owner, connection.participantId(), parties);
        if (NONE != reason)
        {
            return reason;
        }
        reason = market.checkReplace(candidate);
        if (NONE != reason)
        {
            return reason;
        }
        reason = limitsAndBalances.checkReplace(candidate);
        if (NONE != reason)
        {
            return reason;
        }
        if (mayOnlyReduce && !candidate.isReduction)
        {
            return RejectReason.CL_ORD_IDS_FULL;
        }
        return capacity.checkReplace(candidate, owner);
    }

    private RejectReason checkNewId(final Participant owner)
    {
        if (!newClOrdId.isValid())
        {
            return RejectReason.INVALID_CL_ORD_ID;
        }
        return newClOrdId.isEmpty() ? NONE : idUse.check(owner, newClOrdId, 0);
    }

    // A change of tick or lot gives an instrument a new id. A client that has missed it would count price and quantity
    // in the old units. The connection that entered the order has seen the change, so it need not name the instrument.
    private RejectReason checkInstrument(final InboundMessage command, final Connection connection)
    {
        final Instrument instrument = order.instrument;
        final int offset = OrderCancelReplaceRequestDecoder.instrumentIdEncodingOffset();
        final int namedId = command.blockLength() > offset ? (int)command.field(offset) : 0;
        final boolean knowsUnits = 0 != namedId ? namedId == instrument.instrumentId() :
            0 == instrument.trading().predecessorId || connection.handle() == order.connection;
        return knowsUnits ? venue.instruments().checkListed(instrument) : RejectReason.INSTRUMENT_CHANGED;
    }

    private boolean mayNeedMore()
    {
        return !candidate.isReduction && !endsOrder();
    }

    // Whether the new quantity is what has traded already.
    private boolean endsOrder()
    {
        return candidate.lots == order.cumQty;
    }

    private void reportRejection(
        final InboundMessage command, final Participant owner, final Connection connection, final boolean isFound,
        final RejectReason reason)
    {
        final long clientSeq = command.clientSeq();
        if (isFound)
        {
            reports.order(connection, clientSeq, order, ExecType.REPLACE_REJECTED, order.status(), order.leavesQty())
                .rejectReason(reason);
            otherClusters.explainRejection(reason, command, reports);
        }
        else
        {
            reports.rejected(connection, owner.participantId(), clientSeq, ExecType.REPLACE_REJECTED, reason)
                .orderId(orderId(command))
                .clOrdId(newClOrdId)
                .origClOrdId(origClOrdId)
                .priceTicks(priceTicks(command))
                .orderQtyLots(command.field(OrderCancelReplaceRequestDecoder.orderQtyLotsEncodingOffset()));
        }
        reports.end(connection);
    }

    private void replace(
        final Participant owner, final Connection connection, final long clientSeq, final Answer answer)
    {
        final int shownBeforeLots = openOrders.shownLots(order);
        order.clOrdId(origClOrdId);
        if (!candidate.isReduction)
        {
            openOrders.unlink(order);
        }
        writeNewTerms(owner);

        answer.set(order.orderId, venue.eventSeq() + 1, NONE);
        reports.order(connection, clientSeq, order, ExecType.REPLACED, order.status(), order.leavesQty())
            .origClOrdId(origClOrdId);
        reports.end(connection);
        reports.statusToOwner(connection, order, order.status(), order.leavesQty());

        if (candidate.isReduction)
        {
            openOrders.reduce(order);
            return;
        }
        openOrders.tellLess(order, shownBeforeLots, 0);
        if (0 == order.leavesQty())
        {
            openOrders.free(order);
        }
        else
        {
            matcher.enter(order, candidate.isWithinDayNotional);
        }
    }

    private void writeNewTerms(final Participant owner)
    {
        if (!newClOrdId.isEmpty())
        {
            idUse.use(owner, order.instrument);
            orders.rename(order.slot, newClOrdId);
            order.clOrdIdWord = newClOrdId.word(0);
        }
        if (!candidate.isPlain)
        {
            // This comes first, as a stop counts against the limits at its stop price.
            writeStop(order.slot);
        }
        final long tradedMinor = order.tradedMinor();
        openOrders.changeTerms(order, candidate.priceTicks, (int)candidate.lots, candidate.feeRate);
        if (0 != tradedMinor)
        {
            order.noteTraded(tradedMinor);
        }
        if (!candidate.isPlain)
        {
            writeRareTerms(order.slot);
        }
    }

    private void writeStop(final int slot)
    {
        orders.stopTicks(slot, candidate.stopTicks);
        if (candidate.countsStop())
        {
            orders.countedStopTicks(slot, candidate.countedStopTicks);
        }
        if (!orders.isStop(slot) || orders.isTriggered(slot))
        {
            return;
        }
        orders.minQty(slot, Math.min(orders.minQty(slot), (int)candidate.lots));
        if (!candidate.isReduction && venue.behaviour().has(Feature.STOP_TURNS))
        {
            orders.turnSeq(slot, venue.eventSeq() + 1);
        }
    }

    // Emits OrderTerms if the report has no fields for some of the terms.
    private void writeRareTerms(final int slot)
    {
        orders.displayQty(slot, (int)candidate.displayLots);
        orders.instructions(slot, candidate);
        orders.parties(slot, candidate.parties.first, candidate.parties.second);
        openOrders.expireAt(slot, candidate.expireTimeNs);
        order.readAgain();
        if (orders.hasMoreTerms(slot))
        {
            reports.terms(slot, 0);
        }
    }
}
