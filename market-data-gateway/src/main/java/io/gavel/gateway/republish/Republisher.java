package io.gavel.gateway.republish;

import io.gavel.events.LostEvents;
import io.gavel.gateway.book.CorporateActions;
import io.gavel.gateway.book.InconsistentBookException;
import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.MarketListener;
import io.gavel.gateway.book.Markets;
import io.gavel.gateway.book.OutsideListings;
import io.gavel.gateway.book.OutsideMarket;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Quote;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeChange;
import io.gavel.gateway.book.Uncrossing;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.history.History;
import io.gavel.gateway.history.LiveCandles;
import io.gavel.gateway.history.OutsideHistory;
import io.gavel.http.ApiException;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.MarketDataType;
import io.gavel.venue.Sleeper;
import org.agrona.DirectBuffer;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Turns the events into what clients get. Owns the books, and runs on the feed's thread alone: other threads post a
 * question by {@link #ask}, which is answered between two batches with an immutable copy, so that no answer ever shows
 * half a command, and no lock is held.
 */
public final class Republisher implements EventListener, MarketListener
{
    private static final Logger LOGGER = System.getLogger(Republisher.class.getName());
    private static final int QUESTIONS_MAX = 16 * 1024;
    private static final int QUESTIONS_PER_DUTY_CYCLE = 64;
    private static final int OWN_SYMBOL_LENGTH_MAX = 16;
    private static final long LATE_TRADE_MAX_MS = 5_000;
    // A heartbeat waits so long for a late tick, whose writes it then shares.
    private static final long HEARTBEAT_DELAY_MAX_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Markets markets = new Markets(this);
    private final OutsideMarkets outside;
    private final OutsideHistory outsideHistory;
    private final History history;
    private final Clock clock;
    private final LiveCandles candles;
    private final Topics topics;
    private final List<TradeListener> tradeListeners = new ArrayList<>();
    private final ManyToOneConcurrentArrayQueue<Question<?>> questions =
        new ManyToOneConcurrentArrayQueue<>(QUESTIONS_MAX);
    private final Sleeper sleeper = new Sleeper();
    private volatile FeedState state = FeedState.CATCHING_UP;
    private EventListener[] taps = {};
    private int node = -1;
    private long eventSeq;
    // The markets are those of a checkpoint, and no node has said yet that they are its own.
    private boolean isUnproven;
    private boolean wasLive;
    private boolean isRestored;
    private boolean hasVenue = true;
    private BooleanSupplier isLeaderless = () -> false;
    private boolean wasLeaderless;
    // Null where only events tell the venue's time.
    private Clock venueClock;
    // What that clock showed a second ago; 0 where this gateway was not level with the venue then.
    private long earlierVenueSeconds;
    private long staleSinceNs = System.nanoTime();
    private long nextSecondNs = System.nanoTime();
    private volatile boolean isClosed;

    /** Something to do on the feed's thread, and who waits for it. */
    private record Question<T>(Function<Republisher, T> question, CompletableFuture<T> answer)
    {
        void run(final Republisher republisher)
        {
            try
            {
                answer.complete(question.apply(republisher));
            }
            catch (final RuntimeException e)
            {
                answer.completeExceptionally(e);
            }
        }
    }

    /**
     * Without a history: the newest candles are not corrected then.
     */
    public Republisher()
    {
        this(null);
    }

    /**
     * With the history of the trades.
     *
     * @param history open; closed by its owner. Null for none.
     */
    public Republisher(final History history)
    {
        this(history, Clock.systemUTC());
    }

    /** The same with another clock than the system's. */
    public Republisher(final History history, final Clock clock)
    {
        this(history, clock, new OutsideListings(), new OutsideHistory());
    }

    /** The same with what is kept of other venues, which its owner closes. */
    public Republisher(
        final History history, final Clock clock, final OutsideListings listings, final OutsideHistory outsideHistory)
    {
        this.clock = clock;
        this.history = history;
        candles = new LiveCandles(history);
        this.outsideHistory = outsideHistory;
        outside = new OutsideMarkets(this, markets, listings, clock);
        topics = new Topics(this::candles, outside, clock, sleeper);
    }

    /** Before the feed's thread begins: there is no venue of our own. It is live while an outside market is current. */
    public void withoutVenue()
    {
        hasVenue = false;
    }

    /** Any thread: false where it has other venues alone. */
    public boolean hasVenue()
    {
        return hasVenue;
    }

    /** Any thread: whether its venue is live, or without one any other. */
    public boolean isLive()
    {
        return FeedState.LIVE == state;
    }

    /** Any thread: the time of day. */
    public Clock clock()
    {
        return clock;
    }

    /**
     * Any thread: has a question answered on the feed's thread. The answer must be immutable.
     *
     * @param question that reads, or subscribes.
     * @return completed on the feed's thread; exceptionally with an {@link ApiException} where too many are waiting.
     */
    public <T> CompletableFuture<T> ask(final Function<Republisher, T> question)
    {
        final CompletableFuture<T> answer = new CompletableFuture<>();
        if (isClosed || !questions.offer(new Question<>(question, answer)))
        {
            answer.completeExceptionally(new ApiException(503, "OVERLOADED",
                "the gateway has too many requests waiting: try again later"));
        }
        sleeper.wake();
        return answer;
    }

    /** For the feed's thread to idle by: a question wakes it. */
    public Sleeper sleeper()
    {
        return sleeper;
    }

    /** Has someone who gets all trades; before the feed's thread begins. */
    public void add(final TradeListener listener)
    {
        tradeListeners.add(listener);
    }

    /** Has someone who gets all events as they are, private ones too; before the feed's thread begins. */
    public void tap(final EventListener listener)
    {
        taps = ArrayUtil.add(taps, listener);
    }

    /** Has clients of the stream; before the feed's thread begins. */
    public void add(final StreamLoop loop)
    {
        topics.add(loop);
    }

    /**
     * Sends what is due, and answers questions.
     *
     * @return how much was done.
     */
    public int doWork()
    {
        return doWork(System.nanoTime());
    }

    /** Has candles and averages follow a clock while the venue has no events. Before the feed's thread begins. */
    public void followClock(final Clock ofVenue)
    {
        venueClock = ofVenue;
    }

    /** While this holds, our own venue does not count for the consolidated quote. Before the feed thread begins. */
    public void leaderless(final BooleanSupplier condition)
    {
        isLeaderless = condition;
    }

    /** As {@link #doWork()}, at a time of {@link System#nanoTime()}. */
    public int doWork(final long nowNs)
    {
        if (!hasVenue && outside.isAnyCurrent() != isLive())
        {
            onStateChange(outside.isAnyCurrent() ? FeedState.LIVE : FeedState.DISCONNECTED, -1);
        }
        if (wasLeaderless != isLeaderless.getAsBoolean())
        {
            wasLeaderless = !wasLeaderless;
            outside.onHomeState(isLive() && !wasLeaderless);
            topics.onFeedState();
        }
        // Before the questions: a subscription begins with what was told last.
        int work = topics.tick(nowNs);
        final boolean isNewSecond = nowNs - nextSecondNs >= (topics.isBehind(nowNs) ? HEARTBEAT_DELAY_MAX_NS : 0);
        if (isNewSecond)
        {
            outsideHistory.onTime(outside.nextId());
            passTime();
        }
        work += questions.drain((question) -> question.run(this), QUESTIONS_PER_DUTY_CYCLE);
        work += candles.doWork(instrumentId -> topics.onChange(markets.market(instrumentId)));
        work += outsideHistory.doWork(topics::onChange);
        if (isNewSecond)
        {
            nextSecondNs = StreamInterval.nextTickNs(nowNs, SECOND_NS);
            topics.forget(nowNs);
            topics.onTime();
            topics.tellAll(StreamFormat.JSON, TextFrame.of(Json.heartbeat(state, eventSeq)));
            topics.tellAll(StreamFormat.SBE, feedFrame(StreamFormat.SBE));
        }
        topics.flush();
        return work;
    }

    /** Candles go by the clock's reading of a second ago, so that none closes before its last trade has come. */
    private void passTime()
    {
        final boolean isLevel = null != venueClock && isLive() && !wasLeaderless;
        if (isLevel && 0 != earlierVenueSeconds)
        {
            candles.onQuiet(earlierVenueSeconds);
        }
        earlierVenueSeconds = isLevel ? TimeUnit.MILLISECONDS.toSeconds(venueClock.millis()) : 0;
    }

    /** Feed's thread, at its end: answers what is still waiting with an error. */
    public void onClose()
    {
        isClosed = true;
        final byte[] closing = TextFrame.of(Json.errorMessage("CLOSING", "the gateway is closing: connect again"));
        List.of(StreamFormat.values()).forEach(format -> topics.tellAll(format, closing));
        topics.flush();
        questions.drain((question) -> question.answer().completeExceptionally(
            new ApiException(503, "CLOSING", "the gateway is closing: try again later")));
    }

    /** A gateway that was live has fallen behind a purge. Its clients connect anew, as after a restart. */
    @Override
    public void onSnapshot(final VenueSnapshot snapshot)
    {
        if (wasLive)
        {
            topics.clear(StreamLoop::closeAll);
        }
        wasLive = false;
        markets.read(snapshot);
        outside.onHomeState(false);
    }

    /** Nothing is told until the books are the venue's again. Clients subscribe anew. */
    @Override
    public void onLost(final LostEvents lost)
    {
        if (wasLive)
        {
            topics.clear(StreamLoop::disconnectAll);
        }
        wasLive = false;
        isRestored = 0 != lost.epoch();
        if (null != history)
        {
            history.expectEpoch(lost.epoch());
        }
    }

    /** The markets are those of a checkpoint; where they turn out to be another venue's, all begins anew. */
    @Override
    public void onBegin(final Checkpoint from)
    {
        // After a restore the history goes back by itself.
        if (null != history && from.eventSeq() < eventSeq && !isRestored)
        {
            history.forget();
        }
        isRestored = false;
        eventSeq = from.eventSeq();
        isUnproven = eventSeq > 0;
        if (!isUnproven)
        {
            markets.clear();
        }
        outside.onHomeState(false);
        candles.begin(eventSeq, markets.all().stream().mapToLong(Market::timeNs).max().orElse(0));
    }

    /** {@inheritDoc} */
    @Override
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long seq)
    {
        eventSeq = seq;
        for (final EventListener tap : taps)
        {
            tap.onEvent(templateId, buffer, offset, length, seq);
        }
        candles.onEvent(templateId, buffer, offset, seq);
        try
        {
            markets.onEvent(templateId, buffer, offset, seq);
            if (InstrumentDelistedDecoder.TEMPLATE_ID == templateId)
            {
                outside.onHomeState(isLive() && !wasLeaderless);
            }
        }
        catch (final InconsistentBookException e)
        {
            LOGGER.log(Level.ERROR, "event " + seq + " contradicts the book: " + e.getMessage() +
                "; answers for it are marked stale from here on");
        }
    }

    /** {@inheritDoc} */
    @Override
    public void onStateChange(final FeedState newState, final int newNode)
    {
        staleSinceNs = FeedState.LIVE == state ? System.nanoTime() : staleSinceNs;
        state = newState;
        node = newNode;
        isUnproven &= newNode < 0;
        outside.onHomeState(isLive() && !wasLeaderless);
        topics.onFeedState();
        if (FeedState.LIVE == newState && !wasLive)
        {
            wasLive = true;
            topics.beginAnew();
            // A snapshot has no event of a move.
            tradeListeners.forEach(listener -> listener.onElsewhere(markets.elsewhere(), true, eventSeq));
        }
        List.of(StreamFormat.values()).forEach(format -> topics.tellAll(format, feedFrame(format)));
    }

    /** {@inheritDoc} */
    @Override
    public void onMarketChange(final Market market)
    {
        topics.onChange(market);
        if (!market.isOutside())
        {
            outside.onHomeChange(market);
        }
    }

    /** {@inheritDoc} */
    @Override
    public void onTrade(final Market market, final Trade trade)
    {
        final long seq = market.isOutside() ? market.eventSeq() : eventSeq;
        tradeListeners.forEach(listener -> listener.onTrade(market, trade, seq));
        // Those of before this gateway's start are history, of which clients get the newest once it is live.
        if (wasLive || market.isOutside())
        {
            topics.event(market, StreamChannel.TRADES, MarketDataType.TRADE,
                (messages, head) -> messages.trade(head, trade));
        }
        if (market.isOutside())
        {
            outsideHistory.onTrade(market, trade);
        }
        else if (isLive() || wasLive && clock.millis() - trade.timeNs() / 1_000_000 < LATE_TRADE_MAX_MS)
        {
            // It gets the time of now there, so one that is caught up with much later would be a false last price.
            outside.onHomeTrade(market, trade);
        }
    }

    /** {@inheritDoc} */
    @Override
    public void onTradeChange(final Market market, final TradeChange change)
    {
        if (wasLive || market.isOutside())
        {
            topics.event(market, StreamChannel.TRADES,
                change.isBust() ? MarketDataType.BUST : MarketDataType.CORRECTION,
                (messages, head) -> messages.tradeChange(head, change));
        }
        if (market.isOutside())
        {
            outsideHistory.onTradeChange(market, change);
        }
        else if (wasLive)
        {
            outside.onHomeTradeChange(market, change);
        }
    }

    /** {@inheritDoc} */
    @Override
    public void onAuction(final Market market, final Uncrossing auction)
    {
        if (wasLive)
        {
            topics.event(market, StreamChannel.AUCTIONS, MarketDataType.AUCTION,
                (messages, head) -> messages.auction(head, auction));
        }
    }

    /** {@inheritDoc} */
    @Override
    public void onSuccessor(final Market delisted, final Market successor)
    {
        topics.handOver(delisted, successor);
        if (successor.isElsewhere())
        {
            tradeListeners.forEach(listener -> listener.onElsewhere(List.of(successor), false, successor.eventSeq()));
        }
    }

    /** {@inheritDoc} */
    @Override
    public void onRenamed(final Market market)
    {
        topics.handOver(market, null);
        outside.onHomeState(isLive() && !wasLeaderless);
    }

    /** {@inheritDoc} */
    @Override
    public void onConsolidated(final Market own, final Market consolidated)
    {
        topics.onConsolidated(own, consolidated);
    }

    /** Any thread: the history that has a symbol; null where there is none. */
    public History history(final String symbol)
    {
        return OutsideMarkets.isOutside(symbol) ? outsideHistory.history() : history;
    }

    /** The newest candles that have a market, for a question: live; feed's thread only. */
    public LiveCandles candles(final Market market)
    {
        return market.isOutside() ? outsideHistory.candles(market) : candles;
    }

    /** The markets that are not delisted, with or without outside and consolidated ones: by symbol, a copy. */
    public Collection<Market> all(final boolean hasOutside)
    {
        return !hasOutside ? markets.all() : Stream.concat(markets.all().stream(), outside.all().stream())
            .sorted(Comparator.comparing(market -> market.instrument().symbol())).toList();
    }

    /** See {@link Markets#actions(List, CorporateActions.Range)}, for a question. */
    public List<CorporateActions.Action> corporateActions(
        final List<CorporateActions.Stored> stored, final CorporateActions.Range range)
    {
        return markets.actions(stored, range);
    }

    /**
     * The market that has the consolidated quote of a symbol, for a question.
     *
     * @throws ApiException where no venue lists it.
     */
    public Market consolidated(final String symbol)
    {
        if (OutsideMarkets.isOutside(symbol))
        {
            throw ApiException.invalidParameter(
                "a consolidated quote is over all venues: leave the venue and the colon out of '" + symbol + "'");
        }
        final Market market = outside.consolidated(symbol);
        return null == market ? market(symbol) : market;
    }

    /** Any thread: all trades and candles of before; null where there is none. */
    public History history()
    {
        return history;
    }

    /** The newest candles, for a question: live; feed's thread only. */
    public LiveCandles candles()
    {
        return candles;
    }

    /** The markets, for a question: live; feed's thread only. */
    public Markets markets()
    {
        return markets;
    }

    /** The markets of other venues, for their feeds: on the feed's thread, or before that begins. */
    public OutsideMarkets outside()
    {
        return outside;
    }

    /**
     * A market by its symbol, for a question.
     *
     * @return live; feed's thread only.
     * @throws ApiException where there is none.
     */
    public Market market(final String symbol)
    {
        final OutsideMarket other = OutsideMarkets.isOutside(symbol) ? outside.find(symbol) : null;
        final Market market = null == other ? markets.market(symbol) : other.market();
        if (null == market)
        {
            throw unknownSymbol(symbol);
        }
        return market;
    }

    /** As {@link #market(String)}, for its history: a symbol that has moved to another shard keeps that here. */
    public Market pastMarket(final String symbol)
    {
        final Market own = markets.lastOwn(symbol);
        return null == own ? market(symbol) : own;
    }

    /** Whether only our own venue could list a symbol. */
    private boolean isOwn(final String symbol)
    {
        return hasVenue && (outside.isEmpty() || !OutsideMarkets.isOutside(symbol));
    }

    private ApiException unknownSymbol(final String symbol)
    {
        if (outside.isEmpty() && hasVenue && OutsideMarkets.isOutside(symbol) &&
            symbol.length() > OWN_SYMBOL_LENGTH_MAX)
        {
            return ApiException.invalidParameter(
                "symbol of " + symbol.length() + " characters: expected at most " + OWN_SYMBOL_LENGTH_MAX);
        }
        if (!isOwn(symbol))
        {
            return new ApiException(404, "UNKNOWN_SYMBOL",
                "no market '" + symbol + "' is known here: GET /v1/instruments?outside=1 lists those that are");
        }
        if (!wasLive)
        {
            return new ApiException(503, "NOT_READY", "the gateway has not caught up with the venue, and does not " +
                "know '" + symbol + "' yet: try again later");
        }
        if (markets.isElsewhere(symbol))
        {
            return new ApiException(404, "UNKNOWN_SYMBOL", "'" + symbol + "' is on another shard than " +
                markets.shardId() + ": ask that shard's market data gateway, or a client gateway");
        }
        return new ApiException(404, "UNKNOWN_SYMBOL",
            "no instrument '" + symbol + "' is traded here: GET /v1/instruments lists those that are" +
            (symbol.contains(" ") ? ". In an address, write + as %2B and a space as %20" : ""));
    }

    /**
     * True where a market's answers may be behind the venue.
     *
     * @return true while the feed is not live, or where the market contradicts its events.
     */
    public boolean isStale(final Market market)
    {
        return market.isOutside() ? OutsideMarket.Condition.CURRENT != market.outside().condition() :
            FeedState.LIVE != state || !market.isConsistent();
    }

    /**
     * Refuses to answer from books that are too old.
     *
     * @throws ApiException where the gateway has not had the venue for longer than that.
     */
    public void requireFresh(final long staleMaxMs)
    {
        final long staleMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - staleSinceNs);
        if (FeedState.LIVE != state && staleMs > staleMaxMs)
        {
            throw new ApiException(503, "STALE", "the gateway has not caught up with the venue for " +
                staleMs / 1_000 + " s: try again later, or ask another gateway");
        }
    }

    /** As {@link #requireFresh(long)} for a symbol of our own venue. Others only say that they are stale. */
    public void requireFresh(final String symbol, final long staleMaxMs)
    {
        if (isOwn(symbol))
        {
            requireFresh(staleMaxMs);
        }
    }

    /**
     * A symbol's quote.
     *
     * @throws ApiException where there is none.
     */
    public QuoteAnswer quote(final String symbol)
    {
        final Market market = market(symbol);
        return new QuoteAnswer(symbol, market.quote(), isStale(market));
    }

    /**
     * A quote and how current it is.
     *
     * @param quote the newest known.
     * @param stale true where the venue may have moved on.
     */
    public record QuoteAnswer(String symbol, Quote quote, boolean stale)
    {
    }

    private byte[] feedFrame(final StreamFormat format)
    {
        return StreamFormat.JSON == format ? TextFrame.of(Json.feedMessage(state, node, eventSeq)) :
            SbeMessages.status(state, node, eventSeq);
    }

    /** A client of the stream came: it is told first how the gateway follows the venue. */
    public void join(final StreamClient client)
    {
        final byte[] frame = feedFrame(client.format());
        client.loop().execute(() -> client.join(frame));
    }

    /**
     * Subscribes a client; where a symbol is unknown, to nothing.
     *
     * @param symbols    empty for all that there are.
     * @param depth      levels of each side, of no meaning for other channels than {@link StreamChannel#BOOK_L2}.
     * @param intervalMs one of {@link StreamInterval#ALL_MS}, of no meaning where the channel is not conflated.
     * @param epoch      of the last message that the client had, to go on behind it where that can be done; or -1.
     * @param seq        of that message.
     * @throws ApiException where a symbol is unknown.
     */
    public void subscribe(
        final StreamClient client,
        final StreamChannel channel,
        final List<String> symbols,
        final int depth,
        final int intervalMs,
        final long epoch,
        final long seq)
    {
        final boolean isConsolidated = StreamChannel.CONSOLIDATED == channel;
        if (isUnproven && (symbols.isEmpty() || !symbols.stream().allMatch(symbol ->
            null != outside.find(isConsolidated ? OutsideMarkets.ALL + ":" + symbol : symbol))))
        {
            throw new ApiException(503, "NOT_READY", "the gateway has not reached the venue yet: try again later");
        }
        final Collection<Market> asked = symbols.isEmpty() ? all(channel) :
            symbols.stream().map(symbol -> market(channel, symbol)).toList();
        if (StreamFormat.JSON != client.format() && (isConsolidated || asked.stream().anyMatch(Market::isOutside)))
        {
            throw ApiException.invalidParameter("other venues and consolidated quotes are not binary: use JSON");
        }
        if (StreamFormat.JSON != client.format() && channel.hasDetails())
        {
            throw ApiException.invalidParameter("detailed candles are not binary: use JSON");
        }
        final List<StreamClient.Start> starts = new ArrayList<>();
        for (final Market market : asked)
        {
            starts.add(topics.start(market, client.format(), channel, depth, intervalMs, epoch, seq));
        }
        client.loop().execute(() -> client.begin(starts));
    }

    private Market market(final StreamChannel channel, final String symbol)
    {
        return StreamChannel.CONSOLIDATED == channel ? consolidated(symbol) : market(symbol);
    }

    /** What "all" symbols are. */
    private Collection<Market> all(final StreamChannel channel)
    {
        return StreamChannel.CONSOLIDATED != channel ? all(!hasVenue) : all(true).stream()
            .map(market -> market.isOutside() ? market.outside().symbol() : market.instrument().symbol())
            .distinct().map(outside::consolidated).toList();
    }

    /** Has a client go on with subscriptions of which it has missed something. */
    public void renew(final StreamClient client, final List<Topic> missed)
    {
        final List<StreamClient.Start> starts =
            missed.stream().map(topic -> new StreamClient.Start(topic, topic.skip())).toList();
        client.loop().execute(() -> client.renew(starts));
    }

    /** Ends subscriptions of a client: those to symbols, or all of the channel where there are none. */
    public void unsubscribe(final StreamClient client, final StreamChannel channel, final List<String> symbols)
    {
        // The subscriptions of a symbol that has moved have ended, which is no reason to call it unknown.
        symbols.stream().filter(symbol -> !markets.isElsewhere(symbol)).forEach(symbol -> market(channel, symbol));
        client.loop().execute(() -> client.end(channel, symbols));
    }

    /**
     * How the feed is, as of the books.
     *
     * @param node       that is followed, or -1.
     * @param eventSeq   of the last event that the books have.
     * @param staleBooks that contradicted their events, and are marked stale for good.
     * @param widenedIntervals of the stream, that were longer than its clients asked for, as it could not keep up.
     */
    public record Status(
        FeedState state, int node, long eventSeq, int instruments, int staleBooks, long widenedIntervals)
    {
    }

    /**
     * How the feed is.
     *
     * @return a copy.
     */
    public Status status()
    {
        int staleBooks = 0;
        for (final Market market : markets.all())
        {
            staleBooks += market.isConsistent() ? 0 : 1;
        }
        return new Status(state, node, eventSeq, markets.all().size(), staleBooks, topics.widenedIntervals());
    }
}
