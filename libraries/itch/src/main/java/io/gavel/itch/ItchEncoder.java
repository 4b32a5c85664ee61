package io.gavel.itch;

import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.BIG_ENDIAN;

/**
 * Writes one ITCH 5.0 message in place, and allocates nothing. A value that does not fit its field, and a field that
 * the type lacks, throw an {@link IllegalArgumentException}.
 */
public final class ItchEncoder
{
    // The compiler takes these for constants, and no field of an enum.
    static final int REFERENCE_OFFSET = ItchType.ADD_ORDER.offsetOf(ItchField.REFERENCE);
    static final int ADD_SIDE_OFFSET = ItchType.ADD_ORDER.offsetOf(ItchField.SIDE);
    static final int ADD_SHARES_OFFSET = ItchType.ADD_ORDER.offsetOf(ItchField.SHARES);
    static final int ADD_STOCK_OFFSET = ItchType.ADD_ORDER.offsetOf(ItchField.STOCK);
    static final int ADD_PRICE_OFFSET = ItchType.ADD_ORDER.offsetOf(ItchField.PRICE);

    private MutableDirectBuffer buffer;
    private int offset;
    private ItchType type;

    /**
     * Begins a message of {@link ItchType#length()} bytes. Fields that are not put stay zero.
     *
     * @param timestampNs since midnight.
     */
    public ItchEncoder wrap(
        final MutableDirectBuffer newBuffer,
        final int newOffset,
        final ItchType newType,
        final int locate,
        final long timestampNs)
    {
        buffer = newBuffer;
        offset = newOffset;
        type = newType;
        requireRoom(ItchField.LOCATE, locate);
        requireRoom(ItchField.TIMESTAMP, timestampNs);
        // The last word that is cleared may reach into the header, which comes later.
        for (int end = type.length(); end > ItchType.HEADER_LENGTH; end -= Long.BYTES)
        {
            buffer.putLong(offset + end - Long.BYTES, 0);
        }
        buffer.putByte(offset, (byte)type.code());
        buffer.putShort(offset + Byte.BYTES, (short)locate, BIG_ENDIAN);
        // Its two highest bytes are the tracking number.
        buffer.putLong(offset + ItchType.HEADER_LENGTH - Long.BYTES, timestampNs, BIG_ENDIAN);
        return this;
    }

    /** Puts an unsigned number, or a letter. */
    public ItchEncoder put(final ItchField field, final long value)
    {
        requireRoom(field, value);
        final int index = offset + type.offsetOf(field);
        switch (field.length())
        {
            case Byte.BYTES -> buffer.putByte(index, (byte)value);
            case Short.BYTES -> buffer.putShort(index, (short)value, BIG_ENDIAN);
            case Integer.BYTES -> buffer.putInt(index, (int)value, BIG_ENDIAN);
            case Long.BYTES -> buffer.putLong(index, value, BIG_ENDIAN);
            default ->
            {
                buffer.putShort(index, (short)(value >>> Integer.SIZE), BIG_ENDIAN);
                buffer.putInt(index + Short.BYTES, (int)value, BIG_ENDIAN);
            }
        }
        return this;
    }

    /** Puts all fields of an {@link ItchType#ADD_ORDER}, quicker than one by one. The stock is its eight bytes. */
    public void putAddOrder(
        final long reference, final char side, final long shares, final long stock, final long price)
    {
        if (ItchType.ADD_ORDER != type || 0 != (shares | price) >>> Integer.SIZE)
        {
            throw new IllegalArgumentException(type + " cannot hold an order of " + shares + " at " + price);
        }
        buffer.putLong(offset + REFERENCE_OFFSET, reference, BIG_ENDIAN);
        buffer.putByte(offset + ADD_SIDE_OFFSET, (byte)side);
        buffer.putInt(offset + ADD_SHARES_OFFSET, (int)shares, BIG_ENDIAN);
        buffer.putLong(offset + ADD_STOCK_OFFSET, stock, BIG_ENDIAN);
        buffer.putInt(offset + ADD_PRICE_OFFSET, (int)price, BIG_ENDIAN);
    }

    /** Puts text, padded with spaces. */
    public ItchEncoder put(final ItchField field, final String text)
    {
        Alpha.putLeft(buffer, offset + type.offsetOf(field), field.length(), text);
        return this;
    }

    private static void requireRoom(final ItchField field, final long value)
    {
        if (!field.holds(value))
        {
            throw new IllegalArgumentException(value + " does not fit the " + field.length() + " bytes of " + field);
        }
    }
}
