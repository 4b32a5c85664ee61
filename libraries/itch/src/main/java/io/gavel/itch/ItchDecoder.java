package io.gavel.itch;

import org.agrona.DirectBuffer;

import static java.nio.ByteOrder.BIG_ENDIAN;

/**
 * Reads the fields of one ITCH 5.0 message in place. Only {@link #text} allocates. Asking for a field that the type
 * lacks throws an {@link IllegalArgumentException}.
 */
public final class ItchDecoder
{
    private DirectBuffer buffer;
    private int offset;
    private ItchType type;

    /**
     * Turns to a message.
     *
     * @return its type; null if ITCH 5.0 has no such type, or the length is not that type's.
     */
    public ItchType wrap(final DirectBuffer newBuffer, final int newOffset, final int length)
    {
        final ItchType found = length > 0 ? ItchType.of(newBuffer.getByte(newOffset)) : null;
        buffer = newBuffer;
        offset = newOffset;
        type = null != found && found.length() == length ? found : null;
        return type;
    }

    /** What {@link #wrap} returned. */
    public ItchType type()
    {
        return type;
    }

    /** The stock's number; 0 in a message about no stock. */
    public int locate()
    {
        return Short.toUnsignedInt(buffer.getShort(offset + Byte.BYTES, BIG_ENDIAN));
    }

    /** Since midnight. */
    public long timestampNs()
    {
        return number(ItchField.TIMESTAMP);
    }

    /** A field as an unsigned number. One of eight bytes is negative from 2^63 on. */
    public long number(final ItchField field)
    {
        // Reads the eight bytes that end with the field. Only fields of the header are too near the start for that.
        final int end = type.offsetOf(field) + field.length();
        final int start = Math.max(0, end - Long.BYTES);
        final long word = buffer.getLong(offset + start, BIG_ENDIAN) << Byte.SIZE * (end - field.length() - start);
        return word >>> Byte.SIZE * (Long.BYTES - field.length());
    }

    /** As {@link #number} of {@link ItchField#REFERENCE}, and quicker. The message must have that field. */
    public long reference()
    {
        return buffer.getLong(offset + ItchEncoder.REFERENCE_OFFSET, BIG_ENDIAN);
    }

    /** As {@link #letter} of {@link ItchField#SIDE}, and quicker. The message must add an order. */
    public char addedSide()
    {
        return (char)Byte.toUnsignedInt(buffer.getByte(offset + ItchEncoder.ADD_SIDE_OFFSET));
    }

    /** Likewise for {@link ItchField#SHARES}. */
    public long addedShares()
    {
        return Integer.toUnsignedLong(buffer.getInt(offset + ItchEncoder.ADD_SHARES_OFFSET, BIG_ENDIAN));
    }

    /** Likewise for {@link ItchField#PRICE}. */
    public long addedPrice()
    {
        return Integer.toUnsignedLong(buffer.getInt(offset + ItchEncoder.ADD_PRICE_OFFSET, BIG_ENDIAN));
    }

    /** A field of one byte. */
    public char letter(final ItchField field)
    {
        return (char)Byte.toUnsignedInt(buffer.getByte(indexOf(field)));
    }

    /** A field without its padding. A byte that is no printable ASCII becomes {@code ?}. */
    public String text(final ItchField field)
    {
        return Alpha.get(buffer, indexOf(field), field.length()).stripTrailing();
    }

    private int indexOf(final ItchField field)
    {
        return offset + type.offsetOf(field);
    }
}
