package io.gavel.sandbox;

import io.gavel.client.GavelClient;
import io.gavel.client.session.ClientSettings;
import io.gavel.client.transport.InProcessVenue;
import io.gavel.client.transport.Transport;
import io.gavel.venue.ScramSha256;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The clients of a sandbox. */
final class Clients
{
    private static final long FIRST_ID_MS = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    // A client counts 1,024 ids as a millisecond, so this is room for a billion.
    private static final long ID_MS_PER_CLIENT = 1 << 20;

    private final List<Link> links = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> connects = new ConcurrentHashMap<>();
    private final Engine engine;
    private final List<Ingress> ingresses;

    /** @param ingresses one for each shard. */
    Clients(final Engine engine, final List<Ingress> ingresses)
    {
        this.engine = engine;
        this.ingresses = ingresses;
    }

    GavelClient.Context context()
    {
        return new Context();
    }

    private final class Context extends GavelClient.Context implements InProcessVenue.Source
    {
        @Override
        public InProcessVenue venue()
        {
            return new Entrance(0);
        }
    }

    /** The way to one shard. */
    private final class Entrance implements InProcessVenue
    {
        private final int shardId;

        Entrance(final int shardId)
        {
            this.shardId = shardId;
        }

        @Override
        public Transport transport(final ClientSettings settings)
        {
            final Link link = new Link(engine, ingresses.get(shardId), settings);
            links.removeIf(Link::isClosed);
            links.add(link);
            return link;
        }

        @Override
        public long firstIdMs(final String participant)
        {
            return FIRST_ID_MS + ID_MS_PER_CLIENT * connects.merge(participant, 1, Integer::sum);
        }

        @Override
        public ScramSha256.Verifier verifier(final char[] password)
        {
            return Logons.verifier(password);
        }

        @Override
        public InProcessVenue shard(final int otherId)
        {
            return new Entrance(engine.shard(otherId).id);
        }
    }

    /** Returns when every client has sent what it was given, and has handled what that brought. */
    void flush()
    {
        links.forEach(Link::wake);
        awaitIdle();
        if (engine.shardCount() > 1)
        {
            Waiting.until(this::busyShards);
        }
    }

    /** The same, for the clients that the venue has sent something. */
    void awaitIdle()
    {
        Waiting.until(this::busyClient);
    }

    // One shard's answer may give a client's thread for another shard work, of which that link knows nothing.
    private String busyShards()
    {
        final long before = engine.messageCount();
        for (int turn = 0; turn < 2; turn++)
        {
            links.forEach(Link::wake);
            awaitIdle();
        }
        return engine.messageCount() == before ? null : "a client that never stops sending";
    }

    // Under the monitor, because one client's order may be news to another that was looked at before.
    private String busyClient()
    {
        synchronized (engine)
        {
            engine.checkRunning();
            for (final Link link : links)
            {
                link.onTime();
                if (link.isBusy())
                {
                    return "the client of " + link.participant() + ", whose listener blocks or never stops sending";
                }
            }
            return null;
        }
    }

    /** When the next late answer is due; the end of time where there is none. */
    long nextReleaseNs()
    {
        synchronized (engine)
        {
            return links.stream().mapToLong(Link::releaseNs).min().orElse(Long.MAX_VALUE);
        }
    }

    /** The engine has stopped, which ends each client at its next turn. */
    void awaitEnd()
    {
        links.forEach(Link::wake);
        for (final Link link : links)
        {
            final Thread thread = link.ownThread();
            Waiting.until(() -> thread == null || thread == Thread.currentThread() || !thread.isAlive() ? null :
                "the end of the client of " + link.participant() + ", whose listener blocks");
        }
    }
}
