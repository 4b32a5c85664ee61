package io.gavel.trading;

import org.junit.jupiter.api.BeforeAll;

/** For tests of what a dialect says. */
public abstract class TwoTradersOnASandbox extends TwoTraders
{
    @BeforeAll
    static void launchVenue()
    {
        venue = new TradedVenue(new SandboxCore());
    }
}
