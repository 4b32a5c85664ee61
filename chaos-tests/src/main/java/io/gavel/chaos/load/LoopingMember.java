package io.gavel.chaos.load;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import static io.gavel.ops.cli.VenueOptions.done;

/** A member whose program repeats, as fast as it can, an order for which he has no money. */
public final class LoopingMember implements AutoCloseable
{
    public static final String NAME = "looping";

    private static final String SYMBOL = "LOOP";
    private static final String PASSWORD = "looping-secret";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Map<String, Long> answers = new ConcurrentHashMap<>();
    private final AtomicLong sent = new AtomicLong();
    private final long accountId;
    private final GavelClient client;
    private CompletableFuture<Void> loop = CompletableFuture.completedFuture(null);
    private volatile boolean isLooping;

    /** Lists an instrument of its own, and logs on. */
    public LoopingMember(final LocalVenue venue, final TradingLoad load) throws Exception
    {
        final GavelOperator admin = load.operator().operator().because("drill");
        Shares.list(admin, SYMBOL, new BigDecimal("0.01"));
        final int id = (int)done(admin.addParticipant(NAME, PASSWORD.toCharArray(), Role.TRADER));
        load.selfChecking().add(id);
        accountId = done(admin.addAccount(id));
        done(admin.deposit(accountId, Shares.CURRENCY, BigDecimal.TEN));
        client = GavelClient.connect(new GavelClient.Context().members(venue.members().toString()).participant(NAME)
            .password(PASSWORD.toCharArray()).connectTimeout(PATIENCE).backPressureTimeout(PATIENCE));
    }

    /** Places an order that he can pay for, and gives its id. */
    public long placeGoodOrder() throws Exception
    {
        return buy(1).get(PATIENCE.toSeconds(), TimeUnit.SECONDS).orderId();
    }

    /** The cancel waits in line behind the loop's orders. */
    public RejectReason cancel(final long orderId) throws Exception
    {
        return client.cancelOrder(orderId).get(PATIENCE.toSeconds(), TimeUnit.SECONDS).rejectReason();
    }

    public void start()
    {
        isLooping = true;
        loop = CompletableFuture.runAsync(() ->
        {
            CompletableFuture<?> last = CompletableFuture.completedFuture(null);
            while (isLooping)
            {
                sent.incrementAndGet();
                last = buy(1_000).handle((report, failure) -> answers.merge(answer(report, failure), 1L, Long::sum));
            }
            last.join();
        }, task -> Thread.ofPlatform().name(NAME).daemon().start(task));
    }

    private CompletableFuture<ExecutionReport> buy(final long quantity)
    {
        return client.placeOrder(NewOrder.limit(SYMBOL, Side.BUY, quantity, "1.00").account(accountId));
    }

    private static String answer(final ExecutionReport report, final Throwable failure)
    {
        return switch (failure)
        {
            case null -> report.rejectReason().name();
            case CommandRejectedException refusal -> refusal.reason().name();
            default -> failure.toString();
        };
    }

    /** Ends the loop, and waits for the answer to its last order. */
    public void stop() throws Exception
    {
        isLooping = false;
        loop.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    public long sent()
    {
        return sent.get();
    }

    /** How often the loop got each answer. */
    public Map<String, Long> answers()
    {
        return new TreeMap<>(answers);
    }

    @Override
    public void close()
    {
        isLooping = false;
        client.close();
    }
}
