package io.gavel.gateway.book;

import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Listing;

import java.math.BigInteger;
import java.util.concurrent.TimeUnit;

/**
 * The port through which a feed changes one market of another venue. An update is any number of changes, and then
 * {@link #commit(long)}. A feed never leaves an update half done when it gives the thread back, unless the market is
 * stale or gapped. A market begins empty, stale and in continuous trading. For the gateway's feed thread.
 *
 * <p>A value out of range is refused with an {@link IllegalArgumentException}, and changes nothing.
 */
public final class OutsideMarket
{
    /** Levels of one side. Beyond it the worst level goes. */
    public static final int LEVELS_MAX = 5_000;
    /** A level's id has its price and its side. */
    public static final long PRICE_TICKS_MAX = (1L << 62) - 1;
    /** Whether the book is the venue's. */
    public enum Condition
    {
        CURRENT,
        /** The feed is silent or down, or has not begun. */
        STALE,
        /** An update is missing or a checksum is wrong, and the book is fetched anew. */
        GAPPED
    }

    private static final int LOTS_DIGITS_MAX = 36;
    private static final BigInteger LOTS_END = BigInteger.TEN.pow(LOTS_DIGITS_MAX);
    // The history holds the candle of such a day also where tick and lot have 12 decimals.
    private static final double DAY_VOLUME_MAX = 1e24;
    private static final double DAY_WORTH_MAX = 1e22;
    private static final double STEP_UNIT = 1e-12;

    /** Null for a consolidated market itself, and for one that another has replaced. */
    Consolidation consolidation;
    final ArrayBook book;

    private final OutsideMarkets owner;
    private final String venue;
    private final String symbol;
    private final Market market;
    private Condition condition = Condition.STALE;
    private long date;
    // Near enough to check their bounds.
    private double dayVolume;
    private double dayWorth;

    OutsideMarket(final OutsideMarkets owner, final String venue, final String symbol, final Market market)
    {
        this.owner = owner;
        this.venue = venue;
        this.symbol = symbol;
        this.market = market;
        book = (ArrayBook)market.book();
        market.outside = this;
        market.trades().beginLater();
    }

    /** Empties the book, as before a snapshot. */
    public void clear()
    {
        truncate(0);
    }

    /** Sets what is offered at a price. 0 lots remove the level, also one that is not there. */
    public void level(final Side side, final long priceTicks, final long lots)
    {
        level(side, priceTicks, lots, null);
    }

    /** The same with the quantity of a {@link Sized}, of at most 36 digits. */
    public void level(final Side side, final long priceTicks, final long lots, final BigInteger largeLots)
    {
        check(priceTicks, lots, largeLots, 0);
        final int before = book.orderCount();
        final long id = priceTicks << 1 | (Side.BUY == side ? 0 : 1);
        if (lots > 0 && owner.isFull() && 0 == book.level(side, priceTicks).lots())
        {
            owner.requireRoom();
        }
        book.set(id, side, priceTicks, lots, largeLots);
        book.truncate(side, LEVELS_MAX);
        owner.onLevels(book.orderCount() - before);
    }

    /** Keeps so many of the best levels of each side. */
    public void truncate(final int depth)
    {
        final int before = book.orderCount();
        book.truncate(Side.BUY, depth);
        book.truncate(Side.SELL, depth);
        owner.onLevels(book.orderCount() - before);
    }

    /**
     * Copies the best levels of a side, best first, as many as the arrays hold. Lots are capped as in {@link Sized}.
     *
     * @return how many it copied.
     */
    public int best(final Side side, final long[] priceTicks, final long[] lots)
    {
        return book.copy(side, priceTicks, lots);
    }

    /**
     * A trade, which leaves the book as it is. It gets an id and a time of this gateway's, so that both only rise.
     *
     * @param tradeId       the venue's own, by which {@link #bust(long)} finds it.
     * @param aggressorSide null in an auction.
     */
    public void trade(final long tradeId, final long priceTicks, final long lots, final Side aggressorSide)
    {
        trade(tradeId, priceTicks, lots, null, aggressorSide);
    }

    /** The same with the quantity of a {@link Sized}. */
    public void trade(
        final long tradeId, final long priceTicks, final long lots, final BigInteger largeLots, final Side aggressor)
    {
        trade(0, tradeId, priceTicks, lots, largeLots, aggressor);
    }

    /** The same for a trade that another instrument has made. */
    void trade(final int sourceId, final long tradeId, final long priceTicks, final long lots,
        final BigInteger largeLots, final Side aggressorSide)
    {
        check(priceTicks, lots, largeLots, 1);
        final long id = owner.nextId();
        final long timeNs = OutsideMarkets.timeNsOf(id);
        if (TimeUnit.NANOSECONDS.toDays(timeNs) != date)
        {
            date = TimeUnit.NANOSECONDS.toDays(timeNs);
            dayVolume = 0;
            dayWorth = 0;
            market.day().begin((int)date, false);
        }
        final double volume = (null == largeLots ? lots : largeLots.doubleValue()) * instrument().lotSize() * STEP_UNIT;
        final double worth = volume * priceTicks * instrument().tickSize() * STEP_UNIT;
        if (dayVolume + volume > DAY_VOLUME_MAX || dayWorth + worth > DAY_WORTH_MAX)
        {
            throw new IllegalArgumentException(
                instrument().symbol() + ": expected a day's volume of at most 10^24, worth at most 10^22");
        }
        dayVolume += volume;
        dayWorth += worth;
        owner.onTrade(
            this, sourceId, tradeId, new Trade(id, priceTicks, lots, aggressorSide, timeNs, false, false, largeLots));
    }

    /**
     * The venue has declared a trade void.
     *
     * @return false where the trade is unknown, or too old to be found.
     */
    public boolean bust(final long tradeId)
    {
        return null != owner.onTradeChange(this, 0, tradeId, 0, BigInteger.ZERO);
    }

    /** Only a market in continuous trading counts for the consolidated quote. */
    public void phase(final TradingPhase phase)
    {
        if (phase != market.state().phase())
        {
            market.onState(market.state().enter(phase, owner.nowNs(), 0, null));
        }
    }

    /** Takes effect at once, without a commit. The book stays as it is. */
    public void condition(final Condition newCondition)
    {
        if (newCondition != condition)
        {
            owner.onCurrent(Condition.CURRENT == newCondition ? 1 : Condition.CURRENT == condition ? -1 : 0);
            condition = newCondition;
            commit(market.timeNs());
        }
    }

    /**
     * Ends an update: clients and the consolidated quote get it.
     *
     * @param timeNs the venue's time of it, since 1970; 0 where it tells none.
     */
    public void commit(final long timeNs)
    {
        owner.onCommit(this, timeNs);
    }

    /** Takes over the day of the market that had its symbol, where that one's prices and sizes fit these units. */
    void goOnFrom(final OutsideMarket earlier)
    {
        final Listing before = earlier.instrument();
        final long ticks = before.tickSize() / instrument().tickSize();
        if (0 == before.tickSize() % instrument().tickSize() && 0 == before.lotSize() % instrument().lotSize() &&
            earlier.market.statistics().highTicks() <= PRICE_TICKS_MAX / ticks)
        {
            date = earlier.date;
            dayVolume = earlier.dayVolume;
            dayWorth = earlier.dayWorth;
            market.day().goOnFrom(earlier.market.day(), ticks, before.lotSize() / instrument().lotSize());
        }
    }

    /** Another market has its symbol. */
    void retire()
    {
        if (null != consolidation)
        {
            consolidation = null;
            clear();
        }
        condition(Condition.STALE);
    }

    private void check(final long priceTicks, final long lots, final BigInteger largeLots, final long lotsMin)
    {
        if (priceTicks < 1 || priceTicks > PRICE_TICKS_MAX || lots < lotsMin ||
            null != largeLots && largeLots.compareTo(LOTS_END) >= 0)
        {
            throw new IllegalArgumentException(instrument().symbol() + ": expected 1 to " + PRICE_TICKS_MAX +
                " ticks and " + lotsMin + " to 10^" + LOTS_DIGITS_MAX + " lots, actual " + priceTicks + " and " +
                Sized.exact(lots, largeLots));
        }
    }

    public Condition condition()
    {
        return condition;
    }

    /** As {@code KRAKEN}. */
    public String venue()
    {
        return venue;
    }

    /** Our symbol, without the venue: {@code BTC/USD}. */
    public String symbol()
    {
        return symbol;
    }

    /** Tick, lot, and the market's own symbol: {@code KRAKEN:BTC/USD}. */
    public Listing instrument()
    {
        return market.instrument();
    }

    /** To read from. */
    public Market market()
    {
        return market;
    }
}
