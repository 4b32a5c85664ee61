package io.gavel.notifier;

import java.security.SecureRandom;
import java.util.Base64;

/** Makes text from anywhere safe for a place that takes one short line. */
final class Texts
{
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int TOKEN_BYTES = 24;

    private Texts()
    {
    }

    /** Without line breaks and other control characters, and cut to so many characters. */
    static String line(final String text, final int lengthMax)
    {
        final String line =
            text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cs}\\u202A-\\u202E\\u2066-\\u2069]+", " ").strip();
        return line.codePointCount(0, line.length()) <= lengthMax ? line :
            line.substring(0, line.offsetByCodePoints(0, lengthMax - 3)) + "...";
    }

    static String html(final String text)
    {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }

    static String base64Url(final byte[] bytes)
    {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Text that nobody can guess. */
    static String random()
    {
        final byte[] bytes = new byte[TOKEN_BYTES];
        RANDOM.nextBytes(bytes);
        return base64Url(bytes);
    }
}
