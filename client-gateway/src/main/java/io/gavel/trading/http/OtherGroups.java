package io.gavel.trading.http;

import io.gavel.http.ApiException;
import io.gavel.monitoring.Meters;
import io.gavel.schema.Role;
import io.gavel.trading.groups.Group;
import io.gavel.trading.groups.GroupsFile;
import io.gavel.trading.keys.Key;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.http.HttpCookieStore;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.util.component.ContainerLifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.websocket.core.client.WebSocketCoreClient;

/** Knows which keys belong to other groups of gateways, and has the connections to those. For any thread. */
final class OtherGroups extends ContainerLifeCycle
{
    /** The header by which a gateway says that it forwards a client. It has the gateway's tokens. */
    static final String FORWARDED = "Gavel-Forwarded";

    private static final System.Logger LOGGER = System.getLogger(OtherGroups.class.getName());
    private static final long CONNECT_TIMEOUT_MS = 2_000;
    // Below a gateway's own, so that no request is sent on a connection that it is just closing.
    private static final long IDLE_MS = 25_000;
    private static final int CONNECTIONS_MAX = 16_384;
    private static final long TOLD_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final WebServer.Settings settings;
    private final Function<String, Key> keys;
    private final LongAdder failures = new LongAdder();
    private final Map<URI, Long> toldNs = new ConcurrentHashMap<>();
    // All null where this gateway forwards nobody.
    private final GroupsFile file;
    private HttpClient http;
    private WebSocketCoreClient webSockets;

    /** Where a participant is served. */
    record Route(Group group, int participantId)
    {
        List<URI> addresses()
        {
            return group.addressesFor(participantId);
        }
    }

    OtherGroups(final WebServer.Settings settings, final Function<String, Key> keys) throws IOException
    {
        this.settings = settings;
        this.keys = keys;
        file = read(settings);
        if (file != null)
        {
            http = newClient();
            webSockets = new WebSocketCoreClient(newClient(), null);
            installBean(webSockets);
        }
    }

    /** Null where the settings name no file. */
    static GroupsFile read(final WebServer.Settings settings) throws IOException
    {
        return settings.groups == null ? null :
            new GroupsFile(settings.groups, "http", address -> checkPrivacy(address, settings));
    }

    // Alpaca's clients send their secret as it is.
    private static void checkPrivacy(final URI address, final WebServer.Settings settings)
    {
        final InetAddress literal = NetUtil.createInetAddressFromIpAddressString(address.getHost());
        if ("http".equals(address.getScheme()) && !"localhost".equals(address.getHost()) &&
            (literal == null || !literal.isLoopbackAddress() && !settings.plainNetworks.test(literal)))
        {
            throw new IllegalArgumentException(
                address + " would get secrets without TLS: expected https, or an IP address in --plain-networks");
        }
    }

    private HttpClient newClient()
    {
        final HttpClient client = new HttpClient();
        final SslContextFactory.Client tls = new SslContextFactory.Client();
        tls.setSslContext(settings.groupsTrust);
        client.setSslContextFactory(tls);
        client.setConnectTimeout(CONNECT_TIMEOUT_MS);
        client.setIdleTimeout(IDLE_MS);
        client.setMaxConnectionsPerDestination(CONNECTIONS_MAX);
        client.setMaxRequestHeadersSize(2 * WebServer.HEADERS_BYTES_MAX);
        client.setUserAgentField(null);
        client.setDefaultRequestContentType(null);
        client.setFollowRedirects(false);
        client.setHttpCookieStore(new HttpCookieStore.Empty());
        return client;
    }

    boolean areKnown()
    {
        return file != null;
    }

    boolean isFileWrong()
    {
        return file != null && file.isWrong();
    }

    HttpClient httpClient()
    {
        return http;
    }

    WebSocketCoreClient webSocketClient()
    {
        return webSockets;
    }

    boolean isOfGateway(final String shown)
    {
        return settings.isOfGateway(shown);
    }

    /** Empty where this gateway answers by itself: it serves the key's owner, or nobody does, or there is no key. */
    Optional<Route> routeOf(final String keyId)
    {
        return Optional.ofNullable(keys.apply(keyId)).filter(key -> key.role() == Role.TRADER)
            .map(Key::participantId).filter(id -> !settings.serves.has(id))
            .flatMap(id -> file.of(id).map(group -> new Route(group, id)));
    }

    /** Tells the other gateway who the client is, in place of whatever the client has said of that. */
    void addClient(final HttpFields.Mutable headers, final InetAddress from, final boolean isSecure)
    {
        headers.put(FORWARDED, String.join(",", settings.gatewayTokens));
        headers.put(HttpHeader.X_FORWARDED_FOR, NetUtil.toAddressString(from));
        headers.put(HttpHeader.X_FORWARDED_PROTO, isSecure ? "https" : "http");
    }

    void onFailure(final Route route, final URI address, final Throwable failure)
    {
        route.group.onFailure(address);
        failures.increment();
        final long nowNs = System.nanoTime();
        if (nowNs == toldNs.merge(address, nowNs, (told, now) -> now - told > TOLD_INTERVAL_NS ? now : told))
        {
            LOGGER.log(System.Logger.Level.WARNING, "cannot forward to the gateway at " + address + ": " + failure);
        }
    }

    static ApiException away()
    {
        return Errors.unavailable("NOT_READY", "no gateway that serves you answers: send it again");
    }

    void register(final Meters meters)
    {
        meters.counter("gavel_forward_failures_total",
            "Requests and WebSockets that a gateway of another group did not take or answer.", failures::sum);
    }
}
