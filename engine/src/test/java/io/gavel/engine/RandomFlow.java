package io.gavel.engine;

import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.Role;
import java.nio.ByteOrder;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;

/**
 * A seeded flow of input: most of it valid commands of a few traders and of those who run the venue, the rest
 * everything that can go wrong. Each step is given to a sink as one input of the log, so that it can be recorded and
 * played again. Time moves in small steps, and now and then to the next timer; timers that are due come by deadline,
 * some of them late.
 */
final class RandomFlow
{
    /** Takes the inputs. */
    interface Input
    {
        void onOpen(long sessionId, int participantId, long nowNs);

        void onClose(long sessionId, long nowNs);

        void onMessage(long sessionId, DirectBuffer buffer, int length, long nowNs);

        void onTimer(long timerId, long nowNs);

        void onNewTerm(long nowNs, int behaviourVersionMax, int restores);
    }

    static final int OPERATOR = 0;
    static final int TRADERS = 4;
    static final int RISK_OFFICER = 5;
    static final int DROP_COPY_READER = 6;
    static final int MARKET_DATA_READER = 7;
    static final int GATEWAY = 8;
    static final int FEE_ACCOUNT = 9;
    static final int INSTRUMENTS = 5;
    static final int PARTICIPANTS = 9;
    private static final int CONNECTIONS = 3;
    private static final long SECOND_NS = 1_000_000_000L;

    final SplittableRandom random;
    final CommandEncoder encoder = new CommandEncoder();
    final Input input;
    final OrderFlow orders = new OrderFlow(this);
    Exchange exchange;
    private RecordedOutput output;
    private final AdminFlow admin = new AdminFlow(this);
    private final long[][] sessions = new long[PARTICIPANTS][CONNECTIONS];
    private long nextSession = 1;
    // Friday, five minutes before the end of the opening auction.
    private long nowNs = (20_000 * 86_400L + 8 * 3_600 + 55 * 60) * SECOND_NS;
    // The connection by which the next command goes.
    private int connection;

    /** The exchange is looked at for what can be asked for next: orders that are open, sequences that are due. */
    RandomFlow(final long seed, final Input input, final Exchange exchange, final RecordedOutput output)
    {
        random = new SplittableRandom(seed);
        this.input = input;
        this.exchange = exchange;
        this.output = output;
    }

    /** Goes on with a restored venue, to which everybody connects anew. */
    void goOnWith(final Exchange restored, final RecordedOutput itsOutput)
    {
        exchange = restored;
        output = itsOutput;
        for (int participant = 0; participant < PARTICIPANTS; participant++)
        {
            connect(participant, 0, 0);
        }
    }

    void pass(final long durationNs)
    {
        nowNs += durationNs;
    }

    void setUp()
    {
        connect(OPERATOR, 0, 0);
        for (int trader = 1; trader <= TRADERS; trader++)
        {
            send(OPERATOR, encoder.addParticipant(seq(OPERATOR), "trader" + trader, Role.TRADER, 4096));
        }
        send(OPERATOR, encoder.addParticipant(seq(OPERATOR), "risk", Role.RISK_OFFICER, 4096));
        send(OPERATOR, encoder.addParticipant(seq(OPERATOR), "copy", Role.DROP_COPY_READER, 4096, 1));
        send(OPERATOR, encoder.addParticipant(seq(OPERATOR), "data", Role.MARKET_DATA_READER, 4096));
        send(OPERATOR, encoder.addParticipant(seq(OPERATOR), "web", Role.GATEWAY, 4096));
        for (int participant = 0; participant < PARTICIPANTS; participant++)
        {
            final int count = participant <= RISK_OFFICER ? CONNECTIONS : 1;
            for (int id = OPERATOR == participant ? 1 : 0; id < count; id++)
            {
                connect(participant, id, id);
            }
        }
        connection = 0;
        addInstruments();
        for (int account = 1; account <= FEE_ACCOUNT; account++)
        {
            final int owner = FEE_ACCOUNT == account ? OPERATOR : (account + 1) / 2;
            send(OPERATOR, encoder.addAccount(seq(OPERATOR), owner, AccountStatus.VERIFIED));
            fund(account);
        }
        admin.setUp();
    }

    /** From here on, commands have deadlines and the other conditions of behaviour 3. */
    void activateConditions()
    {
        input.onNewTerm(nowNs, Conditions.BEHAVIOUR, 0);
        for (int version = Behaviour.SECOND; version <= Conditions.BEHAVIOUR; version++)
        {
            send(OPERATOR, new AdminEncoder(encoder).activateBehaviour(seq(OPERATOR), version, version));
        }
        encoder.conditions = Conditions.NONE;
    }

    /** Activates the rules up to a version. */
    void activate(final int newest)
    {
        input.onNewTerm(nowNs, newest, 0);
        for (int version = exchange.venue().behaviour().version() + 1; version <= newest; version++)
        {
            send(OPERATOR, new AdminEncoder(encoder).activateBehaviour(seq(OPERATOR), version, version));
        }
    }

    /** Activates the rules up to capacity, and gives the venue one so small that orders are refused for it. */
    void activateCapacity()
    {
        activate(Behaviour.FIFTH);
        exchange.venue().capacity().measure(exchange.venue());
        final long bytes = exchange.venue().capacity().usedBytes() * 32 / 31 + 20_000 + random.nextInt(100_000);
        final DirectBuffer notice = new NodeNotice(bytes, bytes, false, NodeNotice.NO_RESTORE).encode();
        input.onMessage(0, notice, notice.capacity(), nowNs);
    }

    // Assets 1 to 6; the third and the fourth instrument share what they trade, and EUR is money here and goods there.
    private void addInstruments()
    {
        asset("USD", 2);
        asset("JPY", 0);
        asset("EUR", 12);
        asset("AAPL", 0);
        asset("BIG", 0);
        asset("BTC", 8);
        send(OPERATOR, encoder.addInstrument(seq(OPERATOR), "AAPL", 4, 1, 1_000_000_000_000L, 1));
        send(OPERATOR, encoder.addInstrument(seq(OPERATOR), "BIG", 5, 2, 1_000_000_000_000_000_000L, 1_000_000));
        send(OPERATOR, encoder.addInstrument(seq(OPERATOR), "BTC/EUR", 6, 3, 1_000_000, 1_000));
        send(OPERATOR, encoder.addInstrument(seq(OPERATOR), "BTC/USD", 6, 1, 70_000_000_000_000L, 3_000_000));
        send(OPERATOR, encoder.addInstrument(seq(OPERATOR), "EUR/USD", 3, 1, 1_000_000_000_000L, 100_000_000_000_000L));
    }

    private void asset(final String symbol, final int decimals)
    {
        send(OPERATOR, encoder.addAsset(seq(OPERATOR), symbol, decimals));
    }

    private void fund(final int account)
    {
        deposit(account, 1, 1_000_000 + random.nextInt(5_000_000));
        deposit(account, 2, random.nextLong(200_000_000_000_000_000L));
        deposit(account, 3, random.nextInt(300_000) + 1);
        for (int id = 1; id <= INSTRUMENTS; id++)
        {
            final Instrument instrument = exchange.venue().instruments().get(id);
            deposit(account, instrument.baseAssetId(), (1 + random.nextInt(500)) * instrument.lotSize());
        }
    }

    private void deposit(final int account, final int assetId, final long amount)
    {
        send(OPERATOR, encoder.adjustBalance(seq(OPERATOR), account, assetId, amount));
    }

    void step()
    {
        advance();
        if (fireDue())
        {
            return;
        }
        if (null != encoder.conditions)
        {
            encoder.conditions = Conditions.random(random, nowNs, orders.someOrder());
        }
        connection = 0 == random.nextInt(4) ? random.nextInt(CONNECTIONS) : 0;
        final int trader = 0 == random.nextInt(40) ? random.nextInt(PARTICIPANTS) : 1 + random.nextInt(TRADERS);
        final int dice = random.nextInt(1_000);
        if (dice < 800)
        {
            if (dice < 150 && isConnected(GATEWAY))
            {
                sendByGateway(trader, encoder.withDeadline(orders.next(trader)));
            }
            else if (isConnected(trader))
            {
                send(trader, encoder.withDeadline(orders.next(trader)));
            }
            else
            {
                send(trader, orders.limit(trader, 1));
                reconnect(trader);
            }
        }
        else if (dice < 940)
        {
            connection = 0;
            if (isConnected(OPERATOR))
            {
                admin.step();
            }
            else
            {
                connect(OPERATOR, 0, 0);
            }
        }
        else if (dice < 965)
        {
            query(trader);
        }
        else
        {
            rare(trader, dice);
        }
    }

    private void advance()
    {
        final RecordedOutput.Timer next = output.timers.peek();
        if (null != next && next.deadlineNs() > nowNs && 0 == random.nextInt(60))
        {
            nowNs = next.deadlineNs() + random.nextInt(3) * 1_000;
        }
        else
        {
            nowNs += random.nextInt(400_000) - 40_000;
        }
    }

    private boolean fireDue()
    {
        final RecordedOutput.Timer due = output.timers.peek();
        if (null == due || due.deadlineNs() > nowNs || 0 == random.nextInt(6))
        {
            return false;
        }
        output.timers.remove();
        input.onTimer(due.id(), nowNs);
        return true;
    }

    private boolean isConnected(final int participant)
    {
        final var session = exchange.venue().sessions().get(session(participant));
        return null != session && session.connectionId() >= 0 && !session.isFenced();
    }

    // Somebody who is gone comes back after a while.
    private void reconnect(final int participant)
    {
        if (0 == random.nextInt(10))
        {
            connect(participant, connection, connection);
        }
    }

    private void rare(final int trader, final int dice)
    {
        if (dice < 972)
        {
            // A sequence that is not due.
            send(trader, orders.limit(trader, seq(trader) + random.nextInt(5) - 2));
        }
        else if (dice < 977)
        {
            final int id = random.nextInt(CONNECTIONS);
            connect(trader, id, 0 == random.nextInt(8) ? random.nextInt(20) - 2 : id);
        }
        else if (dice < 981)
        {
            // Gone, and some time later back.
            input.onClose(sessions[trader][connection], nowNs);
            if (random.nextBoolean())
            {
                connect(trader, connection, connection);
            }
        }
        else if (dice < 983)
        {
            nowNs -= random.nextInt(2_000_000);
            input.onNewTerm(nowNs, random.nextInt(BehaviourTest.NEXT + 1), 0);
        }
        else if (dice < 985)
        {
            input.onTimer(random.nextInt(5_000), nowNs);
        }
        else
        {
            garble(trader, random.nextInt(4) > 0 ? orders.next(trader) : admin.any());
        }
    }

    private void query(final int trader)
    {
        final int asker = switch (random.nextInt(8))
        {
            case 0 -> OPERATOR;
            case 1 -> RISK_OFFICER;
            case 2 -> DROP_COPY_READER;
            case 3 -> MARKET_DATA_READER;
            default -> trader;
        };
        send(asker, switch (random.nextInt(10))
        {
            case 0 -> encoder.accountQuery(random.nextInt(12), random.nextInt(5) - 1);
            case 1 -> encoder.accountListQuery(random.nextInt(12) - 2);
            case 2 -> encoder.orderQuery(orders.someOrder(), NumberedIds.of(orders.someClOrdId(trader)));
            case 3 -> encoder.openOrdersQuery(random.nextInt(9), random.nextInt(50), random.nextInt(5));
            case 4 -> encoder.instrumentQuery(random.nextInt(6) - 2);
            case 5 -> encoder.participantQuery(random.nextInt(9) - 2);
            case 6 -> encoder.selfQuery();
            case 7 -> encoder.tradingStateQuery(random.nextInt(6) - 1);
            case 8 -> encoder.limitQuery(admin.scope(), random.nextInt(11));
            default -> encoder.groupQuery(random.nextInt(4) - 2);
        });
    }

    private void garble(final int trader, final int length)
    {
        final int flips = 1 + random.nextInt(3);
        for (int i = 0; i < flips; i++)
        {
            final int at = random.nextInt(length);
            encoder.buffer.putByte(at, (byte)(encoder.buffer.getByte(at) ^ 1 << random.nextInt(8)));
        }
        send(trader, 0 == random.nextInt(3) ? random.nextInt(length + 1) : length);
    }

    private void connect(final int participant, final int id, final int resumed)
    {
        final long older = sessions[participant][id];
        sessions[participant][id] = nextSession++;
        input.onOpen(sessions[participant][id], participant, nowNs);
        input.onMessage(
            sessions[participant][id], encoder.buffer, encoder.resume(random.nextInt(20), resumed), nowNs);
        if (0 != older && random.nextBoolean())
        {
            input.onClose(older, nowNs);
        }
    }

    private void sendByGateway(final int participant, final int length)
    {
        encoder.buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, seq(GATEWAY), ByteOrder.LITTLE_ENDIAN);
        encoder.buffer.putInt(length, participant, ByteOrder.LITTLE_ENDIAN);
        send(GATEWAY, length + Integer.BYTES);
    }

    void send(final int participant, final int length)
    {
        input.onMessage(session(participant), encoder.buffer, length, nowNs);
    }

    /** Sends a command for somebody who is none of the flow's participants, in a session of its own. */
    void sendOnce(final int participantId, final int length)
    {
        final byte[] command = new byte[length];
        encoder.buffer.getBytes(0, command);
        final long session = nextSession++;
        input.onOpen(session, participantId, nowNs);
        input.onMessage(session, encoder.buffer, encoder.resume(0, 0), nowNs);
        final var connection = exchange.venue().participants().get(participantId).connection(0);
        encoder.buffer.putBytes(0, command);
        encoder.buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH,
            null == connection ? 1 : connection.outcomes().last() + 1, ByteOrder.LITTLE_ENDIAN);
        input.onMessage(session, encoder.buffer, length, nowNs);
        input.onClose(session, nowNs);
    }

    private long session(final int participant)
    {
        final long session = sessions[participant][connection];
        return 0 == session ? sessions[participant][0] : session;
    }

    /** The client sequence that the participant's connection expects next. */
    long seq(final int participant)
    {
        final var session = exchange.venue().sessions().get(session(participant));
        return null == session || session.connectionId() < 0 ? 1 :
            exchange.venue().participants().get(participant).connection(session.connectionId()).outcomes()
                .last() + 1;
    }

    /** The newest instrument under the symbol of another. Any other number stays as it is. */
    int instrumentId(final int id)
    {
        final var instruments = exchange.venue().instruments();
        return null == instruments.get(id) ? id : instruments.newestId(id);
    }

    long nowNs()
    {
        return nowNs;
    }

    /** Everything is cancelled, whatever the market is in; then each timer comes that was asked for. */
    void end()
    {
        connection = 0;
        connect(OPERATOR, 0, 0);
        send(OPERATOR, admin.cancelAll());
        while (!output.timers.isEmpty() && output.timers.peek().deadlineNs() <= nowNs)
        {
            input.onTimer(output.timers.remove().id(), nowNs);
        }
    }
}
