package io.gavel.gateway.http;

import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.republish.Republisher;
import io.gavel.http.ClientLimits;
import io.gavel.http.EventLoops;
import io.gavel.http.HttpSettings;
import io.gavel.monitoring.Meters;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.compression.StandardCompressionOptions;
import io.netty.handler.codec.http.HttpContentCompressor;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * REST, WebSocket and the page on one port. Requests are decoded, and answers written, on Netty's event loops; none of
 * them touches a book.
 */
public final class HttpServer implements AutoCloseable
{
    /** Longest request line, bytes. */
    static final int LINE_LENGTH_MAX = 4 * 1024;

    /** Longest headers of a request, bytes. */
    static final int HEADERS_LENGTH_MAX = 16 * 1024;

    /** Longest body of a request, which none has a use for, bytes. */
    static final int BODY_LENGTH_MAX = 8 * 1024;

    private static final int IDLE_SECONDS = 30;
    private static final int REFUSED_SECONDS = 2;
    private static final int COMPRESSED_FROM_BYTES = 1024;

    private final EventLoopGroup acceptor;
    private final EventLoopGroup workers;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Map<EventExecutor, Fanout> fanouts = new HashMap<>();
    private final List<Route> routes;
    private final StreamLimits limits;
    private final Channel server;

    /** Binds and serves without limits and TLS. */
    public HttpServer(
        final String host, final int port, final Republisher republisher, final FeedCounters counters)
        throws IOException
    {
        this(HttpSettings.plain(host, port), republisher, counters);
    }

    /**
     * Binds and serves.
     *
     * @throws IOException where the address cannot be bound.
     */
    public HttpServer(final HttpSettings settings, final Republisher republisher, final FeedCounters counters)
        throws IOException
    {
        this(settings, republisher, counters, AlertAccess.NONE);
    }

    /**
     * Binds and serves, alerts too.
     *
     * @throws IOException where the address cannot be bound.
     */
    public HttpServer(
        final HttpSettings settings,
        final Republisher republisher,
        final FeedCounters counters,
        final AlertAccess alerts)
        throws IOException
    {
        this(settings, republisher, counters, alerts, List.of());
    }

    /**
     * Binds and serves, with more routes than its own.
     *
     * @throws IOException where the address cannot be bound.
     */
    public HttpServer(
        final HttpSettings settings,
        final Republisher republisher,
        final FeedCounters counters,
        final AlertAccess alerts,
        final List<Route> more)
        throws IOException
    {
        limits = new StreamLimits(settings.limits());
        final ClientLimits clients = new ClientLimits(settings.limits());
        routes = new ArrayList<>(new MarketDataRoutes(republisher, counters, limits, settings, clients).routes());
        routes.addAll(new AlertRoutes(republisher, alerts).routes());
        routes.addAll(more);
        final StaticFiles files = new StaticFiles();
        acceptor = EventLoops.start(1, "http-acceptor");
        workers = EventLoops.start(2, "http-worker");
        for (final EventExecutor worker : workers)
        {
            final Fanout fanout =
                new Fanout((EventLoop)worker, System::nanoTime, Runtime.getRuntime().availableProcessors());
            fanouts.put(worker, fanout);
            republisher.add(fanout);
        }
        final ServerBootstrap bootstrap = EventLoops.server(channel ->
        {
            connections.add(channel);
            final String client = ClientLimits.client(channel.remoteAddress().getAddress());
            final boolean isAdmitted = clients.connect(client);
            channel.closeFuture().addListener(closed -> clients.onDisconnect(client));
            if (null != settings.tls())
            {
                channel.pipeline().addLast(settings.isPlainToo() ?
                    new OptionalSslHandler(settings.tls()) : settings.tls().newHandler(channel.alloc()));
            }
            channel.pipeline().addLast(
                new ReadGate(),
                new IdleStateHandler(0, 0, isAdmitted ? IDLE_SECONDS : REFUSED_SECONDS),
                new HttpServerCodec(new HttpDecoderConfig()
                    .setMaxInitialLineLength(LINE_LENGTH_MAX)
                    .setMaxHeaderSize(HEADERS_LENGTH_MAX)),
                new HttpContentCompressor(COMPRESSED_FROM_BYTES, StandardCompressionOptions.gzip()),
                new BodyLimit(),
                new StreamCompression(),
                new HttpRequestHandler(
                    routes, files, republisher, limits, fanouts.get(channel.eventLoop()), clients,
                    client, isAdmitted, alerts));
        });
        try
        {
            server = bootstrap
                .group(acceptor, workers)
                .option(ChannelOption.SO_BACKLOG, 4_096)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(
                    StreamLimits.OUTBOUND_BYTES_LOW, StreamLimits.OUTBOUND_BYTES_HIGH))
                .bind(settings.host(), settings.port()).syncUninterruptibly().channel();
        }
        catch (final Exception e)
        {
            // syncUninterruptibly throws the checked exceptions of the bind, too.
            acceptor.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            workers.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Collects a request's body, and refuses one that is too long as any other bad request: with JSON. */
    private static final class BodyLimit extends HttpObjectAggregator
    {
        BodyLimit()
        {
            // It closes the connection when it refuses an Expect header.
            super(BODY_LENGTH_MAX, true);
        }

        @Override
        protected void handleOversizedMessage(final ChannelHandlerContext context, final HttpMessage message)
        {
            context.fireUserEventTriggered(HttpRequestHandler.BodyTooLong.EVENT);
        }
    }

    /** What is answered at which path. */
    List<Route> routes()
    {
        return routes;
    }

    StreamLimits limits()
    {
        return limits;
    }

    /** Adds the metrics of its clients. */
    public void register(final Meters meters)
    {
        meters.gauge("gavel_http_connections", "Open connections, WebSockets included.", connections::size);
        limits.register(meters);
    }

    /** The port that was bound: 1..65535. */
    public int port()
    {
        return ((InetSocketAddress)server.localAddress()).getPort();
    }

    /** Stops listening, and waits so long at most for the answers that are under way. Streams stay open. */
    public void drain(final Duration time)
    {
        server.close().syncUninterruptibly();
        final ChannelGroupFuture answered =
            connections.newCloseFuture(channel -> null != channel.pipeline().get(HttpRequestHandler.class));
        connections.forEach(channel -> channel.pipeline().fireUserEventTriggered(HttpRequestHandler.Stopping.EVENT));
        answered.awaitUninterruptibly(time.toMillis());
    }

    /** Stops listening, and closes every connection. */
    @Override
    public void close()
    {
        server.close().syncUninterruptibly();
        fanouts.forEach((loop, fanout) -> loop.execute(fanout::close));
        connections.close().awaitUninterruptibly(2, TimeUnit.SECONDS);
        acceptor.shutdownGracefully(0, 2, TimeUnit.SECONDS);
        workers.shutdownGracefully(0, 2, TimeUnit.SECONDS);
        workers.terminationFuture().awaitUninterruptibly(3, TimeUnit.SECONDS);
    }
}
