package io.gavel.broker.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Accepts connections, up to a bound for each client and one for all. */
final class Port extends ServerConnector
{
    static final int CONNECTIONS_MAX = 10_000;
    private static final int BACKLOG = 1_024;
    private static final long IDLE_TIMEOUT_MS = 30_000;
    private static final int IPV6_NETWORK_BYTES = 8;

    private final Map<EndPoint, String> clients = new ConcurrentHashMap<>();
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();
    private final ServerSettings settings;

    Port(
        final Server jetty, final HttpConfiguration http, final ServerSettings settings,
        final ServerSocketChannel channel)
    {
        super(jetty, tls(settings, http), new HttpConnectionFactory(http));
        this.settings = settings;
        http.setSendServerVersion(false);
        try
        {
            open(channel);
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
        setIdleTimeout(IDLE_TIMEOUT_MS);
        jetty.addBean(new NetworkConnectionLimit(CONNECTIONS_MAX, this));
    }

    /** Takes the port. Clients wait there until a server is made for it. */
    static ServerSocketChannel bind(final ServerSettings settings) throws IOException
    {
        final ServerSocketChannel channel = ServerSocketChannel.open();
        try
        {
            return channel.bind(new InetSocketAddress(InetAddress.getByName(settings.host), settings.port), BACKLOG);
        }
        catch (final IOException e)
        {
            channel.close();
            throw new IOException("cannot serve on " + settings.host + ":" + settings.port +
                ": choose another port or host, or end the process that has it", e);
        }
    }

    /** Whom limits count against. One subscriber has a whole /64 of IPv6. */
    static String client(final InetAddress address)
    {
        return address instanceof Inet6Address ?
            HexFormat.of().formatHex(address.getAddress(), 0, IPV6_NETWORK_BYTES) : address.getHostAddress();
    }

    private static SslContextFactory.Server tls(final ServerSettings settings, final HttpConfiguration http)
    {
        if (settings.tls == null)
        {
            return null;
        }
        final SslContextFactory.Server tls = new SslContextFactory.Server();
        tls.setSslContext(settings.tls);
        http.addCustomizer(new SecureRequestCustomizer(false));
        return tls;
    }

    @Override
    protected void onEndPointOpened(final EndPoint endPoint)
    {
        super.onEndPointOpened(endPoint);
        if (endPoint.getRemoteSocketAddress() instanceof InetSocketAddress from &&
            !settings.proxies.contains(from.getAddress().getHostAddress()))
        {
            final String client = client(from.getAddress());
            clients.put(endPoint, client);
            if (counts.merge(client, 1, Integer::sum) > settings.connectionsPerAddress)
            {
                endPoint.close();
            }
        }
    }

    @Override
    protected void onEndPointClosed(final EndPoint endPoint)
    {
        final String client = clients.remove(endPoint);
        if (client != null)
        {
            counts.compute(client, (key, count) -> count == 1 ? null : count - 1);
        }
        super.onEndPointClosed(endPoint);
    }
}
