package io.gavel.itch;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Text of a fixed length, padded with spaces. */
final class Alpha
{
    private Alpha()
    {
    }

    /** With its padding. A byte that is no printable ASCII becomes a question mark. */
    static String get(final DirectBuffer buffer, final int index, final int length)
    {
        final char[] text = new char[length];
        for (int i = 0; i < length; i++)
        {
            final byte letter = buffer.getByte(index + i);
            text[i] = isPrintable(letter) ? (char)letter : '?';
        }
        return new String(text);
    }

    /** Returns -1 unless the text is a number that fits a long. Blank text is 0. */
    static long getNumber(final DirectBuffer buffer, final int index, final int length)
    {
        final String digits = get(buffer, index, length).strip();
        return digits.matches("0*[0-9]{0,18}") ? Long.parseLong("0" + digits) : -1;
    }

    static void putLeft(final MutableDirectBuffer buffer, final int index, final int length, final String text)
    {
        put(buffer, index, length, text, 0);
    }

    static void putRight(final MutableDirectBuffer buffer, final int index, final int length, final String text)
    {
        put(buffer, index, length, text, length - text.length());
    }

    private static void put(
        final MutableDirectBuffer buffer, final int index, final int length, final String text, final int indent)
    {
        // The errors do not repeat the text, which may be a password.
        if (text.length() > length)
        {
            throw new IllegalArgumentException("expected at most " + length + " characters, actual " + text.length());
        }
        for (int i = 0; i < length; i++)
        {
            final char letter = i >= indent && i - indent < text.length() ? text.charAt(i - indent) : ' ';
            if (!isPrintable(letter))
            {
                throw new IllegalArgumentException("expected printable ASCII characters only");
            }
            buffer.putByte(index + i, (byte)letter);
        }
    }

    private static boolean isPrintable(final int letter)
    {
        return letter >= ' ' && letter <= '~';
    }
}
