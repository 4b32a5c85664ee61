package io.gavel.chaos.drill.catalog;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.upgrade.Build;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.ops.remote.GatewayStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.ops.watch.VenueWatch;
import io.gavel.packet.PathProbe;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;
import org.agrona.IoUtil;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import static io.gavel.ops.cli.VenueOptions.done;

/** Everything that a node replays has to pass a network with short packets that drops fragments. */
public final class SmallPackets
{
    /** The drill's name. */
    public static final String NAME = "small-packets";
    private static final String WHAT =
        "Runs orders with 1,000 fills, new gateways, a backup and a node's rebuild over a network that drops IP " +
        "fragments";
    private static final String SYMBOL = "SWEEP";
    private static final int FILLS = 1_000;
    private static final int BOUND_SECONDS = 5;
    private static final long POLL_MS = 500;
    private static final int ETHERNET_MTU = 1_500;
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private SmallPackets()
    {
    }

    static Drill drill()
    {
        return new Drill(NAME, WHAT + ", at an MTU of 1,280.", BOUND_SECONDS, stage -> run(stage, null))
            .venuePerRound(() -> HostDrills.venue(3)).clients(HostDrills.clients())
            .onHosts(3, (hosts, context) -> HostDrills.place(hosts, context, 3));
    }

    static Drill inTunnels()
    {
        return new Drill(NAME + "-wireguard", WHAT + ", inside WireGuard.", BOUND_SECONDS, stage -> run(stage, null))
            .venuePerRound(() -> HostDrills.venue(3)).clients(HostDrills.clients()).onHosts(3, (hosts, context) ->
            {
                hosts.addTunnels();
                hosts.dropFragments(ETHERNET_MTU);
                IntStream.range(0, 3).forEach(host -> hosts.place(host, context.node(host)));
            }, "wireguard-go", "wg", "sysctl");
    }

    /** On a venue whose log, events and snapshot another build has begun, on a network that passed fragments then. */
    public static Drill from(final Build older)
    {
        return new Drill(NAME, WHAT + ", on a venue that " + older.name() + " made.", BOUND_SECONDS,
            stage -> run(stage, older)).venuePerRound(() -> venueOf(older)).clients(HostDrills.clients())
            .onHosts(3, (hosts, context) -> IntStream.range(0, 3)
            .forEach(host -> hosts.place(host, context.node(host))));
    }

    private static VenueContext venueOf(final Build older)
    {
        final VenueContext context = HostDrills.venue(3);
        IntStream.range(0, 3).forEach(node -> context.node(node).build(older.classPath()));
        return context;
    }

    private static void run(final DrillStage stage, final Build older) throws Exception
    {
        Shares.list(stage.load().operator().operator().because("drill"), SYMBOL, new BigDecimal("0.01"));
        try (GavelClient maker = trader(stage, "maker"); GavelClient taker = trader(stage, "taker"))
        {
            sweep(stage, maker, taker);
            Snapshots.ask(stage).awaitOnEveryNode(stage);
            if (older != null)
            {
                upgrade(stage);
                stage.faults().hosts().dropFragments(HostDrills.MTU);
            }
            for (final Members.Node node : stage.venue().members().nodes())
            {
                final InetSocketAddress port = new InetSocketAddress(node.host(), node.basePort() + 4);
                stage.check(PathProbe.passes(port, stage.status(node.nodeId()).document().path("mtu").asInt()) &&
                    !PathProbe.passes(port, EventStream.MTU_LENGTH), "expected only whole packets to reach " + port);
            }
            sweep(stage, maker, taker);
            addGateways(stage);
            final Path backup = RestoreWithGateways.backUp(stage, stage.venue().directory().resolve("backup"));
            final JsonNode verified = OperatorCommand.run(stage, "verify", backup.toString());
            stage.check(verified.at("/nodes/0/events").asLong() > 2 * FILLS,
                "expected a verified backup, actual " + verified);
            CopyDrills.rebuildNode(stage);
            sweep(stage, maker, taker);
        }
        stage.load().awaitAnswersOfEach(20);
        VenueStatus.ask(stage.venue().members(), null).stalls()
            .ifPresent(paths -> stage.check(false, "data made no progress between " + paths));
        stallOldReader(stage);
    }

    /** A driver as earlier releases have it can't join pieces, so it stands still at the first sweep. */
    private static void stallOldReader(final DrillStage stage) throws InterruptedException
    {
        try (DriverDirectory directory = DriverDirectory.create();
            MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(directory.path())
            .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).dirDeleteOnStart(true));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            AgentRunner reader = new AgentRunner(new SleepingMillisIdleStrategy(1),
                error -> stage.progress("the old reader failed: " + error), null, new EventFeed(new EventFeed.Context()
                .aeron(aeron).members(stage.venue().members()).credentials(stage.venue().follower())
                .listener(new TypedEvents()))))
        {
            AgentRunner.startOnThread(reader);
            final VenueWatch watch =
                new VenueWatch(new VenueFile(stage.venue().members().toString(), null, null, Map.of(), null));
            final String said = new Patience(PATIENCE, POLL_MS)
                .poll(() -> watch.poll().verdict().sentence(), sentence -> sentence.contains("no progress"));
            stage.check(said.contains("no progress"), "expected status to name a reader's stall, actual: " + said);
            stage.result("with a reader that can't join pieces, status says: " + said);
        }
    }

    private static void upgrade(final DrillStage stage) throws Exception
    {
        final int leader = stage.awaitLeader();
        for (int i = 1; i <= stage.nodes(); i++)
        {
            final int node = (leader + i) % stage.nodes();
            stage.progress("node " + node + " gets this build");
            stage.endNode(node);
            stage.venue().placement(node).build(List.of());
            stage.bringBack(node);
            stage.load().awaitAnswersOfEach(20);
        }
    }

    private static GavelClient trader(final DrillStage stage, final String name) throws Exception
    {
        final GavelOperator admin = stage.load().operator().operator().because("drill");
        final char[] password = (name + "-secret").toCharArray();
        final int id = (int)done(admin.addParticipant(name, password, Role.TRADER));
        stage.load().selfChecking().add(id);
        final long accountId = done(admin.addAccount(id));
        done(admin.deposit(accountId, Shares.CURRENCY, BigDecimal.valueOf(1_000_000)));
        done(admin.deposit(accountId, SYMBOL, BigDecimal.valueOf(1_000_000)));
        return GavelClient.connect(new GavelClient.Context().members(stage.venue().members().toString())
            .participant(name).password(password).connectTimeout(PATIENCE));
    }

    private static void sweep(final DrillStage stage, final GavelClient maker, final GavelClient taker) throws Exception
    {
        final long makerAccountId = maker.accounts().join().get(0).accountId();
        final long takerAccountId = taker.accounts().join().get(0).accountId();
        CompletableFuture.allOf(IntStream.range(0, FILLS)
            .mapToObj(i -> maker.placeOrder(NewOrder.limit(SYMBOL, Side.SELL, 1, "1.00").account(makerAccountId)))
            .toArray(CompletableFuture[]::new)).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        final long before = stage.status(stage.awaitLeader()).document().path("trades").asLong();
        stage.fault("one order takes " + FILLS + " others");
        taker.placeOrder(NewOrder.limit(SYMBOL, Side.BUY, FILLS, "1.00").account(takerAccountId))
            .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        stage.awaitNewAnswer();
        final long fills = stage.status(stage.awaitLeader()).document().path("trades").asLong() - before;
        stage.check(fills >= FILLS, "expected " + FILLS + " fills, actual " + fills);
        GatewayStatus.awaitEvent(stage.venue().gatewayUri(), stage.status(stage.awaitLeader()).eventSeq(), PATIENCE);
    }

    /** Both begin blank, and so read all events. */
    private static void addGateways(final DrillStage stage) throws Exception
    {
        final LocalVenue venue = stage.venue();
        stage.progress("starting both gateways anew, with blank directories");
        venue.killGateway();
        IoUtil.delete(venue.gatewayData().toFile(), false);
        venue.restartGateway();
        GatewayStatus.awaitEvent(venue.gatewayUri(), stage.status(stage.awaitLeader()).eventSeq(), PATIENCE);
        venue.clientGateway().kill();
        IoUtil.delete(venue.clientGateway().data().toFile(), false);
        venue.clientGateway().restart();
        venue.clientGateway().awaitReady(PATIENCE);
    }
}
