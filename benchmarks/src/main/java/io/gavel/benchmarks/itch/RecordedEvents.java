package io.gavel.benchmarks.itch;

import io.gavel.benchmarks.engine.VenueCommands;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.EventListener;
import io.gavel.ops.cli.Progress;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderAddedDecoder;
import io.gavel.schema.OrderDeletedDecoder;
import io.gavel.schema.OrderExecutedDecoder;
import io.gavel.schema.OrderReducedDecoder;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * The real state machine's events in memory, private ones included. 100 brokers keep up to 10,000 orders in 100
 * instruments. They add, cancel and replace them, and one command in twenty trades.
 */
final class RecordedEvents implements EngineOutput
{
    private static final int INSTRUMENTS = 100;
    private static final int BROKERS = 100;
    private static final int ORDERS_MAX = 10_000;
    private static final long MID_TICKS = 10_000;
    private static final int SPREAD_TICKS = 50;
    private static final long FUNDS = 1L << 44;
    private static final long OPENING_NS = Duration.ofDays(20_000).toNanos();
    // They make a few packets, which any socket's buffer holds.
    private static final int EVENTS_PER_BURST = 2_048;

    private final ExpandableDirectByteBuffer tape = new ExpandableDirectByteBuffer(1 << 20);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Random random = new Random(1);
    private final Map<Long, Resting> resting = new HashMap<>();
    private final long[] orderIds = new long[ORDERS_MAX];
    private final TypedEvents model = new TypedEvents()
        .on(new OrderAddedDecoder(), this::onAdded)
        .on(new OrderExecutedDecoder(), this::onExecuted)
        .on(new OrderReducedDecoder(), event -> leave(event.orderId(), event.leavesQtyLots()))
        .on(new OrderDeletedDecoder(), event -> leave(event.orderId(), 0));
    private final Exchange exchange = VenueCommands.withSessions(this, BROKERS);
    private final VenueCommands commands = new VenueCommands((sessionId, timeNs, buffer, offset, length) ->
        exchange.onMessage(sessionId, buffer, offset, length, OPENING_NS + timeNs));
    private int tapeBytes;
    private long addedOrderId;
    private long tradedShares;

    private record Resting(long level, long shares)
    {
    }

    RecordedEvents(final int commandCount, final Progress progress)
    {
        setUp();
        for (int i = 0; i < commandCount; i++)
        {
            progress.onProgress("recording", i, commandCount);
            command(Integer.toString(i + 1));
        }
    }

    /** Gives all events to a publisher, with a transfer after each burst. */
    void play(final FeedSide side) throws IOException
    {
        final EventListener publisher = side.publisher();
        long eventSeq = 0;
        for (int at = 0; at < tapeBytes; at += Integer.BYTES + tape.getInt(at))
        {
            final int templateId = header.wrap(tape, at + Integer.BYTES).templateId();
            publisher.onEvent(templateId, tape, at + Integer.BYTES, tape.getInt(at), ++eventSeq);
            if (0 == eventSeq % EVENTS_PER_BURST)
            {
                side.transfer();
            }
        }
        side.transfer();
    }

    Outcome outcome()
    {
        final Map<Long, Long> levels = new HashMap<>();
        resting.values().forEach(order -> levels.merge(order.level(), order.shares(), Long::sum));
        return new Outcome(levels, tradedShares);
    }

    private void setUp()
    {
        commands.resume(VenueCommands.OPERATOR_SESSION);
        for (int i = 0; i < INSTRUMENTS; i++)
        {
            commands.addShare("S" + i, Outcome.TICK_UNITS);
        }
        for (int broker = 0; broker < BROKERS; broker++)
        {
            commands.addTrader("broker" + broker);
            commands.resume(VenueCommands.session(broker));
            commands.addAccount(broker + 1);
            commands.depositMoney(broker + 1, FUNDS);
            for (int instrumentId = 1; instrumentId <= INSTRUMENTS; instrumentId++)
            {
                commands.depositShares(broker + 1, instrumentId, 1L << 30);
            }
        }
    }

    private void command(final String clOrdId)
    {
        final int slot = random.nextInt(ORDERS_MAX);
        final int broker = slot % BROKERS;
        final int instrumentId = 1 + random.nextInt(INSTRUMENTS);
        final Side side = slot < ORDERS_MAX / 2 ? Side.BUY : Side.SELL;
        final int direction = Side.BUY == side ? 1 : -1;
        final long priceTicks = MID_TICKS - direction * (1 + random.nextInt(SPREAD_TICKS));
        final long lots = 1 + random.nextInt(100);
        if (0 == random.nextInt(20))
        {
            commands.order(broker, broker + 1, clOrdId, instrumentId, side, MID_TICKS + direction * SPREAD_TICKS, lots,
                TimeInForce.IOC);
        }
        else if (!resting.containsKey(orderIds[slot]))
        {
            addedOrderId = 0;
            commands.order(broker, broker + 1, clOrdId, instrumentId, side, priceTicks, lots, TimeInForce.GTC);
            orderIds[slot] = addedOrderId;
        }
        else if (random.nextBoolean())
        {
            commands.cancel(broker, orderIds[slot]);
        }
        else
        {
            commands.replace(broker, orderIds[slot], priceTicks, lots);
        }
    }

    @Override
    public void onEventBatch(
        final long firstSeq, final long lastSeq, final DirectBuffer buffer, final int offset, final int length)
    {
        EventStream.forEachEvent(header, buffer, offset, length, (templateId, event, at, eventLength, seq) ->
        {
            tape.putInt(tapeBytes, eventLength);
            tape.putBytes(tapeBytes + Integer.BYTES, event, at, eventLength);
            tapeBytes += Integer.BYTES + eventLength;
            model.onMessage(event, at);
        });
    }

    private void onAdded(final OrderAddedDecoder event)
    {
        addedOrderId = event.orderId();
        resting.put(addedOrderId, new Resting(
            Outcome.level(event.instrumentId(), Side.BUY == event.side(), event.priceTicks() * Outcome.TICK_UNITS),
            event.quantityLots()));
    }

    private void onExecuted(final OrderExecutedDecoder event)
    {
        tradedShares += event.lastQtyLots();
        leave(event.orderId(), event.leavesQtyLots());
    }

    private void leave(final long orderId, final long shares)
    {
        resting.computeIfPresent(orderId, (id, order) -> 0 == shares ? null : new Resting(order.level(), shares));
    }
}
