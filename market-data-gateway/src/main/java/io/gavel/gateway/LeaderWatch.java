package io.gavel.gateway;

import io.gavel.threads.VitalThreads;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Finds out whether the venue has lost its majority. Nodes without one still serve their events, so it looks like a
 * quiet venue, but nobody can trade at its prices. Nodes whose status can't be reached prove nothing.
 */
final class LeaderWatch implements AutoCloseable
{
    // An election takes less.
    static final int ROUNDS_MAX = 3;

    private static final int INTERVAL_MS = 1_000;
    private static final int NO_ANSWER = -1;

    private final ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("leader-watch", true));
    private final KnownMembers members;
    // Invariant: from 0 to ROUNDS_MAX.
    private volatile int roundsWithoutLeader;

    LeaderWatch(final Members members)
    {
        this.members = new KnownMembers(members);
    }

    void start()
    {
        VitalThreads.repeat(thread, this::ask, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** For any thread. */
    boolean isLeaderless()
    {
        return ROUNDS_MAX == roundsWithoutLeader;
    }

    /** One round. A node is ready only while it leads or follows. */
    void ask()
    {
        boolean isAnyUnready = false;
        for (final Members.Node node : members.get().nodes())
        {
            final int status = readiness(node);
            if (HttpURLConnection.HTTP_OK == status)
            {
                roundsWithoutLeader = 0;
                return;
            }
            isAnyUnready |= HttpURLConnection.HTTP_UNAVAILABLE == status;
        }
        roundsWithoutLeader = isAnyUnready ? Math.min(ROUNDS_MAX, roundsWithoutLeader + 1) : 0;
    }

    private static int readiness(final Members.Node node)
    {
        try
        {
            final URI uri = new URI("http", null, node.host(), node.statusPort(), "/health/ready", null, null);
            final HttpURLConnection connection = (HttpURLConnection)uri.toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(INTERVAL_MS);
            connection.setReadTimeout(INTERVAL_MS);
            try
            {
                return connection.getResponseCode();
            }
            finally
            {
                connection.disconnect();
            }
        }
        catch (final IOException | URISyntaxException e)
        {
            // The events show a node that is gone.
            return NO_ANSWER;
        }
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}
