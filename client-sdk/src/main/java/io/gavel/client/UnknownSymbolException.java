package io.gavel.client;

import java.util.List;

/** The venue lists no such symbol. */
public final class UnknownSymbolException extends IllegalArgumentException
{
    private static final long serialVersionUID = 1L;

    /** That was asked for. */
    private final String symbol;
    private final String[] listed;

    public UnknownSymbolException(final String symbol)
    {
        this(symbol, List.of());
    }

    /** The same, with the symbols among which it was looked for. */
    public UnknownSymbolException(final String symbol, final List<String> listed)
    {
        super("symbol '" + symbol + "' is not listed at this venue: instruments() gives the ones that are");
        this.symbol = symbol;
        this.listed = listed.toArray(new String[0]);
    }

    /** The symbols among which it was looked for, of instruments or of assets. Empty where they are not known. */
    public List<String> listed()
    {
        return List.of(listed);
    }

    /** The symbol that was asked for. */
    public String symbol()
    {
        return symbol;
    }
}
