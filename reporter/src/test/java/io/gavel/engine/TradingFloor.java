package io.gavel.engine;

import io.gavel.engine.book.OrderBook;
import io.gavel.engine.book.OrderPool;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Rich traders at a {@link ReportedVenue}, with every kind of order. An order is known by its client order id. */
public final class TradingFloor
{
    private static final String START = "2026-03-02T10:00:00Z";

    public final ReportedVenue venue;
    private final List<String> symbols;
    private long orders;

    /** The instruments' ids count from 1. A tick is a cent, and a lot a share. */
    public TradingFloor(final String... symbols)
    {
        this(new ReportedVenue(START), symbols);
    }

    public TradingFloor(final int behaviour, final String... symbols)
    {
        this(new ReportedVenue(START, behaviour), symbols);
    }

    private TradingFloor(final ReportedVenue venue, final String... symbols)
    {
        this.venue = venue;
        this.symbols = List.of(symbols);
        for (final String symbol : symbols)
        {
            venue.addInstrument(symbol, venue.addAsset(symbol, 0), ReportedVenue.USD, ReportedVenue.CENT, 1);
        }
    }

    /** Gives the id of its account. */
    public int addTrader(final String name)
    {
        return addAccount(venue.addTrader(name));
    }

    public int addAccount(final int participantId)
    {
        final int accountId = venue.addAccount(participantId);
        for (int assetId = 1; assetId <= 1 + symbols.size(); assetId++)
        {
            assertEquals(RejectReason.NONE, venue.adjust(accountId, assetId, 1_000_000_000_000L));
        }
        return accountId;
    }

    public int owner(final int accountId)
    {
        return venue.venue().accounts().participantId(accountId);
    }

    /** A limit order, which must be accepted. One that is GTC cancels the own orders that it would trade with. */
    public String place(final int accountId, final int instrumentId, final Side side, final long lots,
        final long ticks, final TimeInForce validity, final long displayLots)
    {
        final OrderSpec order = spec(accountId, instrumentId, side, lots, ticks);
        order.tif = validity;
        order.display = displayLots;
        order.prevention = TimeInForce.GTC == validity ? SelfTradePrevention.CANCEL_RESTING : order.prevention;
        assertEquals(RejectReason.NONE, send(order));
        return order.clOrdId.toString();
    }

    private OrderSpec spec(
        final int accountId, final int instrumentId, final Side side, final long lots, final long ticks)
    {
        final OrderSpec order = new OrderSpec();
        order.account = accountId;
        order.instrument = instrumentId;
        order.side = side;
        order.lots = lots;
        order.price = ticks;
        order.clOrdId = "c" + ++orders;
        return order;
    }

    private RejectReason send(final OrderSpec order)
    {
        final int ownerId = owner((int)order.account);
        return venue.send(ownerId, venue.encoder.newOrder(venue.seq(ownerId), order));
    }

    public RejectReason cancel(final int accountId, final String clOrdId)
    {
        return venue.send(owner(accountId), venue.encoder.cancel(venue.seq(owner(accountId)), 0, clOrdId));
    }

    public RejectReason replace(final int accountId, final String clOrdId, final long lots, final long ticks)
    {
        return venue.send(
            owner(accountId), venue.encoder.replace(venue.seq(owner(accountId)), 0, clOrdId, "", lots, ticks));
    }

    public void cancelAll(final int accountId)
    {
        venue.send(owner(accountId), venue.encoder.massCancel(venue.seq(owner(accountId)), 0, 0, Side.NULL_VAL));
    }

    public void cancelAllByOperator(final int accountId)
    {
        must(venue.admin.cancelOrders(venue.seq(0), owner(accountId), 0, 0, Side.NULL_VAL));
    }

    /** Puts an instrument into a group of its own id, which trades from 09:00 UTC, and closes by auction at 16:00. */
    public void setCalendar(final int instrumentId)
    {
        must(venue.admin.setInstrument(venue.seq(0), instrumentId, instrumentId, 0));
        must(venue.admin.setCalendar(
            venue.seq(0), instrumentId, new int[]{ 28_800, 30_600, 32_400, 57_000, 57_600, 61_200 }));
    }

    public void setPhase(final TradingPhase phase)
    {
        venue.send(0, venue.admin.setPhase(venue.seq(0), 0, phase));
    }

    /** Lets market orders into auctions. */
    public void setCollar(final int instrumentId, final long referenceTicks)
    {
        must(venue.admin.setCollar(venue.seq(0), instrumentId, referenceTicks, 2_000, 0, 0));
    }

    private void must(final int length)
    {
        assertEquals(RejectReason.NONE, venue.send(0, length));
    }

    /** One command of any kind, about a price of 100 ticks, by one of the accounts from 1 on. It may be rejected. */
    public void act(final SplittableRandom random, final int accounts)
    {
        final int dice = random.nextInt(200);
        final int accountId = 1 + random.nextInt(accounts);
        final Venue state = venue.venue();
        final int slot = random.nextInt(Math.max(1, state.pool().slotCount()));
        if (dice < 130 || slot >= state.pool().slotCount() || !state.isOpen(slot))
        {
            send(anyOrder(random, accountId));
            return;
        }
        final int ownerId = state.orders().participantId(slot);
        final long orderId = state.pool().orderId(slot);
        if (dice < 180)
        {
            final long ticks = random.nextBoolean() ? state.orders().priceTicks(slot) : anyPrice(random);
            venue.send(ownerId, venue.encoder.replace(venue.seq(ownerId), orderId, "", "c" + ++orders,
                Math.max(1, state.orders().orderQty(slot) + random.nextInt(-8, 4)), ticks));
        }
        else if (dice < 197)
        {
            venue.send(ownerId, venue.encoder.cancel(venue.seq(ownerId), orderId, ""));
        }
        else if (dice < 198)
        {
            cancelAll(accountId);
        }
        else
        {
            venue.advance(Duration.ofSeconds(1));
        }
    }

    private static long anyPrice(final SplittableRandom random)
    {
        return 95 + random.nextInt(6) + random.nextInt(6);
    }

    private OrderSpec anyOrder(final SplittableRandom random, final int accountId)
    {
        final boolean isBuy = random.nextBoolean();
        final OrderSpec order = spec(accountId, 1 + random.nextInt(symbols.size()), isBuy ? Side.BUY : Side.SELL,
            6 + random.nextInt(30), anyPrice(random) + (isBuy ? -1 : 1));
        order.tif = TimeInForce.GTC;
        order.prevention = SelfTradePrevention.get((short)random.nextInt(5));
        switch (random.nextInt(16))
        {
            case 0, 1, 2, 3 -> order.display = 1 + random.nextInt(5);
            case 4 -> order.tif = TimeInForce.IOC;
            case 5 -> order.tif = TimeInForce.AT_THE_CLOSE;
            case 6 -> order.tif = TimeInForce.DAY;
            case 7 -> order.postOnly = PostOnly.REPRICE;
            case 8 -> order.takeProfit = order.price + (isBuy ? 2 : -2);
            case 9, 10 ->
            {
                order.type = random.nextBoolean() ? OrdType.STOP_LIMIT : OrdType.ONE_CANCELS_OTHER;
                order.stop = order.price + (isBuy ? 2 : -2);
            }
            case 11 ->
            {
                order.type = OrdType.MARKET;
                order.tif = random.nextBoolean() ? TimeInForce.DAY : TimeInForce.AT_THE_CLOSE;
                order.price = 0;
            }
            default -> order.lots += 10;
        }
        return order;
    }

    /** The engine's books, in the order of their queues: symbol, side, price, order id and what is shown. */
    public List<String> book()
    {
        final OrderPool pool = venue.venue().pool();
        final List<String> lines = new ArrayList<>();
        for (int id = 1; id <= symbols.size(); id++)
        {
            final OrderBook book = venue.venue().instruments().get(id).book();
            for (final Side side : List.of(Side.BUY, Side.SELL))
            {
                for (int slot = book.first(side); OrderPool.NIL != slot; slot = book.next(slot))
                {
                    lines.add(symbols.get(id - 1) + " " + side + " " + BigDecimal.valueOf(pool.priceTicks(slot), 2) +
                        " " + pool.orderId(slot) + " " + pool.leavesLots(slot));
                }
            }
        }
        return lines;
    }
}
