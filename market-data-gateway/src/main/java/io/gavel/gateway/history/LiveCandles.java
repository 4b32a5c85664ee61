package io.gavel.gateway.history;

import io.gavel.candle.CandleInterval;
import io.gavel.candle.DayEnd;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeChange;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.venue.Listing;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

/**
 * The newest candles and averages of all instruments, as the trades come. Where more than the next trade changes them
 * (a bust, a correction, a date that the venue tells later, a feed that does not begin with the first event) they are
 * read from the history, which is exact however old the trade is. For the feed's thread.
 */
public final class LiveCandles implements TradeReader.Listener
{
    private static final int TRADES_KEPT_MAX = 100_000;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long FOR_EVER_NS = TimeUnit.DAYS.toNanos(365);

    private final TradeReader reader = new TradeReader(this);
    private final InstrumentAddedDecoder instrumentAdded = new InstrumentAddedDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Int2ObjectHashMap<InstrumentCandles> byInstrument = new Int2ObjectHashMap<>();
    private final IntHashSet outdated = new IntHashSet();
    // The trades that came since the history was asked.
    private final Int2ObjectHashMap<List<Trade>> loading = new Int2ObjectHashMap<>();
    private final Queue<Runnable> loaded = new ConcurrentLinkedQueue<>();
    private final History history;
    private final IntFunction<Listing> outsideInstruments;
    private DayRolls rolls = new DayRolls(DayEnd.MIDNIGHT_UTC);
    // False where the events began behind the roll's, until the history has told it.
    private boolean isRollKnown = true;
    private long eventSeq;
    private long timeNs;
    private long quietUntilSeconds;
    private long retryNs = System.nanoTime();

    private record Stored(InstrumentCandles candles, DayRolls rolls)
    {
    }

    /**
     * None yet.
     *
     * @param history null for none: then nothing is corrected.
     */
    public LiveCandles(final History history)
    {
        this(history, instrumentId -> null);
    }

    /** Of outside instruments, which their history knows by symbol. */
    LiveCandles(final History history, final IntFunction<Listing> outsideInstruments)
    {
        this.history = history;
        this.outsideInstruments = outsideInstruments;
    }

    /** Where trades come without events: they have come up to here. */
    void advance(final long seq, final long nowNs)
    {
        eventSeq = seq;
        timeNs = nowNs;
    }

    /** The events begin behind one, of this time; behind 0 with those of the first instrument. */
    public void begin(final long behindSeq, final long behindNs)
    {
        eventSeq = behindSeq;
        timeNs = behindNs;
        quietUntilSeconds = 0;
        rolls = new DayRolls(DayEnd.MIDNIGHT_UTC);
        isRollKnown = 0 == behindSeq || null == history;
        byInstrument.clear();
        loading.clear();
        outdated.clear();
    }

    /** Takes an event in. */
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final long seq)
    {
        eventSeq = seq;
        // The second field of every event.
        timeNs = buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES, ByteOrder.LITTLE_ENDIAN);
        if (InstrumentAddedDecoder.TEMPLATE_ID == templateId)
        {
            final int instrumentId = instrumentAdded.wrapAndApplyHeader(buffer, offset, header).instrumentId();
            byInstrument.put(instrumentId, new InstrumentCandles());
            if (!isRollKnown || null != history && history.isOlderThanTheVenue())
            {
                outdated.add(instrumentId);
            }
        }
        reader.onEvent(templateId, buffer, offset);
    }

    /** No event of a time before this second will come any more. A clock that was ahead may take that back. */
    public void onQuiet(final long untilSeconds)
    {
        quietUntilSeconds = untilSeconds;
    }

    /** How far the venue's time has come: to the last event, or to the end of the quiet after it. */
    public long timeSeconds()
    {
        return Math.max(TimeUnit.NANOSECONDS.toSeconds(timeNs), quietUntilSeconds);
    }

    @Override
    public void onTrade(final int instrumentId, final Trade trade)
    {
        candles(instrumentId).add(trade, rolls);
        final List<Trade> since = loading.get(instrumentId);
        if (null != since)
        {
            since.add(trade);
            if (since.size() > TRADES_KEPT_MAX)
            {
                // The history is far behind: asked again, it knows of these.
                loading.remove(instrumentId);
                outdated.add(instrumentId);
            }
        }
    }

    /** Those of an instrument; where its first trades were not seen, they are on their way from the history. */
    private InstrumentCandles candles(final int instrumentId)
    {
        return byInstrument.computeIfAbsent(instrumentId, id ->
        {
            outdated.add(id);
            return new InstrumentCandles();
        });
    }

    @Override
    public void onTradeChange(final int instrumentId, final TradeChange change)
    {
        outdated.add(instrumentId);
    }

    @Override
    public void onDay(final int instrumentId, final long date, final boolean isFinal)
    {
        if (candles(instrumentId).day.tell(date, isFinal) || loading.containsKey(instrumentId))
        {
            outdated.add(instrumentId);
        }
    }

    @Override
    public void onRollSet(final long seq, final DayEnd dayEnd)
    {
        rolls = new DayRolls(dayEnd);
        isRollKnown = true;
    }

    @Override
    public void onRolled(final long seq, final long nextRollNs)
    {
        rolls = rolls.next(nextRollNs);
    }

    /**
     * Reads what has to be read.
     *
     * @param onChange told the instruments whose candles are others now.
     * @return how much was done.
     */
    public int doWork(final IntConsumer onChange)
    {
        int work = 0;
        for (Runnable next = loaded.poll(); null != next; next = loaded.poll())
        {
            next.run();
            work++;
        }
        final boolean isDue = null != history && System.nanoTime() - retryNs >= 0;
        for (final Iterator<Integer> ids = outdated.iterator(); isDue && ids.hasNext(); )
        {
            final int instrumentId = ids.next();
            if (!loading.containsKey(instrumentId))
            {
                ids.remove();
                load(instrumentId, onChange);
                work++;
            }
        }
        return work;
    }

    private void load(final int instrumentId, final IntConsumer onChange)
    {
        final List<Trade> since = new ArrayList<>();
        loading.put(instrumentId, since);
        final Listing outside = outsideInstruments.apply(instrumentId);
        final Function<HistoryReader, Stored> question = reading ->
            new Stored(null == outside ? reading.newest(instrumentId) : reading.newest(outside), reading.rolls());
        history.ask(eventSeq, FOR_EVER_NS, question).whenComplete((stored, error) ->
            loaded.add(() ->
            {
                // Another list where it was asked again.
                if (since == loading.get(instrumentId))
                {
                    loading.remove(instrumentId);
                    if (null == error)
                    {
                        rolls = isRollKnown ? rolls : stored.rolls;
                        isRollKnown = true;
                        since.forEach(trade -> stored.candles.add(trade, rolls));
                        byInstrument.put(instrumentId, stored.candles);
                        onChange.accept(instrumentId);
                    }
                    else
                    {
                        // The history has told why, or has too many questions.
                        outdated.add(instrumentId);
                        retryNs = System.nanoTime() + RETRY_NS;
                    }
                }
            }));
    }

    /** The newest candles of an instrument, oldest first: that of {@link #timeSeconds()}, and the one before. */
    public List<Candle> newest(final int instrumentId, final CandleInterval interval)
    {
        return candles(instrumentId).newest(interval, timeSeconds());
    }

    /** The averages of an instrument up to {@link #timeSeconds()}. */
    public Average average(final int instrumentId, final AverageWindow window)
    {
        return candles(instrumentId).average(window, timeSeconds());
    }
}
