package io.gavel.gateway.outside;

import com.fasterxml.jackson.core.JsonParser;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * Prices with their quantities, exactly as a venue wrote them. They are read before it is known which market they are
 * of, so each number is kept as its digits and its scale.
 */
final class Levels
{
    private static final int LONG_DIGITS = 18;
    private static final int TEXT_LENGTH_MAX = 64;
    private static final long[] POWERS_OF_TEN =
        LongStream.iterate(1, power -> 10 * power).limit(LONG_DIGITS + 1).toArray();
    private static final long[] NONE = {};
    private static final long UNREADABLE = -1;
    // Of a level: digits and scale of its price, then those of its quantity.
    private static final int PRICE = 0;
    private static final int QUANTITY = 2;
    private static final int WIDTH = 4;

    private long[] numbers = NONE;
    private int size;

    /** Adds a level whose price and quantity are unreadable until they are read. */
    void add()
    {
        if (size * WIDTH == numbers.length)
        {
            numbers = Arrays.copyOf(numbers, Math.max(WIDTH, 2 * numbers.length));
        }
        numbers[size * WIDTH + PRICE] = UNREADABLE;
        numbers[size * WIDTH + QUANTITY] = UNREADABLE;
        size++;
    }

    /** Makes sure that there is a level, as for a trade. */
    Levels only()
    {
        if (0 == size)
        {
            add();
        }
        return this;
    }

    /** Takes the parser's current number or string as the last level's price. */
    void readPrice(final JsonParser json) throws IOException
    {
        read(json, (size - 1) * WIDTH + PRICE);
    }

    void readQuantity(final JsonParser json) throws IOException
    {
        read(json, (size - 1) * WIDTH + QUANTITY);
    }

    int size()
    {
        return size;
    }

    /** A price in ones of its last decimal; an {@link IllegalArgumentException} where that would not be exact. */
    long ticks(final int index, final int decimals)
    {
        return units(index * WIDTH + PRICE, decimals, "price");
    }

    /** As {@link #ticks}, of a quantity. */
    long lots(final int index, final int decimals)
    {
        return units(index * WIDTH + QUANTITY, decimals, "quantity");
    }

    private void read(final JsonParser json, final int at) throws IOException
    {
        numbers[at] = UNREADABLE;
        if (!json.currentToken().isScalarValue() || json.getTextLength() > TEXT_LENGTH_MAX)
        {
            return;
        }
        final char[] text = json.getTextCharacters();
        final int from = json.getTextOffset();
        final int to = from + json.getTextLength();
        long digits = 0;
        int point = -1;
        boolean isPlain = to > from && to - from <= LONG_DIGITS;
        for (int i = from; i < to && isPlain; i++)
        {
            if ('.' == text[i] && point < 0 && i > from)
            {
                point = i;
            }
            else
            {
                isPlain = text[i] >= '0' && text[i] <= '9';
                digits = 10 * digits + text[i] - '0';
            }
        }
        if (isPlain)
        {
            numbers[at] = digits;
            numbers[at + 1] = point < 0 ? 0 : to - point - 1;
        }
        else
        {
            readUnusual(json.getText(), at);
        }
    }

    /** With an exponent, or many zeros. */
    private void readUnusual(final String text, final int at)
    {
        try
        {
            final BigDecimal number = new BigDecimal(text).stripTrailingZeros();
            if (number.signum() >= 0 && Math.abs((long)number.scale()) <= TEXT_LENGTH_MAX)
            {
                numbers[at] = number.unscaledValue().longValueExact();
                numbers[at + 1] = number.scale();
            }
        }
        catch (final NumberFormatException | ArithmeticException e)
        {
            // It is refused when it is applied, where its symbol is known.
            numbers[at] = UNREADABLE;
        }
    }

    private long units(final int at, final int decimals, final String what)
    {
        final long digits = numbers[at];
        if (UNREADABLE == digits)
        {
            throw new IllegalArgumentException("a " + what + " is missing, negative, too long or no number");
        }
        final int shift = decimals - (int)numbers[at + 1];
        if (shift >= 0 && shift <= LONG_DIGITS && 0 == Math.multiplyHigh(digits, POWERS_OF_TEN[shift]) &&
            digits * POWERS_OF_TEN[shift] >= 0)
        {
            return digits * POWERS_OF_TEN[shift];
        }
        if (shift < 0 && -shift <= LONG_DIGITS && 0 == digits % POWERS_OF_TEN[-shift])
        {
            return digits / POWERS_OF_TEN[-shift];
        }
        throw new IllegalArgumentException("the " + what + " " +
            BigDecimal.valueOf(digits, (int)numbers[at + 1]).stripTrailingZeros().toPlainString() +
            (shift < 0 ? " has more than " : " is too large for ") + decimals + " decimals");
    }
}
