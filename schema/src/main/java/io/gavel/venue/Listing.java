package io.gavel.venue;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.stream.LongStream;

/**
 * An instrument and its units: the state machine counts prices in ticks and quantities in lots, people write decimals.
 *
 * @param instrumentId the venue's number of it, from 1.
 * @param symbol       as {@code AAPL} or {@code BTC/USDT}.
 * @param tickSize     the price step, in 1/10^12 of the quote asset for one of the base asset.
 * @param lotSize      the smallest quantity, in minor units of the base asset.
 */
public record Listing(int instrumentId, String symbol, Asset base, Asset quote, long tickSize, long lotSize)
{
    /** Decimals of {@link #tickSize()}. */
    public static final int TICK_SIZE_DECIMALS = 12;

    // A long holds every number of so many digits.
    private static final int LONG_DIGITS = 18;
    private static final long[] POWERS_OF_TEN =
        LongStream.iterate(1, (power) -> 10 * power).limit(LONG_DIGITS + 1).toArray();

    /**
     * Checks that every trade will cost a whole number of the quote asset's smallest units, as the venue demands.
     *
     * @param tick above zero.
     * @param lot  above zero.
     * @throws IllegalArgumentException where a tick of one lot is worth none, with a tick and a lot that would do.
     */
    public static void checkSteps(final Asset quote, final BigDecimal tick, final BigDecimal lot)
    {
        final BigDecimal worth = trimmed(Asset.checkDigits(tick, "tick").multiply(Asset.checkDigits(lot, "lot")));
        final BigDecimal minor = worth.movePointRight(quote.decimals());
        final String cause = "a tick of " + tick.toPlainString() + " on a lot of " + lot.toPlainString() +
            " is worth " + worth.toPlainString() + " " + quote.symbol();
        if (worth.scale() > quote.decimals())
        {
            // The least factor that makes the worth whole.
            final BigInteger denominator = BigInteger.TEN.pow(minor.scale());
            final BigDecimal factor = new BigDecimal(denominator.divide(denominator.gcd(minor.unscaledValue())));
            throw new IllegalArgumentException(cause + ", but " + quote.symbol() + " has " + quote.decimals() +
                " decimals: take a tick of " + trimmed(tick.multiply(factor)).toPlainString() + ", or a lot of " +
                trimmed(lot.multiply(factor)).toPlainString() + (worth.scale() > TICK_SIZE_DECIMALS ? "" :
                ", or quote in an asset of " + worth.scale() + " decimals"));
        }
        if (minor.toBigInteger().bitLength() >= Long.SIZE)
        {
            throw new IllegalArgumentException(cause + ", more than a balance can hold: take a smaller tick or lot");
        }
    }

    /** The price step, for one of the base asset. */
    public BigDecimal tick()
    {
        return trimmed(tickSize, TICK_SIZE_DECIMALS);
    }

    /** The smallest quantity. */
    public BigDecimal lot()
    {
        return trimmed(lotSize, base.decimals());
    }

    /** A price as people read it, with as many decimals as a tick has. */
    public BigDecimal price(final long ticks)
    {
        final BigDecimal tick = tick();
        return tick.multiply(BigDecimal.valueOf(ticks));
    }

    /** A quantity as people read it, with as many decimals as a lot has. */
    public BigDecimal quantity(final long lots)
    {
        return lot().multiply(BigDecimal.valueOf(lots));
    }

    /** What lots are worth at a price, in minor units of the quote asset. */
    public long notionalMinor(final long ticks, final long lots)
    {
        final int decimals = TICK_SIZE_DECIMALS + base.decimals() - quote.decimals();
        if (decimals >= 0 && decimals <= LONG_DIGITS)
        {
            final long stepMinor = quotientOrZero(productOrZero(tickSize, lotSize), POWERS_OF_TEN[decimals]);
            final long minor = productOrZero(stepMinor, productOrZero(ticks, lots));
            if (minor > 0)
            {
                return minor;
            }
        }
        return quote.toMinor(price(ticks).multiply(quantity(lots)), "worth");
    }

    /**
     * A price in ticks.
     *
     * @throws IllegalArgumentException where it is not above zero, or no whole number of ticks.
     */
    public long toTicks(final BigDecimal price)
    {
        final long ticks = quotientOrZero(unitsOrZero(price, TICK_SIZE_DECIMALS), tickSize);
        return ticks > 0 ? ticks : steps(price, tick(), "price", "in steps of ");
    }

    /**
     * A quantity in lots.
     *
     * @throws IllegalArgumentException where it is not above zero, or no whole number of lots.
     */
    public long toLots(final BigDecimal quantity)
    {
        final long lots = quotientOrZero(unitsOrZero(quantity, base.decimals()), lotSize);
        return lots > 0 ? lots : steps(quantity, lot(), "quantity", "in lots of ");
    }

    /** A later instrument of the same symbol and assets, with the largest tick and lot that divide those of both. */
    public Listing finestWith(final Listing later)
    {
        return new Listing(later.instrumentId, symbol, base, quote,
            BigInteger.valueOf(tickSize).gcd(BigInteger.valueOf(later.tickSize)).longValue(),
            BigInteger.valueOf(lotSize).gcd(BigInteger.valueOf(later.lotSize)).longValue());
    }

    /** The same instrument after a change of its symbol. */
    public Listing withSymbol(final String newSymbol)
    {
        return new Listing(instrumentId, newSymbol, base, quote, tickSize, lotSize);
    }

    /** The same instrument after an asset, which may be none of its two, has got another symbol. */
    public Listing withAsset(final Asset renamed)
    {
        return new Listing(instrumentId, symbol, base.assetId() == renamed.assetId() ? renamed : base,
            quote.assetId() == renamed.assetId() ? renamed : quote, tickSize, lotSize);
    }

    // Usual values are converted in longs, as BigDecimal divides slowly. Zero leaves the case to BigDecimal.
    private static long unitsOrZero(final BigDecimal value, final int decimals)
    {
        final int scale = value.scale();
        if (scale < 0 || scale > decimals || value.precision() + decimals - scale > LONG_DIGITS)
        {
            return 0;
        }
        return value.scaleByPowerOfTen(scale).longValue() * POWERS_OF_TEN[decimals - scale];
    }

    private static long quotientOrZero(final long dividend, final long divisor)
    {
        final long quotient = divisor > 0 ? dividend / divisor : 0;
        return quotient * divisor == dividend ? quotient : 0;
    }

    private static long productOrZero(final long a, final long b)
    {
        return Long.numberOfLeadingZeros(a) + Long.numberOfLeadingZeros(b) > Long.SIZE ? a * b : 0;
    }

    private long steps(final BigDecimal value, final BigDecimal step, final String what, final String how)
    {
        if (Asset.checkDigits(value, what).signum() <= 0)
        {
            throw new IllegalArgumentException(what + " " + value.toPlainString() + " must be above zero");
        }
        final BigDecimal[] parts = value.divideAndRemainder(step);
        if (0 != parts[1].signum())
        {
            throw new IllegalArgumentException(what + " " + value.toPlainString() + " does not fit: " + symbol +
                " trades " + how + step.toPlainString());
        }
        if (parts[0].compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0)
        {
            throw new IllegalArgumentException(what + " " + value.toPlainString() + " is too large");
        }
        return parts[0].longValueExact();
    }

    /** Each price that is shown needs this, and BigDecimal takes several times as long. */
    private static BigDecimal trimmed(final long units, final int decimals)
    {
        final boolean endsInZero = decimals > 0 && units % 10 == 0;
        return endsInZero ? trimmed(units / 10, decimals - 1) : BigDecimal.valueOf(units, decimals);
    }

    private static BigDecimal trimmed(final BigDecimal value)
    {
        final BigDecimal stripped = value.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0, RoundingMode.UNNECESSARY) : stripped;
    }
}
