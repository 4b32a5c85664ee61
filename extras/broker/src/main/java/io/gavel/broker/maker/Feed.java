package io.gavel.broker.maker;

import io.gavel.itch.ItchDecoder;
import io.gavel.itch.ItchSession;
import io.gavel.itch.ItchStock;
import io.gavel.itch.receiver.ItchBook;
import io.gavel.itch.receiver.ItchListener;
import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Listing;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.concurrent.TimeUnit;

/** One instrument's book from the ITCH feed, without the maker's own orders: else it would chase them. */
final class Feed implements ItchListener, AutoCloseable
{
    private static final long PRICE_MAX = 0xFFFF_FFFFL;

    private final Echo bid = new Echo();
    private final Echo ask = new Echo();
    private final ItchStock stock;
    private final long staleNs;
    private final Runnable onTick;
    private final ItchReceiver receiver;
    // Null until the session lists the instrument.
    private ItchBook book;
    private boolean hasChanged;
    private long interruptions;
    private long midnightNs;
    private long tickSequence;
    private long tickNs;

    /** Begins to listen. {@code onTick} runs within {@link #poll()}, after each packet that concerns the instrument. */
    Feed(final ItchReceiver.Context lines, final Listing listing, final Duration stale, final Runnable onTick)
        throws IOException
    {
        stock = ItchStock.of(listing);
        if (stock == null)
        {
            throw new IllegalArgumentException("ITCH has no room for the id, tick or lot of " + listing.symbol());
        }
        staleNs = stale.toNanos();
        this.onTick = onTick;
        receiver = ItchReceiver.open(lines.silence(stale), this);
    }

    int poll() throws IOException
    {
        final int work = receiver.poll();
        // A retransmission, a snapshot and silence change things without a line's packet.
        onPacketEnd();
        return work;
    }

    @Override
    public void onReset(final String session)
    {
        book = null;
        interruptions++;
        bid.reset();
        ask.reset();
        midnightNs = TimeUnit.DAYS.toNanos(ItchSession.date(session).orElse(LocalDate.EPOCH).toEpochDay());
    }

    @Override
    public void onState(final ItchReceiver.State state)
    {
        hasChanged = true;
    }

    @Override
    public void onMessage(final long sequence, final ItchDecoder message, final ItchBook itsBook)
    {
        if (itsBook == null || message.locate() != stock.locate())
        {
            return;
        }
        switch (message.type())
        {
            case STOCK_DIRECTORY -> onListed(itsBook);
            case STOCK_TRADING_ACTION -> interruptions++;
            case ADD_ORDER -> (message.addedSide() == 'B' ? bid : ask).onAdded(message);
            case ORDER_EXECUTED, ORDER_EXECUTED_WITH_PRICE, ORDER_CANCEL, ORDER_DELETE ->
            {
                bid.onReduced(message);
                ask.onReduced(message);
            }
            default ->
            {
            }
        }
        tickSequence = sequence;
        tickNs = midnightNs + message.timestampNs();
        hasChanged = true;
    }

    private void onListed(final ItchBook listed)
    {
        if (!listed.stock().equals(stock))
        {
            throw new IllegalStateException("expected " + stock + " in the feed, actual " + listed.stock() +
                ": it is another venue's feed, or the instrument was renamed");
        }
        book = listed;
    }

    @Override
    public void onPacketEnd()
    {
        if (hasChanged)
        {
            hasChanged = false;
            onTick.run();
        }
    }

    /** A feed that is heard may still lag. The maker's own orders show that. */
    boolean isCurrent(final long nowNs)
    {
        return receiver.state() == ItchReceiver.State.LIVE &&
            !bid.isAwaitedSince(nowNs - staleNs) && !ask.isAwaitedSince(nowNs - staleNs);
    }

    boolean isTrading()
    {
        return book != null && book.phase() == TradingPhase.CONTINUOUS;
    }

    /** Counts the changes of phase, and the snapshots that may hide one. */
    long interruptions()
    {
        return interruptions;
    }

    boolean canShow(final long priceTicks)
    {
        return priceTicks >= 1 && priceTicks <= PRICE_MAX / stock.tickUnits();
    }

    /** The best price of the others; 0 for none. */
    long bestTicks(final Side side)
    {
        final int level = bestLevel(side);
        return level < book.levels(side) ? book.price(side, level) / stock.tickUnits() : 0;
    }

    /** What the others have at their best price. There must be one. */
    long bestLots(final Side side)
    {
        return othersLots(side, bestLevel(side));
    }

    private int bestLevel(final Side side)
    {
        return book.levels(side) > 0 && othersLots(side, 0) == 0 ? 1 : 0;
    }

    private long othersLots(final Side side, final int level)
    {
        return book.shares(side, level) - echo(side).lotsAt(book.price(side, level));
    }

    /** An order was sent, or moved. */
    void await(final Side side, final long priceTicks, final long lots, final long nowNs)
    {
        echo(side).await(priceTicks * stock.tickUnits(), lots, nowNs);
    }

    Echo echo(final Side side)
    {
        return side == Side.BUY ? bid : ask;
    }

    /** Of the instrument's last message; 0 where that came in a snapshot. */
    long tickSequence()
    {
        return tickSequence;
    }

    /** The venue's time of that message, since 1970. */
    long tickNs()
    {
        return tickNs;
    }

    int port()
    {
        return receiver.port(0);
    }

    @Override
    public void close()
    {
        receiver.close();
    }
}
