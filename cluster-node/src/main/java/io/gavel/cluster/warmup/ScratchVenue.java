package io.gavel.cluster.warmup;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.engine.id.Restores;
import io.gavel.engine.session.CommandBatch;
import io.gavel.schema.*;
import io.gavel.venue.SchemaVersion;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.SplittableRandom;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;

/**
 * A venue that nobody knows of, with a few traders who place, replace and cancel orders around one price, so that some
 * trade, as the commands of a log would have them. It shares nothing with the venue of the node.
 */
final class ScratchVenue extends SetUpCommands
{
    /** The newest of this build, which a new venue has too. */
    static final int BEHAVIOUR = SchemaVersion.behaviourOf(SchemaVersion.NEWEST.number());

    private static final long CAPACITY_BYTES = 1L << 30;
    private static final int TRADERS = 4;
    private static final int INSTRUMENTS = 8;
    private static final int ORDERS = 64;
    private static final long TICK_MINOR = 100;
    private static final long CASH_MINOR = 1_000_000_000_0000L;
    private static final long SHARES = 1_000_000_000L;
    private static final int MID_TICKS = 10_000;
    private static final int BAND_TICKS = 50;
    private static final int RESTING_TICKS = 500;
    private static final int LOTS_MAX = 100;
    private static final long START_NS = 1_000_000_000L;
    private static final long COMMAND_NS = 1_000;

    private final NewOrderSingleEncoder newOrder = new NewOrderSingleEncoder();
    private final OrderCancelRequestEncoder cancel = new OrderCancelRequestEncoder();
    private final OrderCancelReplaceRequestEncoder replace = new OrderCancelReplaceRequestEncoder();
    private final long[] clientSeqs = new long[TRADERS];
    private final long[][] clOrdIds = new long[TRADERS][ORDERS];
    private final SplittableRandom random;
    private final CommandBatch.Builder batch = new CommandBatch.Builder(0);
    private final Exchange exchange;
    private int accounts;
    private long lastClOrdId;
    private long timeNs = START_NS;
    private long commands;

    /** Lists instruments, and opens accounts with money and shares. */
    ScratchVenue(final EngineOutput output, final long seed)
    {
        super("warm-up");
        random = new SplittableRandom(seed);
        exchange = new Exchange(output, BEHAVIOUR);
        exchange.onNewLeadershipTerm(timeNs, BEHAVIOUR, Restores.NONE);
        exchange.venue().capacity().bytes(CAPACITY_BYTES);
        exchange.onSessionOpened(OPERATOR_SESSION, 0, BY_PASSWORD, timeNs);
        resume(OPERATOR_SESSION);
        for (int i = 0; i < INSTRUMENTS; i++)
        {
            addShare("WARM" + i, TICK_MINOR);
        }
        for (int trader = 0; trader < TRADERS; trader++)
        {
            open(trader);
        }
    }

    private void open(final int trader)
    {
        addTrader("trader" + trader);
        openAccount(trader);
        for (int instrument = 1; instrument <= INSTRUMENTS; instrument++)
        {
            depositShares(accounts, instrument, SHARES);
        }
        exchange.onSessionOpened(session(trader), trader + 1, BY_PASSWORD, timeNs);
        resume(session(trader));
    }

    // The traders' accounts are opened in turns, from the first trader on.
    private void openAccount(final int trader)
    {
        addAccount(trader + 1);
        depositMoney(++accounts, CASH_MINOR);
    }

    /** Opens more accounts, and enters orders that stay open. An account sells shares that it has, and buys any. */
    void grow(final int accountCount, final int orderCount)
    {
        for (int i = 0; i < accountCount; i++)
        {
            openAccount(accounts % TRADERS);
            depositShares(accounts, held(accounts - 1), SHARES);
        }
        for (int i = 0; i < orderCount; i++)
        {
            final int account = random.nextInt(accounts);
            final boolean isBuy = random.nextBoolean();
            final int away = 1 + BAND_TICKS + random.nextInt(RESTING_TICKS);
            place(account % TRADERS, account + 1, ++lastClOrdId, TimeInForce.GTC,
                isBuy ? 1 + random.nextInt(INSTRUMENTS) : held(account), isBuy ? Side.BUY : Side.SELL,
                MID_TICKS + (isBuy ? -away : away));
        }
    }

    private static int held(final int account)
    {
        return 1 + account / TRADERS % INSTRUMENTS;
    }

    /** Of the venue. */
    Exchange exchange()
    {
        return exchange;
    }

    /** That were executed, the set-up's included. */
    long commands()
    {
        return commands;
    }

    /** Executes the next command of some trader. */
    void step()
    {
        final int trader = random.nextInt(TRADERS);
        final int slot = random.nextInt(ORDERS);
        final long open = clOrdIds[trader][slot];
        final int dice = random.nextInt(100);
        if (dice < 5)
        {
            place(trader, ++lastClOrdId, TimeInForce.IOC);
        }
        else if (0 == open || dice < 15)
        {
            clOrdIds[trader][slot] = ++lastClOrdId;
            place(trader, lastClOrdId, TimeInForce.GTC);
        }
        else if (dice < 55)
        {
            clOrdIds[trader][slot] = 0;
            cancel.wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeqs[trader]).orderId(0)
                .origClOrdId(Long.toString(open));
            add(session(trader), cancel.encodedLength());
        }
        else
        {
            clOrdIds[trader][slot] = ++lastClOrdId;
            replace.wrapAndApplyHeader(buffer, 0, header).clientSeq(++clientSeqs[trader]).orderId(0)
                .priceTicks(priceTicks()).orderQtyLots(1 + random.nextInt(LOTS_MAX));
            endFields(replace, OrderCancelReplaceRequestEncoder.stopPriceTicksEncodingOffset());
            replace.origClOrdId(Long.toString(open)).clOrdId(Long.toString(lastClOrdId));
            add(session(trader), replace.encodedLength());
        }
    }

    private void place(final int trader, final long clOrdId, final TimeInForce timeInForce)
    {
        place(trader, trader + 1, clOrdId, timeInForce, 1 + random.nextInt(INSTRUMENTS),
            random.nextBoolean() ? Side.BUY : Side.SELL, priceTicks());
    }

    private void place(
        final int trader,
        final int accountId,
        final long clOrdId,
        final TimeInForce timeInForce,
        final int instrumentId,
        final Side side,
        final long priceTicks)
    {
        newOrder.wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(++clientSeqs[trader])
            .accountId(accountId)
            .priceTicks(priceTicks)
            .quantityLots(1 + random.nextInt(LOTS_MAX))
            .instrumentId(instrumentId)
            .side(side)
            .ordType(OrdType.LIMIT)
            .timeInForce(timeInForce);
        endFields(newOrder, NewOrderSingleEncoder.stopPriceTicksEncodingOffset());
        newOrder.clOrdId(Long.toString(clOrdId));
        add(session(trader), newOrder.encodedLength());
    }

    private long priceTicks()
    {
        return MID_TICKS - BAND_TICKS + random.nextInt(2 * BAND_TICKS + 1);
    }

    @Override
    protected void add(final long sessionId, final int bodyLength)
    {
        timeNs += COMMAND_NS;
        commands++;
        final int length = SchemaVersion.FIRST.rewrite(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
        batch.clear();
        if (0 == commands % 2 && batch.add(buffer, 0, length))
        {
            exchange.onMessage(sessionId, batch.buffer(), 0, batch.length(), timeNs);
        }
        else
        {
            exchange.onMessage(sessionId, buffer, 0, length, timeNs);
        }
    }

    // As the client library sends a plain order.
    private void endFields(final MessageEncoderFlyweight order, final int blockLength)
    {
        order.limit(header.blockLength(blockLength).encodedLength() + blockLength);
    }
}
