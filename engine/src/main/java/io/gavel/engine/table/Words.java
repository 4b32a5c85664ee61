package io.gavel.engine.table;

import java.nio.ByteOrder;
import java.util.Objects;
import org.agrona.BufferUtil;
import org.agrona.UnsafeApi;

/**
 * Reads and writes eight bytes of an array, little endian, with no check of the bounds. The caller has checked them
 * once for a whole record. Offsets are longs, because the compiler adds those up at no cost.
 */
public final class Words
{
    private static final boolean IS_LITTLE_ENDIAN = BufferUtil.NATIVE_BYTE_ORDER == ByteOrder.LITTLE_ENDIAN;

    private Words()
    {
    }

    public static long get(final byte[] array, final long at)
    {
        assert at >= 0 && at + Long.BYTES <= array.length;
        return littleEndian(UnsafeApi.getLong(Objects.requireNonNull(array), BufferUtil.ARRAY_BASE_OFFSET + at));
    }

    public static void put(final byte[] array, final long at, final long value)
    {
        assert at >= 0 && at + Long.BYTES <= array.length;
        // The check for null tells the compiler that only this array changes.
        UnsafeApi.putLong(Objects.requireNonNull(array), BufferUtil.ARRAY_BASE_OFFSET + at, littleEndian(value));
    }

    /** Reads four bytes. */
    public static long getUnsignedInt(final byte[] array, final long at)
    {
        assert at >= 0 && at + Integer.BYTES <= array.length;
        final int bytes = UnsafeApi.getInt(Objects.requireNonNull(array), BufferUtil.ARRAY_BASE_OFFSET + at);
        return Integer.toUnsignedLong(IS_LITTLE_ENDIAN ? bytes : Integer.reverseBytes(bytes));
    }

    /** Turns the processor's order of bytes into that of messages, and back. */
    public static long littleEndian(final long word)
    {
        return IS_LITTLE_ENDIAN ? word : Long.reverseBytes(word);
    }
}
