package io.gavel.ops.replay;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.schema.Side;
import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The book of one symbol as a gateway shows it.
 *
 * @param bids by price, then time.
 * @param asks by price, then time.
 */
public record GatewayBook(List<RecordedOrder> bids, List<RecordedOrder> asks)
{
    /** Stands for the reference of an order that the replay did not enter. */
    public static final long UNKNOWN_REFERENCE = 0;

    private static final int LEVELS_MAX = 1000;

    /**
     * Asks a gateway for every order, and checks that its price levels say the same.
     *
     * @throws InterruptedException where the thread is interrupted.
     * @throws CommandFailure       where it does not answer, or contradicts itself.
     */
    public static GatewayBook read(final URI gateway, final String symbol, final Map<Long, Long> referenceByOrderId)
        throws InterruptedException
    {
        final JsonNode orders = get(gateway, "/v1/marketdata/orderBook/L3?symbol=" + encoded(symbol));
        final GatewayBook book = new GatewayBook(
            side(orders.path("bids"), Side.BUY, referenceByOrderId),
            side(orders.path("asks"), Side.SELL, referenceByOrderId));
        final JsonNode levels =
            get(gateway, "/v1/marketdata/orderBook/L2?depth=" + LEVELS_MAX + "&symbol=" + encoded(symbol));
        checkLevels(levels.path("bids"), book.bids());
        checkLevels(levels.path("asks"), book.asks());
        return book;
    }

    private static JsonNode get(final URI gateway, final String path) throws InterruptedException
    {
        return NodeStatus.json(gateway.resolve(path)).orElseThrow(() ->
            new CommandFailure("the gateway gave no answer to GET " + gateway.resolve(path)));
    }

    private static List<RecordedOrder> side(
        final JsonNode rows, final Side side, final Map<Long, Long> referenceByOrderId)
    {
        final List<RecordedOrder> orders = new ArrayList<>();
        for (final JsonNode row : rows)
        {
            orders.add(new RecordedOrder(
                referenceByOrderId.getOrDefault(row.path(2).asLong(), UNKNOWN_REFERENCE),
                side,
                row.path(1).asLong(),
                RecordedMorning.MONEY.parseMinor(row.path(0).asString(), "price")));
        }
        return orders;
    }

    private static void checkLevels(final JsonNode rows, final List<RecordedOrder> orders)
    {
        int next = 0;
        for (final JsonNode row : rows)
        {
            final long priceMinor = RecordedMorning.MONEY.parseMinor(row.path(0).asString(), "price");
            long shares = 0;
            int count = 0;
            while (next < orders.size() && orders.get(next).priceMinor() == priceMinor)
            {
                shares += orders.get(next).shares();
                count++;
                next++;
            }
            if (row.path(1).asLong() != shares || row.path(2).asInt() != count)
            {
                throw new CommandFailure("the gateway's book contradicts itself: level " + row +
                    ", but its orders are " + count + " with " + shares + " shares");
            }
        }
        if (rows.size() < LEVELS_MAX && next < orders.size())
        {
            throw new CommandFailure("the gateway's book contradicts itself: it has orders at " +
                RecordedMorning.MONEY.toDecimal(orders.get(next).priceMinor()) + ", but no such level");
        }
    }

    private static String encoded(final String symbol)
    {
        return URLEncoder.encode(symbol, StandardCharsets.UTF_8);
    }
}
