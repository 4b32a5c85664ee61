package io.gavel.trading.relay;

import io.gavel.gateway.feed.FeedDriver;
import io.gavel.http.ClientLimits;
import io.gavel.http.EventLoops;
import io.gavel.http.HttpSettings;
import io.gavel.monitoring.Meters;
import io.gavel.process.AgentThread;
import io.gavel.proof.RelayFrame;
import io.gavel.tls.Certificates;
import io.gavel.trading.http.WebServer;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Serves the SDK over TLS on one TCP port. It holds no authority: each client logs on to the leader itself.
 *
 * <p>Threads: Netty's does TLS and framing, a logon has one of at most 32, and {@link RelayAgent} moves all open
 * sessions' frames.
 */
public final class SdkRelay implements AutoCloseable
{
    static final System.Logger LOGGER = System.getLogger(SdkRelay.class.getName());

    private static final int CONNECTIONS_MAX = 512;
    // Of one address, before they have logged on.
    private static final int STRANGERS_MAX = 16;
    private static final int LOGON_THREADS = 32;
    private static final int OUTBOUND_BYTES_MAX = 256 * 1024;
    // A client sends a keep-alive every two seconds.
    private static final int SILENCE_SECONDS_MAX = 15;

    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final ClientLimits strangers = new ClientLimits(new HttpSettings.Limits(STRANGERS_MAX, 0, 0, 0, 0));
    private final EventLoopGroup eventLoop = EventLoops.start(1, "sdk-relay-io");
    private final ThreadPoolExecutor logons = new ThreadPoolExecutor(LOGON_THREADS, LOGON_THREADS, 10, TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(CONNECTIONS_MAX), new DefaultThreadFactory("sdk-relay-logon", true));
    private final LongAdder badInput = new LongAdder();
    private final RelayAgent agent = new RelayAgent();
    private final WebServer.Settings settings;
    private final KnownMembers members;
    private final Future<?> membersWatch;
    private final FeedDriver driver;
    private final AgentThread runner;
    private final Channel server;

    /**
     * Begins to serve, on the address and with the certificate of the web server.
     *
     * @param port 0 for any that is free.
     * @throws IOException where the port can't be had.
     */
    public SdkRelay(final WebServer.Settings settings, final int port, final Members members) throws IOException
    {
        if (settings.tls == null)
        {
            throw new IllegalArgumentException("the SDK's port needs a certificate");
        }
        this.settings = settings;
        this.members = new KnownMembers(members);
        membersWatch = this.members.watch();
        logons.allowCoreThreadTimeOut(true);
        driver = new FeedDriver(DriverDirectory.create(), "gavel-sdk-relay");
        runner = new AgentThread(
            driver.feeds(agent.sleeper), (error) -> LOGGER.log(Level.ERROR, "SDK relay", error), agent);
        runner.start();
        final ChannelFuture bound = EventLoops.server(this::open).group(eventLoop)
            .option(ChannelOption.SO_REUSEADDR, true).childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(OUTBOUND_BYTES_MAX / 2, OUTBOUND_BYTES_MAX))
            .bind(settings.host, port).awaitUninterruptibly();
        server = bound.channel();
        if (!bound.isSuccess())
        {
            close();
            throw new IOException("cannot serve the SDK on " + settings.host + ":" + port + " (" +
                bound.cause().getMessage() + "): choose another port or address", bound.cause());
        }
    }

    private void open(final SocketChannel channel)
    {
        final InetAddress address = channel.remoteAddress().getAddress();
        final String client = ClientLimits.client(address);
        // A load balancer that passes TCP on speaks for many.
        final boolean hasRoom = strangers.connect(client) || settings.trustedProxies.test(address);
        final RelayedSession session = new RelayedSession(channel, agent,
            (pending) -> logons.execute(() -> pending.logOn(driver.aeron(), this.members.get())), badInput);
        session.logonOver().thenRun(() -> strangers.onDisconnect(client));
        if (!hasRoom || connections.size() >= CONNECTIONS_MAX)
        {
            session.logonOver().complete(null);
            channel.close();
            return;
        }
        connections.add(channel);
        channel.pipeline().addLast(Certificates.serverHandler(settings.tls),
            new LengthFieldBasedFrameDecoder(RelayFrame.INGRESS_LENGTH_MAX, 0, Integer.BYTES, 0, Integer.BYTES),
            new IdleStateHandler(SILENCE_SECONDS_MAX, 1, 0), session);
    }

    public int port()
    {
        return ((InetSocketAddress)server.localAddress()).getPort();
    }

    /** A clause for an operator, if its thread has ended or is blocked. */
    public Optional<String> problem()
    {
        return runner.problem();
    }

    public void register(final Meters meters)
    {
        meters.gauge("gavel_sdk_connections", "Open connections of the SDK over TLS.", connections::size);
        meters.badInput("sdk", this::badInput);
    }

    long badInput()
    {
        return badInput.sum();
    }

    /** Frees the port, and sends its clients away. The SDK resumes at another gateway, and loses nothing. */
    public void disconnect()
    {
        if (server.isOpen())
        {
            server.close().awaitUninterruptibly();
            connections.close();
        }
    }

    @Override
    public void close()
    {
        membersWatch.cancel(false);
        disconnect();
        connections.close().awaitUninterruptibly(2, TimeUnit.SECONDS);
        logons.shutdownNow();
        CloseHelper.quietCloseAll(runner, driver);
        eventLoop.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
    }
}
