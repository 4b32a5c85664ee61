package io.gavel.engine;

import io.gavel.engine.id.ClOrdId;
import org.agrona.concurrent.UnsafeBuffer;

/** Client order ids for tests that count their orders: every third is as long as an id may be. */
public final class NumberedIds
{
    private static final String LONG_ID = "order/000000000000000000000000000000";

    private NumberedIds()
    {
    }

    /**
     * The id of an order.
     *
     * @param number above 0; 0 for no id.
     */
    public static String of(final long number)
    {
        return write(number, new StringBuilder()).toString();
    }

    /** The number of the order that has an id; 0 for none. */
    public static long number(final String id)
    {
        return id.isEmpty() ? 0 : Long.parseLong(id.substring(id.indexOf('/') + 1));
    }

    /** What the engine makes of an id. */
    public static ClOrdId read(final String id, final long salt)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Math.max(Long.BYTES, 1 + id.length())]);
        buffer.putByte(0, (byte)id.length());
        buffer.putStringWithoutLengthAscii(1, id);
        return new ClOrdId().read(buffer, 0, salt);
    }

    /** Allocates nothing once the text has been as long as an id. */
    static StringBuilder write(final long number, final StringBuilder into)
    {
        into.setLength(0);
        if (0 != number)
        {
            into.append(number);
        }
        if (0 != number && 0 == number % 3)
        {
            into.insert(0, LONG_ID, 0, ClOrdId.LENGTH_MAX - into.length());
        }
        return into;
    }
}
