package io.gavel.trading.records;

import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderOriginDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The FIX session by which an order came. The exit of a bracket has the origin of its entry.
 *
 * @param sessionKey 0 where no session is known. It stays the same for the order's life.
 * @param route      what the session wants back in each report; empty for nothing. A replace may change it.
 */
public record OrderOrigin(long sessionKey, String route)
{
    /** Of an order that did not come with an origin. */
    public static final OrderOrigin NONE = new OrderOrigin(0, "");
    /** Of an order whose beginning the records have not seen, such as one from a snapshot. */
    public static final OrderOrigin UNKNOWN = new OrderOrigin(0, "");

    /** A row has this for {@link #UNKNOWN}, nothing for {@link #NONE}, and else the key and then the route. */
    static final byte[] UNKNOWN_BYTES = {0};

    public boolean isUnknown()
    {
        return this == UNKNOWN;
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof OrderOrigin that && isUnknown() == that.isUnknown() &&
            sessionKey == that.sessionKey && route.equals(that.route);
    }

    @Override
    public int hashCode()
    {
        return 31 * Long.hashCode(sessionKey) + route.hashCode();
    }

    static OrderOrigin of(final byte[] bytes)
    {
        if (bytes.length < Long.BYTES)
        {
            return 0 == bytes.length ? NONE : UNKNOWN;
        }
        return new OrderOrigin(ByteBuffer.wrap(bytes).getLong(),
            new String(bytes, Long.BYTES, bytes.length - Long.BYTES, StandardCharsets.ISO_8859_1));
    }

    /** What a row has for the event OrderOrigin, which may be empty. */
    static byte[] bytesOfEvent(final byte[] event)
    {
        if (0 == event.length)
        {
            return event;
        }
        final OrderOriginDecoder told =
            new OrderOriginDecoder().wrapAndApplyHeader(new UnsafeBuffer(event), 0, new MessageHeaderDecoder());
        final byte[] bytes = ByteBuffer.allocate(Long.BYTES + told.routeLength()).putLong(told.sessionKey()).array();
        told.getRoute(bytes, Long.BYTES, bytes.length - Long.BYTES);
        return bytes;
    }

    byte[] bytes()
    {
        if (0 == sessionKey && route.isEmpty())
        {
            return isUnknown() ? UNKNOWN_BYTES : ExecutionBody.EMPTY;
        }
        return ByteBuffer.allocate(Long.BYTES + route.length())
            .putLong(sessionKey).put(route.getBytes(StandardCharsets.ISO_8859_1)).array();
    }

    /** An order's origin after a replace that has told one, or none. All three are as a row has them. */
    static byte[] replaced(final byte[] before, final byte[] told)
    {
        return 0 == told.length || Arrays.equals(UNKNOWN_BYTES, before) ? before :
            new OrderOrigin(of(before).sessionKey, of(told).route).bytes();
    }
}
