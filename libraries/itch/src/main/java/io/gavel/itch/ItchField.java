package io.gavel.itch;

/**
 * A field of ITCH 5.0. Numbers are unsigned and big endian. Text is ASCII, padded on the right with spaces.
 * {@link ItchType} says which messages have the field, and where.
 */
public enum ItchField
{
    /** The stock's number; 0 in a message about no stock. Every message has it. */
    LOCATE(2),
    TRACKING_NUMBER(2),

    /** Nanoseconds since midnight. Every message has it. */
    TIMESTAMP(6),
    EVENT_CODE(1),
    STOCK(8),
    MARKET_CATEGORY(1),
    FINANCIAL_STATUS(1),
    ROUND_LOT_SIZE(4),
    ROUND_LOTS_ONLY(1),
    ISSUE_CLASSIFICATION(1),
    ISSUE_SUB_TYPE(2),
    AUTHENTICITY(1),
    SHORT_SALE_THRESHOLD(1),
    IPO_FLAG(1),
    LULD_TIER(1),
    ETP_FLAG(1),
    ETP_LEVERAGE_FACTOR(4),
    INVERSE(1),

    /** {@code T} trading, {@code Q} quotation only, {@code P} paused or {@code H} halted. */
    TRADING_STATE(1),
    RESERVED(1),
    REASON(4),
    REFERENCE(8),
    NEW_REFERENCE(8),

    /** {@code B} or {@code S}. */
    SIDE(1),
    SHARES(4),
    PRICE(4),
    ATTRIBUTION(4),
    MATCH_NUMBER(8),

    /** {@code Y}, or {@code N} where a later cross trade has the volume. */
    PRINTABLE(1),
    CROSS_SHARES(8),

    /** {@code O} opening, {@code C} closing or {@code H} after a halt or a pause. */
    CROSS_TYPE(1),
    PAIRED_SHARES(8),
    IMBALANCE_SHARES(8),

    /** {@code B} buy, {@code S} sell, {@code N} none or {@code O} too few orders. */
    IMBALANCE_DIRECTION(1),
    FAR_PRICE(4),
    NEAR_PRICE(4),
    REFERENCE_PRICE(4),
    PRICE_VARIATION(1),

    /** Of the market-wide circuit breaker: {@code 1}, {@code 2} or {@code 3}. */
    BREACHED_LEVEL(1),

    /** {@code Q} Nasdaq, {@code B} BX or {@code X} PSX. */
    MARKET_CODE(1),

    /** {@code H} halted, or {@code T} the halt is lifted. */
    HALT_ACTION(1);

    private final int length;

    ItchField(final int length)
    {
        this.length = length;
    }

    /** In bytes. */
    public int length()
    {
        return length;
    }

    /** Whether the field can hold an unsigned number. */
    public boolean holds(final long value)
    {
        return Long.BYTES == length || 0 == value >>> (Byte.SIZE * length);
    }
}
