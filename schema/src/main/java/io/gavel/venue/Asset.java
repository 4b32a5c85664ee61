package io.gavel.venue;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * What accounts have and instruments trade: money, shares, coins. The state machine counts it in minor units, people
 * write it as a decimal.
 *
 * @param assetId  the venue's number of it, from 1.
 * @param symbol   as {@code USD}.
 * @param decimals 0..12: a minor unit is one of it by 10 to this power.
 */
public record Asset(int assetId, String symbol, int decimals)
{
    // Calculating with a number such as 1e999999999, or printing it, would take minutes and fill the memory.
    private static final int DIGITS_MAX = 1_000;

    /** An amount as people read it, with the asset's own decimals. */
    public BigDecimal toDecimal(final long minor)
    {
        return BigDecimal.valueOf(minor, decimals);
    }

    /**
     * An amount in minor units.
     *
     * @param what it is, for the error.
     * @throws IllegalArgumentException where it has too many decimals, or is too large.
     */
    public long toMinor(final BigDecimal amount, final String what)
    {
        checkDigits(amount, what);
        try
        {
            return amount.setScale(decimals, RoundingMode.UNNECESSARY).unscaledValue().longValueExact();
        }
        catch (final ArithmeticException e)
        {
            throw new IllegalArgumentException(what + " " + amount.toPlainString() +
                " is too large, or has more than " +
                "the " + decimals + " decimals of " + symbol, e);
        }
    }

    /** Reads an amount; see {@link #toMinor(BigDecimal, String)}. */
    public long parseMinor(final String amount, final String what)
    {
        return toMinor(decimal(amount, what), what);
    }

    /**
     * Reads a decimal number.
     *
     * @throws IllegalArgumentException where it is none or has over 1,000 digits, naming what it is.
     */
    public static BigDecimal decimal(final String text, final String what)
    {
        if (text.length() > DIGITS_MAX)
        {
            throw tooManyDigits(what);
        }
        try
        {
            return checkDigits(new BigDecimal(text.strip()), what);
        }
        catch (final NumberFormatException e)
        {
            throw new IllegalArgumentException(what + " '" + text + "' is not a decimal number", e);
        }
    }

    static BigDecimal checkDigits(final BigDecimal number, final String what)
    {
        if (Math.abs((long)number.scale()) > DIGITS_MAX)
        {
            throw tooManyDigits(what);
        }
        return number;
    }

    private static IllegalArgumentException tooManyDigits(final String what)
    {
        return new IllegalArgumentException(what + " has more than " + DIGITS_MAX + " digits when it is written out");
    }
}
