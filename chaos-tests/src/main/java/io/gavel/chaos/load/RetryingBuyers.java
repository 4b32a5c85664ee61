package io.gavel.chaos.load;

import io.gavel.chaos.load.RetryHabits.Belief;
import io.gavel.chaos.load.RetryHabits.Ending;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.venue.SignedHttp;
import io.gavel.schema.ExecType;
import io.gavel.schema.Liquidity;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.agrona.CloseHelper;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import static io.gavel.ops.cli.VenueOptions.done;

/**
 * Clients of each dialect that buy from one large offer, call after call. No two calls ask for the same quantity, so
 * the offer's own reports tell which call traded, how often, and when.
 */
public final class RetryingBuyers implements AutoCloseable
{
    private static final long SHARES = 1_000_000_000;
    private static final long PAUSE_MS = 300;
    /** By which the gateway's estimate of the log's time may be wrong on a busy machine. */
    private static final Duration CLOCK_ERROR = Duration.ofMillis(250);
    private static final String PASSWORD = "buyer-secret";

    private final AtomicInteger quantities = new AtomicInteger();
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final Map<Long, List<Instant>> tradeTimes = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> buying = new ArrayList<>();
    private final Map<String, Habit> habits;
    private final GavelClient client;
    private final FixInitiator initiator;
    private final long offerId;
    private volatile boolean isBuying = true;

    private interface Habit
    {
        Ending buy(int quantity) throws Exception;
    }

    private record Call(String client, long quantity, Ending ending)
    {
    }

    /**
     * Lists an instrument, and begins to buy it.
     *
     * @param symbol that the venue does not have; it also names the participant.
     */
    public RetryingBuyers(final LocalVenue venue, final TradingLoad load, final String symbol) throws Exception
    {
        final GavelClient operator = load.operator();
        final GavelOperator admin = operator.operator().because("drill");
        Shares.list(admin, symbol, new BigDecimal("0.01"));
        final int participantId = (int)done(admin.addParticipant(symbol, PASSWORD.toCharArray(), Role.TRADER));
        load.selfChecking().add(participantId);
        final long accountId = done(admin.addAccount(participantId));
        final long sellerId = done(admin.addAccount(participantId));
        done(admin.deposit(accountId, Shares.CURRENCY, BigDecimal.valueOf(SHARES)));
        done(admin.deposit(sellerId, symbol, BigDecimal.valueOf(SHARES)));
        client = GavelClient.connect(new GavelClient.Context().members(venue.members().toString()).participant(symbol)
            .password(PASSWORD.toCharArray()).connectTimeout(GatewayTrader.PATIENCE).executionListener(report ->
            {
                if (report.execType() == ExecType.TRADE && report.liquidity() == Liquidity.MAKER)
                {
                    tradeTimes.computeIfAbsent(report.lastQtyLots(), any -> new CopyOnWriteArrayList<>())
                        .add(Instant.ofEpochSecond(0, report.timeNs()));
                }
            }));
        offerId = client.placeOrder(NewOrder.limit(symbol, Side.SELL, SHARES, "1.00").account(sellerId))
            .get(GatewayTrader.PATIENCE.toSeconds(), TimeUnit.SECONDS).orderId();

        final LocalClientGateway gateway = venue.clientGateway();
        final SignedHttp http = new SignedHttp(gateway.url(), gateway.addKey(operator, participantId));
        final RetryHabits real = new RetryHabits(symbol, http);
        gateway.addFixSession(symbol, participantId, PASSWORD);
        initiator = new FixInitiator(
            new FixInitiator.Logon(gateway.fixPort(), "FIX.4.4", symbol, PASSWORD), true, real::onFixMessage);
        habits = Map.of("alpaca-py", real::alpacaPy, "ccxt", real::ccxt, "Hummingbot", real::hummingbot,
            "/v1", real::v1, "FIX", quantity -> real.fix(initiator, quantity),
            "SDK", quantity -> real.sdk(client, accountId, quantity));
        habits.forEach((name, habit) -> buying.add(threads.submit(() ->
        {
            while (isBuying)
            {
                final int quantity = quantities.incrementAndGet();
                calls.add(new Call(name, quantity, habit.buy(quantity)));
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
            return null;
        })));
    }

    /** Waits until each client has bought with a call that begins from now on. */
    public void awaitPurchases() throws Exception
    {
        final int before = quantities.get();
        final boolean haveAll = new Patience(GatewayTrader.PATIENCE, GatewayTrader.RETRY_MS).await(() ->
            calls.stream().filter(call -> call.quantity > before && call.ending.belief() == Belief.BOUGHT)
                .map(Call::client).distinct().count() == habits.size() || buying.stream().anyMatch(Future::isDone));
        if (!haveAll || buying.stream().anyMatch(Future::isDone))
        {
            rest();
            throw new IllegalStateException("not every client buys: " + this);
        }
    }

    private void rest() throws Exception
    {
        isBuying = false;
        for (final Future<?> each : buying)
        {
            each.get(GatewayTrader.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
        initiator.check();
    }

    /** Ends the buying. Each sentence names a call that traded twice, too late, or not as its client believes. */
    public List<String> faults() throws Exception
    {
        rest();
        // Its answer comes behind all trades of the offer.
        client.cancelOrder(offerId).get(GatewayTrader.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        final List<String> faults = new ArrayList<>();
        for (final Call call : calls)
        {
            final List<Instant> times = tradeTimes.getOrDefault(call.quantity, List.of());
            if (times.size() > 1 || call.ending.belief() == (times.isEmpty() ? Belief.BOUGHT : Belief.NOT_BOUGHT) ||
                times.stream().anyMatch(call.ending.deadline().plus(CLOCK_ERROR)::isBefore))
            {
                faults.add(call + " traded at " + times);
            }
        }
        return faults;
    }

    /** How the calls of each client ended. */
    @Override
    public String toString()
    {
        return calls.stream().collect(Collectors.groupingBy(Call::client, TreeMap::new,
            Collectors.groupingBy(call -> call.ending.belief(), TreeMap::new, Collectors.counting()))).toString();
    }

    @Override
    public void close()
    {
        threads.shutdownNow();
        CloseHelper.closeAll(initiator, client);
    }
}
