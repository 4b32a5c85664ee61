package io.gavel.gateway.history;

import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeChange;
import io.gavel.gateway.projection.Retention;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The trades and candles of outside and consolidated markets. They have a {@link History} of their own, which nothing
 * that happens to our own venue touches. For the feed's thread.
 */
public final class OutsideHistory implements AutoCloseable
{
    private static final String FILE_NAME = "outside-history.db";
    private static final long CLOSE_WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    private final OutsideTrades trades;
    private final History history;
    private final LiveCandles candles;
    // The markets whose newest candles somebody has asked for. Those of others are read when that happens.
    private final Int2ObjectHashMap<Market> followed = new Int2ObjectHashMap<>();

    /** Keeps nothing but the newest candles. */
    public OutsideHistory()
    {
        this(null, null);
    }

    private OutsideHistory(final OutsideTrades trades, final History history)
    {
        this.trades = trades;
        this.history = history;
        candles = new LiveCandles(history, instrumentId -> followed.get(instrumentId).instrument());
    }

    /**
     * Opens a file in a directory, or a schema of its own in a PostgreSQL database.
     *
     * @param url of JDBC; empty for the file.
     * @throws IOException where the file cannot be used.
     */
    public static OutsideHistory launch(final Path directory, final String url, final Retention retention)
        throws IOException
    {
        final OutsideTrades trades = new OutsideTrades();
        return new OutsideHistory(trades, History.launch(
            url.isEmpty() ? new SqliteStore(directory.resolve(FILE_NAME), true) : new PostgresStore(url, true),
            retention, trades));
    }

    /** Any thread; null where nothing is kept. */
    public History history()
    {
        return history;
    }

    /** The newest candles, which have those of this market from here on. */
    public LiveCandles candles(final Market market)
    {
        followed.put(market.instrument().instrumentId(), market);
        return candles;
    }

    /** Time passes, up to an id of {@link OutsideMarkets#nextId()}. */
    public void onTime(final long id)
    {
        add(id, null, null, null);
    }

    public void onTrade(final Market market, final Trade trade)
    {
        add(trade.matchId(), market, trade, null);
        if (null == history || followed.containsKey(market.instrument().instrumentId()))
        {
            candles.onTrade(market.instrument().instrumentId(), trade);
        }
    }

    public void onTradeChange(final Market market, final TradeChange change)
    {
        add(market.eventSeq(), market, null, change);
        if (followed.containsKey(market.instrument().instrumentId()))
        {
            candles.onTradeChange(market.instrument().instrumentId(), change);
        }
    }

    private void add(final long id, final Market market, final Trade trade, final TradeChange change)
    {
        candles.advance(id, OutsideMarkets.timeNsOf(id));
        if (null != trades)
        {
            trades.add(id, null == market ? null : market.instrument(), trade, change);
        }
    }

    /** Reads candles that are asked for, tells whose are others now, and returns how much was done. */
    public int doWork(final Consumer<Market> onChange)
    {
        return null == history ? 0 : candles.doWork(instrumentId -> onChange.accept(followed.get(instrumentId)));
    }

    /** Any thread, once the feed's has ended: commits what has come. */
    @Override
    public void close()
    {
        if (null != history)
        {
            // No recording has these trades. The history logs its own failures.
            history.ask(trades.lastId(), CLOSE_WAIT_NS, reader -> true).exceptionally(failure -> false)
                .completeOnTimeout(false, CLOSE_WAIT_NS, TimeUnit.NANOSECONDS).join();
            CloseHelper.close(history);
        }
    }
}
