package io.gavel.gateway.alerts;

import io.gavel.events.LostEventsException;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeChange;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.history.TradeReader;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.AssetRenamedDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.InstrumentRenamedDecoder;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The trades that some gateway has yet to look at, by part. It reads our venue's events by itself, from a mark on, and
 * stops while it is full. So a database that is away holds up nothing else, and no trade is missed. For one thread.
 */
final class Backlog implements EventListener, TradeReader.Listener, AutoCloseable
{
    private static final Logger LOGGER = System.getLogger(Backlog.class.getName());
    private static final int TRADES_MAX = 1 << 17;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    // As long as a lease. A change of node takes less.
    private static final long CUT_OFF_NS = TimeUnit.SECONDS.toNanos(3);

    private final BiFunction<Checkpoint, EventListener, Projection.Stream> streams;
    private final Instruments instruments;
    private final TradeReader reader = new TradeReader(this);
    private final TradeWindows windows = new TradeWindows();
    // What each instrument's last trade has left. Trades up to exactFrom only fill the windows.
    private final Map<Integer, long[]> lastTrades = new HashMap<>();
    private final Alerts.Place exactFrom;
    private final Long2LongHashMap outsideLastTicks = new Long2LongHashMap(0);
    private final List<Deque<SeenTrade>> parts =
        Stream.<Deque<SeenTrade>>generate(ArrayDeque::new).limit(Places.OUTSIDE + 1).toList();
    private final Int2ObjectHashMap<Alerts.Place> lastQueued = new Int2ObjectHashMap<>();
    private final Alerts.Place[] done = new Alerts.Place[Places.OUTSIDE + 1];
    private Projection.Stream stream;
    private Checkpoint reached;
    private Alerts.Place lastTrade = Alerts.Place.NONE;
    private Alerts.Place lookedOutside = Alerts.Place.NONE;
    private long deliveredSeq;
    private int restores;
    private long openNs = System.nanoTime();
    private FeedState state = FeedState.CATCHING_UP;
    private boolean wasLive;
    private long movedNs = System.nanoTime();

    /** With null for the streams and the mark, it has other venues' trades alone. */
    Backlog(final BiFunction<Checkpoint, EventListener, Projection.Stream> streams, final Places.Start from,
        final Instruments instruments)
    {
        this.streams = streams;
        this.instruments = instruments;
        reached = null == from ? Checkpoint.BEGINNING : from.early().checkpoint();
        deliveredSeq = reached.eventSeq();
        exactFrom = null == from ? Alerts.Place.NONE : from.exact().place();
        lastTrades.putAll(null == from ? Map.of() : from.exact().lastTrades());
        Arrays.fill(done, Alerts.Place.NONE);
    }

    /** Reads what has come; returns how much it was. */
    int poll()
    {
        if (null == streams || isFull() || null == stream && System.nanoTime() - openNs < 0)
        {
            return 0;
        }
        try
        {
            stream = null == stream ? streams.apply(reached, this) : stream;
            final int work = stream.poll();
            reached = stream.reached();
            return work;
        }
        catch (final LostEventsException e)
        {
            LOGGER.log(Level.WARNING, "alerts: " + e.lost() + ". They look at its trades from there on");
            reached = e.lost().kept();
            deliveredSeq = reached.eventSeq();
            lastTrade = Alerts.Place.NONE;
            parts.subList(0, Places.PARTS).forEach(part -> part.removeIf(seen -> seen.eventSeq() > deliveredSeq));
            instruments.forget(0);
            restores++;
        }
        catch (final RuntimeException e)
        {
            LOGGER.log(Level.ERROR, "alerts: the events behind " + deliveredSeq + " are read again", e);
            openNs = System.nanoTime() + RETRY_NS;
        }
        close();
        return 0;
    }

    private boolean isFull()
    {
        return size() - parts.get(Places.OUTSIDE).size() >= TRADES_MAX;
    }

    int size()
    {
        int size = 0;
        for (final Deque<SeenTrade> part : parts)
        {
            size += part.size();
        }
        return size;
    }

    /** Whether its gateway should have parts: it has trades that others may not have, or will get the next ones. */
    boolean isFit()
    {
        return isFull() || FeedState.LIVE == state || wasLive && System.nanoTime() - movedNs < CUT_OFF_NS;
    }

    @Override
    public void onStateChange(final FeedState next, final int node)
    {
        movedNs = FeedState.LIVE == state ? System.nanoTime() : movedNs;
        wasLive |= FeedState.LIVE == next;
        state = next;
    }

    @Override
    public void onBegin(final Checkpoint from)
    {
        if (from.eventSeq() > deliveredSeq)
        {
            LOGGER.log(Level.WARNING, "alerts: events " + (deliveredSeq + 1) + " to " + from.eventSeq() +
                " are not recorded any more, so alerts can't look at their trades");
        }
    }

    @Override
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        // A batch that broke off comes again from its start.
        if (eventSeq > deliveredSeq)
        {
            deliveredSeq = eventSeq;
            if (FeedState.LIVE != state)
            {
                movedNs = System.nanoTime();
            }
            if (InstrumentRenamedDecoder.TEMPLATE_ID == templateId || AssetRenamedDecoder.TEMPLATE_ID == templateId)
            {
                instruments.forget(eventSeq);
            }
            reader.onEvent(templateId, buffer, offset);
        }
    }

    @Override
    public void onTrade(final int instrumentId, final Trade trade)
    {
        lastTrade = new Alerts.Place(trade.timeNs(), deliveredSeq);
        if (!lastTrade.isAfter(exactFrom))
        {
            windows.onTrade(instrumentId, trade);
            return;
        }
        final TradeWindows.Figures figures =
            windows.figures(instrumentId, lastTrades.getOrDefault(instrumentId, TradeWindows.Figures.NO_TRADE), trade);
        lastTrades.put(instrumentId, figures.after());
        final int part = Places.partOf(instrumentId);
        if (lastTrade.isAfter(done[part]))
        {
            lastQueued.put(instrumentId, lastTrade);
            parts.get(part).add(new SeenTrade(instrumentId, trade, deliveredSeq, lastTrade, figures, null));
        }
    }

    @Override
    public void onAdjusted(final InstrumentAdjustedDecoder event)
    {
        if (event.newShares() != event.oldShares())
        {
            windows.forget(event.instrumentId());
            if (new Alerts.Place(event.timeNs(), deliveredSeq).isAfter(exactFrom))
            {
                lastTrades.computeIfPresent(event.instrumentId(), (id, last) -> TradeWindows.Figures.ofPrice(last[0]));
            }
        }
    }

    /** Such a trade never comes again. Returns false where the oldest had to make room for it. */
    boolean onOutsideTrade(final Instruments.Instrument market, final Trade trade, final long eventSeq)
    {
        final int instrumentId = market.listing().instrumentId();
        final Deque<SeenTrade> part = parts.get(Places.OUTSIDE);
        part.add(new SeenTrade(instrumentId, trade, eventSeq, new Alerts.Place(trade.timeNs(), 0),
            windows.figures(instrumentId, outsideLastTicks.put(instrumentId, trade.priceTicks()), trade), market));
        return part.size() <= TRADES_MAX || null == part.remove();
    }

    @Override
    public void onTradeChange(final int instrumentId, final TradeChange change)
    {
        // A trigger stands, and so do the windows.
    }

    @Override
    public void onDay(final int instrumentId, final long date, final boolean isFinal)
    {
        // No condition looks at days.
    }

    /** How often it has lost events. */
    int restores()
    {
        return restores;
    }

    /** Whether a trade of one of our venue's instruments may still wait. */
    boolean hasTradeOf(final int instrumentId)
    {
        final Alerts.Place last = lastQueued.get(instrumentId);
        final SeenTrade first = null == last ? null : parts.get(Places.partOf(instrumentId)).peek();
        return null != first && !first.place().isAfter(last);
    }

    /** Oldest first. */
    Deque<SeenTrade> trades(final int part)
    {
        return parts.get(part);
    }

    /** How far a part is known to be stored. */
    Alerts.Place done(final int part)
    {
        return done[part];
    }

    /** Some gateway has looked at a part's trades up to a place. */
    void onDone(final int part, final Alerts.Place place)
    {
        done[part] = place;
        final Deque<SeenTrade> trades = parts.get(part);
        while (!trades.isEmpty() && !trades.peek().place().isAfter(place))
        {
            trades.remove();
        }
    }

    /** This gateway has stored a part's place. */
    void onStored(final int part, final Alerts.Place place)
    {
        done[part] = place;
    }

    /** Notes a place that this gateway has reached in other venues' trades, and returns the furthest. */
    Alerts.Place lookedOutside(final Alerts.Place place)
    {
        lookedOutside = lookedOutside.max(place);
        return lookedOutside;
    }

    /** Up to where it has had all trades of our venue. */
    Alerts.Place read()
    {
        return lastTrade.max(new Alerts.Place(Math.abs(reached.timeNs()), reached.eventSeq()));
    }

    /** A mark of where it is, if that is in a later minute than the given one. */
    Optional<Places.Mark> markAfter(final long minute)
    {
        return reached.eventSeq() == deliveredSeq && read().isAfter(exactFrom) &&
            TimeUnit.NANOSECONDS.toMinutes(Math.abs(reached.timeNs())) > minute ?
            Optional.of(new Places.Mark(reached, new HashMap<>(lastTrades))) : Optional.empty();
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(stream);
        stream = null;
        onStateChange(FeedState.CATCHING_UP, -1);
    }
}
