package io.gavel.sandbox;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.FixSession;
import io.gavel.engine.participant.OutcomeWindow;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.HaltEncoder;
import io.gavel.schema.LimitType;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.OrderCancelRequestDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.SetLimitEncoder;
import org.agrona.DirectBuffer;

import java.util.HashSet;
import java.util.Set;

import static io.gavel.client.transport.Message.message;

/**
 * Hands the clients' messages to the engine, and brings outcomes about by real commands around them. The caller holds
 * the engine's monitor.
 */
final class Ingress
{
    private final InboundMessage frame = new InboundMessage();
    private final Set<Long> filledBeforeCancel = new HashSet<>();
    private final Engine engine;
    private final Shard shard;
    private final Venue venue;
    private final Outcomes outcomes;
    private final InnerSession operator;
    private final Counterparty counterparty;
    // The message under way. It is null once it is executed.
    private DirectBuffer message;
    private Link link;

    Ingress(final Engine engine, final Shard shard, final Outcomes outcomes, final InnerSession operator,
        final HouseTrader trader)
    {
        this.engine = engine;
        this.shard = shard;
        this.outcomes = outcomes;
        this.operator = operator;
        venue = shard.venue();
        counterparty = new Counterparty(venue, trader);
    }

    Shard shard()
    {
        return shard;
    }

    void onMessage(final Link from, final DirectBuffer bytes)
    {
        link = from;
        frame.wrap(bytes, 0, bytes.capacity());
        message = ZoneOffsets.from(engine.nowNs(), frame, bytes);
        try
        {
            if (isNewCommandOnOrders() && !isFenced())
            {
                onCommand(venue.participants().get(frame.onBehalfOf(link.participantId())));
            }
        }
        catch (final InnerSession.Refusal e)
        {
            System.getLogger(Sandbox.class.getName()).log(System.Logger.Level.WARNING,
                "an order of " + link.participant() + " goes without its outcome, as " + e.getMessage());
        }
        execute();
    }

    // A command that is sent again has had its outcome.
    private boolean isNewCommandOnOrders()
    {
        final OutcomeWindow answers = shard.answers(link.sessionId());
        return frame.kind() == InboundMessage.Kind.ORDER && frame.reason() == RejectReason.NONE && answers != null &&
            frame.firstField() == answers.last() + 1;
    }

    private boolean isFenced()
    {
        final FixSession session = frame.hasOrigin() ? venue.participants().fixSessions().get(frame.originKey()) : null;
        return session != null && frame.originOwner() < session.owner;
    }

    private void execute()
    {
        if (message != null)
        {
            engine.execute(shard, link.sessionId(), message);
            message = null;
        }
    }

    /** Executes a new order. Gives its id, or 0 where it is rejected. */
    private long enter()
    {
        final OutcomeWindow answers = shard.answers(link.sessionId());
        execute();
        return answers.resultId(answers.last());
    }

    private void onCommand(final Participant owner)
    {
        if (owner != null && frame.templateId() == NewOrderSingleDecoder.TEMPLATE_ID)
        {
            onNewOrder(frame.decode(new NewOrderSingleDecoder()), owner);
        }
        else if (owner != null && frame.templateId() == OrderCancelRequestDecoder.TEMPLATE_ID)
        {
            onCancel(frame.decode(new OrderCancelRequestDecoder()), owner);
        }
    }

    // Every order meets its outcome here, in the order of the log, whichever way it came.
    private void onNewOrder(final NewOrderSingleDecoder command, final Participant owner)
    {
        final Instrument instrument = venue.instruments().get(command.instrumentId());
        final boolean isHandedBack = venue.freedIds().mayHideRetry(frame.lookedUpToNs(), engine.nowNs());
        if (instrument != null && outcomes.mayMeet(link.participant()) && !isHandedBack && !isRepeated(command, owner))
        {
            final ArrivingOrder order = ArrivingOrder.of(command, owner.participantId(), instrument);
            outcomes.take(owner.participantId(), (each) -> !comesAgain(order) && fits(each, order))
                .ifPresent((each) -> bringAbout(each, order));
        }
    }

    // An order that lacks funds on this shard is sent again when its client has fetched them.
    private boolean comesAgain(final ArrivingOrder order)
    {
        return venue.shards().isSharded() && !frame.isFunded() && !order.isFunded(venue) &&
            venue.shards().usesAllShards(venue.sessions().get(link.sessionId()).connection());
    }

    private boolean isRepeated(final NewOrderSingleDecoder command, final Participant owner)
    {
        final ClOrdId id = new ClOrdId().read(command.buffer(), command.limit(), owner.hashSalt());
        // A message may end before the fields that it does not use.
        final boolean mayReuse = command.limit() - command.offset() >=
            NewOrderSingleDecoder.reusedOrderIdEncodingOffset() + Long.BYTES && command.reusedOrderId() != 0;
        return !id.isEmpty() && (venue.orders().find(owner.participantId(), id) != OrderPool.NIL ||
            !mayReuse && owner.hasUsedId(id.key(owner.hashSalt())));
    }

    private boolean isFromGateways()
    {
        return outcomes.courier() != null && SandboxGateways.PARTICIPANT.equals(link.participant());
    }

    private boolean fits(final Outcome outcome, final ArrivingOrder order)
    {
        return switch (outcome.kind())
        {
            case REJECTION, LOST_ANSWER, LATE_ANSWER, DROPPED_STREAM -> true;
            case PARTIAL_FILL -> order.isTradable() && order.isFunded(venue) && order.lots() > 1 &&
                (order.type() == OrdType.LIMIT || lotsFor(order) >= order.lotsOf(outcome.share()));
            case FILL_BEFORE_CANCEL ->
                order.isTradable() && order.isFunded(venue) && order.mayRest() && lotsFor(order) < order.lots();
            case HALT -> !order.instrument().trading().isHalted;
            case TOO_MANY_REQUESTS -> isFromGateways();
        };
    }

    private long lotsFor(final ArrivingOrder order)
    {
        return counterparty.lotsFor(order.instrument(), order.side(), order.limitTicks());
    }

    private void bringAbout(final Outcome outcome, final ArrivingOrder order)
    {
        switch (outcome.kind())
        {
            case REJECTION -> reject(order);
            case PARTIAL_FILL -> fillPartly(order, order.lotsOf(outcome.share()));
            case FILL_BEFORE_CANCEL -> markForFill(enter());
            case HALT -> operator.execute(shard, "halt the instrument",
                message(new HaltEncoder()).instrumentId(order.instrument().instrumentId()).why(HouseTrader.WHY));
            case TOO_MANY_REQUESTS -> throttle(order.participantId());
            default -> disturb(outcome);
        }
    }

    private void disturb(final Outcome outcome)
    {
        if (isFromGateways())
        {
            outcomes.courier().onOutcome(shard.id, frame.firstField(), outcome);
        }
        else if (outcome.kind() == Outcome.Kind.LATE_ANSWER)
        {
            link.holdUntil(engine.nowNs() + outcome.delay().toNanos());
        }
        else
        {
            if (outcome.kind() == Outcome.Kind.DROPPED_STREAM)
            {
                execute();
            }
            link.cut();
        }
    }

    private void throttle(final int participantId)
    {
        final SetLimitEncoder before = orderRate(participantId).value(LimitTable.NONE);
        venue.participantLimits().forEach(participantId, (ownerId, instrumentId, type, value, burst, arrivalNs) ->
        {
            if (type == LimitType.ORDER_RATE)
            {
                before.value(value).burst(burst);
            }
        });
        operator.execute(shard, "limit the rate", orderRate(participantId).value(0).burst(1).why(HouseTrader.WHY));
        execute();
        operator.execute(shard, "restore the rate", before.why(HouseTrader.WHY));
    }

    private static SetLimitEncoder orderRate(final int participantId)
    {
        return message(new SetLimitEncoder()).ownerId(participantId).scope(Scope.PARTICIPANT)
            .limitType(LimitType.ORDER_RATE);
    }

    private void reject(final ArrivingOrder order)
    {
        final long before = restriction(order);
        restrict(order, 1);
        execute();
        restrict(order, LimitTable.NONE);
        if (restriction(order) != before)
        {
            restrict(order, before);
        }
    }

    private long restriction(final ArrivingOrder order)
    {
        return venue.participantLimits()
            .limit(order.participantId(), order.instrument().instrumentId(), LimitType.RESTRICTED);
    }

    private void restrict(final ArrivingOrder order, final long value)
    {
        operator.execute(shard, "restrict the instrument", message(new SetLimitEncoder()).value(value)
            .ownerId(order.participantId()).instrumentId(order.instrument().instrumentId()).scope(Scope.PARTICIPANT)
            .limitType(LimitType.RESTRICTED).why(HouseTrader.WHY));
    }

    private void fillPartly(final ArrivingOrder order, final long lots)
    {
        counterparty.leave(order.instrument(), order.side(), order.limitTicks(), lots);
        final long missingLots = lots - lotsFor(order);
        if (order.mayRest())
        {
            counterparty.fill(enter(), lots);
        }
        else if (missingLots > 0 && order.type() == OrdType.LIMIT)
        {
            counterparty.offer(order.instrument(), order.side(), order.limitTicks(), missingLots, this::execute);
        }
    }

    private void markForFill(final long orderId)
    {
        filledBeforeCancel.add(orderId);
        if (filledBeforeCancel.size() > 2 * venue.orders().openCount())
        {
            filledBeforeCancel.removeIf((each) -> venue.pool().find(each) == OrderPool.NIL);
        }
    }

    private void onCancel(final OrderCancelRequestDecoder cancel, final Participant owner)
    {
        final int slot = cancel.orderId() != 0 ? venue.pool().find(cancel.orderId()) : venue.orders()
            .find(owner.participantId(), new ClOrdId().read(cancel.buffer(), cancel.limit(), owner.hashSalt()));
        if (slot != OrderPool.NIL && venue.orders().participantId(slot) == owner.participantId() &&
            filledBeforeCancel.remove(venue.pool().orderId(slot)))
        {
            counterparty.fill(venue.pool().orderId(slot), Long.MAX_VALUE);
        }
    }
}
