package io.gavel.benchmarks.engine;

import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.warmup.SetUpCommands;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.engine.id.Restores;
import io.gavel.schema.*;
import io.gavel.venue.LimitKind;
import io.gavel.venue.SchemaVersion;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongCounterMap;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;

/** Encodes what makes a venue, and orders, for the state machine alone: each session with a sequence of its own. */
public final class VenueCommands extends SetUpCommands
{
    /** Time between two commands. */
    private static final long COMMAND_NS = 1_000;

    // Counted as on a node, and never reached.
    private static final long CAPACITY_BYTES = 1L << 40;
    private static final String WHY = "benchmark";

    private final NewOrderSingleEncoder newOrder = new NewOrderSingleEncoder();
    private final OrderCancelRequestEncoder cancel = new OrderCancelRequestEncoder();
    private final OrderCancelReplaceRequestEncoder replace = new OrderCancelReplaceRequestEncoder();
    private final Long2LongCounterMap clientSeqs = new Long2LongCounterMap(0);
    private final Sink tape;
    // Null while each participant sends for itself.
    private Sink gatewayCopies;
    private long gatewaySession;
    private long timeNs = COMMAND_NS;

    /** Takes each command, to keep it or to execute it at once. */
    public interface Sink
    {
        void add(long sessionId, long timeNs, DirectBuffer buffer, int offset, int length);
    }

    public VenueCommands(final Sink tape)
    {
        super(WHY);
        this.tape = tape;
    }

    /** An empty venue in which the operator and so many participants have their sessions. */
    public static Exchange withSessions(final EngineOutput output, final int participants)
    {
        final Exchange exchange = new Exchange(output, NodeBuild.newestBehaviour());
        exchange.onNewLeadershipTerm(1, NodeBuild.newestBehaviour(), Restores.NONE);
        exchange.venue().capacity().bytes(CAPACITY_BYTES);
        for (int participant = 0; participant <= participants; participant++)
        {
            exchange.onSessionOpened(OPERATOR_SESSION + participant, participant, BY_PASSWORD, 1);
        }
        return exchange;
    }

    /**
     * Adds a gateway as the last participant. From now on it sends the order commands of all others.
     *
     * @param participants how many others there are.
     * @param copies       also takes each of those commands.
     */
    void sendThroughGateway(final int participants, final Sink copies)
    {
        addParticipant("gateway", Role.GATEWAY);
        gatewaySession = session(participants);
        gatewayCopies = copies;
        resume(gatewaySession);
    }

    /**
     * Limits a participant in each instrument.
     *
     * @param burst of an ORDER_RATE, else 0.
     */
    public void limit(final int participantId, final LimitType type, final long value, final int burst)
    {
        final SetLimitEncoder encoder = new SetLimitEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).value(value).ownerId(participantId).instrumentId(0).burst(burst)
            .scope(Scope.PARTICIPANT).limitType(type).why(WHY).assetId(LimitKind.of(type).isInMoney() ? CURRENCY : 0);
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    /**
     * Charges everybody fees in the first class of fees.
     *
     * @param maker millionths of the notional.
     * @param taker millionths of the notional.
     */
    public void fees(final long accountId, final int maker, final int taker)
    {
        final SetFeeAccountEncoder account = new SetFeeAccountEncoder().wrapAndApplyHeader(buffer, 0, header);
        account.clientSeq(nextSeq()).accountId(accountId).why(WHY);
        add(OPERATOR_SESSION, account.encodedLength());
        final SetFeesEncoder encoder = new SetFeesEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).participantId(-1).feeClass(0).makerRate(maker).takerRate(taker)
            .auctionRate(taker).why(WHY);
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    /** Enters a limit order of a participant, from 0. */
    public void order(
        final int participant,
        final long accountId,
        final String clOrdId,
        final int instrumentId,
        final Side side,
        final long priceTicks,
        final long lots,
        final TimeInForce timeInForce)
    {
        beginOrder(participant, accountId, instrumentId, side, priceTicks, lots).timeInForce(timeInForce);
        endOrder(participant, clOrdId);
    }

    /** Begins a limit order that is good till cancelled. The caller may change its terms before it ends it. */
    NewOrderSingleEncoder beginOrder(
        final int participant, final long accountId, final int instrumentId, final Side side, final long priceTicks,
        final long lots)
    {
        return newOrder.wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(nextSeq(participant))
            .accountId(accountId)
            .priceTicks(priceTicks)
            .quantityLots(lots)
            .instrumentId(instrumentId)
            .side(side)
            .ordType(OrdType.LIMIT)
            .timeInForce(TimeInForce.GTC)
            .stopPriceTicks(0)
            .displayQtyLots(0)
            .minQtyLots(0)
            .amountMinor(0)
            .trailTicks(0)
            .stopLimitTicks(0)
            .trailBps(0)
            .expireTimeNs(0)
            .selfTradePrevention(SelfTradePrevention.NULL_VAL)
            .selfTradeScope(SelfTradeScope.NULL_VAL)
            .postOnly(PostOnly.NULL_VAL);
    }

    /** Makes the order that was begun the entry of a bracket. */
    void bracket(final long takeProfitTicks, final long stopLossTicks)
    {
        newOrder.limit(new BracketEncoder().wrap(buffer, newOrder.limit()).takeProfitTicks(takeProfitTicks)
            .stopLossTicks(stopLossTicks).stopLossLimitTicks(0).limit());
        header.blockLength(newOrder.encodedLength());
    }

    void endOrder(final int participant, final String clOrdId)
    {
        newOrder.clOrdId(clOrdId);
        send(participant, newOrder.encodedLength());
    }

    /** Cancels an order of a participant, from 0. */
    public void cancel(final int participant, final long orderId)
    {
        cancel.wrapAndApplyHeader(buffer, 0, header).clientSeq(nextSeq(participant))
            .orderId(orderId).origClOrdId("");
        send(participant, cancel.encodedLength());
    }

    /** Replaces one. */
    public void replace(final int participant, final long orderId, final long priceTicks, final long lots)
    {
        replace.wrapAndApplyHeader(buffer, 0, header).clientSeq(nextSeq(participant))
            .orderId(orderId).priceTicks(priceTicks).orderQtyLots(lots)
            .stopPriceTicks(0).displayQtyLots(0).expireTimeNs(0).origClOrdId("").clOrdId("");
        send(participant, replace.encodedLength());
    }

    private long nextSeq(final int participant)
    {
        return clientSeqs.incrementAndGet(null == gatewayCopies ? session(participant) : gatewaySession);
    }

    private void send(final int participant, final int bodyLength)
    {
        if (null == gatewayCopies)
        {
            add(session(participant), bodyLength);
            return;
        }
        // A gateway names the participant behind the message.
        final int length = finish(bodyLength);
        buffer.putInt(length, participant + 1, ByteOrder.LITTLE_ENDIAN);
        tape.add(gatewaySession, timeNs, buffer, 0, length + Integer.BYTES);
        gatewayCopies.add(gatewaySession, timeNs, buffer, 0, length + Integer.BYTES);
    }

    @Override
    protected void add(final long sessionId, final int bodyLength)
    {
        final int length = finish(bodyLength);
        tape.add(sessionId, timeNs, buffer, 0, length);
    }

    // Gives the command its time and its version, and returns its length.
    private int finish(final int bodyLength)
    {
        timeNs += COMMAND_NS;
        return SchemaVersion.FIRST.rewrite(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
    }
}
