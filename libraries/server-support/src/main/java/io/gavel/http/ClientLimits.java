package io.gavel.http;

import io.gavel.cache.RecentMap;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import io.netty.handler.codec.http.HttpHeaderNames;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts what each client takes, so that none takes it from the others. A client is an address; of IPv6 it is the
 * network of 64 bits that one household or machine has to itself. For any thread.
 */
public final class ClientLimits
{
    /** Clients whose requests are counted; of more, those that were quiet for longest begin anew. */
    public static final int CLIENTS_MAX = 65_536;

    /** A client that was quiet may send as much at once as it may in so long. */
    static final int BURST_SECONDS = 10;

    private final HttpSettings.Limits limits;
    private final ConcurrentMap<String, Integer> connections = new ConcurrentHashMap<>();
    private final Map<String, Bucket> requests = RecentMap.of(CLIENTS_MAX);
    private final AtomicLong refused = new AtomicLong();

    /** Limits of which 0 is any number. */
    public ClientLimits(final HttpSettings.Limits limits)
    {
        this.limits = limits;
    }

    /** The client that an address belongs to. */
    public static String client(final InetAddress address)
    {
        return address instanceof Inet6Address ?
            HexFormat.of().formatHex(Arrays.copyOf(address.getAddress(), 8)) : address.getHostAddress();
    }

    /** A client connects: whether it may. It has to be taken away by {@link #onDisconnect} in any case. */
    public boolean connect(final String client)
    {
        final int open = connections.merge(client, 1, Integer::sum);
        return 0 == limits.connections() || open <= limits.connections();
    }

    public void onDisconnect(final String client)
    {
        connections.computeIfPresent(client, (name, open) -> 1 == open ? null : open - 1);
    }

    /** What a client gets that connects too often. */
    public ApiException tooManyConnections()
    {
        refused.incrementAndGet();
        return new ApiException(429, "TOO_MANY_CONNECTIONS", "an address may have " + limits.connections() +
            " connections: use those that you have, or close some").withHeader(HttpHeaderNames.RETRY_AFTER, 1);
    }

    /**
     * A client sends a request.
     *
     * @throws ApiException where it sent too many.
     */
    public void request(final String client)
    {
        request(client, "an address", limits.requestsPerSecond());
    }

    /**
     * A user sends a request, whatever its address is.
     *
     * @throws ApiException where the user sent too many.
     */
    public void requestOf(final String user)
    {
        // No address has a space.
        request("user " + user, "a user", limits.userRequests());
    }

    /** As {@link #request(String)}, for a caller that waits: whether the client may. */
    public boolean tryRequest(final String client)
    {
        return 0 == limits.requestsPerSecond() || bucket(client, limits.requestsPerSecond()).tryConsume(1);
    }

    /** A client's last request does not count, as a logon whose password was right. */
    public void giveBack(final String client)
    {
        final Bucket bucket = requests.get(client);
        if (null != bucket)
        {
            bucket.addTokens(1);
        }
    }

    Bucket bucket(final String client, final int perSecond)
    {
        return requests.computeIfAbsent(client, name -> Bucket.builder().withNanosecondPrecision()
            .addLimit(bandwidth -> bandwidth.capacity((long)BURST_SECONDS * perSecond)
                .refillGreedy(perSecond, Duration.ofSeconds(1))).build());
    }

    private void request(final String client, final String kind, final int perSecond)
    {
        if (0 == perSecond)
        {
            return;
        }
        final ConsumptionProbe probe = bucket(client, perSecond).tryConsumeAndReturnRemaining(1);
        if (!probe.isConsumed())
        {
            refused.incrementAndGet();
            throw new ApiException(429, "TOO_MANY_REQUESTS", kind + " may send " + perSecond +
                " requests a second: send fewer")
                .withHeader(HttpHeaderNames.RETRY_AFTER,
                    1 + TimeUnit.NANOSECONDS.toSeconds(probe.getNanosToWaitForRefill()));
        }
    }

    /** Connections and requests that were refused. */
    public long refused()
    {
        return refused.get();
    }
}
