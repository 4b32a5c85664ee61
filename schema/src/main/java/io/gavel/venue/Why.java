package io.gavel.venue;

import org.agrona.DirectBuffer;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * An operator's reason: one line of text in UTF-8. The state machine goes by these rules, so they name code points,
 * and no Unicode category, which may differ from one JDK to the next.
 */
public final class Why
{
    /** Of a reason in UTF-8. */
    public static final int BYTES_MAX = 64;

    // What a decoder makes of bytes that are no UTF-8.
    private static final int REPLACEMENT = 0xFFFD;

    private Why()
    {
    }

    /**
     * Gives a reason back as it is.
     *
     * @throws IllegalArgumentException where it is blank, too long, or has a character that can't be shown.
     */
    public static String check(final String why)
    {
        if (null == why || why.isBlank())
        {
            throw new IllegalArgumentException("give a reason of 1 to " + BYTES_MAX + " bytes");
        }
        final int refused = why.codePoints().filter((each) -> !isShown(each)).findFirst().orElse(-1);
        if (refused >= 0)
        {
            throw new IllegalArgumentException(REPLACEMENT == refused ?
                "the reason has bytes that are no text in this locale: expected UTF-8" :
                String.format("the reason has the control character U+%04X: expected one line of text", refused));
        }
        final int bytes = why.getBytes(UTF_8).length;
        if (bytes > BYTES_MAX)
        {
            throw new IllegalArgumentException("the reason is too long: expected at most " + BYTES_MAX +
                " bytes, actual " + bytes + (isAscii(why) ? "" : ", as a letter outside ASCII takes 2 to 4"));
        }
        return why;
    }

    /** Whether a venue before behaviour 5 takes a reason that is valid. */
    public static boolean isAscii(final String why)
    {
        return why.chars().allMatch((each) -> each < 0x80);
    }

    /** Whether a message's field has at least one character, all of which can be shown, and zeros behind them. */
    public static boolean isValid(final DirectBuffer buffer, final int offset)
    {
        int length = BYTES_MAX;
        while (length > 0 && 0 == buffer.getByte(offset + length - 1))
        {
            length--;
        }
        return length > 0 && buffer.getStringWithoutLengthUtf8(offset, length).codePoints().allMatch(Why::isShown);
    }

    // Not: controls, line separators, what turns the text behind it around, and halves of surrogate pairs.
    private static boolean isShown(final int c)
    {
        return !(c < 0x20 || c >= 0x7F && c <= 0x9F || c >= 0x2028 && c <= 0x202E || c >= 0x2066 && c <= 0x2069 ||
            c >= 0xD800 && c <= 0xDFFF || REPLACEMENT == c);
    }
}
