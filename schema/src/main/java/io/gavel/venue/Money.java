package io.gavel.venue;

import java.math.BigDecimal;

/**
 * Converts money with four decimals, as every currency of release b0dbf227 has.
 *
 * @deprecated each {@link Asset} has its own decimals, and a {@link Listing} converts ticks and lots.
 */
@Deprecated
public final class Money
{
    public static final int DECIMALS = 4;
    public static final long MINOR_PER_UNIT = 10_000;

    private static final Asset MONEY = new Asset(0, "money", DECIMALS);

    private Money()
    {
    }

    /** As {@link Asset#parseMinor}. */
    public static long parseMinor(final String text, final String what)
    {
        return MONEY.parseMinor(text, what);
    }

    /** As {@link Asset#toMinor}. */
    public static long toMinor(final BigDecimal value, final String what)
    {
        return MONEY.toMinor(value, what);
    }

    /** As {@link Asset#toDecimal}. */
    public static BigDecimal toDecimal(final long minor)
    {
        return MONEY.toDecimal(minor);
    }

    /** As {@link Listing#price}, with four decimals. */
    public static BigDecimal priceOf(final long priceTicks, final long tickSizeMinor)
    {
        return toDecimal(Math.multiplyExact(priceTicks, tickSizeMinor));
    }

    /** As {@link Listing#toTicks}. */
    public static long toTicks(final BigDecimal price, final long tickSizeMinor, final String symbol)
    {
        return share(symbol, tickSizeMinor, 1).toTicks(price);
    }

    /** As {@link Listing#toLots}. */
    public static long toLots(final long shares, final long lotSize, final String symbol)
    {
        return share(symbol, 1, lotSize).toLots(BigDecimal.valueOf(shares));
    }

    private static Listing share(final String symbol, final long tickSizeMinor, final long lotSize)
    {
        final long tickSize = toDecimal(tickSizeMinor).movePointRight(Listing.TICK_SIZE_DECIMALS).longValueExact();
        return new Listing(0, symbol, new Asset(0, symbol, 0), MONEY, tickSize, lotSize);
    }
}
