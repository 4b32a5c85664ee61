package io.gavel.engine.instrument;

import io.gavel.engine.book.OrderBook;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;

/** How an instrument trades at the moment: its phase, its last price, and the orders that wait outside the book. */
public final class TradingState
{
    /** Whether an operator halted this instrument, and not only the market. */
    public boolean isHalted;
    /** Whether its group has closed and not begun another day, also where it is halted meanwhile. */
    public boolean isDayOver;
    /** The date of its statistics: days since 1970-01-01, 0 without a calendar. */
    public int tradingDate;
    /** The last event when its day ended last, 0 before the first: orders for the day accepted up to then end. */
    public long dayEndSeq;
    /** With shards: the events at which any auction, and a closing one, last ended the orders that wait for funds. */
    public long auctionEndSeq;
    public long closeEndSeq;
    /** What was published last of the auction that collects. */
    public Indicative indicative = Indicative.NONE;
    /** Whether orders came or went since the auction's price was looked at. */
    public boolean isIndicativeDue;
    public Collar collar = Collar.NONE;
    /** The price of the last trade: ticks, 0 before the first. */
    public long lastTicks;
    /** The group whose calendar it follows: 0..255. */
    public int groupId;
    /** The class of its fees: 0..63. */
    public int feeClass;

    /** Whether it takes no more orders, for good. */
    public boolean isDelisted;
    /** Whether another shard lists it. Here it counts as delisted then. */
    public boolean isElsewhere;
    /** Whether another shard listed it, and has delisted it since. */
    public boolean wasElsewhere;
    /** The move that took it from this shard; else 0. It keeps its terms, for a target that is restored. */
    public long leftByMoveId;
    /** The end of a volatility auction that a move has interrupted; else 0. */
    public long pausedUntilNs;

    /** The instrument whose symbol it took over, and the one that took its symbol over: 0 for none. */
    public int predecessorId;
    public int successorId;

    /** The last trade's number when only some instruments began a day for limits: those up to it count no more. */
    public long uncountedTrades;
    /** Whether orders of its day have used client order ids that are among the newer ones, or the earlier ones. */
    public boolean hasNewerIds;
    public boolean hasEarlierIds;

    private final DayStatistics day = new DayStatistics();
    private final WatchedOrders watched;
    private final OrderBook stops;
    private final OrderBook atClose;
    private TradingPhase phase = TradingPhase.CONTINUOUS;
    private long phaseUntilNs;

    /** What an auction would trade: a price of 0 for nothing. */
    public record Indicative(long priceTicks, long volumeLots, long surplusLots, Side surplusSide)
    {
        /** Nothing would trade. */
        public static final Indicative NONE = new Indicative(0, 0, 0, Side.NULL_VAL);
    }

    TradingState(final OrderBook stops, final OrderBook atClose, final WatchedOrders watched)
    {
        this.watched = watched;
        this.stops = stops;
        this.atClose = atClose;
    }

    public DayStatistics day()
    {
        return day;
    }

    /**
     * Stop orders that wait for their price. A buy stop lies on the side of the sells, so that the one that triggers
     * first is the best of its side, and a sell stop on the side of the buys.
     */
    public OrderBook stops()
    {
        return stops;
    }

    /** The stops that have no level in {@link #stops()}. */
    public WatchedOrders watched()
    {
        return watched;
    }

    /** Orders at the close that wait for the closing auction, each side in one queue: by side. */
    public OrderBook atClose()
    {
        return atClose;
    }

    public TradingPhase phase()
    {
        return phase;
    }

    /** When a timer ends the phase: log time, 0 where none does. */
    public long phaseUntilNs()
    {
        return phaseUntilNs;
    }

    /** Puts it into a phase, which a timer ends at a log time, or none where that is 0. */
    public void phase(final TradingPhase next, final long untilNs)
    {
        phase = next;
        phaseUntilNs = untilNs;
    }

    /** Whether orders rest without trading, until an auction uncrosses them. */
    public boolean isCollecting()
    {
        return TradingPhase.PRE_OPEN == phase || isInAuction();
    }

    /** Whether the price is told at which an auction would trade. */
    public boolean isInAuction()
    {
        return !isContinuous() && (TradingPhase.OPENING_AUCTION == phase || TradingPhase.CLOSING_AUCTION == phase ||
            TradingPhase.VOLATILITY_AUCTION == phase);
    }

    public boolean isContinuous()
    {
        return TradingPhase.CONTINUOUS == phase;
    }

    /** The price that an auction's is compared with: of the last trade, else the reference of the collar, else 0. */
    public long referenceTicks()
    {
        return 0 == lastTicks ? collar.referenceTicks() : lastTicks;
    }

    /** Moves the reference of the static band, as an auction does. */
    public void referenceTicks(final long ticks)
    {
        collar = new Collar(ticks, collar.staticBandBps(), collar.dynamicBandBps(), collar.pauseNs());
    }

    /** Whether this shard lists it, or another. */
    public boolean isListedAnywhere()
    {
        return !isDelisted || isElsewhere;
    }
}
