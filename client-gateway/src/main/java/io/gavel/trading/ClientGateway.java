package io.gavel.trading;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.PaymentArchive;
import io.gavel.format.Disks;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.projection.Retention;
import io.gavel.http.TraderReports;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.Monitored;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierSettings;
import io.gavel.trading.alpaca.AlpacaDialect;
import io.gavel.trading.binance.BinanceDialect;
import io.gavel.trading.fix.FixAcceptor;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.WebServer;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.marketdata.MarketGateways;
import io.gavel.trading.notices.NotifierRoutes;
import io.gavel.trading.notices.TraderNotices;
import io.gavel.trading.records.Records;
import io.gavel.trading.relay.SdkRelay;
import io.gavel.trading.relay.ShardRelays;
import io.gavel.trading.service.TradingService;
import io.gavel.trading.v1.TradingRoutes;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A running client gateway: one trading service, and its dialects on one port. */
public final class ClientGateway implements Monitored, AutoCloseable
{
    private final VenueSession session;
    private final WebServer server;
    private final FixAcceptor fix;
    private final SdkRelay relay;
    // Null without the first.
    private ShardRelays shardRelays;
    private final Path directory;
    // Both are null without a notifier.
    private final Notifier notifier;
    private final TraderNotices notices;
    private volatile boolean isDraining;

    /** How a gateway runs. Logon, directory and master key have no default. */
    public static final class Settings extends WebServer.Settings
    {
        /** A participant with the role GATEWAY, and a connection that this process has for itself. */
        public GavelClient.Context logon;
        /** Of the journal and the records; made where it is not there. */
        public Path directory;
        /** The same for all gateways of a venue. */
        public MasterKey masterKey;
        /** Whether it starts although the master key opens none of the venue's secrets. */
        public boolean acceptsUnopenedKeys;
        /** A PostgreSQL database that gateways share, as JDBC names it; null for a file in the directory. */
        public String recordsUrl;
        /** How long an order is kept after its end; 0 for ever. See {@link Retention#orElse} for the default. */
        public int recordsDays = Retention.NOT_GIVEN;
        /** What the records may take; 0 for no limit. */
        public long recordsBytes = Retention.NOT_GIVEN;
        /** Whether records that have more participants than it serves may be used. It deletes their orders then. */
        public boolean forgetsOthers;
        /** Blank records begin with the newest snapshot where the venue has more events than this, or purged some. */
        public long replayMaxBytes = 64L * 1024 * 1024;
        /** Whether blank records begin with the venue's oldest event, however many there are. */
        public boolean replaysAll;

        /** Its name as a consumer that holds the nodes' retention back, or "none". Null takes host and directory. */
        public String consumer;
        /** Null to serve no FIX. Without a directory of its own, it has "fix" in the gateway's. */
        public FixAcceptor.Settings fix;
        /** Of the SDK over TLS, which needs a certificate: 0 for any that is free, null to serve none. */
        public Integer sdkPort;
        /** Null to serve no reports. */
        public TraderReports reports;
        /** Has the payments that the venue has forgotten. Null for none: lists then say what they lack. */
        public PaymentArchive payments;
        /** The same for all gateways of a venue. Null for no notifications, and no alerts by API key. */
        public NotifierSettings notifier;
        /** Null where the venue is a cluster. */
        public EmbeddedVenue embedded;
    }

    private ClientGateway(
        final Path directory, final VenueSession session, final FixAcceptor fix, final SdkRelay relay,
        final WebServer server, final Notifier notifier, final TraderNotices notices)
    {
        this.notifier = notifier;
        this.notices = notices;
        this.relay = relay;
        this.fix = fix;
        this.directory = directory;
        this.session = session;
        this.server = server;
    }

    /**
     * Logs on, and begins to serve.
     *
     * @throws IOException    where the directory or the port can't be had.
     * @throws GavelException where the venue refuses the gateway or does not answer, or the master key is wrong.
     * @throws UnknownFormatException where a store has a format version that this build does not read.
     */
    public static ClientGateway launch(final Settings settings) throws IOException
    {
        final Path directory = settings.directory;
        WebServer.groupsOf(settings);
        // Before the logon, which writes to the journal and takes the connection over.
        if (settings.recordsUrl == null)
        {
            Records.inspect(directory);
        }
        else
        {
            Records.inspect(settings.recordsUrl);
        }
        if (settings.fix != null)
        {
            settings.fix.directory = Objects.requireNonNullElse(settings.fix.directory, directory.resolve("fix"));
            FixAcceptor.inspect(settings.fix.directory);
        }
        settings.gatewayTokens = settings.masterKey.gatewayTokens();
        final Notifier notifier = settings.notifier == null ? null : Notifier.open(settings.notifier, settings.clock);
        try
        {
            return serve(settings, new VenueSession(settings), notifier);
        }
        catch (final IOException | RuntimeException e)
        {
            CloseHelper.close(notifier);
            throw e;
        }
    }

    private static ClientGateway serve(final Settings settings, final VenueSession session, final Notifier notifier)
        throws IOException
    {
        final TradingService service = session.service();
        FixAcceptor fix = null;
        SdkRelay relay = null;
        TraderNotices notices = null;
        try
        {
            if (notifier != null)
            {
                notices = new TraderNotices(
                    notifier.start(), service.subscriptions(), service.lookups(), service.custody(), settings.serves);
            }
            final MarketGateways marketData =
                service.listings().marketGateways(settings.marketData, settings.shardMarketData);
            if (settings.fix != null)
            {
                settings.fix.clock = settings.clock;
                fix = FixAcceptor.launchOnShards(settings.fix, service, marketData);
            }
            if (settings.sdkPort != null)
            {
                relay = new SdkRelay(settings, settings.sdkPort, Members.parse(settings.logon.members()));
            }
            settings.keyFetch = service.keys()::fetch;
            final WebServer server = new WebServer(settings, marketData, service.keys()::known, requests ->
            {
                final AlpacaDialect alpaca = new AlpacaDialect(service, requests);
                final List<Dialect> dialects = new ArrayList<>(List.of(
                    new TradingRoutes(service, requests, settings.reports)
                        .warningOf(() -> notifier == null ? "" : notifier.warning()), alpaca,
                    new BinanceDialect(marketData, service, requests, alpaca::onStream),
                    new NotifierRoutes(notifier, requests, service.lookups(), marketData)));
                if (settings.embedded != null)
                {
                    dialects.addAll(settings.embedded.dialects(requests));
                }
                return dialects;
            });
            final ClientGateway gateway =
                new ClientGateway(settings.directory, session, fix, relay, server, notifier, notices);
            if (relay != null)
            {
                gateway.shardRelays = new ShardRelays(settings, relay.port());
                session.watchShards(gateway.shardRelays::follow);
            }

            return gateway;
        }
        catch (final IOException | RuntimeException e)
        {
            CloseHelper.closeAll(relay, fix, notices, session);
            throw e;
        }
    }

    /** Where it listens, without a slash at the end. */
    public String url()
    {
        return server.url();
    }

    /** 0 where it serves no FIX. */
    public int fixPort()
    {
        return fix == null ? 0 : fix.port();
    }

    /** 0 where it does not serve the SDK. */
    public int sdkPort()
    {
        return relay == null ? 0 : relay.port();
    }

    /** Empty where it was started without one. */
    public Optional<Notifier> notifier()
    {
        return Optional.ofNullable(notifier);
    }

    /** Completes once a newer build has locked this one out of shared records. The process should end then. */
    public CompletionStage<UnknownFormatException> refusal()
    {
        return session.refusal();
    }

    /** Cuts every WebSocket and FIX connection without a goodbye, as a failing network does. */
    public void dropStreams()
    {
        server.dropWebSockets();
        if (fix != null)
        {
            fix.dropConnections();
        }
    }

    /**
     * Ends all but one HTTP connection, and frees the ports for a successor. {@link #close} ends that one too.
     *
     * @param client the far end of the connection that stays, as it still waits for an answer.
     */
    public void closeExcept(final SocketAddress client)
    {
        server.closeExcept(client);
        CloseHelper.closeAll(shardRelays, relay, fix, notices, session);
    }

    /**
     * Turns not ready, frees the ports, and gives the clients so long at most to get their answers and to log out.
     * {@link #close} has to follow.
     */
    public void drain(final Duration time)
    {
        final long endNs = System.nanoTime() + time.toNanos();
        isDraining = true;
        Optional.ofNullable(relay).ifPresent(SdkRelay::disconnect);
        Optional.ofNullable(shardRelays).ifPresent(ShardRelays::disconnect);
        Optional.ofNullable(fix).ifPresent(FixAcceptor::logOut);
        server.drain(time);
        Optional.ofNullable(fix).ifPresent(acceptor -> acceptor.close(Duration.ofNanos(endNs - System.nanoTime())));
    }

    public TradingService service()
    {
        return session.service();
    }

    @Override
    public boolean isReady()
    {
        return problems().isEmpty();
    }

    @Override
    public List<String> problems()
    {
        return Stream.of(Optional.of("it is stopping").filter(_ -> isDraining), Disks.problem(directory),
            Optional.ofNullable(fix).flatMap(FixAcceptor::problem),
            Optional.ofNullable(relay).flatMap(SdkRelay::problem), session.problem())
            .flatMap(Optional::stream).toList();
    }

    @Override
    public List<String> warnings()
    {
        return Stream.of(server.certificateWarning(), notifier == null ? "" : notifier.warning())
            .filter(warning -> !warning.isEmpty()).toList();
    }

    @Override
    public boolean takesClients()
    {
        return !isDraining && session.takesClients();
    }

    @Override
    public void register(final Meters meters)
    {
        session.register(meters);
        server.register(meters);
        if (fix != null)
        {
            fix.register(meters);
        }
        if (relay != null)
        {
            relay.register(meters);
        }
        if (notifier != null)
        {
            notifier.register(meters);
        }
        meters.disk(directory.toFile());
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(shardRelays, relay, fix, server, notices, notifier, session);
    }
}
