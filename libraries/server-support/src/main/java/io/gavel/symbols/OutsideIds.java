package io.gavel.symbols;

import java.util.Locale;

/** Checks the ids by which assets are known elsewhere. What is wrong with one is an IllegalArgumentException. */
public final class OutsideIds
{
    /** What people write to take an id away. */
    public static final String NONE = "none";

    private OutsideIds()
    {
    }

    /** The id that one of two fields gives, of which either may be null. Null if both are, and empty for none. */
    public static String of(final String isin, final String outsideId)
    {
        if (isin != null && outsideId != null)
        {
            throw new IllegalArgumentException("an asset has one outside id: give an ISIN or another id, not both");
        }
        final String text = isin != null ? isin : outsideId;
        return text == null ? null : NONE.equalsIgnoreCase(text) ? "" : isin != null ? isin(text) : any(text);
    }

    /** An ISIN of ISO 6166, in capitals. */
    public static String isin(final String text)
    {
        if (text == null || !text.matches("[A-Za-z]{2}[A-Za-z0-9]{9}[0-9]"))
        {
            throw new IllegalArgumentException("ISIN '" + text + "': expected two letters, nine letters or digits " +
                "and a check digit, such as US0378331005");
        }
        // Luhn's sum, over the digits that result where A is 10 and Z is 35.
        final StringBuilder digits = new StringBuilder();
        text.chars().forEach(each -> digits.append(Character.digit(each, Character.MAX_RADIX)));
        digits.reverse();
        int sum = 0;
        for (int i = 0; i < digits.length(); i++)
        {
            final int weighted = (digits.charAt(i) - '0') * (1 + i % 2);
            sum += weighted / 10 + weighted % 10;
        }
        if (sum % 10 != 0)
        {
            throw new IllegalArgumentException("ISIN '" + text + "': its check digit does not fit, so it has a typo");
        }
        return text.toUpperCase(Locale.ROOT);
    }

    /** An id of any scheme, as it is written. */
    public static String any(final String text)
    {
        if (text == null || !text.matches("[!-~]{1,64}"))
        {
            throw new IllegalArgumentException(
                "outside id '" + text + "': expected 1 to 64 printable ASCII characters without spaces");
        }
        return text;
    }
}
