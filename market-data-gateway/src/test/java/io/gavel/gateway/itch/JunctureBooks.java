package io.gavel.gateway.itch;

import com.paritytrading.juncture.nasdaq.itch50.ITCH50;
import com.paritytrading.juncture.nasdaq.itch50.ITCH50Listener;
import com.paritytrading.juncture.nasdaq.itch50.ITCH50Parser;
import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.Side;

import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.*;

/** Books that juncture's parser fills. They use none of our own decoding. */
final class JunctureBooks
{
    final Set<String> types = new TreeSet<>();
    final ITCH50Parser parser = new ITCH50Parser(listener(ITCH50Listener.class, this::onMessage));

    private final Map<Long, Order> orders = new LinkedHashMap<>();
    private final Map<Integer, Integer> priceDecimals = new HashMap<>();

    private record Order(int instrumentId, boolean isBuy, BigDecimal price, long lots)
    {
    }

    /** A listener that hands on the last argument of each call. */
    static <T> T listener(final Class<T> type, final Consumer<Object> consumer)
    {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{ type }, (self, method, values) ->
        {
            consumer.accept(values[values.length - 1]);
            return null;
        }));
    }

    private void onMessage(final Object message)
    {
        types.add(message.getClass().getSimpleName());
        if (message instanceof ITCH50.SystemEvent event && 'O' == event.eventCode)
        {
            orders.clear();
        }
        else if (message instanceof ITCH50.StockDirectory stock)
        {
            priceDecimals.put(stock.stockLocate, Character.digit(stock.issueSubType >> Byte.SIZE, 16));
        }
        else if (message instanceof ITCH50.AddOrder add)
        {
            final BigDecimal price = BigDecimal.valueOf(add.price, priceDecimals.get(add.stockLocate));
            assertNull(orders.put(add.orderReferenceNumber,
                new Order(add.stockLocate, 'B' == add.buySellIndicator, price.stripTrailingZeros(), add.shares)));
        }
        else if (message instanceof ITCH50.OrderExecuted executed)
        {
            reduce(executed.orderReferenceNumber, executed.executedShares);
        }
        else if (message instanceof ITCH50.OrderExecutedWithPrice executed)
        {
            reduce(executed.orderReferenceNumber, executed.executedShares);
        }
        else if (message instanceof ITCH50.OrderCancel cancel)
        {
            reduce(cancel.orderReferenceNumber, cancel.canceledShares);
        }
        else if (message instanceof ITCH50.OrderDelete delete)
        {
            assertNotNull(orders.remove(delete.orderReferenceNumber));
        }
    }

    private void reduce(final long reference, final long lots)
    {
        final Order order = orders.get(reference);
        assertTrue(lots > 0 && lots <= order.lots, () -> order + " is reduced by " + lots);
        orders.compute(reference, (key, old) ->
            lots == old.lots ? null : new Order(old.instrumentId, old.isBuy, old.price, old.lots - lots));
    }

    /** Compares every order and its place in the queue, but for prices that ITCH cannot hold. Returns how many. */
    int assertSameAs(final Venue venue, final String where)
    {
        final List<Order> expected = new ArrayList<>();
        for (final int id : venue.instruments().ids().all())
        {
            addOrders(venue.instruments().get(id), venue.pool(), expected);
        }
        final Comparator<Order> byLevel =
            Comparator.comparing(Order::instrumentId).thenComparing(Order::isBuy).thenComparing(Order::price);
        assertEquals(
            expected.stream().sorted(byLevel).toList(), orders.values().stream().sorted(byLevel).toList(), where);
        return expected.size();
    }

    private void addOrders(final Instrument instrument, final OrderPool pool, final List<Order> to)
    {
        final Integer decimals = priceDecimals.get(instrument.instrumentId());
        for (final Side side : List.of(Side.BUY, Side.SELL))
        {
            for (int slot = instrument.book().first(side); OrderPool.NIL != slot; slot = instrument.book().next(slot))
            {
                final BigDecimal price =
                    BigDecimal.valueOf(instrument.tickSize(), 12).multiply(BigDecimal.valueOf(pool.priceTicks(slot)));
                if (null != decimals && price.movePointRight(decimals).toBigInteger().bitLength() <= Integer.SIZE)
                {
                    to.add(new Order(instrument.instrumentId(), Side.BUY == side, price.stripTrailingZeros(),
                        pool.leavesLots(slot)));
                }
            }
        }
    }
}
