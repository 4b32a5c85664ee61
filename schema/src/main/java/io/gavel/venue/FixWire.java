package io.gavel.venue;

import io.gavel.schema.MassCancelRequestDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.OrderCancelRequestDecoder;

/**
 * What the venue and its gateways agree on about FIX sessions. To the venue, a session is a key with an owner, and some
 * bytes that it does not read. A command's <i>origin</i> names the session and the owner for which it is sent.
 */
public final class FixWire
{
    public static final int DEFINITION_BYTES_MAX = 4_096;
    public static final int JOURNAL_BYTES_MAX = 1_024;
    public static final int ROUTE_BYTES_MAX = 255;

    /** Begins an origin. Up to its route, it is as long as a claim of {@link Symbols}. */
    public static final int ORIGIN_MARK = 0x4749_524F;
    public static final int ROUTE_LENGTH_OFFSET = 4;
    public static final int KEY_OFFSET = 8;
    public static final int OWNER_OFFSET = 16;
    public static final int ROUTE_OFFSET = 24;

    private static final long FNV_BASIS = 0xCBF2_9CE4_8422_2325L;
    private static final long FNV_PRIME = 0x100_0000_01B3L;

    private FixWire()
    {
    }

    /** The key of a CompID, which is above 0. Logs and snapshots have it, so it can never be computed otherwise. */
    public static long keyOf(final String compId)
    {
        long hash = FNV_BASIS;
        for (int i = 0; i < compId.length(); i++)
        {
            hash = (hash ^ compId.charAt(i)) * FNV_PRIME;
        }
        return Math.max(1, hash & Long.MAX_VALUE);
    }

    /** The bytes of an origin. Its route is padded, as the length of what follows tells what that is. */
    public static int originLength(final int routeLength)
    {
        return ROUTE_OFFSET + (routeLength + Long.BYTES - 1 & -Long.BYTES);
    }

    /** Whether a message is one of the commands that may have an origin. */
    public static boolean mayHaveOrigin(final int schemaId, final int templateId)
    {
        return NewOrderSingleDecoder.SCHEMA_ID == schemaId && switch (templateId)
        {
            case NewOrderSingleDecoder.TEMPLATE_ID, OrderCancelReplaceRequestDecoder.TEMPLATE_ID,
                OrderCancelRequestDecoder.TEMPLATE_ID, MassCancelRequestDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }
}
