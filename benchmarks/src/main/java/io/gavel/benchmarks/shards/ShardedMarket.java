package io.gavel.benchmarks.shards;

import static io.gavel.ops.cli.VenueOptions.await;
import static io.gavel.ops.cli.VenueOptions.done;

import io.gavel.benchmarks.ProcessorUse;
import io.gavel.benchmarks.TraderLoad;
import io.gavel.benchmarks.Venues;
import io.gavel.benchmarks.load.Wires;
import io.gavel.client.Account;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.watch.StateHash;
import io.gavel.schema.Role;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** A venue with a client gateway. Each shard has one share, and one trader whose cash is there. */
final class ShardedMarket implements AutoCloseable
{
    /** Stands for the shard of a process that serves all. */
    static final int NO_SHARD = -1;
    static final String COURIER = "courier";
    static final BigDecimal CASH = BigDecimal.valueOf(1_000_000);

    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final char[] PASSWORD = "benchmark-secret".toCharArray();
    private static final int WINDOW = 256;
    private static final long IDLE_MS = 2_000;
    private static final long POLL_MS = 20;

    private final LocalVenue venue;
    private final Map<String, Long> pids = new LinkedHashMap<>();
    private final Map<String, Integer> shardIds = new LinkedHashMap<>();
    private final List<TraderLoad> loads = new ArrayList<>();
    private final List<Long> accountIds = new ArrayList<>();
    private GavelClient operator;

    ShardedMarket(final int shardCount, final int nodes, final boolean recordsAll)
        throws IOException, InterruptedException
    {
        // Participant 1 is the gateway itself, which has no orders.
        venue = LocalVenue.start(Venues.inPageCache().shards(shardCount).nodes(nodes).nodeHeap("1g").withGateway(false)
            .withClientGateway("--serves=" + (recordsAll ? "all" : "1")).clientGatewayHeap("1g").startTimeout(BOUND));
        try
        {
            operator = venue.connectOperator();
            for (int id = 0; id < shardCount; id++)
            {
                open(id);
            }
        }
        catch (final InterruptedException | RuntimeException e)
        {
            close();
            throw e;
        }
        venue.couriers().forEach(courier -> addProcess(COURIER, courier.pid(), NO_SHARD));
        addProcess("client gateway", venue.clientGateway().pid(), NO_SHARD);
    }

    private void open(final int shardId) throws InterruptedException
    {
        Shares.addAsset(desk(), symbol(shardId), 0);
        if (shardId > 0)
        {
            done(desk().shards().move(symbol(shardId), shardId));
            await(desk().shards().settled());
        }
        Shares.list(desk(), symbol(shardId), BigDecimal.valueOf(1, 2));
        final String name = "trader" + shardId;
        final long accountId = addTrader(name);
        if (shardId > 0)
        {
            await(operator.shards().moveFunds(accountId, Shares.CURRENCY, CASH, 0, shardId));
        }
        loads.add(new TraderLoad(context -> connect(name, context), symbol(shardId), accountId, WINDOW));
        final LocalVenue shard = venue.shard(shardId);
        shard.members().nodes().forEach(node ->
            addProcess("shard " + shardId + ", node " + node.nodeId(), shard.nodePid(node.nodeId()), shardId));
    }

    private void addProcess(final String name, final long pid, final int shardId)
    {
        pids.put(name, pid);
        shardIds.put(name, shardId);
    }

    static String symbol(final int shardId)
    {
        return "BENCH" + shardId;
    }

    private GavelOperator desk()
    {
        return operator.operator().because("benchmark");
    }

    /** Gives its account, which has {@link #CASH} on shard 0. */
    long addTrader(final String name) throws InterruptedException
    {
        final long accountId = done(desk().addAccount((int)done(desk().addParticipant(name, PASSWORD, Role.TRADER))));
        done(desk().deposit(accountId, Shares.CURRENCY, CASH));
        accountIds.add(accountId);
        return accountId;
    }

    GavelClient connect(final String name, final GavelClient.Context context)
    {
        return GavelClient.connect(context.members(venue.members().toString()).participant(name).password(PASSWORD)
            .connectTimeout(BOUND).allShards());
    }

    int shardCount()
    {
        return venue.shardCount();
    }

    /** Loads all shards at once. The round ends when the client gateway has read their events. */
    ShardRound round(final int seconds, final String step, final Progress progress) throws InterruptedException
    {
        // A day has room for only so many client order ids.
        done(desk().closeDay());
        awaitGateway();
        final Map<String, Long> before = busyNs();
        final List<CompletableFuture<Long>> running = loads.stream().map(load -> CompletableFuture.supplyAsync(
            () -> load.closed(seconds, step, progress)
            .latencyNs().getTotalCount(), task -> new Thread(task, "load").start())).toList();
        final List<Long> commands = new ArrayList<>();
        for (final CompletableFuture<Long> each : running)
        {
            try
            {
                commands.add(each.get());
            }
            catch (final ExecutionException e)
            {
                throw new CommandFailure(e.getCause().getMessage(), e.getCause());
            }
        }
        awaitGateway();

        return ShardRound.of(shardIds, busyNsSince(before), commands);
    }

    private void awaitGateway() throws InterruptedException
    {
        long events = 0;
        for (int id = 0; id < shardCount(); id++)
        {
            events += await((shardCount() == 1 ? operator : operator.shard(id)).self()).eventSeq();
        }
        final long target = events;
        final URI health = URI.create(venue.clientGateway().url() + "/v1/health");
        new Patience(BOUND, POLL_MS).await(
            () -> NodeStatus.json(health).filter(told -> told.path("recordsEventSeq").asLong() >= target).isPresent(),
            () -> new CommandFailure(
            "the client gateway did not read all " + target + " events; " + venue.obituaries()));
    }

    /** What each process uses of a core while nobody trades. */
    Map<String, Double> idleShares() throws InterruptedException
    {
        final Map<String, Long> before = busyNs();
        final long startNs = System.nanoTime();
        TimeUnit.MILLISECONDS.sleep(IDLE_MS);
        final double elapsedNs = System.nanoTime() - startNs;
        final Map<String, Double> shares = new HashMap<>();
        busyNsSince(before).forEach((name, usedNs) -> shares.put(name, usedNs / elapsedNs));
        return shares;
    }

    /** What each process has used so far. Compiling ends after some minutes, so it is left out. */
    Map<String, Long> busyNs()
    {
        final Map<String, Long> busyNs = new HashMap<>();
        pids.forEach((name, pid) -> busyNs.put(name, ProcessorUse.totalNs(pid) -
            ProcessorUse.of(List.of(pid)).busyNs().getOrDefault(ProcessorUse.Part.COMPILERS, 0L)));
        return busyNs;
    }

    Map<String, Long> busyNsSince(final Map<String, Long> before)
    {
        final Map<String, Long> busyNs = busyNs();
        busyNs.replaceAll((name, nowNs) -> Math.max(0, nowNs - before.get(name)));
        return busyNs;
    }

    /** How often the shards have sent each other funds. */
    long transfers() throws InterruptedException
    {
        long sum = 0;
        for (int id = 0; id < shardCount(); id++)
        {
            sum += await(operator.shards().status(id)).sentSeqs().stream().mapToLong(Long::longValue).sum();
        }
        return sum;
    }

    /** Each account has what it was given and holds nothing, and each shard's nodes have one state. */
    void check() throws InterruptedException
    {
        for (final long accountId : accountIds)
        {
            final Account account = await(operator.account(accountId));
            final Account.Balance cash = account.balance(Shares.CURRENCY);
            Wires.expect(
                cash.balance().compareTo(CASH) == 0 && cash.held().signum() == 0 && account.balances().size() == 1,
                "an account with " + CASH + " and nothing held", account.toString());
        }
        for (int id = 0; id < shardCount(); id++)
        {
            final StateHash hash =
                StateHash.ask(shardCount() == 1 ? operator : operator.shard(id), venue.shard(id).members(), BOUND);
            Wires.expect(hash.areEqual(), "one state on shard " + id, hash.line());
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(loads);
        CloseHelper.closeAll(operator, venue);
    }
}
