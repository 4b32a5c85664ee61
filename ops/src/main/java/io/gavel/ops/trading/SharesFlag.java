package io.gavel.ops.trading;

import io.gavel.client.GavelClient;
import io.gavel.venue.Listing;
import picocli.CommandLine.Option;

import java.math.BigDecimal;

/** The deprecated flag by which ASSET names an instrument, and AMOUNT must be whole lots of it. A mixin. */
final class SharesFlag
{
    @Option(names = "--shares", hidden = true, description = "Deprecated: name the asset.")
    private boolean isGiven;

    boolean isGiven()
    {
        return isGiven;
    }

    /** The asset that the arguments mean. */
    String asset(final GavelClient client, final String symbol, final BigDecimal amount)
    {
        if (!isGiven)
        {
            return symbol;
        }
        final Listing instrument = client.instrument(symbol);
        // Refuses a part of a lot.
        instrument.toLots(amount);
        return instrument.base().symbol();
    }
}
