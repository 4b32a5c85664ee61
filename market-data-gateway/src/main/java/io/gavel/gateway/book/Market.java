package io.gavel.gateway.book;

import io.gavel.schema.Side;
import io.gavel.venue.Listing;
import io.netty.buffer.ByteBuf;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * All that the public may know of one instrument: book, trades, quote, state, auctions and the figures of its
 * day. For one thread.
 */
public final class Market
{
    private static final int ELSEWHERE = 2;

    private Listing instrument;
    private final OrderBook book;
    private final TradeHistory trades = new TradeHistory();
    private final AuctionHistory auctions = new AuctionHistory();
    private final DayStats day = new DayStats();
    private InstrumentState state;
    private long eventSeq;
    private long timeNs;
    private boolean isConsistent = true;
    private boolean isDelisted;
    // Invariant: a market of another shard is delisted here, and never had an order.
    private boolean isElsewhere;
    // The last trade as a corporate action has left it, until the next trade; else null.
    private Trade adjustedLast;

    /** The market that had its symbol before, or null. */
    Market predecessor;
    OutsideMarket outside;

    /**
     * A market where nothing happened yet.
     *
     * @param timeNs log time of that event.
     */
    Market(final Listing instrument, final long eventSeq, final long timeNs)
    {
        this(instrument, new OrderBook(instrument), eventSeq, timeNs);
    }

    Market(final Listing instrument, final OrderBook book, final long eventSeq, final long timeNs)
    {
        this.instrument = instrument;
        this.book = book;
        this.state = InstrumentState.added(timeNs);
        this.eventSeq = eventSeq;
        this.timeNs = timeNs;
    }

    /** Writes all but what is traded. */
    void write(final ByteBuf to)
    {
        to.writeBoolean(isConsistent);
        state.write(to);
        day.write(to);
        auctions.write(to);
        trades.write(to);
        book.write(to);
        // These come last, so that the files of other markets stay as they were.
        if (isDelisted || null != adjustedLast)
        {
            to.writeByte(isElsewhere ? ELSEWHERE : isDelisted ? 1 : 0);
        }
        if (null != adjustedLast)
        {
            adjustedLast.write(to);
        }
    }

    /** Reads what {@link #write(ByteBuf)} wrote, where nothing happened yet. */
    void read(final ByteBuf from)
    {
        isConsistent = from.readBoolean();
        state = InstrumentState.read(from);
        day.read(from);
        auctions.read(from);
        trades.read(from);
        book.read(from);
        final int delisting = from.isReadable() ? from.readByte() : 0;
        isDelisted = 0 != delisting;
        isElsewhere = ELSEWHERE == delisting;
        adjustedLast = from.isReadable() ? Trade.read(from) : null;
    }

    /** An event that concerns this instrument begins. */
    void touch(final long seq, final long nowNs)
    {
        eventSeq = seq;
        timeNs = nowNs;
    }

    void onTrade(final Trade trade)
    {
        trades.add(trade);
        adjustedLast = null;
        day.trade(trade);
    }

    /** A trade of before is void or corrected. The figures of the day are not touched: the venue tells them anew. */
    void onTradeChange(final TradeChange change)
    {
        trades.change(change);
        if (null != adjustedLast && adjustedLast.matchId() == change.matchId())
        {
            adjustedLast = null;
        }
    }

    /** A split or a dividend has moved the last price. Its size is 0 where its trade is not known here. */
    void onAdjusted(final long lastTicks, final int newShares, final int oldShares)
    {
        final Trade last = Objects.requireNonNullElse(lastTrade(), new Trade(0, 0, 0, null, timeNs));
        final long lots = Math.min(last.lots(), Long.MAX_VALUE / newShares) * newShares / oldShares;
        adjustedLast = 0 == lastTicks ? null :
            new Trade(last.matchId(), lastTicks, lots, last.aggressorSide(), last.timeNs());
    }

    /** The instrument, or one of its assets, has another symbol. */
    void rename(final Listing renamed)
    {
        instrument = renamed;
    }

    void onState(final InstrumentState newState)
    {
        state = newState;
    }

    /** The auction is over; its price is the reference from here on. */
    void onAuction(final Uncrossing auction)
    {
        auctions.add(auction);
        book.endAuction();
        state = state.with((Uncrossing)null);
        if (auction.priceTicks() > 0)
        {
            state = state.with(state.collar().withReference(auction.priceTicks()));
        }
    }

    DayStats day()
    {
        return day;
    }

    void delist()
    {
        isDelisted = true;
    }

    void leaveToOtherShard()
    {
        isDelisted = true;
        isElsewhere = true;
    }

    /** Whether it is another shard's, and only has its id here. */
    public boolean isElsewhere()
    {
        return isElsewhere;
    }

    /** Whether it takes no more orders, for good. */
    public boolean isDelisted()
    {
        return isDelisted;
    }

    /** This instrument, and those that had its symbol before: a copy. */
    public Succession succession()
    {
        return Succession.of(listingsUpTo(this));
    }

    /** The instruments of its {@link #succession()} before this one, oldest first. */
    public List<Listing> predecessors()
    {
        return null == predecessor ? List.of() : listingsUpTo(predecessor);
    }

    private List<Listing> listingsUpTo(final Market newest)
    {
        final List<Listing> listings = new ArrayList<>();
        for (Market each = newest; null != each; each = each.predecessor)
        {
            if (each.instrument.base().equals(instrument.base()) && each.instrument.quote().equals(instrument.quote()))
            {
                listings.add(0, each.instrument);
            }
        }
        return listings;
    }

    void markInconsistent()
    {
        isConsistent = false;
    }

    /** Whether it is another venue's, or a consolidated one. */
    public boolean isOutside()
    {
        return null != outside;
    }

    /** Its venue and condition; null for a market of our own venue. */
    public OutsideMarket outside()
    {
        return outside;
    }

    /** What is traded: the instrument. */
    public Listing instrument()
    {
        return instrument;
    }

    /** The open orders: the book, live. */
    public OrderBook book()
    {
        return book;
    }

    /** The newest trades: the history, live. */
    public TradeHistory trades()
    {
        return trades;
    }

    /** Of the last event that concerned this instrument: eventSeq. */
    public long eventSeq()
    {
        return eventSeq;
    }

    /** Log time of the last event that concerned this instrument: nanoseconds since 1970. */
    public long timeNs()
    {
        return timeNs;
    }

    /**
     * False once an event contradicted the book, which is then never called current again.
     *
     * @return true where every event fitted.
     */
    public boolean isConsistent()
    {
        return isConsistent;
    }

    /**
     * Best bid, best ask and last trade, which may be of a predecessor.
     *
     * @return a copy.
     */
    public Quote quote()
    {
        final BookLevel bid = book.bestLevel(Side.BUY);
        final BookLevel ask = book.bestLevel(Side.SELL);
        Market traded = this;
        while (null == traded.lastTrade() && null != traded.predecessor)
        {
            traded = traded.predecessor;
        }
        final Trade last = traded.lastTrade();
        return new Quote(
            null == bid ? null : instrument.price(bid.priceTicks()),
            null == bid ? instrument.quantity(0) : bid.quantity(instrument),
            null == ask ? null : instrument.price(ask.priceTicks()),
            null == ask ? instrument.quantity(0) : ask.quantity(instrument),
            null == last ? null : traded.instrument.price(last.priceTicks()),
            null == last ? instrument.quantity(0) : last.quantity(traded.instrument),
            eventSeq,
            timeNs);
    }

    /** The newest trade that is not void, adjusted for the corporate actions since; or null. */
    public Trade lastTrade()
    {
        return null != adjustedLast ? adjustedLast : trades.last();
    }

    /** How it is traded now: immutable. */
    public InstrumentState state()
    {
        return state;
    }

    /** The newest auctions: the history, live. */
    public AuctionHistory auctions()
    {
        return auctions;
    }

    /** Figures of the day so far, or of the day before where nothing was traded since: a copy. */
    public DayStatistics statistics()
    {
        return day.statistics();
    }
}
