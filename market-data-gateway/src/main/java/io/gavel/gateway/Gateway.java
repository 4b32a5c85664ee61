package io.gavel.gateway;

import io.gavel.events.EventSource;
import io.gavel.format.Disks;
import io.gavel.format.SyncedFiles;
import io.gavel.format.UncheckedIo;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.alerts.AlertDesk;
import io.gavel.gateway.alerts.AlertMigration;
import io.gavel.gateway.alerts.SharedAlerts;
import io.gavel.gateway.book.CheckpointFile;
import io.gavel.gateway.book.OutsideListings;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.gateway.feed.FeedPace;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.history.History;
import io.gavel.gateway.history.OutsideHistory;
import io.gavel.gateway.http.HttpServer;
import io.gavel.gateway.itch.ItchLine;
import io.gavel.gateway.outside.Feeds;
import io.gavel.gateway.republish.Republisher;
import io.gavel.gateway.republish.TradeListener;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.MonitorServer;
import io.gavel.monitoring.Monitored;
import io.gavel.notifier.NotifierSettings;
import io.gavel.process.AgentThread;
import io.gavel.process.Startup;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.tls.Certificates;
import io.gavel.tls.ServedCertificate;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.NamedConsumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A running gateway: the event stream in, books, trades, candles and quotes out. It holds no authority, and can be
 * killed and started again at any time: it goes on from its last checkpoint.
 *
 * <p>Threads: the feed's thread reads the stream, owns the books and decides what is sent to whom; the history has one
 * that writes and two that read; each of both feeds has one more that talks to the nodes' archives; Netty's event loops
 * decode requests, and write what the feed's thread hands over.
 */
public final class Gateway implements Monitored, AutoCloseable
{
    /** Name of the file in the data directory that tells the port. */
    public static final String PORT_FILE_NAME = "gateway.port";

    private static final Logger LOGGER = System.getLogger(Gateway.class.getName());
    private static final long ALERTS_POLL_NS = 1_000_000;
    private static final String LOCK_FILE_NAME = "gateway.lock";
    // In a second or two, and with trades, auctions and times that a snapshot does not have.
    private static final long REPLAY_MAX_BYTES = 64L * 1024 * 1024;

    private final GatewayContext context;
    private FileChannel lock;
    private History history;
    private OutsideHistory outsideHistory = new OutsideHistory();
    private Republisher republisher;
    private NamedConsumer consumer;
    private FeedDriver driver;
    private AgentThread runner;
    private HttpServer server;
    private ItchLine itch;
    private MonitorServer monitor;
    private AlertAccess alerts = AlertAccess.NONE;
    private Supplier<Checkpoint> place = () -> Checkpoint.BEGINNING;
    private FeedCounters counters;
    private Feeds feeds;
    private LeaderWatch leader;
    private volatile boolean isClosed;

    private Gateway(final GatewayContext context)
    {
        this.context = context;
    }

    /**
     * Starts a gateway; it serves at once, and follows the venue as soon as that is there.
     *
     * @throws GatewayConfigurationException where a port, a directory or a file cannot be had.
     * @throws UnknownFormatException        where a store has a format version that this build does not read.
     */
    public static Gateway launch(final GatewayContext context)
    {
        return Startup.orClose(new Gateway(context), Gateway::start);
    }

    /**
     * Carries the alerts of a stopped gateway into PostgreSQL. See {@link AlertMigration#run}.
     *
     * @throws GatewayConfigurationException where the gateway runs, or the migration is refused.
     */
    public static AlertMigration.Result migrateAlerts(
        final Path dataDir, final NotifierSettings notifier, final String url) throws IOException
    {
        final FileChannel locked = lock(dataDir);
        try (locked)
        {
            return AlertMigration.run(dataDir, notifier, url);
        }
    }

    private void start()
    {
        itch = new ItchLine(context.itch(), context.dataDir());
        inspectDataDir();
        lock = lock(context.dataDir());
        final OutsideListings listings = openOutside();
        if (null != context.members())
        {
            driver = launchDriver();
            history = openHistory(
                History.Stream.of(driver.aeron(), context.members(), context.credentials(), FeedPace.UNHURRIED));
            driver.feedsUnhurried(history.sleeper());
        }
        else if (null != context.events())
        {
            history = openHistory(context.events());
            context.events().wakes(history.sleeper());
        }
        republisher = new Republisher(history, context.clock(), listings, outsideHistory);
        republisher.followClock(context.venueClock());
        openAlerts();
        feeds = new Feeds(context.feeds(), republisher);
        final Agent agent = null != context.members() ? followVenue() :
            null != context.events() ? followSource(context.events()) : followOthersAlone();
        runner = new AgentThread(
            republisher.sleeper(), (error) -> LOGGER.log(Level.ERROR, "feed thread", error), agent);
        server = openServer(republisher);
        runner.start();
        monitor = 0 == context.metricsAddress().getPort() ? null : openMonitor();
        writePort();
    }

    private void openAlerts()
    {
        // Any question to the books waits until the feed's thread runs.
        alerts = context.openAlerts(republisher, new SharedAlerts.Venue(alertStreams(), () -> place.get()));
        if (alerts.alerts() instanceof TradeListener listener)
        {
            republisher.add(listener);
            republisher.tap(alerts.users().subscriptions()::onEvent);
        }
        Optional.ofNullable(alerts.desk()).ifPresent(desk -> republisher.tap(desk::onEvent));
        if (null != shared() && null != driver)
        {
            driver.feedsReader(shared().sleeper());
        }
        else if (null != shared() && null != context.events())
        {
            context.events().wakes(shared().sleeper());
        }
    }

    /** Null without a venue of its own. */
    private BiFunction<Checkpoint, EventListener, History.Stream> alertStreams()
    {
        if (null != driver)
        {
            return History.Stream.of(driver.aeron(), context.members(), context.credentials());
        }
        return null == context.events() ? null : (from, listener) ->
        {
            listener.onStateChange(FeedState.LIVE, 0);
            return context.events().apply(from, listener);
        };
    }

    /** Null unless the alerts are in PostgreSQL. */
    private SharedAlerts shared()
    {
        return alerts.alerts() instanceof SharedAlerts shared ? shared : null;
    }

    private Agent followVenue()
    {
        final CheckpointFile checkpoints = new CheckpointFile(context.dataDir(), republisher.markets());
        final Checkpoint from = checkpoints.restore();
        if (null != alerts.desk())
        {
            alerts.desk().remember(republisher.markets());
        }
        final EventFeed feed = new EventFeed(new EventFeed.Context()
            .aeron(driver.aeron()).members(context.members()).listener(republisher).from(from)
            .credentials(context.credentials()).beginWithSnapshot(REPLAY_MAX_BYTES).resumeWhenPurged());
        counters = feed.counters();
        place = feed::checkpoint;
        leader = new LeaderWatch(context.members());
        if (context.itch().isEnabled() || !context.feeds().isEmpty())
        {
            leader.start();
        }
        republisher.leaderless(leader::isLeaderless);
        itch.start(driver, context.members(), context.credentials(), leader::isLeaderless);
        consumer = NamedConsumer.ofEvents(driver.aeron(), context.members(), context.credentials(), context.consumer(),
            () -> Math.min(Math.min(checkpoints.position(), history.position()),
            Math.min(itch.position(), null == shared() ? Long.MAX_VALUE : shared().position())));
        driver.feedsReader(republisher.sleeper());
        return new FeedThread(feed, feeds, republisher, checkpoints, feed::checkpoint, alerts.desk());
    }

    private Agent followSource(final EventSource events)
    {
        counters = new FeedCounters();
        events.wakes(republisher.sleeper());
        return new SourceThread(events.apply(Checkpoint.BEGINNING, republisher), feeds, republisher);
    }

    private Agent followOthersAlone()
    {
        republisher.withoutVenue();
        counters = new FeedCounters();
        return new OutsideThread(feeds, republisher);
    }

    /** Opens what is kept of other venues, where it follows any. */
    private OutsideListings openOutside()
    {
        if (context.feeds().isEmpty())
        {
            return new OutsideListings();
        }
        final OutsideListings listings = inDataDir(() -> new OutsideListings(context.dataDir()));
        outsideHistory = inDataDir(
            () -> OutsideHistory.launch(context.dataDir(), context.historyUrl(), context.historyRetention()));
        return listings;
    }

    /** One refused file leaves all others as they are, too. */
    private void inspectDataDir()
    {
        CheckpointFile.inspect(context.dataDir());
        if (context.historyUrl().isEmpty())
        {
            History.inspect(context.dataDir());
        }
        UncheckedIo.run(() -> AlertDesk.inspect(context.dataDir()),
            e -> new GatewayConfigurationException(
                "cannot read alerts.version in " + context.dataDir() + ": " + GatewayContext.reason(e), e));
    }

    private MonitorServer openMonitor()
    {
        final InetSocketAddress address = context.metricsAddress();
        return UncheckedIo.call(() -> new MonitorServer(address, "gateway", this, Map.of()),
            e -> new GatewayConfigurationException("cannot listen on " + GatewayContext.METRICS_HOST + "='" +
                address.getHostString() + "' " + GatewayContext.METRICS_PORT + "='" + address.getPort() + "' (" +
                e.getMessage() + "): choose another port or address, or end the process that has it", e));
    }

    /** Two gateways that write to the same files would spoil them. */
    private static FileChannel lock(final Path dataDir)
    {
        final String directory = GatewayContext.DATA_DIR + "='" + dataDir + "'";
        try
        {
            final FileChannel file = FileChannel.open(
                dataDir.resolve(LOCK_FILE_NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (null != file.tryLock())
            {
                return file;
            }
            file.close();
        }
        catch (final OverlappingFileLockException e)
        {
            // Another one in this process has it.
        }
        catch (final IOException e)
        {
            throw new GatewayConfigurationException(
                directory + " cannot be written to (" + GatewayContext.reason(e) + "): name another directory", e);
        }
        throw new GatewayConfigurationException(
            directory + " is in use by another gateway: end that one, or name another directory");
    }

    private History openHistory(final BiFunction<Checkpoint, EventListener, History.Stream> streams)
    {
        return inDataDir(() -> context.historyUrl().isEmpty() ?
            History.launch(context.dataDir(), context.historyRetention(), streams) :
            History.launch(context.historyUrl(), context.historyRetention(), streams));
    }

    private <T> T inDataDir(final UncheckedIo.Call<T> opening)
    {
        return UncheckedIo.call(opening, e -> new GatewayConfigurationException(
            GatewayContext.DATA_DIR + "='" + context.dataDir() + "': " + e.getMessage(), e));
    }

    private FeedDriver launchDriver()
    {
        try
        {
            return new FeedDriver(DriverDirectory.of(context.aeronDir()), "gavel-gateway");
        }
        catch (final RuntimeException e)
        {
            throw new GatewayConfigurationException(GatewayContext.AERON_DIR + "='" + context.aeronDir() +
                "' cannot be used (" + e.getMessage() + "): name a directory of its own that can be written to", e);
        }
    }

    private HttpServer openServer(final Republisher republisher)
    {
        return UncheckedIo.call(
            () -> new HttpServer(context.http(), republisher, counters, alerts, List.of(itch.route(), feeds.route())),
            e -> new GatewayConfigurationException("cannot listen on " + GatewayContext.HTTP_HOST + "='" +
                context.httpHost() + "' " + GatewayContext.HTTP_PORT + "='" + context.httpPort() + "' (" +
                e.getMessage() + "): choose another port or address, or end the process that has it", e));
    }

    private void writePort()
    {
        try
        {
            SyncedFiles.replace(context.dataDir().resolve(PORT_FILE_NAME),
                (server.port() + System.lineSeparator()).getBytes(StandardCharsets.US_ASCII));
        }
        catch (final IOException e)
        {
            throw new GatewayConfigurationException(GatewayContext.DATA_DIR + "='" + context.dataDir() +
                "' cannot be written to (" + GatewayContext.reason(e) + "): make room, or name another directory", e);
        }
    }

    /** Feed, republisher and checkpoints on one thread. */
    private record FeedThread(
        EventFeed feed,
        Feeds feeds,
        Republisher republisher,
        CheckpointFile checkpoints,
        Supplier<Checkpoint> place,
        AlertDesk alerts)
        implements Agent
    {
        @Override
        public void onStart()
        {
            feed.onStart();
        }

        @Override
        public int doWork()
        {
            final int work = feed.doWork() + feeds.doWork() + republisher.doWork();
            return work + (isAlertsBehind() ? 0 : checkpoints.doWork(place));
        }

        /** A checkpoint has no trade that alerts have yet to look at: nobody would tell them of it again. */
        private boolean isAlertsBehind()
        {
            return null != alerts && alerts.isBehind();
        }

        @Override
        public void onClose()
        {
            feed.onClose();
            feeds.close();
            republisher.onClose();
            while (isAlertsBehind() && !alerts.isClosed())
            {
                LockSupport.parkNanos(ALERTS_POLL_NS);
            }
            if (!isAlertsBehind())
            {
                checkpoints.close(place);
            }
        }

        @Override
        public String roleName()
        {
            return "event-feed";
        }
    }

    /** The feed's thread of a gateway whose venue is in this process. */
    private record SourceThread(History.Stream stream, Feeds feeds, Republisher republisher) implements Agent
    {
        @Override
        public int doWork()
        {
            final int delivered = stream.poll();
            if (0 == delivered && !republisher.isLive())
            {
                republisher.onStateChange(FeedState.LIVE, 0);
            }
            return delivered + feeds.doWork() + republisher.doWork();
        }

        @Override
        public void onClose()
        {
            stream.close();
            feeds.close();
            republisher.onClose();
        }

        @Override
        public String roleName()
        {
            return "event-feed";
        }
    }

    /** The feed's thread of a gateway that has no venue of its own. */
    private record OutsideThread(Feeds feeds, Republisher republisher) implements Agent
    {
        @Override
        public int doWork()
        {
            return feeds.doWork() + republisher.doWork();
        }

        @Override
        public void onClose()
        {
            feeds.close();
            republisher.onClose();
        }

        @Override
        public String roleName()
        {
            return "event-feed";
        }
    }

    /** Where it serves: {@code http://host:port/}, or https where it has a certificate. */
    public String url()
    {
        return (null == context.http().tls() ? "http://" : "https://") + context.httpHost() + ":" + server.port() + "/";
    }

    /** Completes once a newer build has locked this one out of a shared history. The process should end then. */
    public CompletionStage<UnknownFormatException> refusal()
    {
        final CompletableFuture<UnknownFormatException> first = new CompletableFuture<>();
        Stream.of(history, outsideHistory.history()).filter(Objects::nonNull)
            .forEach(each -> each.refusal().thenAccept(first::complete));
        return first;
    }

    /** What the feed has been through: counters that any thread may read. */
    public FeedCounters counters()
    {
        return counters;
    }

    @Override
    public boolean isLive()
    {
        return !runner.isClosed() && itch.isAlive();
    }

    @Override
    public boolean isReady()
    {
        return takesClients() && problems().isEmpty();
    }

    /** Its books are current. Its history and its alerts may be failing. */
    @Override
    public boolean takesClients()
    {
        return !isClosed && isLive() && republisher.isLive() && runner.problem().isEmpty();
    }

    @Override
    public List<String> problems()
    {
        return Stream.of(Disks.problem(context.dataDir()), runner.problem(), itch.problem(),
            Optional.of(counters).filter(_ -> null != driver).flatMap(FeedCounters::problem),
            Optional.ofNullable(history).flatMap(History::problem),
            Optional.ofNullable(outsideHistory.history()).flatMap(History::problem),
            Optional.ofNullable(alerts.desk()).flatMap(AlertDesk::problem),
            Optional.ofNullable(shared()).flatMap(SharedAlerts::problem))
            .flatMap(Optional::stream).toList();
    }

    @Override
    public void register(final Meters meters)
    {
        if (republisher.hasVenue())
        {
            FeedCounters.register(meters, this::counters);
            history.register(meters);
        }
        server.register(meters);
        ServedCertificate.register(
            meters, null == context.http().tls() ? null : Certificates.forJdk(context.http().tls()));
        itch.register(meters);
        feeds.register(meters);
        Optional.ofNullable(alerts.notifier()).ifPresent(notifier -> notifier.register(meters));
        Optional.ofNullable(shared()).ifPresent(shared -> shared.register(meters));
        meters.disk(context.dataDir().toFile());
    }

    /** Turns not ready, answers the requests that are under way, and ends. A last checkpoint is written. */
    @Override
    public synchronized void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            if (null != server)
            {
                deletePort();
                server.drain(context.drain());
            }
            // Clients are told by the runner's thread.
            CloseHelper.quietCloseAll(
                leader, monitor, consumer, runner, itch, history, outsideHistory, server, alerts.alerts(),
                alerts.notifier(), driver, lock);
        }
    }

    private void deletePort()
    {
        try
        {
            Files.deleteIfExists(context.dataDir().resolve(PORT_FILE_NAME));
        }
        catch (final IOException e)
        {
            LOGGER.log(Level.WARNING, "cannot delete " + PORT_FILE_NAME + ": " + GatewayContext.reason(e));
        }
    }
}
