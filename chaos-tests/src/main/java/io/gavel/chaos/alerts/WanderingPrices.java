package io.gavel.chaos.alerts;

import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.Role;
import io.gavel.schema.Side;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import static io.gavel.ops.cli.VenueOptions.done;

/** Trades shares of its own between two accounts, at seeded prices that wander about their start. */
public final class WanderingPrices implements AutoCloseable
{
    /** One in each part of the instruments, so that every gateway has some. */
    public static final int SHARES = 32;

    static final long START_CENTS = 10_000;

    private static final String NAME = "wanderer";
    private static final long PAUSE_MS = 15;
    private static final int STEP_CENTS_MAX = 12;
    // Each step also goes back by this part of the distance from the start.
    private static final int PULL = 20;
    private static final int LOTS_MAX = 100;
    private static final BigDecimal FUNDS = BigDecimal.valueOf(1_000_000_000);

    private final Map<String, Share> shares = new LinkedHashMap<>();
    private final long buyerId;
    private final long sellerId;
    private final GavelClient client;
    private final FutureTask<Void> trading;
    private volatile boolean isStopped;
    private volatile long lastTradeNs;

    /** One share and its trades so far. */
    static final class Share
    {
        final String symbol;
        /** No trade of the share is under way while somebody else has this. */
        final ReentrantLock lock = new ReentrantLock();
        final List<NaiveAlert.Trade> trades = new CopyOnWriteArrayList<>();
        /** Of its last trade. */
        volatile long eventSeq;

        private Share(final String symbol)
        {
            this.symbol = symbol;
        }

        long cents()
        {
            return trades.isEmpty() ? START_CENTS : trades.get(trades.size() - 1).cents();
        }
    }

    /** Lists the shares, and logs on. */
    public WanderingPrices(final LocalVenue venue, final TradingLoad load, final SplittableRandom random)
        throws InterruptedException
    {
        final GavelOperator admin = load.operator().operator().because("drill");
        final char[] password = Secrets.random().toCharArray();
        final int id = (int)done(admin.addParticipant(NAME, password.clone(), Role.TRADER));
        load.selfChecking().add(id);
        buyerId = done(admin.addAccount(id));
        sellerId = done(admin.addAccount(id));
        done(admin.deposit(buyerId, Shares.CURRENCY, FUNDS));
        for (int i = 0; i < SHARES; i++)
        {
            final String symbol = "W" + i;
            Shares.list(admin, symbol, new BigDecimal("0.01"));
            done(admin.deposit(sellerId, symbol, FUNDS));
            shares.put(symbol, new Share(symbol));
        }
        client = GavelClient.connect(new GavelClient.Context().members(venue.members().toString()).participant(NAME)
            .password(password).connectTimeout(GatewayTrader.PATIENCE).executionListener(this::onExecution));
        trading = new FutureTask<>(() -> trade(random));
    }

    /** Begins to trade. */
    public void start()
    {
        new Thread(trading, "drill-wandering-prices").start();
    }

    private Void trade(final SplittableRandom random) throws InterruptedException
    {
        final List<Share> all = shares();
        for (int turn = 0; !isStopped; turn++)
        {
            final Share share = all.get(turn % all.size());
            if (share.lock.tryLock())
            {
                try
                {
                    final long step =
                        random.nextInt(-STEP_CENTS_MAX, STEP_CENTS_MAX + 1) + (START_CENTS - share.cents()) / PULL;
                    trade(share, share.cents() + step, 1 + random.nextInt(LOTS_MAX));
                }
                finally
                {
                    share.lock.unlock();
                }
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
        return null;
    }

    private void trade(final Share share, final long cents, final int lots) throws InterruptedException
    {
        final int before = share.trades.size();
        final String price = BigDecimal.valueOf(cents, 2).toPlainString();
        final var sell = client.placeOrder(NewOrder.limit(share.symbol, Side.SELL, lots, price).account(sellerId));
        final var buy = client.placeOrder(NewOrder.limit(share.symbol, Side.BUY, lots, price).account(buyerId));
        final List<ExecutionReport> answers = List.of(VenueOptions.await(sell), VenueOptions.await(buy));
        new Patience(GatewayTrader.PATIENCE, 1).await(() -> share.trades.size() > before,
            () -> new IllegalStateException("two orders that cross have not traded: " + answers));
    }

    private void onExecution(final ExecutionReport report)
    {
        if (report.side() == Side.BUY && report.lastQtyLots() > 0)
        {
            final Share share = shares.get(report.symbol());
            lastTradeNs = report.timeNs();
            share.eventSeq = report.eventSeq();
            share.trades.add(
                new NaiveAlert.Trade(report.matchId(), report.timeNs(), report.lastPxTicks(), report.lastQtyLots()));
        }
    }

    List<Share> shares()
    {
        return List.copyOf(shares.values());
    }

    /** The log time of the newest trade. */
    public long lastTradeNs()
    {
        return lastTradeNs;
    }

    /** How many trades there were so far. */
    public int trades()
    {
        return shares.values().stream().mapToInt(share -> share.trades.size()).sum();
    }

    /** Ends the trading after the trade that is under way. Fails where it has failed before. */
    public void stop() throws InterruptedException, ExecutionException
    {
        isStopped = true;
        trading.get();
    }

    @Override
    public void close()
    {
        trading.cancel(true);
        client.close();
    }
}
