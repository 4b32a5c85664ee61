package io.gavel.trading.http;

import io.gavel.http.ApiException;
import io.gavel.http.ClientLimits;
import io.gavel.http.HttpSettings;
import io.gavel.http.JavalinServer;
import io.gavel.monitoring.Meters;
import io.gavel.threads.VitalThreads;
import io.gavel.tls.ServedCertificate;
import io.gavel.trading.groups.GroupsFile;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.keys.Key;
import io.gavel.trading.keys.Networks;
import io.gavel.trading.marketdata.MarketGateways;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.util.JavalinException;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import org.agrona.CloseHelper;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.EagerContentHandler;
import org.eclipse.jetty.server.handler.GracefulHandler;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves dialects on one port. No thread of it waits for a client that is slow to send or to read. */
public final class WebServer implements AutoCloseable
{
    /** Javalin routes by it, and no signature covers it. */
    static final String METHOD_OVERRIDE = "X-HTTP-Method-Override";

    // One accepts and one selects. Many more than there are cores would starve the streams and the compiler.
    private static final int THREADS = Math.min(32, Runtime.getRuntime().availableProcessors() + 3);
    private static final long EXPIRY_INTERVAL_MS = 100;
    // Javalin's status for a request that is under way when its connection, or the gateway, ends.
    private static final int CUT_OFF = 499;
    private static final String GOING_AWAY = "the gateway is closing";
    static final int HEADERS_BYTES_MAX = 16 * 1024;

    private final Settings settings;
    private final JavalinServer server = new JavalinServer("http", THREADS);
    private final ScheduledExecutorService clock =
        Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("http-clock", true));
    private final GracefulHandler underWay = new GracefulHandler();
    private final Function<String, Key> keys;
    private final ClientLimits limits;
    private final OtherGroups groups;
    private final Requests requests;
    private final List<Dialect> dialects;
    private final MarketGateways gateways;
    private GuardedConnector connector;
    // Null where it serves no market data.
    private MarketDataProxy marketData;

    /** How a server listens, and what it lets a client take. */
    public static class Settings
    {
        public String host = "127.0.0.1";
        /** 0 for any that is free. */
        public int port;
        /** The market data gateway; null to serve no market data. */
        public URI marketData;
        /** The market data gateways of further shards, by shard id from 1. It is read at each use, so it may grow. */
        public Map<Integer, URI> shardMarketData = new ConcurrentHashMap<>();
        /** Null for none. */
        public SSLContext tls;
        /** Whether a port with TLS also takes clients without. */
        public boolean isPlainToo;
        /** Of an address, and of a key; ten times as many after a quiet time. 0 for any number. */
        public int requestsPerSecond = 100;
        /** Of an address; 0 for any number. */
        public int connections = 1_000;
        /** Load balancers, whose X-Forwarded-For and X-Forwarded-Proto are believed. */
        public Networks trustedProxies = new Networks(List.of());
        /** From where a secret may come without TLS, besides loopback. */
        public Networks plainNetworks = new Networks(List.of());
        /** The participants that this gateway records and answers. */
        public ParticipantSet serves = ParticipantSet.ALL;
        /** A {@link GroupsFile} that says where to forward the others; null to refuse them. */
        public Path groups;
        /** Trusts the certificates of the gateways in that file; null for those that the JDK trusts. */
        public SSLContext groupsTrust;
        /** Secrets that it shows when it forwards a client. It believes a gateway that shows one of them. */
        public List<String> gatewayTokens = List.of();
        /** What a request with an unknown API key waits for, as the key may be new; null for nothing. */
        public Supplier<CompletableFuture<?>> newestKeys;
        /** As {@link io.gavel.trading.keys.Keys#fetch}, which takes the place of {@link #newestKeys}; may be null. */
        public BiFunction<String, Runnable, CompletableFuture<?>> keyFetch;
        /** How long a request waits for the venue. */
        public Duration patience = Duration.ofSeconds(10);
        /** How long a client may take to send its next request, or to read an answer. */
        public Duration idleTimeout = Duration.ofSeconds(30);
        /** The time of day, as for signatures and deadlines. Timeouts do not use it. */
        public Clock clock = Clock.systemUTC();

        /**
         * Whose word counts on who the client of a request is.
         *
         * @param shown the header by which a gateway forwards the request; null for none.
         */
        Predicate<InetAddress> proxies(final InetAddress remote, final String shown)
        {
            return isOfGateway(shown) ? trustedProxies.or(remote::equals) : trustedProxies;
        }

        boolean isOfGateway(final String shown)
        {
            return shown != null && Stream.of(shown.split(",")).map(each -> each.getBytes(StandardCharsets.UTF_8))
                .anyMatch(each -> gatewayTokens.stream()
                    .anyMatch(token -> MessageDigest.isEqual(token.getBytes(StandardCharsets.UTF_8), each)));
        }
    }

    /**
     * Begins to serve.
     *
     * @param keys     by their ids; null where there is none.
     * @param dialects the first of them also refuses paths that none serves.
     * @throws IOException where the port is taken, or the address is not this machine's.
     */
    public WebServer(final Settings settings, final Function<String, Key> keys,
        final Function<Requests, List<Dialect>> dialects) throws IOException
    {
        this(settings, MarketGateways.of(settings.marketData), keys, dialects);
    }

    /** The same for a venue that may have shards, each with its market data gateway. */
    public WebServer(final Settings settings, final MarketGateways gateways, final Function<String, Key> keys,
        final Function<Requests, List<Dialect>> dialects) throws IOException
    {
        this.settings = settings;
        this.gateways = gateways;
        this.keys = keys;
        limits = new ClientLimits(new HttpSettings.Limits(
            settings.connections, settings.requestsPerSecond, settings.requestsPerSecond, 0, 0));
        groups = new OtherGroups(settings, keys);
        requests = new Requests(settings, keys, limits, server.threads(), this::withKeys, groups::isFileWrong);
        this.dialects = dialects.apply(requests);
        try
        {
            server.start(this::configure, this::refuse, this::refuseEarly);
        }
        catch (final JavalinException e)
        {
            close();
            throw new IOException("cannot serve on " + settings.host + ":" + settings.port +
                ": choose another port or address, or end the process that has it", e);
        }
        VitalThreads.repeat(clock, requests::onSecond, 1, 1, TimeUnit.SECONDS);
        VitalThreads.repeat(clock, requests::expireAnswers, 0, EXPIRY_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Reads the file of groups that settings name; null for none. An IllegalArgumentException refuses a wrong one. */
    public static GroupsFile groupsOf(final Settings settings) throws IOException
    {
        return OtherGroups.read(settings);
    }

    private CompletableFuture<?> fetchKey(final String keyId, final Runnable ifUnknown)
    {
        if (settings.keyFetch != null)
        {
            return settings.keyFetch.apply(keyId, ifUnknown);
        }
        return settings.newestKeys == null || keys.apply(keyId) != null ? CompletableFuture.completedFuture(null) :
            settings.newestKeys.get().orTimeout(2, TimeUnit.SECONDS).exceptionally(away -> null);
    }

    private Consumer<String> withKeys(final Peer peer, final Consumer<String> own)
    {
        // What was forwarded goes no further, so files that disagree make no loop.
        final boolean forwards =
            groups.areKnown() && peer.context().session.getUpgradeRequest().getHeader(OtherGroups.FORWARDED) == null;
        // The message has been counted against its address.
        return new KeyedMessages(dialects, keyId -> fetchKey(keyId, () -> {}), peer, server.threads(),
            forwards ? new GroupSockets(groups, peer, own) : (message, keyIds) -> own.accept(message));
    }

    private void configure(final JavalinConfig config)
    {
        config.jetty.addConnector((jetty, http) ->
        {
            http.setRequestHeaderSize(HEADERS_BYTES_MAX);
            connector = new GuardedConnector(jetty, http, settings, limits);
            VitalThreads.repeat(clock, connector::closeStalled, 1, 1, TimeUnit.SECONDS);
            return connector;
        });
        // A request is looked at once its body is there, or more than a body may have.
        underWay.setHandler(new EagerContentHandler(
            new NewKeys(dialects, this::fetchKey, requests, limits, new GroupProxy(groups, dialects, requests, limits,
                new DirectPosts(dialects, requests, limits, withMarketData(new BufferedAnswers())),
                settings.patience.toMillis())),
            new EagerContentHandler.RetainedContentLoaderFactory(2L * Requests.BODY_BYTES_MAX, 0, false)));
        config.jetty.modifyServer(jetty -> jetty.setHandler(underWay));
        config.jetty.modifyWebSocketServletFactory(sockets ->
        {
            sockets.setMaxTextMessageSize(Requests.BODY_BYTES_MAX);
            sockets.setMaxBinaryMessageSize(Requests.BODY_BYTES_MAX);
            sockets.setIdleTimeout(Peer.SILENCE_MAX);
        });
        config.routes.before(context ->
        {
            DirectPosts.rethrowFailure(context);
            limits.request(ClientLimits.client(requests.address(context)));
            if (context.header(METHOD_OVERRIDE) != null)
            {
                throw new ApiException(400, "MALFORMED_REQUEST", METHOD_OVERRIDE + " is not taken: send that method");
            }
        });
        dialects.forEach(dialect -> dialect.addTo(config.routes));
    }

    private Handler withMarketData(final Handler own)
    {
        if (settings.marketData == null)
        {
            return own;
        }
        marketData = new MarketDataProxy(gateways,
            (path, headers) ->
                dialects.stream().anyMatch(dialect -> dialect.serves(path) && !dialect.forwards(path, headers::get)),
            request -> limits.request(ClientLimits.client(requests.address(request))));
        marketData.setHandler(own);
        return marketData;
    }

    private void refuse(final Exception failure, final Context context)
    {
        final ApiException error =
            HandlerType.GET.equals(context.method()) ? Errors.ofRead(failure) : Errors.of(failure);
        error.headers().forEach((name, value) -> context.header(name.toString(), value.toString()));
        dialects.stream().filter(dialect -> dialect.serves(context.path())).findFirst().orElse(dialects.get(0))
            .refuse(context.header("Cache-Control", "no-store"), error);
    }

    private byte[] refuseEarly(final Response response)
    {
        final ApiException error = response.getStatus() == 429 ? limits.tooManyConnections() :
            response.getStatus() == 503 && underWay.isShutdown() ?
            Errors.unavailable("CLOSING", "this gateway is stopping, and has not taken the request: ask another") :
            response.getStatus() == CUT_OFF ? Errors.unavailable("CLOSING", "the request was cut off, and a command " +
            "may be done: ask for an order by your id of it") :
            new ApiException(response.getStatus(), "MALFORMED_REQUEST",
            "expected HTTP/1.1 with at most " + HEADERS_BYTES_MAX + " bytes of path and headers");
        response.setStatus(error.httpStatus());
        return error.problem().getBytes(StandardCharsets.UTF_8);
    }

    /** As {@link Requests#certificateWarning}. */
    public String certificateWarning()
    {
        return requests.certificateWarning();
    }

    /** Adds the metrics of its clients. */
    public void register(final Meters meters)
    {
        meters.gauge("gavel_http_connections", "Open connections, WebSockets included.",
            () -> connector.getConnectedEndPoints().size());
        meters.gauge("gavel_stream_clients", "Open WebSockets.", requests::webSockets);
        meters.badInput("websocket", requests::badMessages);
        ServedCertificate.register(meters, settings.tls);
        groups.register(meters);
        server.register(meters);
    }

    /** Cuts every WebSocket without a closing handshake. */
    public void dropWebSockets()
    {
        connector.getConnectedEndPoints().stream()
            .filter(each -> !(each.getConnection() instanceof ConnectionMetaData)).forEach(EndPoint::close);
    }

    /**
     * Frees the port, and refuses further requests. Lets those that are under way end, and then closes the WebSockets
     * with the status 1001. {@link #close} cuts what is left after the time.
     */
    public void drain(final Duration time)
    {
        final long endNs = System.nanoTime() + time.toNanos();
        final CompletableFuture<Void> answered = underWay.shutdown();
        connector.stopListening();
        answered.copy().completeOnTimeout(null, time.toNanos(), TimeUnit.NANOSECONDS).join();
        final List<CompletableFuture<Void>> told = new ArrayList<>(requests.goAway(GOING_AWAY));
        if (marketData != null)
        {
            told.addAll(marketData.goAway(GOING_AWAY));
        }
        CompletableFuture.allOf(told.toArray(CompletableFuture[]::new))
            .completeOnTimeout(null, endNs - System.nanoTime(), TimeUnit.NANOSECONDS).join();
    }

    /** Frees the port, and closes every connection but that of one client. */
    public void closeExcept(final SocketAddress client)
    {
        connector.stopListening();
        connector.getConnectedEndPoints().stream()
            .filter(each -> !client.equals(each.getRemoteSocketAddress())).forEach(EndPoint::close);
    }

    /** Where it listens, without a slash at the end. */
    public String url()
    {
        return (settings.tls == null || settings.isPlainToo ? "http://" : "https://") +
            NetUtil.toSocketAddressString(settings.host, server.port());
    }

    @Override
    public void close()
    {
        clock.shutdownNow();
        server.close();
        CloseHelper.closeAll(dialects);
    }
}
