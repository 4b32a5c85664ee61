package io.gavel.benchmarks.cluster;

import io.gavel.cluster.EchoService;
import io.gavel.ops.venue.ThreadClasses;
import io.gavel.ops.venue.VenueChild;
import java.nio.file.Path;

/**
 * The main class of a node that echoes: everything that a node is, with {@link EchoService} in the exchange's place.
 */
public final class EchoNode
{
    /** System property: whether each message is recorded as an event. */
    public static final String WITH_EVENTS = "gavel.benchmarks.echo.events";

    /** System property: whether messages that came together share an entry of the log, and an answer. */
    public static final String WITH_BATCHES = "gavel.benchmarks.echo.batches";

    private EchoNode()
    {
    }

    /**
     * Runs a node.
     *
     * @param args the last one is the configuration file.
     */
    public static void main(final String[] args)
    {
        VenueChild.watchParent();
        ThreadClasses.apply("node");
        final boolean withEvents = Boolean.getBoolean(WITH_EVENTS);
        final boolean withBatches = Boolean.getBoolean(WITH_BATCHES);
        System.exit(EchoService.runNode(Path.of(args[args.length - 1]), withEvents, withBatches));
    }
}
