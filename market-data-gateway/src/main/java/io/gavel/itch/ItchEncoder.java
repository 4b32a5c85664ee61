package io.gavel.itch;

import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.BIG_ENDIAN;

/**
 * Writes one ITCH 5.0 message in place, and allocates nothing. A value that does not fit its field, and a field that
 * the type lacks, throw an {@link IllegalArgumentException}.
 */
public final class ItchEncoder
{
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
