package io.gavel.gateway.outside;

import io.gavel.gateway.book.OutsideMarket;
import io.gavel.gateway.book.OutsideMarket.Condition;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.outside.FeedStatus.State;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.math.BigDecimal;
import java.net.http.HttpClient;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Keeps one venue connected, and knows how it is. When its {@link FeedHandler} fails or hears nothing, all its markets
 * are stale, and another handler is connected after a wait. For the gateway's feed thread, where nothing else is said.
 */
final class Feed implements AutoCloseable
{
    private static final Logger LOGGER = System.getLogger(Feed.class.getName());
    // A process that has just started takes seconds for its first handshake.
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int STALE_NAMED_MAX = 20;

    /** One venue of the feeds file. */
    record Config(String venue, String kind, FeedSymbols symbols, long silenceNs, FeedHandler.Connector connector)
    {
    }

    private final Config config;
    private final OutsideMarkets outside;
    private final Clock clock;
    private final Runnable waker;
    private final Backoff backoff = new Backoff();
    // By the venue's symbol. One that is named in the configuration has null until it is listed.
    private final Map<String, OutsideMarket> markets = new LinkedHashMap<>();
    // Invariant: null exactly while the state is STALE, or before the first duty cycle.
    private FeedHandler handler;
    private CompletableFuture<HttpClient> http;
    private State state = State.CONNECTING;
    private long nowNs;
    private long heardNs;
    private long retryNs;
    private long retryWaitMinNs;
    private long pausedUntilNs;
    private long statusDueNs;
    private long logDueNs;
    private long newestTimeNs;
    private long lagMs = -1;
    // The least lag of this connection, which has the difference of the two clocks in it.
    private long leastLagMs;
    private boolean isLate;
    private long lateSinceNs;
    private long updates;
    private long resyncs;
    private long unfit;
    private long failures;
    private String problem;
    private String problemTime;
    private Map<String, Long> withoutEffect = Map.of();
    private volatile FeedStatus status;

    /** The waker ends a sleep of the feed thread. */
    Feed(final Config config, final OutsideMarkets outside, final Clock clock, final Runnable waker)
    {
        this.config = config;
        this.outside = outside;
        this.clock = clock;
        this.waker = waker;
        config.symbols().named().forEach(entry -> markets.put(entry.venueSymbol(), null));
        outside.listStored(venue(), config.symbols()::isOurs);
        nowNs = System.nanoTime();
        retryNs = nowNs;
        pausedUntilNs = nowNs;
        logDueNs = nowNs;
        publishStatus();
    }

    /** Connects, polls or gives up, at a time of {@link System#nanoTime()}. Returns how much was done. */
    int doWork(final long timeNs)
    {
        nowNs = timeNs;
        int work = 0;
        try
        {
            work = poll();
        }
        catch (final Refusal e)
        {
            final Refusal explained = null == handler ? e : handler.explain(e);
            pauseConnections(explained.pauseNs());
            fail(explained.getMessage(), null);
        }
        catch (final IOException e)
        {
            fail(null == e.getMessage() ? e.getClass().getSimpleName() : e.getMessage(), e.getCause());
        }
        catch (final RuntimeException e)
        {
            LOGGER.log(Level.ERROR, "feed " + venue(), e);
            fail("the handler has a fault: see the gateway's log", null);
        }
        if (state != status.state() || nowNs - statusDueNs >= 0)
        {
            publishStatus();
        }
        return work;
    }

    private int poll() throws IOException
    {
        if (null == handler)
        {
            if (State.STALE == state && nowNs - retryNs < 0)
            {
                return 0;
            }
            state = State.CONNECTING;
            heardNs = nowNs;
            leastLagMs = Long.MAX_VALUE;
            // The venue may have dropped them meanwhile.
            markets.keySet().removeIf(venueSymbol -> !config.symbols().isNamed(venueSymbol));
            handler = config.connector().connect(this);
        }
        final int work = handler.doWork(nowNs);
        if (0 != newestTimeNs)
        {
            checkLag();
        }
        final long limitNs = State.LIVE == state ? silenceNs() : Math.max(silenceNs(), CONNECT_TIMEOUT_NS);
        if (nowNs - heardNs > limitNs)
        {
            throw new IOException("the venue was silent for " + TimeUnit.NANOSECONDS.toSeconds(limitNs) + " s");
        }
        return work;
    }

    /** Books that stay far behind are no better than those of a silent venue. A new connection has no backlog. */
    private void checkLag() throws IOException
    {
        lagMs = Math.max(0, clock.millis() - TimeUnit.NANOSECONDS.toMillis(newestTimeNs));
        newestTimeNs = 0;
        leastLagMs = Math.min(leastLagMs, lagMs);
        lateSinceNs = isLate ? lateSinceNs : nowNs;
        isLate = lagMs - leastLagMs > TimeUnit.NANOSECONDS.toMillis(silenceNs());
        if (isLate && nowNs - lateSinceNs > silenceNs())
        {
            throw new IOException("its updates are " + TimeUnit.MILLISECONDS.toSeconds(lagMs) + " s late");
        }
    }

    /** The cause may name addresses, so only the log has it. */
    private void fail(final String reason, final Throwable cause)
    {
        close();
        for (final OutsideMarket market : markets.values())
        {
            if (null != market)
            {
                market.condition(Condition.STALE);
            }
        }
        state = State.STALE;
        failures++;
        lagMs = -1;
        newestTimeNs = 0;
        retryNs = backoff.onFailure(nowNs, Math.max(pausedUntilNs - nowNs, retryWaitMinNs));
        remember(reason);
        LOGGER.log(Level.WARNING, "feed " + venue() + " is stale: " + problem +
            (null == cause ? "" : " (" + FeedSettings.shown(cause.toString()) + ")") +
            "; next try in " + TimeUnit.NANOSECONDS.toMillis(retryNs - nowNs) + " ms");
    }

    /** The venue wants no new connection for so long. */
    void pauseConnections(final long pauseNs)
    {
        pausedUntilNs = nowNs + pauseNs;
    }

    /** From now on the next connection waits so long at least, also after later failures. */
    void retryWaitMinNs(final long waitNs)
    {
        retryWaitMinNs = waitNs;
    }

    /** The venue has sent something that could be read, if only a heartbeat. */
    void onHeard()
    {
        heardNs = nowNs;
        if (State.LIVE != state)
        {
            state = State.LIVE;
            LOGGER.log(Level.INFO, "feed " + venue() + " is live");
        }
    }

    /**
     * Lists a market of the venue, or finds it. With another tick or lot than before it is a new one, and stale.
     *
     * @return null where the symbol is not followed, or does not fit; the second is counted and told.
     */
    OutsideMarket list(final String venueSymbol, final BigDecimal tick, final BigDecimal lot)
    {
        if (!config.symbols().isWanted(venueSymbol))
        {
            return null;
        }
        try
        {
            if (tick.signum() <= 0 || lot.signum() <= 0)
            {
                throw new IllegalArgumentException("its decimals are missing, or more than 12");
            }
            final OutsideMarket market = outside.list(venue(), config.symbols().ours(venueSymbol), tick, lot);
            markets.put(venueSymbol, market);
            return market;
        }
        catch (final IllegalArgumentException e)
        {
            onUnfit(venueSymbol + " is left out: " + e.getMessage());
            if (null != markets.get(venueSymbol))
            {
                markets.get(venueSymbol).condition(Condition.STALE);
            }
            return null;
        }
    }

    /** The venue has a market no more, unless it lists it again. Only one that the configuration names is missed. */
    void unlist(final OutsideMarket market)
    {
        market.condition(Condition.STALE);
        if (!config.symbols().isNamed(market.symbol()))
        {
            markets.remove(market.symbol(), market);
        }
    }

    /**
     * Ends an update of a market, counts it, and takes the lag from it.
     *
     * @param timeNs the venue's time of it, since 1970; 0 where it tells none, and for a snapshot. Below 0
     *               where it could not be read, which is counted and told.
     */
    void commit(final OutsideMarket market, final long timeNs)
    {
        if (timeNs < 0)
        {
            onUnfit("an update of " + market.symbol() + " has a time that cannot be read, and gets ours");
        }
        market.commit(Math.max(0, timeNs));
        updates++;
        newestTimeNs = timeNs > 0 ? timeNs : newestTimeNs;
    }

    /** A book is not the venue's any more. The handler makes it {@link Condition#CURRENT} once it has it anew. */
    void onGap(final OutsideMarket market, final String reason)
    {
        market.condition(Condition.GAPPED);
        resyncs++;
        tell(market.symbol() + " is fetched anew: " + reason);
    }

    /** Something is left out, as it cannot be read or held. */
    void onUnfit(final String reason)
    {
        unfit++;
        tell(reason);
    }

    /** Shows how many messages of each type have changed nothing, on this connection. */
    void withoutEffect(final Map<String, Long> counts)
    {
        withoutEffect = counts;
    }

    /** Shows a problem in the status, which is public. At most one a second is logged. */
    void tell(final String reason)
    {
        remember(reason);
        if (nowNs - logDueNs >= 0)
        {
            logDueNs = nowNs + LOG_INTERVAL_NS;
            LOGGER.log(Level.WARNING, "feed " + venue() + ": " + problem);
        }
    }

    private void remember(final String reason)
    {
        problem = FeedSettings.shown(reason);
        problemTime = clock.instant().toString();
    }

    private void publishStatus()
    {
        final List<String> named = new ArrayList<>();
        int stale = 0;
        for (final Map.Entry<String, OutsideMarket> each : markets.entrySet())
        {
            final boolean isCurrent = null != each.getValue() && Condition.CURRENT == each.getValue().condition();
            if (!isCurrent && stale++ < STALE_NAMED_MAX)
            {
                named.add(each.getKey());
            }
        }
        statusDueNs = nowNs + STATUS_INTERVAL_NS;
        status = new FeedStatus(venue(), config.kind(), state, markets.size(), stale, List.copyOf(named),
            lagMs < 0 ? null : lagMs, updates, resyncs, unfit, failures, problem, problemTime, withoutEffect);
    }

    /** Any thread: as of a quarter of a second ago at most. */
    FeedStatus status()
    {
        return status;
    }

    /** Any thread: has the handler polled soon. */
    void wake()
    {
        waker.run();
    }

    String venue()
    {
        return config.venue();
    }

    FeedSymbols symbols()
    {
        return config.symbols();
    }

    /** When this duty cycle began, by {@link System#nanoTime()}. */
    long nowNs()
    {
        return nowNs;
    }

    /** The client of all its connections. Its thread serves no other venue. Making it takes too long to wait for. */
    CompletableFuture<HttpClient> http()
    {
        if (null == http)
        {
            http = CompletableFuture.supplyAsync(
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)::build, WebSocketLine.POOL);
        }
        return http;
    }

    /** How long the venue may say nothing. */
    long silenceNs()
    {
        return config.silenceNs();
    }

    @Override
    public void close()
    {
        final FeedHandler closed = handler;
        handler = null;
        CloseHelper.close(closed);
    }
}
