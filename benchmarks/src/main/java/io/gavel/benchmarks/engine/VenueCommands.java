package io.gavel.benchmarks.engine;

import io.gavel.cluster.NodeBuild;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.schema.*;
import io.gavel.venue.SchemaVersion;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes what makes a venue, and orders, for the state machine alone: each session with a sequence of its own. */
public final class VenueCommands
{
    /** Session of the first operator; the participant that was added as n-th, from 0, has the session n + 2. */
    public static final long OPERATOR_SESSION = 1;

    /** Time between two commands. */
    private static final long COMMAND_NS = 1_000;

    // The first asset; the share of instrument n follows as the n-th.
    private static final int CURRENCY = 1;
    private static final int CURRENCY_DECIMALS = 4;
    private static final long TICK_SIZE_PER_MINOR = 100_000_000;
    // Counted as on a node, and never reached.
    private static final long CAPACITY_BYTES = 1L << 40;
    private static final String WHY = "benchmark";

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderSingleEncoder newOrder = new NewOrderSingleEncoder();
    private final OrderCancelRequestEncoder cancel = new OrderCancelRequestEncoder();
    private final OrderCancelReplaceRequestEncoder replace = new OrderCancelReplaceRequestEncoder();
    private final Long2LongCounterMap clientSeqs = new Long2LongCounterMap(0);
    private final Sink tape;
    private int assets;
    // Null while each participant sends for itself.
    private Sink gatewayCopies;
    private long gatewaySession;
    private long timeNs = COMMAND_NS;

    /** Takes each command, as {@link CommandTape#add} does. */
    public interface Sink
    {
        void add(long sessionId, long timeNs, DirectBuffer buffer, int offset, int length);
    }

    /** Nothing encoded. */
    public VenueCommands(final CommandTape tape)
    {
        this(tape::add);
    }

    /** For who executes each command at once. */
    public VenueCommands(final Sink tape)
    {
        this.tape = tape;
    }

    /** An empty venue in which the operator and so many participants have their sessions. */
    public static Exchange withSessions(final EngineOutput output, final int participants)
    {
        final Exchange exchange = new Exchange(output, NodeBuild.newestBehaviour());
        exchange.onNewLeadershipTerm(1, NodeBuild.newestBehaviour());
        exchange.venue().capacity().bytes(CAPACITY_BYTES);
        for (int participant = 0; participant <= participants; participant++)
        {
            exchange.onSessionOpened(OPERATOR_SESSION + participant, participant, 1);
        }
        return exchange;
    }

    /** Resumes the connection 0 of whom a session belongs to. */
    public void resume(final long sessionId)
    {
        final ResumeEncoder encoder = new ResumeEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.lastReportSeq(0).correlationId(1).connectionId(0).sdkVersion(1);
        add(sessionId, encoder.encodedLength());
    }

    /**
     * Lists a share, whose number is one more than that of the last.
     *
     * @param symbol    at most 16 characters.
     * @param tickMinor in 1/10,000 of the currency.
     */
    public void addShare(final String symbol, final long tickMinor)
    {
        if (assets == 0)
        {
            addAsset("USD", CURRENCY_DECIMALS);
        }
        addAsset(symbol, 0);
        final AddInstrumentEncoder encoder = new AddInstrumentEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).tickSize(tickMinor * TICK_SIZE_PER_MINOR).lotSize(1)
            .baseAssetId(assets).quoteAssetId(CURRENCY).symbol(symbol).why(WHY);
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    private void addAsset(final String symbol, final int decimals)
    {
        assets++;
        final AddAssetEncoder encoder = new AddAssetEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).decimals((short)decimals).symbol(symbol).why(WHY);
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    /** Adds a participant that may trade, whose number is one more than that of the last, from 1. */
    public void addTrader(final String name)
    {
        addParticipant(name, Role.TRADER);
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

    private void addParticipant(final String name, final Role role)
    {
        final AddParticipantEncoder encoder = new AddParticipantEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).iterations(4_096).role(role).name(name).ofParticipantId(-1).why(WHY);
        for (int i = 0; i < AddParticipantEncoder.storedKeyLength(); i++)
        {
            encoder.storedKey(i, (short)(1 + i)).serverKey(i, (short)(2 + i));
        }
        for (int i = 0; i < AddParticipantEncoder.saltLength(); i++)
        {
            encoder.salt(i, (short)(3 + i));
        }
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    /** Opens an account, whose number is one more than that of the last, from 1. */
    public void addAccount(final int participantId)
    {
        final AddAccountEncoder encoder = new AddAccountEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).participantId(participantId).status(AccountStatus.VERIFIED).why(WHY);
        add(OPERATOR_SESSION, encoder.encodedLength());
    }

    /**
     * Puts money into an account.
     *
     * @param deltaMinor in 1/10,000 of the currency.
     */
    public void depositMoney(final long accountId, final long deltaMinor)
    {
        deposit(accountId, CURRENCY, deltaMinor);
    }

    /** Puts shares into an account. */
    public void depositShares(final long accountId, final int instrumentId, final long shares)
    {
        deposit(accountId, CURRENCY + instrumentId, shares);
    }

    private void deposit(final long accountId, final int assetId, final long deltaMinor)
    {
        final AdjustBalanceEncoder encoder = new AdjustBalanceEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(nextSeq()).accountId(accountId).deltaMinor(deltaMinor).assetId(assetId)
            .requestKey(0).why(WHY);
        add(OPERATOR_SESSION, encoder.encodedLength());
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
            .scope(Scope.PARTICIPANT).limitType(type).why(WHY);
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
        final long clOrdId,
        final int instrumentId,
        final Side side,
        final long priceTicks,
        final long lots,
        final TimeInForce timeInForce)
    {
        order(participant, accountId, Long.toString(clOrdId), instrumentId, side, priceTicks, lots, timeInForce);
    }

    void order(
        final int participant,
        final long accountId,
        final String clOrdId,
        final int instrumentId,
        final Side side,
        final long priceTicks,
        final long lots,
        final TimeInForce timeInForce)
    {
        newOrder.wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(nextSeq(sender(participant)))
            .accountId(accountId)
            .priceTicks(priceTicks)
            .quantityLots(lots)
            .instrumentId(instrumentId)
            .side(side)
            .ordType(OrdType.LIMIT)
            .timeInForce(timeInForce)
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
            .postOnly(PostOnly.NULL_VAL)
            .clOrdId(clOrdId);
        send(participant, newOrder.encodedLength());
    }

    /** Cancels an order of a participant, from 0. */
    public void cancel(final int participant, final long orderId)
    {
        cancel.wrapAndApplyHeader(buffer, 0, header).clientSeq(nextSeq(sender(participant)))
            .orderId(orderId).origClOrdId("");
        send(participant, cancel.encodedLength());
    }

    /** Replaces one. */
    public void replace(final int participant, final long orderId, final long priceTicks, final long lots)
    {
        replace.wrapAndApplyHeader(buffer, 0, header).clientSeq(nextSeq(sender(participant)))
            .orderId(orderId).priceTicks(priceTicks).orderQtyLots(lots)
            .stopPriceTicks(0).displayQtyLots(0).expireTimeNs(0).origClOrdId("").clOrdId("");
        send(participant, replace.encodedLength());
    }

    /** The session of a participant, from 0. */
    public static long session(final int participant)
    {
        return OPERATOR_SESSION + 1 + participant;
    }

    private long nextSeq()
    {
        return nextSeq(OPERATOR_SESSION);
    }

    private long nextSeq(final long sessionId)
    {
        return clientSeqs.incrementAndGet(sessionId);
    }

    private long sender(final int participant)
    {
        return null == gatewayCopies ? session(participant) : gatewaySession;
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

    private void add(final long sessionId, final int bodyLength)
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
