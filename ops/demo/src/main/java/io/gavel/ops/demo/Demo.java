package io.gavel.ops.demo;

import io.gavel.client.GavelClient;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.alerts.Users;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.history.History;
import io.gavel.notifier.NotifierSettings;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.console.Console;
import io.gavel.ops.remote.DemoAccess;
import io.gavel.ops.remote.GatewayStatus;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ops.venue.VenueKeeper;
import io.gavel.ops.watch.StateHash;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A venue on this machine with simulated traders in it. */
final class Demo implements AutoCloseable
{
    private static final int MAKERS = 2;
    private static final int RESTARTS_MAX = 20;
    // On a machine that is busy, the gateway takes long to make room for alerts.
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(30);

    private final long seed;
    private final Consumer<String> progress;
    private final DemoMarket market;
    private final String userKey;
    private final LocalVenue venue;
    private final DemoVenues others;
    private final SplittableRandom random;
    private DemoCrowd crowd;
    private DemoBank bank;
    private VenueKeeper keeper;
    private Console console;
    private volatile DemoBroker broker;
    private DemoAccounts.Funded person;
    private NewKey apiKey;
    private long startNs;

    private Demo(final long seed, final int symbols, final Consumer<String> progress, final String userKey,
        final LocalVenue venue, final DemoVenues others)
    {
        this.others = others;
        this.userKey = userKey;
        this.seed = seed;
        this.progress = progress;
        this.venue = venue;
        random = new SplittableRandom(seed);
        market = new DemoMarket(symbols, random.split());
    }

    /**
     * Starts a venue, makes instruments and participants, and has them trade.
     *
     * @param rate    commands a second, of all traders together.
     * @param context of a venue with a client gateway.
     */
    static Demo start(
        final long seed,
        final int symbols,
        final int rate,
        final VenueContext context,
        final Consumer<String> progress) throws IOException, InterruptedException
    {
        return start(seed, symbols, rate, context, new DemoVenues(), progress);
    }

    /** The same beside other venues, which run already. It follows them, and has traders trade there too. */
    static Demo start(
        final long seed,
        final int symbols,
        final int rate,
        final VenueContext context,
        final DemoVenues others,
        final Consumer<String> progress) throws IOException, InterruptedException
    {
        final String userKey = Secrets.random();
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        final ObjIntConsumer<VenueContext> prepare = (shard, shardId) -> shard.gatewayPreparation(directory ->
        {
            final Map<Integer, List<Trade>> trades = DemoHistory.until(nowNs, symbols, new SplittableRandom(~seed));
            trades.keySet().removeIf(instrumentId -> DemoMarket.shardOf(instrumentId - 1, context.shards()) != shardId);
            History.begin(directory, trades);
            shard.gatewayProperty(GatewayContext.USERS, Files.writeString(
                directory.resolve("users"), Users.line(DemoAccounts.PERSON, userKey)).toString());
            if (!others.feeds(shardId).isEmpty())
            {
                shard.gatewayProperty(GatewayContext.FEEDS,
                    Files.writeString(directory.resolve("feeds.properties"), others.feeds(shardId)).toString());
            }
        });
        prepare.accept(context.eachShard(prepare), 0);
        context.withNotifier("name=Gavel demo", "mailbox=EMAIL", "push.contact=mailto:demo@example.com");
        final Demo demo = new Demo(seed, symbols, progress, userKey,
            LocalVenue.start(context.withFix().withReporter().startTimeout(START_TIMEOUT).progress(progress)), others);
        try
        {
            demo.startTraders(rate);
            others.trade(demo.market, demo.random, progress);
            demo.startConsole();
            return demo;
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            demo.close();
            throw e;
        }
    }

    private void startTraders(final int rate) throws IOException, InterruptedException
    {
        progress.accept("making " + market.listings().size() + " instruments and the participants");
        try (GavelClient operator = venue.connectOperator())
        {
            final DemoAccounts accounts = accounts(operator);
            crowd = new DemoCrowd(accounts, venue, market, MAKERS, random.nextLong(), rate, progress);
            person = accounts.funded(DemoAccounts.PERSON);
            apiKey = venue.clientGateway().addKeyToWithdraw(operator, person.participantId());
            bank = new DemoBank(accounts.addBank(), venue.directory().resolve("bank"), progress);
        }
        startNs = System.nanoTime();
        crowd.start();
        venue.clientGateway().awaitReady(START_TIMEOUT);
        for (final LocalVenue shard : venue.shards())
        {
            Optional.ofNullable(shard.reporter().awaitEvent(1, SETTLE_TIMEOUT)).ifPresent(progress);
        }
        keeper = venue.keeper(progress);
    }

    private void startConsole() throws IOException
    {
        final Console.Settings settings = new Console.Settings();
        settings.venue = VenueFile.read(venue.venueFile());
        settings.directory = venue.directory().resolve("console");
        settings.supervisor = venue;
        settings.shardSupervisors = venue::shard;
        settings.follower = venue.follower();
        settings.notifier = NotifierSettings.read(venue.notifierFile());
        console = new Console(settings);
    }

    /** Starts a retail broker that is a member of this venue and of the others, with more lines of settings. */
    void startBroker(final String... settings) throws IOException, InterruptedException
    {
        progress.accept("starting the retail broker");
        final Map<String, LocalVenue> all = new LinkedHashMap<>(Map.of("HOME", venue));
        all.putAll(others.byName());
        broker = new DemoBroker(market, venue.directory().resolve("broker"));
        broker.start(all, settings);
    }

    /** A line for each shard; empty where the venue has none. */
    String describeShards()
    {
        final int count = venue.shardCount();
        return count == 1 ? "" : IntStream.range(0, count).mapToObj(id -> "Shard " + id + ": " +
            IntStream.range(0, market.listings().size()).filter(index -> DemoMarket.shardOf(index, count) == id)
            .mapToObj(index -> market.listings().get(index).symbol() + " ").collect(Collectors.joining()) +
            "on the nodes " + venue.shard(id).members() + "\n").collect(Collectors.joining());
    }

    /** The file of the pretend bank's deposits. */
    Path deposits()
    {
        return bank.deposits();
    }

    /** Lines about the retail broker; empty where there is none. */
    String describeBroker()
    {
        return broker == null ? "" : broker.describe();
    }

    /** Where the venue's operator logs on. */
    String consoleUrl()
    {
        return console.url();
    }

    /** Adds participants through an operator's connection. */
    DemoAccounts accounts(final GavelClient operator)
    {
        return new DemoAccounts(venue, market, operator);
    }

    /** The venue that runs: of this demo. */
    LocalVenue venue()
    {
        return venue;
    }

    /** The market page with the person's keys behind the #, which no browser sends to anybody. */
    String page()
    {
        return venue.clientGateway().url() + "/#key=" + userKey + "&apiKey=" + apiKey.key().keyId() +
            "&secret=" + apiKey.secret();
    }

    /** Where and with which key the person's programs trade. */
    DemoAccess access()
    {
        final LocalClientGateway gateway = venue.clientGateway();
        return new DemoAccess(gateway.url(), apiKey.key().keyId(), apiKey.secret(),
            URI.create(gateway.url()).getHost() + ":" + gateway.fixPort(), DemoAccounts.FIX_COMP_ID);
    }

    /** Who gives the orders that a person types, or a program sends: with an account that has money and shares. */
    DemoAccounts.Funded person()
    {
        return person;
    }

    /** A node that dies stays dead until somebody starts it. */
    void leaveDeadNodes()
    {
        keeper.leaveDeadNodes();
    }

    /** What was traded so far: the counts now. */
    DemoTotals.Counts counts()
    {
        return crowd.counts();
    }

    /** How often a process was started again. */
    int restarts()
    {
        return keeper.restarts();
    }

    /** A line about now. */
    String liveLine() throws InterruptedException
    {
        final DemoTotals.Counts counts = crowd.counts();
        final List<String> leaders = new ArrayList<>();
        long events = 0;
        for (final LocalVenue shard : venue.shards())
        {
            leaders.add(shard.leader().map(nodeId -> "leader node " + nodeId).orElse("no leader"));
            events += newestEventSeq(shard);
        }
        return String.format("%4d s  %,d orders  %,d trades  %,.0f USD  %,d events  %s",
            TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs), counts.orders(), counts.newestMatchId(),
            counts.turnover(), events, String.join(", ", leaders));
    }

    private static long newestEventSeq(final LocalVenue shard) throws InterruptedException
    {
        return Math.max(0, VenueStatus.ask(shard.members(), null).highest(NodeStatus::eventSeq));
    }

    /** What keeps the demo from going on: one line, or null where all is well. */
    String failure()
    {
        // The venue trades without its reporter.
        if (keeper.restarts() - venue.shards().stream().mapToInt(shard -> shard.reporter().restarts())
            .sum() > RESTARTS_MAX)
        {
            return "more than " + RESTARTS_MAX + " restarts: see the logs in " + venue.directory();
        }
        return Optional.ofNullable(crowd.failure()).or(() -> Optional.ofNullable(bank.failure()))
            .orElseGet(others::failure);
    }

    /**
     * Stops the traders, waits until the venue is at rest, and looks whether everything holds.
     *
     * @return what was done, and what does not hold.
     */
    DemoSummary finish() throws InterruptedException
    {
        crowd.stop();
        bank.close();
        final long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        final List<String> problems = new ArrayList<>();
        new Patience(SETTLE_TIMEOUT, 20).await(() -> crowd.counts().commands() == crowd.counts().answers());
        final DemoTotals.Counts counts = crowd.counts();
        check(problems, failure() == null, "a trader or a process failed: " + failure());
        check(problems, counts.newestMatchId() > 0, "nothing was traded");
        check(problems, counts.commands() == counts.answers(), "of " + counts.commands() + " commands " +
            counts.answers() + " were answered");
        final List<DemoSummary.Shard> shards = new ArrayList<>();
        for (final LocalVenue shard : venue.shards())
        {
            final List<String> own = new ArrayList<>();
            final String name = venue.shardCount() > 1 ? "shard " + shards.size() + ": " : "";
            shards.add(finish(shard, own));
            own.forEach(problem -> problems.add(name + problem));
        }
        final long eventSeq = shards.stream().mapToLong(DemoSummary.Shard::eventSeq).sum();
        check(problems, awaitRecords(eventSeq), "the client gateway's records did not reach event " + eventSeq);
        check(problems, others.areFollowedBy(venue.gatewayUri(), market, SETTLE_TIMEOUT),
            "the gateway has no current quote of another venue");
        check(problems, venue.shardCount() == 1 || areFundsAtRest(),
            "funds stay in transit between the shards, or an account has a debt");
        return new DemoSummary(seed, elapsedMs, market.listings().size(), counts, shards, restarts(), problems);
    }

    private boolean areFundsAtRest() throws InterruptedException
    {
        try (GavelClient operator = venue.connectOperator())
        {
            return new Patience(SETTLE_TIMEOUT, 50).await(
                () -> VenueOptions.await(operator.shards().totals()).stream()
                .allMatch(total -> total.netSentMinor() == 0 && total.debtMinor() == 0));
        }
    }

    private static DemoSummary.Shard finish(final LocalVenue shard, final List<String> problems)
        throws InterruptedException
    {
        final StateHash hash;
        try (GavelClient operator = shard.connectOperator())
        {
            hash = StateHash.ask(operator, shard.members(), SETTLE_TIMEOUT);
        }
        final long eventSeq = newestEventSeq(shard);
        final Optional<JsonNode> gateway = GatewayStatus.statusAt(shard.gatewayUri(), eventSeq, SETTLE_TIMEOUT);
        check(problems, hash.areEqual(), "the nodes' state hashes differ, or a node does not answer");
        check(problems, gateway.isPresent(), "the gateway does not answer");
        Optional.ofNullable(shard.reporter().awaitEvent(eventSeq, SETTLE_TIMEOUT)).ifPresent(problems::add);
        gateway.ifPresent(status ->
        {
            check(problems, status.path("eventSeq").asLong() >= eventSeq, "the gateway is at event " +
                status.path("eventSeq").asLong() + ", the nodes at " + eventSeq);
            check(problems, "LIVE".equals(status.path("state").asString()), "the gateway is " +
                status.path("state").asString());
            check(problems, status.path("gaps").asLong(-1) == 0, "the gateway's stream has " +
                status.path("gaps").asLong(-1) + " gaps");
            check(problems, status.path("mismatches").asLong(-1) == 0, "the gateway found " +
                status.path("mismatches").asLong(-1) + " places where the nodes' event streams differ");
            check(problems, status.path("staleBooks").asLong(-1) == 0, "of the gateway's books " +
                status.path("staleBooks").asLong(-1) + " contradict the events");
        });
        return new DemoSummary.Shard(eventSeq, hash, gateway.orElse(null));
    }

    private static void check(final List<String> problems, final boolean holds, final String problem)
    {
        if (!holds)
        {
            problems.add(problem);
        }
    }

    private boolean awaitRecords(final long eventSeq) throws InterruptedException
    {
        final URI health = URI.create(venue.clientGateway().url() + "/v1/health");
        return new Patience(SETTLE_TIMEOUT, 50).await(() ->
            NodeStatus.json(health).filter(status -> status.path("recordsEventSeq").asLong() >= eventSeq).isPresent());
    }

    /** Ends traders and processes, and removes the venue's directory. May be called more than once. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(broker, keeper, console, others, bank, crowd);
        venue.close();
    }
}
