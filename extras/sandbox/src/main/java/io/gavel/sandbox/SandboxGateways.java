package io.gavel.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.Participant;
import io.gavel.client.Report;
import io.gavel.client.StoredFixSession;
import io.gavel.events.EventSource;
import io.gavel.format.UncheckedIo;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.http.TraderReports;
import io.gavel.notifier.NotifierApi;
import io.gavel.notifier.NotifierSettings;
import io.gavel.schema.Role;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.EmbeddedVenue;
import io.gavel.trading.fix.FixAcceptor;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Requests;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.keys.NewKey;
import io.gavel.trading.notices.TraderNotices;
import io.gavel.venue.ProcessDirectory;
import io.gavel.venue.Roles;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/**
 * Both real gateways of a sandbox, on loopback: REST with its dialects, the WebSockets, the market page and FIX. They
 * limit no rate of requests. Close them before their sandbox. For any thread.
 */
public final class SandboxGateways implements AutoCloseable
{
    static final String PARTICIPANT = "sandbox-gateway";

    // A client may stand at a breakpoint, or wait for a long step of the clock.
    private static final Duration IDLE_TIMEOUT = Duration.ofHours(1);

    private final Sandbox sandbox;
    private final Settings settings;
    private final ProcessDirectory directory;
    private final Path notifierFile;
    // Of late answers. One that outlived the gateways would keep them in memory.
    private final Set<CompletableFuture<Void>> timers = ConcurrentHashMap.newKeySet();
    // Of orders whose answer is on its way from the venue, and is to be lost or late.
    private final Map<Sent, Outcome> outcomes = new ConcurrentHashMap<>();
    // One for each shard.
    private final List<Gateway> marketData = new ArrayList<>();
    private volatile ClientGateway trading;
    private boolean isClosed;

    private record Sent(int shardId, long clientSeq)
    {
    }

    /** How the gateways listen. */
    public static final class Settings
    {
        /** Of HTTP; 0 for any that is free. */
        public int port;
        /** 0 for any that is free. */
        public int fixPort;
        /** Routes that are served beside the gateways' own. */
        public Function<Requests, List<Dialect>> dialects = requests -> List.of();
        /** Serves {@code /v1/reports}; null for no reports. */
        public TraderReports reports;
        /** Whether traders can set price alerts. Their store needs all the JVM flags of the launcher. */
        public boolean hasAlerts;
    }

    private SandboxGateways(final Sandbox sandbox, final Settings settings) throws IOException
    {
        this.sandbox = sandbox;
        this.settings = settings;
        directory = ProcessDirectory.create(Path.of(System.getProperty("java.io.tmpdir")), "gavel-sandbox-");
        notifierFile = directory.path().resolve("notifier.properties");
        try
        {
            trading = launchTrading(launchMarketData());
            sandbox.outcomes().courier(this::onOutcome);
            Waiting.until(
                () -> marketData.stream().allMatch(Gateway::isReady) ? null : "the market data gateway to start");
        }
        catch (final IOException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    /** Starts them on free ports. */
    public static SandboxGateways start(final Sandbox sandbox)
    {
        return start(sandbox, new Settings());
    }

    /**
     * Starts them, and returns when they serve.
     *
     * @throws UncheckedIOException where a port is taken, or no temporary directory can be made.
     */
    public static SandboxGateways start(final Sandbox sandbox, final Settings settings)
    {
        return UncheckedIo.call(() -> new SandboxGateways(sandbox, settings),
            e -> new UncheckedIOException(e.getMessage(), e));
    }

    /** Returns the port for the client gateway. Those that send mail must know it before that starts. */
    private int launchMarketData() throws IOException
    {
        try (ServerSocket reserved =
            settings.hasAlerts && settings.port == 0 ? new ServerSocket(0, 1, InetAddress.getLoopbackAddress()) : null)
        {
            final int port = reserved == null ? settings.port : reserved.getLocalPort();
            // A test wants each message by itself, so there are no digests.
            Files.write(notifierFile, List.of("database=notifier.db", "name=Gavel sandbox", "mailbox=EMAIL,PUSH",
                "digest.seconds=0", "mail.rate=1000", "public.url=http://127.0.0.1:" + port));
            for (int id = 0; id < sandbox.shardCount(); id++)
            {
                marketData.add(launchMarketData(id));
            }
            return port;
        }
    }

    private Gateway launchMarketData(final int shardId)
    {
        final GatewayContext context = new GatewayContext()
            .events(new FollowedEvents(sandbox, shardId, "the market data gateway"))
            .venueClock(sandbox.clock().withZone(ZoneOffset.UTC))
            .set(GatewayContext.DATA_DIR, directory.path().resolve("market-data-" + shardId).toString())
            .set(GatewayContext.REQUESTS_PER_SECOND, "0")
            .set(GatewayContext.MESSAGES_PER_SECOND, "0");
        if (settings.hasAlerts)
        {
            context.set(GatewayContext.NOTIFIER, notifierFile.toString()).set(GatewayContext.ALERTS_MAX, "10000");
        }
        return Gateway.launch(context.conclude());
    }

    private ClientGateway launchTrading(final int port) throws IOException
    {
        if (participant(PARTICIPANT).isEmpty())
        {
            accepted(sandbox.operator().addParticipant(PARTICIPANT, Sandbox.PASSWORD.toCharArray(), Role.GATEWAY));
        }
        final ClientGateway.Settings gateway = new ClientGateway.Settings();
        gateway.embedded = new Embedded();
        gateway.logon = sandbox.context(PARTICIPANT);
        gateway.directory = directory.path().resolve("trading");
        gateway.masterKey = Keys.MASTER_KEY;
        gateway.marketData = URI.create(marketData.get(0).url());
        for (int id = 1; id < marketData.size(); id++)
        {
            gateway.shardMarketData.put(id, URI.create(marketData.get(id).url()));
        }
        gateway.reports = settings.reports;
        gateway.port = port;
        gateway.requestsPerSecond = 0;
        gateway.idleTimeout = IDLE_TIMEOUT;
        gateway.fix = new FixAcceptor.Settings();
        gateway.fix.isForTests = true;
        gateway.fix.port = settings.fixPort;
        gateway.notifier = NotifierSettings.read(notifierFile);
        final ClientGateway launched = ClientGateway.launch(gateway);
        gateway.notifier.publicUrl(launched.url());
        return launched;
    }

    private Optional<Participant> participant(final String name)
    {
        return sandbox.operatorClient().directory().participant(name).join();
    }

    private static void accepted(final CompletableFuture<AdminReport> answer)
    {
        if (answer.join().isRejected())
        {
            throw new CommandRejectedException(
                "the venue refuses it: " + answer.join().rejectReason(), answer.join().rejectReason());
        }
    }

    /** Where REST is served, without a slash at the end. */
    public String url()
    {
        return trading.url();
    }

    public int fixPort()
    {
        return trading.fixPort();
    }

    /**
     * Gives a trader an API key and a FIX session, unless he has them already. A custodian or a sign-up service gets
     * only the key.
     *
     * @throws IllegalArgumentException where the venue has no such participant.
     */
    public synchronized Access access(final String name)
    {
        return participant(name).filter(each -> Roles.isOutsideSystem(each.role()))
            .map(each -> access(name, each.participantId(), false, null)).orElseGet(() -> traderAccess(name, false));
    }

    /** As {@link #access}, with a trader's second key, which also has the right to withdraw. */
    public synchronized Access accessToWithdraw(final String trader)
    {
        return traderAccess(trader, true);
    }

    private Access traderAccess(final String trader, final boolean mayWithdraw)
    {
        final int id = traderId(trader);
        return access(trader, id, mayWithdraw, fixCompId(trader, id));
    }

    private Access access(final String name, final int id, final boolean mayWithdraw, final String fixCompId)
    {
        final NewKey key = Keys.obtain(sandbox, name, id, mayWithdraw);
        trading.service().keys().refresh(id).join();
        return new Access(url(), key.key().keyId(), key.secret(),
            fixCompId == null ? null : URI.create(url()).getHost() + ":" + fixPort(), fixCompId);
    }

    private int traderId(final String trader)
    {
        return participant(trader).filter(each -> each.role() == Role.TRADER)
            .orElseThrow(() -> new IllegalArgumentException("there is no trader '" + trader + "'")).participantId();
    }

    /**
     * The newest 100 e-mails and push messages that a trader has got, oldest first. They come a moment after their
     * cause.
     *
     * @throws IllegalArgumentException where the venue has no such trader.
     */
    public List<Letter> mailbox(final String trader)
    {
        final String answer = trading.notifier().orElseThrow().api()
            .answer(TraderNotices.person(traderId(trader), trader), "GET", NotifierApi.ROOT + "/mailbox", null,
            new byte[0])
            .join().body();
        final JsonNode letters =
            TradingJson.read(answer.getBytes(StandardCharsets.UTF_8), JsonNode.class).get("messages");
        return StreamSupport.stream(letters.spliterator(), false)
            .map(each -> new Letter(each.get("channel").asString(), each.get("type").asString(),
            each.get("subject").asString(), each.get("text").asString())).toList();
    }

    /** His name in upper case, or his number where that is no CompID or is taken. */
    private String fixCompId(final String trader, final int id)
    {
        final List<StoredFixSession> all = sandbox.operatorClient().fixSessions().all().join();
        for (final StoredFixSession each : all)
        {
            if (each.participantId() == id && !each.isRemoved() && !SessionDefinition.of(each.definition()).isDropCopy)
            {
                return each.compId();
            }
        }
        final String name = trader.toUpperCase(Locale.ROOT);
        final boolean isTaken = all.stream().anyMatch(each -> each.compId().equals(name) && !each.isRemoved());
        final SessionDefinition session = new SessionDefinition();
        session.compId = name.matches("\\w.*") && !isTaken ? name : "TRADER." + id;
        session.participantId = id;
        accepted(sandbox.operator().defineFixSession(session.compId, id, session.toBytes()));
        return session.compId;
    }

    /** Cuts every WebSocket and FIX connection without a goodbye. */
    public void dropStreams()
    {
        trading.dropStreams();
    }

    /**
     * Ends all but one HTTP connection, and frees the ports for other gateways. {@link #close} must follow.
     *
     * @param client the far end of the connection that still waits for an answer.
     */
    public void closeExcept(final SocketAddress client)
    {
        trading.closeExcept(client);
        CloseHelper.closeAll(marketData);
    }

    /** Ends both, and removes their files. */
    @Override
    public synchronized void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            CloseHelper.closeAll(trading, () -> CloseHelper.closeAll(marketData), this::endTimers, directory);
        }
    }

    private void onOutcome(final int shardId, final long clientSeq, final Outcome outcome)
    {
        if (outcome.kind() == Outcome.Kind.DROPPED_STREAM)
        {
            dropStreams();
        }
        else
        {
            outcomes.put(new Sent(shardId, clientSeq), outcome);
        }
    }

    private void endTimers()
    {
        timers.forEach(timer -> timer.complete(null));
    }

    /** The sandbox as the client gateway sees it. It loses and delays answers. */
    private final class Embedded implements EmbeddedVenue
    {
        private final Clock clock = sandbox.clock().withZone(ZoneOffset.UTC);

        @Override
        public EventSource events()
        {
            return events(0);
        }

        @Override
        public EventSource events(final int shardId)
        {
            return new FollowedEvents(sandbox, shardId, "the client gateway");
        }

        @Override
        public Clock clock()
        {
            return clock;
        }

        @Override
        public List<Dialect> dialects(final Requests requests)
        {
            return settings.dialects.apply(requests);
        }

        @Override
        public <T extends Report> CompletableFuture<T> onAnswer(final T answer)
        {
            final int shardId = answer instanceof ExecutionReport order && order.instrument() != null ?
                sandbox.shardOf(order.instrument()) : 0;
            final Outcome outcome = outcomes.remove(new Sent(shardId, answer.clientSeq()));
            return outcome == null ? CompletableFuture.completedFuture(answer) :
                outcome.kind() == Outcome.Kind.LATE_ANSWER ? late(answer, outcome.delay()) :
                CompletableFuture.failedFuture(new TimeoutException("the sandbox was asked to lose the answer"));
        }

        private <T> CompletableFuture<T> late(final T answer, final Duration delay)
        {
            final CompletableFuture<Void> timer = new CompletableFuture<>();
            timers.add(timer);
            return timer.completeOnTimeout(null, delay.toNanos(), TimeUnit.NANOSECONDS)
                .thenRun(() -> timers.remove(timer)).thenApply(over -> answer);
        }
    }
}
