package io.gavel.ops.venue;

import io.gavel.client.AdminReport;
import io.gavel.client.CommandFuture;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.cluster.GavelNode;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.warmup.SnapshotRehearsal;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Commands;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.ledger.ReporterPlugin;
import io.gavel.ops.remote.GatewayStatus;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.fix.FixAcceptor;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.keys.NewKey;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.ProcessDirectory;
import io.gavel.venue.ScramSha256;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static io.gavel.ops.cli.VenueOptions.done;

/**
 * A node, its services and clients in one JVM, which trade briefly in a temporary directory, starts of the node
 * from its log and from a snapshot, and large snapshots that are written and loaded. The launcher has the JVM write
 * down what it loaded and compiled meanwhile: by that ahead-of-time cache later processes start faster.
 */
public final class Rehearsal
{
    static final String HOST = "127.0.0.1";
    private static final String OPERATOR = "operator";
    private static final String TRADER = "trader";
    private static final String GATEWAY = "gateway";
    static final String SYMBOL = "REHEARSE";
    static final char[] PASSWORD = "rehearsal".toCharArray();
    static final Duration BOUND = Duration.ofSeconds(60);
    private static final long TRADING_NS = TimeUnit.SECONDS.toNanos(6);
    static final int ORDERS_MAX = 40_000;
    static final int SNAPSHOTS = 10;
    private static final int WINDOW = 32;
    private static final int OPEN = 16;
    private static final int MID_TICKS = 10_000;
    private static final long POLL_MS = 20;
    private static final String SALT = "rehearsal's salt";
    private static final String COMMAND_CACHE = System.getProperty("gavel.aot.commands", "");

    private Rehearsal()
    {
    }

    /**
     * Rehearses once.
     *
     * @param args none.
     */
    public static void main(final String[] args) throws InterruptedException
    {
        int status = 0;
        try
        {
            // The command line itself, too.
            final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
            Commands.load().execute(Caller.PROGRAM, nowhere, nowhere, "--help");
            run(ORDERS_MAX, SNAPSHOTS);
        }
        catch (final IOException | RuntimeException e)
        {
            System.err.println("rehearsal: " + Errors.describe(e));
            status = Errors.FAILED;
        }
        // What threads are left does not matter: the cache is written as the JVM ends.
        System.exit(status);
    }

    /** Starts a venue of one node, trades, starts it again from its log, takes a snapshot, and starts it from that. */
    static long run(final int ordersMax, final int snapshots) throws IOException, InterruptedException
    {
        final ProcessDirectory directory = ProcessDirectory.create(
            Path.of(System.getProperty("java.io.tmpdir")), "gavel-rehearsal-");
        final Members members = new Members(List.of(new Members.Node(0, HOST, FreePorts.blocks(1))));
        try
        {
            final long commands = trade(members, directory, ordersMax);
            // Again, from the log, and then from a snapshot.
            try (GavelNode node = GavelNode.launch(node(members, directory)))
            {
                awaitLeader(node);
                takeSnapshot(members);
            }
            try (GavelNode node = GavelNode.launch(node(members, directory)))
            {
                awaitLeader(node);
            }
            SnapshotRehearsal.run(snapshots);
            return commands;
        }
        finally
        {
            directory.close();
        }
    }

    private static long trade(final Members members, final ProcessDirectory directory, final int ordersMax)
        throws IOException, InterruptedException
    {
        try (GavelNode node = GavelNode.launch(node(members, directory)))
        {
            awaitLeader(node);
            try (Gateway gateway = Gateway.launch(gateway(members, directory)))
            {
                final URI url = URI.create(gateway.url());
                final long commands = trade(members, url, ordersMax);
                serveClients(members, url, directory, ordersMax);
                if (!COMMAND_CACHE.isEmpty())
                {
                    final Path file = directory.path().resolve(VenueFile.NAME);
                    final String password = new String(PASSWORD);
                    new VenueFile(members.toString(), url, null, Map.of(OPERATOR, password, TRADER, password), TRADER)
                        .write(file);
                    CommandCache.make(Path.of(COMMAND_CACHE), file, SYMBOL);
                }
                return commands;
            }
        }
    }

    /** Trades through a client gateway, and waits until a reporter has all events in its ledger. */
    private static void serveClients(final Members members, final URI marketData, final ProcessDirectory directory,
        final int ordersMax) throws IOException, InterruptedException
    {
        final ClientGateway.Settings settings = new ClientGateway.Settings();
        settings.logon = logon(members, GATEWAY);
        settings.directory = directory.path().resolve("client-gateway");
        settings.masterKey = new MasterKey(UUID.randomUUID().toString());
        settings.marketData = marketData;
        settings.requestsPerSecond = 0;
        settings.fix = new FixAcceptor.Settings();
        try (ReporterPlugin.Running reporter = ReporterPlugin.load().launch(directory.path().resolve("reporter"),
            members, ArchiveCredentials.ofFollower(ArchiveCredentials.followerKey(verifier())));
            GavelClient operator = connect(members, OPERATOR);
            ClientGateway gateway = ClientGateway.launch(settings))
        {
            final GavelOperator desk = operator.operator().because("rehearsal");
            final SessionDefinition seller = new SessionDefinition().password(new String(PASSWORD));
            seller.compId = "seller";
            seller.participantId = (int)done(desk.addParticipant(seller.compId, PASSWORD, Role.TRADER));
            addFundedAccount(desk, seller.participantId);
            done(desk.defineFixSession(seller.compId, seller.participantId, seller.toBytes()));
            final int buyer = (int)done(desk.addParticipant("buyer", PASSWORD, Role.TRADER));
            addFundedAccount(desk, buyer);
            final NewKey key = NewKey.hmac(settings.masterKey.sealingKey(), buyer, KeyRights.TRADE, null, List.of());
            done(operator.addApiKey(key.key()));
            for (final String path : List.of("/v1/health", "/v1/status", "/api/v3/exchangeInfo"))
            {
                new Patience(BOUND, POLL_MS).await(() -> NodeStatus.json(URI.create(gateway.url() + path)).isPresent(),
                    () -> new CommandFailure("the client gateway does not answer " + path));
            }
            new RehearsalClients(gateway, new SignedHttp(gateway.url(), key)).trade(seller.compId, ordersMax);
            final long eventSeq = VenueOptions.await(desk.hashState()).eventSeq();
            new Patience(BOUND, POLL_MS).await(() -> reporter.eventSeq() >= eventSeq,
                () -> new CommandFailure("the reporter is at event " + reporter.eventSeq() + " of " + eventSeq));
        }
    }

    private static long addFundedAccount(final GavelOperator desk, final int participant) throws InterruptedException
    {
        final long account = done(desk.addAccount(participant));
        done(desk.deposit(account, Shares.CURRENCY, BigDecimal.valueOf(1_000_000_000)));
        done(desk.deposit(account, SYMBOL, BigDecimal.valueOf(1_000_000_000)));
        return account;
    }

    private static NodeContext node(final Members members, final ProcessDirectory directory)
    {
        return new NodeContext()
            .set(NodeSetting.NODE_ID, "0")
            .set(NodeSetting.MEMBERS, members.toString())
            .set(NodeSetting.DATA_DIR, directory.path().resolve("node0").toString())
            .set(NodeSetting.OPERATOR_VERIFIER, verifier().format())
            // A few thousand commands, so that the log comes to the end of a term as a long one does.
            .set(NodeSetting.LOG_TERM_LENGTH, "1m")
            .conclude();
    }

    private static ScramSha256.Verifier verifier()
    {
        return ScramSha256.verifier(PASSWORD, SALT.getBytes(StandardCharsets.US_ASCII), ScramSha256.ITERATIONS);
    }

    private static GatewayContext gateway(final Members members, final ProcessDirectory directory)
    {
        return GatewayContext.load(null)
            .set(GatewayContext.MEMBERS, members.toString())
            .set(GatewayContext.FOLLOWER_KEY, ArchiveCredentials.followerKey(verifier()))
            .set(GatewayContext.DATA_DIR, directory.path().resolve("gateway").toString())
            .conclude();
    }

    private static void awaitLeader(final GavelNode node) throws InterruptedException
    {
        new Patience(BOUND, POLL_MS).await(
            () -> NodeStatus.of(node.context().node()).map(NodeStatus::isLeader).orElse(false),
            () -> new CommandFailure("the node did not start: " + node.failure()));
    }

    private static long trade(final Members members, final URI gateway, final int ordersMax) throws InterruptedException
    {
        try (GavelClient operator = connect(members, OPERATOR))
        {
            final GavelOperator desk = operator.operator().because("rehearsal");
            Shares.list(desk, SYMBOL, BigDecimal.valueOf(1, 2));
            final long account = addFundedAccount(desk, (int)done(desk.addParticipant(TRADER, PASSWORD, Role.TRADER)));
            done(desk.addParticipant(GATEWAY, PASSWORD, Role.GATEWAY));
            final long answered;
            try (GavelClient trader = connect(members, TRADER))
            {
                answered = trade(trader, account, ordersMax);
                VenueOptions.await(trader.openOrders(0));
                VenueOptions.await(trader.account(account));
            }
            final AdminReport hashed = VenueOptions.await(desk.hashState());
            GatewayStatus.awaitEvent(gateway, hashed.eventSeq(), BOUND);
            return answered;
        }
    }

    private static void takeSnapshot(final Members members) throws InterruptedException
    {
        try (GavelClient operator = connect(members, OPERATOR))
        {
            VenueOptions.await(operator.operator().takeSnapshot());
            new Patience(BOUND, POLL_MS).await(
                () -> NodeStatus.of(members.nodes().get(0)).map(NodeStatus::snapshotCount).orElse(0L) > 0,
                () -> new CommandFailure("no snapshot after " + BOUND.toSeconds() + " s"));
        }
    }

    private static GavelClient connect(final Members members, final String name)
    {
        return GavelClient.connect(logon(members, name));
    }

    private static GavelClient.Context logon(final Members members, final String name)
    {
        return new GavelClient.Context().members(members.toString()).participant(name).password(PASSWORD)
            .connectTimeout(BOUND);
    }

    // Buys and sells around one price: some orders rest, and are replaced and cancelled, some trade.
    private static long trade(final GavelClient trader, final long account, final int ordersMax)
        throws InterruptedException
    {
        final Deque<CommandFuture<ExecutionReport>> window = new ArrayDeque<>();
        final Deque<String> open = new ArrayDeque<>();
        final long startNs = System.nanoTime();
        long commands = 0;
        while (commands < ordersMax && System.nanoTime() - startNs < TRADING_NS)
        {
            if (window.size() == WINDOW)
            {
                VenueOptions.await(window.poll());
            }
            final String clOrdId = trader.nextClOrdId();
            final int away = (int)(commands % 7);
            if (open.size() < OPEN || commands % 3 == 0)
            {
                final boolean isBuy = commands % 2 == 0;
                window.add(trader.placeOrder(NewOrder.limit(SYMBOL, isBuy ? Side.BUY : Side.SELL, 1 + away,
                    BigDecimal.valueOf(MID_TICKS + (isBuy ? -away : away), 2)).account(account).clOrdId(clOrdId)
                    .timeInForce(commands % 11 == 0 ? TimeInForce.IOC : TimeInForce.GTC)));
                open.add(clOrdId);
            }
            else if (commands % 3 == 1)
            {
                window.add(trader.replaceOrder(ReplaceOrder.ofClOrdId(open.poll()).symbol(SYMBOL).clOrdId(clOrdId)
                    .price(BigDecimal.valueOf(MID_TICKS - away, 2)).quantity(2 + away)));
                open.add(clOrdId);
            }
            else
            {
                window.add(trader.cancelOrderByClOrdId(open.poll()));
            }
            commands++;
        }
        while (!window.isEmpty())
        {
            VenueOptions.await(window.poll());
        }
        return commands;
    }
}
