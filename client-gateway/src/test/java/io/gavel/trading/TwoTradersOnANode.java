package io.gavel.trading;

import org.junit.jupiter.api.BeforeAll;

/** For tests of outages, races, deadlines and kept answers, which differ at a gateway of the sandbox. */
public abstract class TwoTradersOnANode extends TwoTraders
{
    @BeforeAll
    static void launchVenue()
    {
        venue = new TradedVenue();
    }
}
