package io.gavel.venue;

import java.util.regex.Pattern;

/**
 * Which texts are symbols of assets and instruments. From behaviour 8 on they may have the suffixes of US markets:
 * Nasdaq's signs ({@code ACME$B}, {@code ACME+}), the small letters of CQS ({@code ACMEpB}), and the space of CMS
 * ({@code ACME PRB}).
 */
public final class Symbols
{
    /** A claim follows a command, and says by which symbol its sender found an id: a mark, the id, and the symbol. */
    public static final int CLAIM_LENGTH = 24;
    public static final int ASSET_MARK = 0x5341_5953;
    public static final int INSTRUMENT_MARK = 0x4E49_5953;

    /** The rule, for a message or a help text. */
    public static final String RULE =
        "1 to 16 of A-Z, 0-9, '.', '-' and '/', in a suffix also $+=^#*!@%~, p, r, w or one space";

    private static final Pattern PLAIN = Pattern.compile("[A-Z0-9./-]{1,16}");
    // A tilde before a number names an instrument that has handed its symbol over.
    private static final Pattern ANY = Pattern.compile(
        "(?=.{1,16}$)(?!.*~[0-9])[A-Z0-9./-][A-Z0-9./$+=^#*!@%~prw-]*( [A-Z][A-Z0-9./-]*)?");

    private Symbols()
    {
    }

    /** Whether a venue of behaviour 8 takes it. False for null. */
    public static boolean isSymbol(final String text)
    {
        return null != text && ANY.matcher(text).matches();
    }

    /** Whether a venue of any behaviour takes it. False for null. */
    public static boolean isPlain(final String text)
    {
        return null != text && PLAIN.matcher(text).matches();
    }

    /** What stands for the symbol where a list of instruments has a row for an id that a restore skipped. */
    public static String ofSkippedId(final int instrumentId)
    {
        return "~" + instrumentId;
    }
}
