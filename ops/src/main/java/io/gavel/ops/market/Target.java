package io.gavel.ops.market;

import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** One instrument, or the market. A mixin. */
final class Target
{
    @Parameters(index = "0", arity = "0..1", paramLabel = "SYMBOL", description = "The instrument's symbol.")
    private String symbol;

    @Option(names = "--market", description = "Every instrument, instead of one.")
    private boolean isMarket;

    /** Null for the market. Refuses neither and both. */
    String symbol()
    {
        if (isMarket == (symbol != null))
        {
            throw new IllegalArgumentException("name an instrument by SYMBOL, or all by --market");
        }
        return symbol;
    }
}
