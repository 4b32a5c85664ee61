package io.gavel.benchmarks.feeds;

import io.gavel.gateway.GatewayMain;
import io.gavel.ops.venue.VenueChild;

/** The gateway's process: the real one, which also ends with its standard input. */
final class FeedsServer
{
    private FeedsServer()
    {
    }

    public static void main(final String[] args) throws InterruptedException
    {
        VenueChild.watchParent();
        GatewayMain.main(args);
    }
}
