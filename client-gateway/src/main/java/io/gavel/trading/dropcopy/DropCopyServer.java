package io.gavel.trading.dropcopy;

import io.aeron.Aeron;
import io.gavel.client.GavelClient;
import io.gavel.client.Identity;
import io.gavel.client.ShardDesk;
import io.gavel.events.RestorePolicy;
import io.gavel.format.Directories;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.http.EventLoops;
import io.gavel.http.SilenceHandler;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.Monitored;
import io.gavel.process.Startup;
import io.gavel.process.Threads;
import io.gavel.schema.Role;
import io.gavel.tls.Certificates;
import io.gavel.tls.ServedCertificate;
import io.gavel.trading.records.Records;
import io.gavel.trading.records.ShardConsumers;
import io.gavel.trading.records.Updates;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.NamedConsumer;
import io.gavel.venue.ProcessDirectory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * A running drop copy. It needs no authority: who reads is asked of the cluster, and what there is to read is in
 * records that it makes from the nodes' recordings.
 *
 * <p>Threads: one writes the records, and one reads them for all readers; one more talks to the archives; each logon
 * has one of at most sixteen; Netty's event loops decode requests, and write to the readers.
 */
public final class DropCopyServer implements Monitored, AutoCloseable
{
    /** Where the WebSocket is. */
    public static final String PATH = "/v1/drop-copy";

    /** Bytes that may wait for a reader before it gets no more. */
    static final int OUTBOUND_BYTES_MAX = 256 * 1024;

    private static final System.Logger LOGGER = System.getLogger(DropCopyServer.class.getName());
    private static final long START_SECONDS = 60;
    private static final int LOGONS_MAX = 16;
    private static final int REQUEST_BYTES_MAX = 8 * 1024;
    private static final int MESSAGE_BYTES_MAX = 4 * 1024;
    private static final long PING_MILLIS = 15_000;
    private static final long SILENCE_MILLIS = 60_000;
    private static final long SEARCH_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final LongAdder badInput = new LongAdder();
    private final DropCopyContext context;
    private GavelClient session;
    private FeedDriver driver;
    private AutoCloseable directoryLock;
    private AutoCloseable membersWatch;
    // Of the live streams. The records have one of their own.
    private WatchedVenue venue;
    private Records records;
    private NamedConsumer consumer;
    private PolledShards shards;
    private ShardConsumers shardConsumers;
    private Updates updates;
    private Gatekeeper gatekeeper;
    private ExecutorService logonThreads;
    private EventLoopGroup eventLoops;
    private Channel server;
    private volatile boolean isClosed;

    private DropCopyServer(final DropCopyContext context)
    {
        this.context = context;
    }

    /**
     * Starts a drop copy; it serves at once, and follows the venue as soon as that is there.
     *
     * @throws IOException where the address or the directory cannot be had.
     */
    public static DropCopyServer launch(final DropCopyContext context) throws IOException
    {
        return Startup.orClose(new DropCopyServer(context), DropCopyServer::start);
    }

    private void start() throws IOException
    {
        final Path directory = takeDirectory();
        driver = new FeedDriver(DriverDirectory.create(), "gavel-drop-copy");
        final Aeron aeron = driver.aeron();
        final KnownMembers members = new KnownMembers(context.members());
        final Future<?> watch = members.watch();
        membersWatch = () -> watch.cancel(false);
        gatekeeper = Objects.requireNonNullElse(context.gatekeeper(), new ClusterGatekeeper(aeron, members));
        logonThreads = new ThreadPoolExecutor(0, LOGONS_MAX, 10, TimeUnit.SECONDS, new SynchronousQueue<>(),
            new DefaultThreadFactory("drop-copy-logon", true));
        shards = new PolledShards(members);
        final Supplier<EventFeed.Context> feeds = () -> new EventFeed.Context().aeron(aeron).members(context.members())
            .credentials(context.credentials()).stopOnFailure().stopWhenPurged().onRestore(RestorePolicy.STOP);
        final long replayedMax = context.replayedEventsMax();
        venue =
            new WatchedVenue(feeds, this::firstPlace, shards, replayedMax, null == context.logon() ? null : logOn());
        final WatchedVenue recorded = new WatchedVenue(feeds, this::firstPlace, shards, replayedMax, null);
        records = Records.launchReports(
            directory, context.retention(), context.coverage(), venue.listings::instrument, recorded);
        records.missingShards(recorded::missingShards);
        driver.feedsReader(records.sleeper());
        final String name = ConsumerPlace.nameOf(context.consumer(), "drop-copy", context.directory());
        consumer = NamedConsumer.ofEvents(aeron, context.members(), context.credentials(), name, records::position);
        shardConsumers = new ShardConsumers(aeron, context.credentials(), name, records);
        shards.listener(map ->
        {
            shardConsumers.follow(map);
            records.stall().ifPresent(stall -> venue.logonChecks.forEach(Runnable::run));
        });
        updates = new Updates(records, venue, participantId -> {});
        driver.feedsReader(updates.sleeper()).sleepMinMs(1);
        listen();
    }

    private ShardDesk logOn() throws IOException
    {
        session = GavelClient.connect(context.logon().mergedShards()
            .restoreListener(restore -> LOGGER.log(System.Logger.Level.WARNING, "a shard was restored")));
        final Identity self = session.shard(0).self().orTimeout(START_SECONDS, TimeUnit.SECONDS).join();
        if (Role.GATEWAY != self.role() && Role.OPERATOR != self.role())
        {
            throw new IOException(self.name() + " has the role " + self.role() + ", expected GATEWAY or OPERATOR");
        }
        return session.shards();
    }

    /** Where blank records begin, given the venue's newest event. New executions wait until they have caught up. */
    private Checkpoint firstPlace(final long newestSeq)
    {
        final long firstSeq = newestSeq - context.replayedEventsMax();
        if (firstSeq <= 1)
        {
            return Checkpoint.BEGINNING;
        }
        final Checkpoint place = new EventSearch(
            driver.aeron(), context.members(), context.credentials(), SEARCH_TIMEOUT_NS, () -> !isClosed)
            .find(firstSeq);
        if (null == place)
        {
            throw new IllegalStateException("no node's archive says where event " + firstSeq + " is");
        }
        return place;
    }

    private Path takeDirectory() throws IOException
    {
        if (null == context.directory())
        {
            final ProcessDirectory temporary =
                ProcessDirectory.create(Path.of(System.getProperty("java.io.tmpdir")), "gavel-drop-copy-");
            directoryLock = temporary;
            return temporary.path();
        }
        final Path file = Directories.createForData(context.directory()).resolve("drop-copy.lock");
        final FileChannel lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        directoryLock = lock;
        if (null == lock.tryLock())
        {
            throw new IOException(context.directory() + " is in use by another drop copy: name another directory");
        }
        return context.directory();
    }

    private void listen() throws IOException
    {
        eventLoops = EventLoops.start(2, "drop-copy-io");
        try
        {
            server = EventLoops.server(this::open)
                .group(eventLoops)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK,
                    new WriteBufferWaterMark(OUTBOUND_BYTES_MAX / 2, OUTBOUND_BYTES_MAX))
                .bind(context.host(), context.port()).syncUninterruptibly().channel();
        }
        catch (final Exception e)
        {
            // syncUninterruptibly throws the checked exceptions of the bind, too.
            throw new IOException("cannot listen on " + context.host() + ":" + context.port() + " (" +
                e.getMessage() + "): choose another port or address", e);
        }
    }

    private void open(final SocketChannel channel)
    {
        if (connections.size() >= context.readersMax())
        {
            channel.close();
            return;
        }
        connections.add(channel);
        channel.pipeline().addLast(new UnreadAnswers(badInput));
        if (null != context.tls())
        {
            channel.pipeline().addLast(Certificates.serverHandler(context.tls()));
        }
        channel.pipeline().addLast(
            new SilenceHandler(PING_MILLIS, SILENCE_MILLIS),
            new HttpServerCodec(),
            new HttpObjectAggregator(REQUEST_BYTES_MAX, true),
            new WebSocketServerProtocolHandler(WebSocketServerProtocolConfig.newBuilder()
                .websocketPath(PATH)
                .maxFramePayloadLength(MESSAGE_BYTES_MAX)
                .build()),
            new WebSocketFrameAggregator(MESSAGE_BYTES_MAX),
            new ReaderHandler(channel, new ReaderSession.Source(venue, records, updates, context::addressOf),
                gatekeeper, logonThreads, badInput));
    }

    /** Where it serves: {@code ws://host:port/path}, or {@code wss://} with TLS. */
    public String url()
    {
        return (null == context.tls() ? "ws://" : "wss://") + context.host() + ":" +
            ((InetSocketAddress)server.localAddress()).getPort() + PATH;
    }

    @Override
    public boolean isLive()
    {
        return !isClosed;
    }

    @Override
    public boolean isReady()
    {
        return isLive() && venue.isLive() && records.stall().isEmpty();
    }

    @Override
    public void register(final Meters meters)
    {
        FeedCounters.register(meters, venue::counters);
        meters.gauge("gavel_stream_clients", "Open WebSockets.", connections::size);
        ServedCertificate.register(meters, context.tls());
        meters.badInput("websocket", this::badInput);
    }

    WatchedVenue venue()
    {
        return venue;
    }

    long badInput()
    {
        return badInput.sum();
    }

    /** Stops serving. */
    @Override
    public synchronized void close()
    {
        if (isClosed)
        {
            return;
        }
        isClosed = true;
        if (null != server)
        {
            server.close().syncUninterruptibly();
        }
        connections.close().awaitUninterruptibly(2, TimeUnit.SECONDS);
        if (null != eventLoops)
        {
            eventLoops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
        }
        end(logonThreads);
        CloseHelper.quietCloseAll(
            membersWatch, shards, shardConsumers, consumer, updates, records, session, driver, directoryLock);
    }

    private static void end(final ExecutorService threads)
    {
        if (null != threads)
        {
            threads.shutdown();
            Threads.await(() -> threads.awaitTermination(5, TimeUnit.SECONDS));
            threads.shutdownNow();
        }
    }
}
