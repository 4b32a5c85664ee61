package io.gavel.ops.console;

import io.gavel.client.GavelClient;
import io.gavel.factor.FactorSettings;
import io.gavel.gateway.projection.Retention;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.Monitored;
import io.gavel.notifier.NotifierSettings;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.recorded.PastEvents;
import io.gavel.ops.recorded.RecordedEvents;
import io.gavel.ops.remote.Supervisor;
import io.gavel.ops.remote.VenueFile;
import io.gavel.reporter.Reports;
import io.gavel.threads.VitalThreads;
import io.gavel.trading.http.WebServer;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A running console. It starts whether the venue and the identity provider answer or not. */
public final class Console implements Monitored, AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(Console.class.getName());
    private static final int AUDIT_SECONDS = 60;
    private static final int SHARING_SECONDS = 30;

    private final ScheduledExecutorService chores =
        Executors.newScheduledThreadPool(4, task -> new Thread(task, "console-chores"));
    // It has a name of its own, by which it gives way to other threads.
    private final ScheduledExecutorService auditing =
        Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "console-audit"));
    private final List<View> views = new ArrayList<>();
    private final Sessions sessions;
    private final AuditTrail audit;
    // Each is null where it is not configured.
    private final OwnLogon ownLogon;
    private final SingleSignOn singleSignOn;
    private final FactorRoutes factors;
    private final FactorPeers peers;
    private final WebServer server;

    /** How a console runs. Venue and directory have no default. Settings serve one console. */
    public static final class Settings extends WebServer.Settings
    {
        public VenueFile venue;

        /** By what the audit trail reads the events. */
        public ArchiveCredentials follower = ArchiveCredentials.NONE;
        /** Of the audit trail; made where it is not there. */
        public Path directory;
        /** Of the audit trail; by default seven years and 1 GiB, and all in a trail of an earlier release. */
        public Retention retention = Retention.DEFAULT;
        /** The connection that the console takes of each person who logs on. */
        public int connectionId = 13;
        /** How long a logon waits for the venue. */
        public Duration logonTimeout = Duration.ofSeconds(5);
        /** A session ends when nobody has used it for so long. */
        public Duration sessionIdle = Duration.ofMinutes(30);
        /** A session ends after this time in any case. */
        public Duration sessionMax = Duration.ofHours(12);
        /** Starts and restarts nodes; null where the console can't. */
        public Supervisor supervisor;
        /** The same for each shard from 1 on, by its id. */
        public IntFunction<Supervisor> shardSupervisors;
        /** The backup's directory or the address of its metrics port; null where there is none. */
        public URI backup;
        /** What the secrets of new API keys are encrypted with; null to ask a client gateway. */
        public String sealingKey;
        /** Null for those that the venue's file names, if it names any. */
        public Reports reports;
        /** Of the notifier whose queues the console shows; null for none. */
        public NotifierSettings notifier;
        /** Runs a drill, given its name and options. */
        public List<String> drillCommand = List.of(System.getProperty("gavel.launcher", "./gavel"), "drill");
        /** Of the drills' reports; null for a directory in the console's own. */
        public Path drillReports = Optional.ofNullable(System.getProperty("gavel.home"))
            .map(home -> Path.of(home, ".gavel", "drills")).orElse(null);
        /** The participant as which the console gives passes. */
        public String ownName = "console";
        /** Null where the console gives none. */
        public char[] ownPassword;
        /** The file that names the identity provider; null for none. It needs {@link #ownPassword}. */
        public Path singleSignOn;
        /** Null for no second factors. They need {@link #ownPassword}. */
        public FactorSettings factors;
        /** The JDBC URL of PostgreSQL for the second factors; null for a file in the directory. */
        public String factorDatabase;
        /** The file that lists the consoles with which it shares second factors; null for none. */
        public Path factorPeers;
        InstantSource clock = InstantSource.system();
        Supplier<GavelClient.Context> logons = () -> new GavelClient.Context().members(venue.members());
        Function<ArchiveCredentials, PastEvents> events =
            reader -> new RecordedEvents(Members.parse(venue.members()), reader);
        BiFunction<Members, ArchiveCredentials, PastEvents> shardEvents = RecordedEvents::new;

        GavelClient.Context logon(final char[] password)
        {
            return logons.get().password(password).connectionId(connectionId).connectTimeout(logonTimeout);
        }
    }

    /**
     * Begins to serve.
     *
     * @throws IOException where the directory or the port can't be had.
     */
    public Console(final Settings settings) throws IOException
    {
        Secrets.directory(settings.directory);
        sessions = new Sessions(settings);
        audit = new AuditTrail(settings.directory.resolve("audit.db"), settings.retention);
        try
        {
            ownLogon = settings.ownPassword == null ? null : new OwnLogon(settings);
            singleSignOn = settings.singleSignOn == null ? null : new SingleSignOn(settings, sessions, ownLogon, audit);
            factors = settings.factors == null ? null : new FactorRoutes(settings, ownLogon, sessions, audit);
            peers = settings.factors == null ? null : new FactorPeers(settings);
            addViews(settings);
            // The routes count people apart from their address, so that a flood from there does not stop them.
            final int requestsPerSecond = settings.requestsPerSecond;
            settings.requestsPerSecond = 0;
            server = new WebServer(settings, keyId -> null, requests ->
                List.of(new ConsoleRoutes(requests, requestsPerSecond, sessions, audit, views, singleSignOn, factors)));
        }
        catch (final IOException | RuntimeException e)
        {
            close();
            throw e;
        }
        every(1, sessions::tend);
        every(1, audit::retry);
        if (ownLogon != null)
        {
            // At once, as logons wait for its first try.
            every(0, 2, chores, ownLogon::connect);
        }
        if (factors != null)
        {
            every(1, factors::tend);
            every(SHARING_SECONDS, this::shareFactors);
        }
        if (singleSignOn != null)
        {
            every(1, this::checkProvider);
        }
    }

    /** One round of asking the provider about the people who are due. */
    void checkProvider() throws InterruptedException
    {
        singleSignOn.watch.check();
    }

    /** One round of sending everybody's second factors to the other consoles. */
    void shareFactors()
    {
        peers.shareAll();
    }

    /** In the order of the navigation. */
    private void addViews(final Settings settings)
    {
        final OverviewView overview = new OverviewView(settings.venue, settings.backup);
        every(1, overview::poll);
        views.add(overview);
        views.add(new MarketsView(settings.venue));
        views.add(new ParticipantsView(new SignUpActions(settings.venue, settings.sealingKey)));
        views.add(new OrdersView(settings));
        final boolean isOfFile = settings.reports == null && settings.venue.reports() != null;
        final Reports reports = isOfFile ?
            Reports.at(settings.venue.reports()).withShards(settings.venue.shardReports()) : settings.reports;
        views.add(new PaymentsView(reports));
        views.add(new ProposalsView());
        views.add(new FeesView());
        views.add(new ReportsView(reports, overview));
        views.add(new ClusterView(overview, settings));
        if (settings.notifier != null)
        {
            views.add(new NotifierView(settings.notifier));
        }
        views.add(new DrillsView(settings));
        final AuditAdapters adapters = new AuditAdapters(settings, overview, audit, sessions::onAccessChanged);
        sessions.readAccessBy(adapters::readAccess);
        views.add(new AuditView(audit, adapters));
        every(AUDIT_SECONDS, AUDIT_SECONDS, auditing, () -> adapters.catchUp(Duration.ofSeconds(AUDIT_SECONDS)));
    }

    private interface Chore
    {
        void run() throws InterruptedException;
    }

    private void every(final int seconds, final Chore chore)
    {
        every(seconds, seconds, chores, chore);
    }

    private static void every(
        final int firstSeconds, final int seconds, final ScheduledExecutorService threads, final Chore chore)
    {
        VitalThreads.repeat(threads, () ->
        {
            try
            {
                chore.run();
            }
            catch (final InterruptedException e)
            {
                Thread.currentThread().interrupt();
            }
            catch (final RuntimeException e)
            {
                LOGGER.log(System.Logger.Level.WARNING, "console: " + e);
            }
        }, firstSeconds, seconds, TimeUnit.SECONDS);
    }

    /** Where it listens, without a slash at the end. */
    public String url()
    {
        return server.url();
    }

    @Override
    public boolean isReady()
    {
        return problems().isEmpty();
    }

    /** Always: it is needed most when the venue does not answer. */
    @Override
    public boolean takesClients()
    {
        return true;
    }

    @Override
    public List<String> problems()
    {
        final Stream<String> ofLogons = Stream.concat(
            Optional.ofNullable(ownLogon).flatMap(OwnLogon::problem).stream(),
            Optional.ofNullable(peers).flatMap(FactorPeers::problem).stream());

        return Stream.concat(audit.problem().map(fault -> "nobody can log on or act there, as " + fault).stream(),
            ofLogons.map(fault -> "people can't log on there, as " + fault)).toList();
    }

    @Override
    public List<String> warnings()
    {
        return peers == null ? List.of() : peers.warnings();
    }

    @Override
    public void register(final Meters meters)
    {
        server.register(meters);
    }

    @Override
    public void close()
    {
        chores.shutdownNow();
        auditing.shutdownNow();
        CloseHelper.closeAll(server, () -> CloseHelper.closeAll(views), sessions, ownLogon, audit,
            singleSignOn == null ? null : singleSignOn.watch);
    }
}
