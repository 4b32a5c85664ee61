package io.gavel.itch;

import java.util.Arrays;

import static io.gavel.itch.ItchField.*;

/**
 * Every message type of ITCH 5.0, with its fields in the order of the wire. Types that say nothing about books, trades
 * or halts have only a length.
 */
public enum ItchType
{
    SYSTEM_EVENT('S', "system event", EVENT_CODE),
    STOCK_DIRECTORY('R', "stock directory", STOCK, MARKET_CATEGORY, FINANCIAL_STATUS, ROUND_LOT_SIZE, ROUND_LOTS_ONLY,
        ISSUE_CLASSIFICATION, ISSUE_SUB_TYPE, AUTHENTICITY, SHORT_SALE_THRESHOLD, IPO_FLAG, LULD_TIER, ETP_FLAG,
        ETP_LEVERAGE_FACTOR, INVERSE),
    STOCK_TRADING_ACTION('H', "stock trading action", STOCK, TRADING_STATE, RESERVED, REASON),
    REG_SHO_RESTRICTION('Y', "Reg SHO restriction", 20),
    MARKET_PARTICIPANT_POSITION('L', "market participant position", 26),
    MWCB_DECLINE_LEVEL('V', "MWCB decline level", 35),
    MWCB_STATUS('W', "MWCB status", BREACHED_LEVEL),
    IPO_QUOTING_PERIOD('K', "IPO quoting period", 28),
    LULD_AUCTION_COLLAR('J', "LULD auction collar", 35),
    OPERATIONAL_HALT('h', "operational halt", STOCK, MARKET_CODE, HALT_ACTION),
    ADD_ORDER('A', "add order", REFERENCE, SIDE, SHARES, STOCK, PRICE),
    ADD_ORDER_ATTRIBUTED('F', "add order with attribution", REFERENCE, SIDE, SHARES, STOCK, PRICE, ATTRIBUTION),
    ORDER_EXECUTED('E', "order executed", REFERENCE, SHARES, MATCH_NUMBER),
    ORDER_EXECUTED_WITH_PRICE('C', "order executed with price", REFERENCE, SHARES, MATCH_NUMBER, PRINTABLE, PRICE),
    ORDER_CANCEL('X', "order cancel", REFERENCE, SHARES),
    ORDER_DELETE('D', "order delete", REFERENCE),
    ORDER_REPLACE('U', "order replace", REFERENCE, NEW_REFERENCE, SHARES, PRICE),
    TRADE('P', "trade", REFERENCE, SIDE, SHARES, STOCK, PRICE, MATCH_NUMBER),
    CROSS_TRADE('Q', "cross trade", CROSS_SHARES, STOCK, PRICE, MATCH_NUMBER, CROSS_TYPE),
    BROKEN_TRADE('B', "broken trade", MATCH_NUMBER),
    NET_ORDER_IMBALANCE('I', "net order imbalance", PAIRED_SHARES, IMBALANCE_SHARES, IMBALANCE_DIRECTION, STOCK,
        FAR_PRICE, NEAR_PRICE, REFERENCE_PRICE, CROSS_TYPE, PRICE_VARIATION),
    RETAIL_INTEREST('N', "retail interest", 20),
    DIRECT_LISTING('O', "direct listing with capital raise", 48);

    /** Length of the longest message, in bytes. */
    public static final int LENGTH_MAX = 50;

    /** Length of what every message begins with: type, locate, tracking number and timestamp. */
    public static final int HEADER_LENGTH = 11;

    private static final ItchType[] BY_CODE = new ItchType[128];

    static
    {
        Arrays.stream(values()).forEach((type) -> BY_CODE[type.code] = type);
    }

    // By the field's ordinal; 0 where the type lacks the field.
    private final int[] offsets = new int[ItchField.values().length];
    private final char code;
    private final String words;
    private final int length;

    ItchType(final char code, final String words, final ItchField... body)
    {
        this.code = code;
        this.words = words;
        this.length = place(placeHeader(), body);
    }

    ItchType(final char code, final String words, final int length)
    {
        this.code = code;
        this.words = words;
        this.length = length;
        placeHeader();
    }

    /** The type whose messages begin with this byte, or null. */
    public static ItchType of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }

    /** The first byte of a message. */
    public char code()
    {
        return code;
    }

    /** In bytes, with the code. */
    public int length()
    {
        return length;
    }

    /** The type for a person, as in {@code A (add order)}. */
    public String label()
    {
        return code + " (" + words + ")";
    }

    int offsetOf(final ItchField field)
    {
        final int offset = offsets[field.ordinal()];
        if (0 == offset)
        {
            throw new IllegalArgumentException(this + " has no field " + field);
        }
        return offset;
    }

    private int placeHeader()
    {
        return place(1, LOCATE, TRACKING_NUMBER, TIMESTAMP);
    }

    private int place(final int from, final ItchField... fields)
    {
        int offset = from;
        for (final ItchField field : fields)
        {
            offsets[field.ordinal()] = offset;
            offset += field.length();
        }
        return offset;
    }
}
