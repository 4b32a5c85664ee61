package io.gavel.broker.web;

import io.gavel.http.ClientLimits;
import io.gavel.http.HttpSettings;
import io.gavel.http.LimitedConnector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;

/** Accepts connections, up to a bound for each client and one for all. */
final class Port extends LimitedConnector
{
    static final int CONNECTIONS_MAX = 10_000;
    private static final int BACKLOG = 1_024;
    private static final long IDLE_TIMEOUT_MS = 30_000;

    Port(
        final Server jetty, final HttpConfiguration http, final ServerSettings settings,
        final ServerSocketChannel channel)
    {
        super(jetty, http, settings.tls, false,
            new ClientLimits(new HttpSettings.Limits(settings.connectionsPerAddress, 0, 0, 0, 0)),
            address -> settings.proxies.contains(address.getHostAddress()));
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
}
