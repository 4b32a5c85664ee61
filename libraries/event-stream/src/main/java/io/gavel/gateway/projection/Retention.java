package io.gavel.gateway.projection;

import io.gavel.settings.Units;

import java.util.Locale;

/**
 * How much a store keeps. The limit that is reached first counts. Each is 0 for no limit, or {@link #NOT_GIVEN}.
 *
 * @param bytes that its rows may take. The space of deleted rows is used again, so a file stops growing there.
 */
public record Retention(int days, long bytes)
{
    /** A limit that the operator has not set. */
    public static final int NOT_GIVEN = -1;

    /** Leaves both limits to the store. */
    public static final Retention DEFAULT = new Retention(NOT_GIVEN, NOT_GIVEN);

    /** By age alone. */
    public static Retention ofDays(final int days)
    {
        return new Retention(days, 0);
    }

    /**
     * Reads a size such as 500m, 16g or 2t. Both 0 and "unlimited" give 0.
     *
     * @throws IllegalArgumentException where it is none.
     */
    public static long parseSize(final String text)
    {
        final String size = text.strip().toLowerCase(Locale.ROOT);
        if ("0".equals(size) || "unlimited".equals(size))
        {
            return 0;
        }
        final long bytes = Units.bytes(size, 6, "m", "g", "t");
        if (Units.MALFORMED == bytes)
        {
            throw new IllegalArgumentException("'" + text + "' is no size: write it as 500m, 16g, 2t or unlimited");
        }
        return bytes;
    }

    /**
     * The limits that hold. Defaults delete only where the operator has set neither limit, and never in a store that
     * an earlier release has filled.
     *
     * @param isNew whether the store was empty when it got its table for retention.
     */
    public Retention orElse(final Retention defaults, final boolean isNew)
    {
        return isNew && DEFAULT.equals(this) ? defaults : new Retention(Math.max(0, days), Math.max(0, bytes));
    }
}
