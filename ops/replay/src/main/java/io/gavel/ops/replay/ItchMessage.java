package io.gavel.ops.replay;

import io.gavel.itch.ItchStatus;
import io.gavel.itch.ItchType;
import io.gavel.schema.Side;

/**
 * A message of an ITCH 5.0 file, checked. Prices are in 1/10,000 of a dollar, quantities in shares, times in
 * nanoseconds since midnight, offsets in bytes from the start of the file to the length before the message.
 */
public sealed interface ItchMessage
{
    /** Largest price: 200,000 dollars, as the specification bounds it. */
    long PRICE_MINOR_MAX = 2_000_000_000L;

    /**
     * What every message begins with.
     *
     * @param locate the stock's number of the day; 0 where the message is about no stock.
     */
    record Header(ItchType type, long offset, int locate, long timestampNs)
    {
    }

    /** What every message begins with: never null. */
    Header header();

    /** A message that names an order by its reference. */
    sealed interface OfOrder extends ItchMessage
    {
        /** The order, unique in its day. */
        long reference();
    }

    /**
     * A stock and its locate code.
     *
     * @param stock symbol, without the padding.
     */
    record StockDirectory(Header header, String stock) implements ItchMessage
    {
    }

    /**
     * A displayed order joins the book (A and F).
     *
     * @param stock symbol, without the padding.
     */
    record AddOrder(Header header, long reference, Side side, long shares, String stock, long priceMinor)
        implements OfOrder
    {
    }

    /**
     * A displayed order trades (E and C).
     *
     * @param priceMinor  where it is not the order's own (C), else 0.
     * @param isPrintable false where a cross trade has these shares too.
     */
    record OrderExecuted(
        Header header, long reference, long shares, long matchNumber, long priceMinor, boolean isPrintable)
        implements OfOrder
    {
    }

    /** An order's quantity falls (X). */
    record OrderReduced(Header header, long reference, long shares) implements OfOrder
    {
    }

    /** What is left of an order is cancelled (D). */
    record OrderDeleted(Header header, long reference) implements OfOrder
    {
    }

    /** An order is gone and a new one of the same side takes its stead, at the end of the queue (U). */
    record OrderReplaced(Header header, long reference, long newReference, long shares, long priceMinor)
        implements OfOrder
    {
    }

    /**
     * A trade with an order that was not displayed (P): the displayed book does not change.
     *
     * @param side  of the order that was not displayed, as far as the feed tells.
     * @param stock symbol, without the padding.
     */
    record HiddenTrade(Header header, Side side, long shares, String stock, long priceMinor, long matchNumber)
        implements ItchMessage
    {
    }

    /** An auction's whole volume, which may be 0 (Q). Its displayed orders have executions of their own. */
    record CrossTrade(Header header, long shares, long priceMinor, long matchNumber) implements ItchMessage
    {
    }

    /** A trade is void (B). The book does not change. */
    record BrokenTrade(Header header, long matchNumber) implements ItchMessage
    {
    }

    /** A stock or the whole market may stop or begin to trade (S, H, W and h). */
    record Status(Header header, ItchStatus status) implements ItchMessage
    {
    }

    /** A message whose length was checked and whose content says nothing about books, trades or halts. */
    record Other(Header header) implements ItchMessage
    {
    }
}
