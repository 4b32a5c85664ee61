package io.gavel.trading.fix;

import io.gavel.format.Directories;
import io.gavel.format.Disks;
import io.gavel.gateway.projection.Retention;
import io.gavel.http.EventLoops;
import io.gavel.monitoring.Meters;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;
import io.gavel.tls.Certificates;
import io.gavel.trading.market.Upstream;
import io.gavel.trading.marketdata.MarketGateways;
import io.gavel.trading.service.TradingService;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import org.agrona.CloseHelper;
import quickfix.Application;
import quickfix.Message;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** Serves the venue's FIX sessions, in all versions on one port. */
public final class FixAcceptor implements AutoCloseable
{
    private static final int CONNECTIONS_MAX = 2_000;
    // Half of the client library's queue: the other dialects keep room.
    private static final int COMMANDS_MAX = 1_024;
    private static final int CLOSE_SECONDS = 5;

    private final Settings settings;
    // Null in a bare acceptor.
    private final Upstream upstream;
    private final Link.Shared shared;
    // Each with its end.
    private final Map<Link, CompletableFuture<Void>> links = new ConcurrentHashMap<>();
    private final EventLoopGroup sockets = EventLoops.start(1, "fix-sockets");
    private final ScheduledExecutorService upkeep =
        Executors.newScheduledThreadPool(2, Threads.daemons("session-upkeep"));
    private final FixCounts counts = new FixCounts();
    private final FixPort port;
    private boolean isClosed;

    /** How an acceptor listens. */
    public static final class Settings
    {
        public String host = "127.0.0.1";
        /** 0 for any that is free. */
        public int port;
        /** Of the sessions' stores, which are this gateway's own. */
        public Path directory;
        /** As {@link FixAcceptor#tls} makes it; null for none. */
        public SSLContext tls;
        /** Whether a port with TLS also takes clients without. */
        public boolean isPlainToo;
        /** Whether the venue is for tests, and so takes a Logon with TestMessageIndicator (464) = Y. */
        public boolean isForTests;
        /** Of an address. */
        public int connections = 200;
        public Duration logonTimeout = Duration.ofSeconds(10);
        /** A gateway hands in its own. QuickFIX/J stamps new messages by the system's. */
        public Clock clock = Clock.systemUTC();
        /** Of each session's store; by default 30 days and 1 GiB, and all in a store of an earlier release. */
        public Retention retention = Retention.DEFAULT;
        /** Session settings of QuickFIX/J that replace the gateway's. */
        public Map<String, String> engine = new HashMap<>();
    }

    private FixAcceptor(final Settings settings, final Upstream upstream, final Definitions definitions,
        final BiFunction<Link, Message, Desk> desks) throws IOException
    {
        this.settings = settings;
        this.upstream = upstream;
        shared = new Link.Shared(settings, counts, definitions, new LinkLoop(System::nanoTime), desks);
        try
        {
            port = new FixPort(EventLoops.server(this::accept).group(sockets)
                .childOption(ChannelOption.SO_KEEPALIVE, true), settings.host, settings.port);
        }
        catch (final IOException e)
        {
            release();
            throw e;
        }
    }

    /** Begins to serve brokers. The address of the market data gateway is null where there is none. */
    public static FixAcceptor launch(final Settings settings, final TradingService service, final URI marketData)
        throws IOException
    {
        return launchOnShards(settings, service, MarketGateways.of(marketData));
    }

    /** The same for a venue that may have shards, each with its market data gateway. */
    public static FixAcceptor launchOnShards(
        final Settings settings, final TradingService service, final MarketGateways marketData) throws IOException
    {
        Directories.createForData(settings.directory);
        final Definitions definitions = new Definitions(service.link(), new SessionRegistry(settings.directory));
        final BrokerSession.Shared parts = new BrokerSession.Shared(service, definitions,
            new Logons(service.keys()::find, settings.clock), new Semaphore(COMMANDS_MAX), KnownOrders.roomOfHeap(),
            new SecurityIds(service.listings()), new Upstream("fix-market-data", marketData));
        final FixAcceptor acceptor = new FixAcceptor(
            settings, parts.upstream(), definitions, (link, logon) -> new BrokerSession(parts, link, logon));
        VitalThreads.repeat(acceptor.upkeep, new Adoption(settings, definitions), 1, 1, TimeUnit.SECONDS);
        VitalThreads.repeat(
            acceptor.upkeep, () -> acceptor.port.onLook(service.link().isConnected()), 1, 1, TimeUnit.SECONDS);
        return acceptor;
    }

    /** Refuses definitions and stores whose format version is unknown. Writes nothing. */
    public static void inspect(final Path fixDirectory) throws IOException
    {
        new SessionRegistry(fixDirectory).inspect();
        SessionStore.inspect(fixDirectory);
    }

    /**
     * The same session layer before another application, for conformance tests and comparisons. It asks for no
     * credentials. The application hears of logons, logouts and incoming messages, and sends from those calls only.
     */
    public static FixAcceptor bare(final Settings settings, final Application application) throws IOException
    {
        final Definitions definitions = new Definitions(null, new SessionRegistry(settings.directory));
        return new FixAcceptor(settings, null, definitions, (link, logon) -> () -> application);
    }

    /** TLS from PEM files, which lets clients show any certificate: the Logon holds it against the session's. */
    public static SSLContext tls(final Path chain, final Path key)
    {
        return Certificates.forJdk(Certificates.ofFiles(chain, key));
    }

    private void accept(final Channel channel)
    {
        final Link link = new Link(shared, channel);
        final InetAddress address = link.transport().address();
        final long ofAddress =
            links.keySet().stream().filter(each -> each.transport().address().equals(address)).count();
        if (links.size() >= CONNECTIONS_MAX || ofAddress >= settings.connections)
        {
            channel.close();
            return;
        }
        if (settings.tls != null)
        {
            final SslContext tls = new JdkSslContext(
                settings.tls, false, null, IdentityCipherSuiteFilter.INSTANCE, null, ClientAuth.OPTIONAL, null, false);
            channel.pipeline()
                .addLast(settings.isPlainToo ? new OptionalSslHandler(tls) : tls.newHandler(channel.alloc()));
        }
        channel.pipeline().addLast(link.transport());
        final CompletableFuture<Void> ended = link.start();
        links.put(link, ended);
        ended.thenRun(() -> links.remove(link));
    }

    public void register(final Meters meters)
    {
        counts.register(meters);
    }

    /** A clause for an operator, if it takes no sessions, or can't write their stores. */
    public Optional<String> problem()
    {
        final Optional<String> readOnly =
            Optional.of(settings.directory + " can't be written to").filter(_ -> !Files.isWritable(settings.directory));

        return Disks.problem(settings.directory).or(() -> readOnly).map(fault -> "FIX sessions fail, as " + fault)
            .or(() -> Optional.of("its FIX port is closed").filter(_ -> !port.isOpen()));
    }

    boolean hasConnections()
    {
        return !links.isEmpty();
    }

    FixCounts counts()
    {
        return counts;
    }

    public int port()
    {
        return port.number();
    }

    /** Cuts every connection without a Logout. */
    public void dropConnections()
    {
        links.keySet().forEach(link -> link.transport().close());
    }

    /** Frees the port, and begins to log the sessions out. */
    public synchronized void logOut()
    {
        port.close();
        links.keySet().forEach(link -> link.logOut("the gateway is stopping"));
    }

    /** Logs the sessions out. */
    @Override
    public void close()
    {
        close(Duration.ofSeconds(CLOSE_SECONDS));
    }

    /** The same, but cuts the sessions that have not logged out after the time. */
    public synchronized void close(final Duration time)
    {
        if (isClosed)
        {
            return;
        }
        isClosed = true;
        logOut();
        CompletableFuture.allOf(links.values().toArray(CompletableFuture[]::new))
            .completeOnTimeout(null, time.toNanos(), TimeUnit.NANOSECONDS).join();
        links.keySet().forEach(Link::cut);
        release();
    }

    private void release()
    {
        upkeep.shutdown();
        CloseHelper.close(upstream);
        sockets.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
