package io.gavel.ops.replay;

import io.gavel.itch.ItchType;

/**
 * Every message type of NASDAQ TotalView-ITCH 5.0, with the one length that a message of it has. The length is what
 * stands before the message in a file: the type byte is counted, the two bytes of the length are not.
 */
public enum ItchMessageType
{
    SYSTEM_EVENT("system event"),

    /** A stock and its locate code, at the start of the day. */
    STOCK_DIRECTORY("stock directory"),
    STOCK_TRADING_ACTION("stock trading action"),
    REG_SHO_RESTRICTION("Reg SHO restriction"),
    MARKET_PARTICIPANT_POSITION("market participant position"),
    MWCB_DECLINE_LEVEL("MWCB decline level"),
    MWCB_STATUS("MWCB status"),
    IPO_QUOTING_PERIOD("IPO quoting period"),
    LULD_AUCTION_COLLAR("LULD auction collar"),
    OPERATIONAL_HALT("operational halt"),

    /** A displayed order joins the book. */
    ADD_ORDER("add order"),

    /** As {@link #ADD_ORDER}, with the market participant's name. */
    ADD_ORDER_ATTRIBUTED("add order with attribution"),

    /** A displayed order trades at its price. */
    ORDER_EXECUTED("order executed"),

    /** A displayed order trades at another price than its own. */
    ORDER_EXECUTED_WITH_PRICE("order executed with price"),

    /** A part of an order is cancelled. */
    ORDER_CANCEL("order cancel"),

    /** All that is left of an order is cancelled. */
    ORDER_DELETE("order delete"),

    /** An order is replaced by a new one, which loses priority. */
    ORDER_REPLACE("order replace"),

    /** A trade with an order that was not displayed. */
    TRADE("trade"),
    CROSS_TRADE("cross trade"),
    BROKEN_TRADE("broken trade"),
    NET_ORDER_IMBALANCE("net order imbalance"),
    RETAIL_INTEREST("retail interest"),
    DIRECT_LISTING("direct listing with capital raise");

    /** Length of the longest message, bytes. */
    public static final int LENGTH_MAX = ItchType.LENGTH_MAX;

    /** Bytes that every message begins with: type, stock locate, tracking number, timestamp. */
    public static final int HEADER_LENGTH = ItchType.HEADER_LENGTH;

    private final ItchType layout = ItchType.valueOf(name());
    private final String words;

    ItchMessageType(final String words)
    {
        this.words = words;
    }

    /** The first byte of a message: an ASCII letter. */
    public char code()
    {
        return layout.code();
    }

    /** Length of a message of this type: bytes, type byte included. */
    public int length()
    {
        return layout.length();
    }

    /**
     * The type of a message.
     *
     * @param code its first byte.
     * @return the type, null where ITCH 5.0 has none of that code.
     */
    public static ItchMessageType of(final int code)
    {
        final ItchType layout = ItchType.of(code);
        return null == layout ? null : valueOf(layout.name());
    }

    /** For errors: as {@code A (add order)}. */
    @Override
    public String toString()
    {
        return code() + " (" + words + ")";
    }
}
