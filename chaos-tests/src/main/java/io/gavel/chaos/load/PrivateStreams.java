package io.gavel.chaos.load;

import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.SignedHttp;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the private streams of a client gateway from their beginning. */
public final class PrivateStreams
{
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private PrivateStreams()
    {
    }

    /** Reads each participant's stream until it has as many reports as {@code counts} says, or for a minute. */
    public static Map<Integer, List<HttpJournal.Report>> read(
        final LocalClientGateway gateway, final Map<Integer, SignedHttp> signers, final Map<Integer, Integer> counts)
        throws InterruptedException
    {
        gateway.awaitReady(GatewayTrader.PATIENCE);
        final Map<Integer, List<HttpJournal.Report>> reports = new TreeMap<>();
        final Patience patience = new Patience(PATIENCE, GatewayTrader.RETRY_MS);
        for (final int id : signers.keySet())
        {
            try (ResumingStream stream = new ResumingStream(signers.get(id)))
            {
                reports.put(id, patience.poll(stream::reports, read -> read.size() >= counts.get(id)));
            }
        }
        return reports;
    }
}
