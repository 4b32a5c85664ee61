package io.gavel.symbols;

import io.gavel.venue.Listing;

import java.util.regex.Pattern;

/**
 * The symbols of an instrument's two assets. A slash mostly parts them, as in {@code BTC/USD}. But the consolidated
 * tape of the US also writes one before a share's suffix: {@code BRK/B} is class B, and {@code ACME/WS} a warrant.
 */
public record Pair(String base, String quote)
{
    // A class, warrants, called, convertible, when distributed, emerging company, partly paid, and a test symbol.
    private static final Pattern WITH_SUFFIX = Pattern.compile("[^/]+(/([A-Z]|WS|CL|CV|WD|EC|PP|TEST)w?)+");

    /** What a symbol alone says. A share is an asset of its own symbol, and trades in USD. */
    public static Pair of(final String symbol)
    {
        return hasSuffix(symbol) ? share(symbol) : split(symbol);
    }

    /** Whether the symbol is a pair's, and not a share's. */
    public static boolean isPair(final Listing listing)
    {
        final String symbol = listing.symbol();
        return symbol.contains("/") && (!hasSuffix(symbol) || symbol.endsWith("/" + listing.quote().symbol()));
    }

    static boolean hasSuffix(final String symbol)
    {
        return WITH_SUFFIX.matcher(symbol).matches();
    }

    static Pair split(final String symbol)
    {
        final int slash = symbol.indexOf('/');
        return slash < 0 ? share(symbol) : new Pair(symbol.substring(0, slash), symbol.substring(slash + 1));
    }

    private static Pair share(final String symbol)
    {
        return new Pair(symbol, "USD");
    }
}
