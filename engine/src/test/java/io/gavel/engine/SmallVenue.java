package io.gavel.engine;

import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.LimitType;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.SetCapacityEncoder;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.EventStream;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;

import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import java.util.function.ObjIntConsumer;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** An engine with a capacity, whose commands give their reject reason. A participant's id is its session's too. */
final class SmallVenue implements EngineOutput
{
    static final int OPERATOR = 0;

    final CommandEncoder encoder = new CommandEncoder();
    final OrderSpec order = new OrderSpec();
    Exchange exchange = new Exchange(this, Behaviour.NEWEST);
    // As the last HashState gave them.
    long stateHash;
    long businessHash;
    // Null where nobody listens.
    Consumer<ExecutionReportDecoder> reports;
    ObjIntConsumer<DirectBuffer> replies;

    private final Random random = new Random(1);
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private RejectReason reason;
    private long ids;

    /** A new venue with USD and the instrument 1. */
    SmallVenue(final int behaviour)
    {
        exchange.onNewLeadershipTerm(1, behaviour, Restores.NONE);
        connect(OPERATOR);
        send(OPERATOR, encoder.addAsset(seq(OPERATOR), "USD", 4));
        addInstrument();
    }

    SmallVenue(final long capacityBytes, final long leaderMaxBytes)
    {
        this(Behaviour.FIFTH);
        notice(new NodeNotice(leaderMaxBytes, capacityBytes, false, NodeNotice.NO_RESTORE));
    }

    @Override
    public void onEventBatch(
        final long firstSeq, final long lastSeq, final DirectBuffer buffer, final int offset, final int length)
    {
        if (null != reports)
        {
            EventStream.forEachEvent(new MessageHeaderDecoder(), buffer, offset, length, (id, event, at, bytes, seq) ->
            {
                if (ExecutionReportDecoder.TEMPLATE_ID == id)
                {
                    reports.accept(report.wrapAndApplyHeader(event, at, new MessageHeaderDecoder()));
                }
            });
        }
    }

    @Override
    public void onSessionMessage(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        if (null != replies)
        {
            replies.accept(buffer, offset);
        }
    }

    @Override
    public void onCommandResult(final boolean isAdmin, final int templateId, final RejectReason result)
    {
        reason = result;
    }

    @Override
    public void onStateHashed(final long state, final long business, final long eventSeq)
    {
        stateHash = state;
        businessHash = business;
    }

    Venue venue()
    {
        return exchange.venue();
    }

    void notice(final NodeNotice notice)
    {
        final DirectBuffer message = notice.encode();
        exchange.onMessage(OPERATOR, message, 0, message.capacity(), 1);
    }

    long seq(final int participant)
    {
        return venue().participants().get(participant).connection(0).outcomes().last() + 1;
    }

    RejectReason send(final long session, final int length)
    {
        reason = null;
        exchange.onMessage(session, encoder.buffer, 0, length, 1);
        return reason;
    }

    /** Whether the participant has its first connection. */
    boolean connect(final int participant)
    {
        exchange.onSessionOpened(participant, participant, BY_PASSWORD, 1);
        send(participant, encoder.resume(0, 0));
        return null != venue().participants().get(participant).connection(0);
    }

    RejectReason addInstrument()
    {
        final String symbol = "S" + venue().assets().count();
        final RejectReason asset = send(OPERATOR, encoder.addAsset(seq(OPERATOR), symbol, 0));
        return RejectReason.NONE != asset ? asset : send(OPERATOR,
            encoder.addInstrument(seq(OPERATOR), symbol, venue().assets().count(), 1, CommandEncoder.TICK, 1));
    }

    RejectReason addParticipant()
    {
        return send(OPERATOR,
            encoder.addParticipant(seq(OPERATOR), "t" + venue().participants().count(), Role.TRADER, 4_096));
    }

    /** Opens an account with money, which the next orders are for. */
    RejectReason addAccount(final int participant)
    {
        final RejectReason account = send(OPERATOR, encoder.addAccount(seq(OPERATOR), participant));
        order.account = venue().accounts().count();
        return RejectReason.NONE != account ? account :
            send(OPERATOR, encoder.adjustBalance(seq(OPERATOR), order.account, 1, 1L << 50));
    }

    /** A trader who is connected, and has an account. */
    int addTrader()
    {
        addParticipant();
        final int trader = venue().participants().count() - 1;
        addAccount(trader);
        connect(trader);
        return trader;
    }

    /** Buys a lot for the trader's newest account, with an id that counts up. */
    RejectReason buy(final int trader, final long priceTicks, final TimeInForce timeInForce)
    {
        return buy(trader, priceTicks, timeInForce, "an-id-of-thirty-six-characters" + (100_000 + ++ids % 900_000));
    }

    RejectReason buy(final int trader, final long priceTicks, final TimeInForce timeInForce, final String clOrdId)
    {
        final var accounts = venue().participants().get(trader).accountIds();
        order.account = accounts.getInt(accounts.size() - 1);
        order.side = Side.BUY;
        order.price = priceTicks;
        order.tif = timeInForce;
        order.clOrdId = clOrdId;
        return send(trader, encoder.newOrder(seq(trader), order));
    }

    /** Enters an order for the trader's first account, with an id that counts up. */
    RejectReason enter(final int trader, final OrderSpec terms)
    {
        terms.account = venue().participants().get(trader).accountIds().getInt(0);
        terms.clOrdId = Long.toString(++ids);
        return send(trader, encoder.newOrder(seq(trader), terms));
    }

    /** Sends the operator's command that is encoded for a clientSeq. It must be accepted. */
    void operate(final LongToIntFunction command)
    {
        assertEquals(RejectReason.NONE, send(OPERATOR, command.applyAsInt(seq(OPERATOR))));
    }

    String randomId()
    {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    RejectReason window(final int trader, final long count)
    {
        return send(OPERATOR, new AdminEncoder(encoder).setLimit(
            seq(OPERATOR), Scope.PARTICIPANT, trader, 0, LimitType.CL_ORD_ID_WINDOW, count, 0));
    }

    RejectReason setCapacity(final int sender, final long bytes)
    {
        final SetCapacityEncoder command = new SetCapacityEncoder()
            .wrapAndApplyHeader(encoder.buffer, 0, new MessageHeaderEncoder())
            .clientSeq(seq(sender)).capacityBytes(bytes).why("test");
        return send(sender, SchemaVersion.under(Behaviour.FIFTH).rewrite(
            encoder.buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength()));
    }

    /** Goes on from a snapshot. */
    void restart()
    {
        final Exchange before = exchange;
        exchange = new Exchange(this, Behaviour.NEWEST);
        before.writeSnapshot(exchange::onSnapshotRecord);
    }
}
