package io.gavel.trading.http;

import io.gavel.http.ClientLimits;
import io.gavel.http.LimitedConnector;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The port: it bounds the connections of an address, and closes those that trickle. */
final class GuardedConnector extends LimitedConnector
{
    private static final int CONNECTIONS_MAX = 32_768;
    private static final int BACKLOG = 4_096;

    private final WebServer.Settings settings;
    // Of connections that speak HTTP: one that becomes a WebSocket leaves.
    private final Map<Connection, Progress> progress = new ConcurrentHashMap<>();

    private record Progress(long answers, long sinceNs)
    {
    }

    GuardedConnector(
        final Server server, final HttpConfiguration http, final WebServer.Settings settings, final ClientLimits limits)
    {
        super(server, http, settings.tls, settings.isPlainToo, limits, settings.trustedProxies::test);
        this.settings = settings;
        http.addCustomizer((request, headers) -> withProtocolOfClient(request));
        http.addCustomizer((request, headers) -> countForwarded(request));
        setHost(settings.host);
        setPort(settings.port);
        setAcceptQueueSize(BACKLOG);
        setIdleTimeout(settings.idleTimeout.toMillis());
        server.addBean(new NetworkConnectionLimit(CONNECTIONS_MAX, this));
        addEventListener(new Connection.Listener()
        {
            @Override
            public void onOpened(final Connection connection)
            {
                if (connection instanceof ConnectionMetaData)
                {
                    progress.put(connection, new Progress(0, System.nanoTime()));
                }
            }

            @Override
            public void onClosed(final Connection connection)
            {
                progress.remove(connection);
            }
        });
    }

    private Predicate<InetAddress> proxies(final Request request, final InetSocketAddress from)
    {
        return settings.proxies(from.getAddress(), request.getHeaders().get(OtherGroups.FORWARDED));
    }

    // TLS between two gateways says nothing of how the client has reached the first.
    private Request withProtocolOfClient(final Request request)
    {
        final boolean isSecure = "https".equals(request.getHeaders().get("X-Forwarded-Proto"));
        final boolean isBelieved = settings.isOfGateway(request.getHeaders().get(OtherGroups.FORWARDED)) || isSecure &&
            request.getConnectionMetaData().getRemoteSocketAddress() instanceof InetSocketAddress from &&
            settings.trustedProxies.test(from.getAddress());
        return isBelieved ? secure(request, isSecure) : request;
    }

    private static Request secure(final Request request, final boolean isSecure)
    {
        return new Request.Wrapper(request)
        {
            @Override
            public boolean isSecure()
            {
                return isSecure;
            }
        };
    }

    /** A proxy's connection counts against the client whose request it brought last. */
    private Request countForwarded(final Request request)
    {
        EndPoint endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
        while (endPoint instanceof EndPoint.Wrapper wrapper)
        {
            endPoint = wrapper.unwrap();
        }
        if (endPoint.getRemoteSocketAddress() instanceof InetSocketAddress from &&
            proxies(request, from).test(from.getAddress()))
        {
            release(endPoint);
            final InetAddress address = ForwardedFor.client(from.getAddress(),
                request.getHeaders().getValuesList(ForwardedFor.HEADER), proxies(request, from));
            if (address != null && !settings.trustedProxies.test(address))
            {
                // One that closed meanwhile would count for ever.
                if (!count(endPoint, address) || !endPoint.isOpen())
                {
                    release(endPoint);
                    throw new HttpException.RuntimeException(HttpStatus.TOO_MANY_REQUESTS_429);
                }
            }
        }
        return request;
    }

    /** Frees the port. The connections stay. */
    void stopListening()
    {
        // Else the acceptor would complain of its closed channel, and try again.
        setAccepting(false);
        close();
    }

    /** A request that is under way may still be executed. Javalin would answer it with 499, which says it was not. */
    @Override
    protected void doStop() throws Exception
    {
        setAccepting(false);
        progress.keySet().forEach(connection -> connection.getEndPoint().close());
        super.doStop();
    }

    /** A byte now and then keeps a connection from being idle. So each has to get to its next answer in time. */
    void closeStalled()
    {
        final long nowNs = System.nanoTime();
        progress.forEach((connection, last) ->
        {
            final long idleMs = Math.max(getIdleTimeout(), connection.getEndPoint().getIdleTimeout());
            final long allowedNs = settings.patience.plusMillis(idleMs).toNanos();
            if (connection.getMessagesOut() != last.answers)
            {
                progress.replace(connection, new Progress(connection.getMessagesOut(), nowNs));
            }
            else if (nowNs - last.sinceNs > allowedNs)
            {
                progress.remove(connection);
                connection.getEndPoint().close();
            }
        });
    }
}
