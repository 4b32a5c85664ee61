package io.gavel.broker;

import io.gavel.schema.Side;

import java.math.BigDecimal;
import java.time.Instant;

/**
 * What a customer asks for.
 *
 * @param price the limit. For a market order it is the worst price, or null for 5% beyond the last one.
 * @param endAt when TWAP or VWAP is to be complete, within a day; else null.
 */
public record OrderRequest(
    String symbol, Side side, Type type, BigDecimal quantity, BigDecimal price, Algo algo, Instant endAt)
{
    /** What becomes of the part that does not trade at once. */
    public enum Type
    {
        /** Trades what it can, and never rests. */
        MARKET,
        /** Rests until the venue's day ends. */
        LIMIT
    }

    /** How an order is spread over time: not at all, evenly, or as the volume of earlier days. */
    public enum Algo
    {
        NONE, TWAP, VWAP
    }

    public static OrderRequest limit(
        final String symbol, final Side side, final BigDecimal quantity, final BigDecimal price)
    {
        return new OrderRequest(symbol, side, Type.LIMIT, quantity, price, Algo.NONE, null);
    }

    public static OrderRequest market(final String symbol, final Side side, final BigDecimal quantity)
    {
        return new OrderRequest(symbol, side, Type.MARKET, quantity, null, Algo.NONE, null);
    }

    /** This request, spread over the time until the end. */
    public OrderRequest worked(final Algo how, final Instant end)
    {
        return new OrderRequest(symbol, side, type, quantity, price, how, end);
    }

    public OrderRequest withPrice(final BigDecimal bound)
    {
        return new OrderRequest(symbol, side, type, quantity, bound, algo, endAt);
    }
}
