package io.gavel.http;

import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;

import javax.net.ssl.SSLContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The port of a {@link JavalinServer}. It bounds the connections of each address that is no proxy. */
public class LimitedConnector extends ServerConnector
{
    // A load balancer answers 502 if it sends a request just as the server closes the connection. So the server has to
    // outlast it: AWS keeps an idle connection for 60 seconds, and Google for 600.
    private static final long PROXY_IDLE_MS = 620_000;

    private final Map<EndPoint, String> clients = new ConcurrentHashMap<>();
    private final ClientLimits limits;
    private final Predicate<InetAddress> isProxy;

    /** Without TLS where that is null. With {@code isPlainToo}, a port with TLS also takes clients without. */
    public LimitedConnector(final Server server, final HttpConfiguration http, final SSLContext tls,
        final boolean isPlainToo, final ClientLimits limits, final Predicate<InetAddress> isProxy)
    {
        super(server, protocols(http, tls, isPlainToo));
        this.limits = limits;
        this.isProxy = isProxy;
    }

    private static ConnectionFactory[] protocols(
        final HttpConfiguration http, final SSLContext certificate, final boolean isPlainToo)
    {
        http.setSendServerVersion(false);
        final HttpConnectionFactory plain = new HttpConnectionFactory(http);
        if (certificate == null)
        {
            return new ConnectionFactory[]{ plain };
        }
        http.addCustomizer(new SecureRequestCustomizer(false));
        final SslContextFactory.Server context = new SslContextFactory.Server();
        context.setSslContext(certificate);
        final SslConnectionFactory tls = new SslConnectionFactory(context, plain.getProtocol());
        return new ConnectionFactory[]{ isPlainToo ? new DetectorConnectionFactory(tls) : tls, plain };
    }

    @Override
    protected void onEndPointOpened(final EndPoint endPoint)
    {
        super.onEndPointOpened(endPoint);
        if (!(endPoint.getRemoteSocketAddress() instanceof InetSocketAddress from))
        {
            return;
        }
        if (isProxy.test(from.getAddress()))
        {
            endPoint.setIdleTimeout(Math.max(getIdleTimeout(), PROXY_IDLE_MS));
        }
        else if (!count(endPoint, from.getAddress()))
        {
            endPoint.close();
        }
    }

    @Override
    protected void onEndPointClosed(final EndPoint endPoint)
    {
        release(endPoint);
        super.onEndPointClosed(endPoint);
    }

    /** Counts a connection against an address until it is released, and tells whether the address may have it. */
    protected boolean count(final EndPoint endPoint, final InetAddress address)
    {
        final String client = ClientLimits.client(address);
        final boolean hasRoom = limits.connect(client);
        clients.put(endPoint, client);
        return hasRoom;
    }

    protected void release(final EndPoint endPoint)
    {
        final String client = clients.remove(endPoint);
        if (client != null)
        {
            limits.onDisconnect(client);
        }
    }
}
