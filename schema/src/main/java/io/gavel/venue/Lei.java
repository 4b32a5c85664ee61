package io.gavel.venue;

/** Legal entity identifiers, as ISO 17442 defines them. */
public final class Lei
{
    private Lei()
    {
    }

    /** Whether it has 18 capital letters or digits, and then their two check digits by ISO 7064, MOD 97-10. */
    public static boolean isValid(final String text)
    {
        // Check digits run from 02 to 98. These three leave the same remainders as 97, 98 and 02.
        return hasRightRemainder(text) && !text.matches(".*(00|01|99)");
    }

    /** The same, except that it takes the check digits 00, 01 and 99. A log may have such an LEI. */
    public static boolean hasRightRemainder(final String text)
    {
        int remainder = 0;
        for (int i = 0; i < text.length(); i++)
        {
            final int value = Character.digit(text.charAt(i), Character.MAX_RADIX);
            remainder = (remainder * (value < 10 ? 10 : 100) + value) % 97;
        }
        return 1 == remainder && text.matches("[0-9A-Z]{18}[0-9]{2}");
    }
}
