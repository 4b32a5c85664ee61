package io.gavel.trading.service;

import io.gavel.candle.DayEnd;
import io.gavel.client.DayRoll;
import io.gavel.client.GavelClient;
import io.gavel.client.InstrumentGroup;
import io.gavel.client.TradingHours;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.client.UnknownSymbolException;
import io.gavel.schema.TradingPhase;
import io.gavel.trading.marketdata.MarketGateways;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.net.URI;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** What the venue lists, and when it trades. However many ask, the venue is asked about once a second. */
public final class Listings
{
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int ID_MAX = 65_536;

    private final GavelClient client;
    private final Duration patience;
    private final boolean keepsAnswers;
    private final Clock clock;
    private final Map<Integer, Recent<Optional<TradingHours>>> hours = new ConcurrentHashMap<>();
    private final Recent<TradingStates> states = new Recent<>(this::askStates);
    private final Recent<List<InstrumentGroup>> groups;
    private final Recent<Map<Integer, String>> outsideIds;
    private final Recent<Optional<DayRoll>> roll;
    // Those that are not delisted; null from a restore until the venue has answered.
    private volatile List<Listing> instruments;
    // What the client knew when the venue last answered. Each change makes another list.
    private volatile List<Listing> known;
    private volatile NavigableMap<Integer, Asset> assets = new TreeMap<>();

    /** An answer that is kept for a second. */
    private final class Recent<T>
    {
        private final Supplier<CompletableFuture<T>> question;
        private CompletableFuture<T> answer;
        private long askedNs;

        Recent(final Supplier<CompletableFuture<T>> question)
        {
            this.question = question;
        }

        synchronized boolean isStale()
        {
            return answer == null || answer.isDone() && (!keepsAnswers || System.nanoTime() - askedNs > FRESH_NS);
        }

        synchronized void forget()
        {
            answer = null;
        }

        synchronized void forgetIfDone()
        {
            answer = answer != null && answer.isDone() ? null : answer;
        }

        synchronized CompletableFuture<T> get()
        {
            if (isStale())
            {
                answer = patiently(question.get());
                askedNs = System.nanoTime();
            }
            return answer.copy();
        }
    }

    /** Waits for the first list. It must keep no answers of a venue whose clock may jump. */
    public Listings(final GavelClient client, final Duration patience, final boolean keepsAnswers, final Clock clock)
    {
        this.clock = clock;
        this.keepsAnswers = keepsAnswers;
        this.client = client;
        this.patience = patience;
        groups = new Recent<>(client::groups);
        roll = new Recent<>(client::dayRoll);
        outsideIds = new Recent<>(client::outsideIds);
        instruments = client.instruments();
    }

    /** A restore may have lost some, and their ids may be given out again. */
    public void forget()
    {
        instruments = null;
        assets = new TreeMap<>();
        hours.clear();
        states.forget();
        groups.forget();
        outsideIds.forget();
        roll.forget();
        states.get();
    }

    private CompletableFuture<TradingStates> askStates()
    {
        return client.tradingStates().thenApply(answer ->
        {
            instruments = answer.instruments().stream().map(TradingState::instrument).toList();
            known = client.knownInstruments();
            return answer;
        });
    }

    /** Up to a second old. */
    public CompletableFuture<TradingStates> tradingStates()
    {
        final List<Listing> now = client.knownInstruments();
        if (now != known)
        {
            // A symbol may have another instrument than in the answer that is kept.
            known = now;
            states.forgetIfDone();
        }
        return states.get();
    }

    /** Up to a second old. */
    public CompletableFuture<List<InstrumentGroup>> groups()
    {
        return groups.get();
    }

    /** Such as ISINs, by assetId. Up to a second old. */
    public CompletableFuture<Map<Integer, String>> outsideIds()
    {
        return outsideIds.get();
    }

    /** Up to a second old; empty for a group without a calendar. */
    public CompletableFuture<Optional<TradingHours>> tradingHours(final int groupId)
    {
        return hours.computeIfAbsent(groupId, id -> new Recent<>(() -> client.tradingHours(id))).get();
    }

    /** When a group's dates change: at its calendar's midnight, else at the venue's roll, else at midnight UTC. */
    public CompletableFuture<DayEnd> dayEnd(final int groupId)
    {
        return tradingHours(groupId).thenCombine(roll.get(), (calendar, rolling) -> calendar
            .map(each -> new DayEnd(each.zone(), LocalTime.MIDNIGHT))
            .or(() -> rolling.map(each -> new DayEnd(each.zone(), each.time()))).orElse(DayEnd.MIDNIGHT_UTC));
    }

    /** Those that are known and not delisted. One that is new is among them a moment after somebody has looked. */
    public List<Listing> instruments()
    {
        tradingStates();
        return Objects.requireNonNullElse(instruments, List.of());
    }

    /** Every instrument that is known here, by ascending id: delisted ones too, and a symbol may have several. */
    public List<Listing> everListed()
    {
        return client.knownInstruments();
    }

    /** The ids of all instruments that have had a symbol. */
    public int[] idsOf(final Listing instrument)
    {
        return everListed().stream().filter(each -> each.symbol().equals(instrument.symbol()))
            .mapToInt(Listing::instrumentId).toArray();
    }

    /** The newest instrument of each symbol that is missing in an answer, as closed. */
    public List<TradingState> delisted(final TradingStates listed)
    {
        final Map<String, Listing> gone = new TreeMap<>();
        everListed().forEach(each -> gone.put(each.symbol(), each));
        listed.instruments().forEach(each -> gone.remove(each.instrument().symbol()));
        return gone.values().stream()
            .map(each -> new TradingState(each, 0, 0, TradingPhase.CLOSED, 0, false, 0, 0, 0, 0, 0)).toList();
    }

    /**
     * The newest of {@link #everListed} that has a symbol.
     *
     * @throws UnknownSymbolException where it is not among them.
     */
    public Listing instrument(final String symbol)
    {
        final Listing instrument = client.knownInstrument(symbol);
        if (instrument == null)
        {
            tradingStates();
            throw new UnknownSymbolException(symbol);
        }
        return instrument;
    }

    /** The shard that lists a symbol: 0 on a venue without shards, and for a symbol that is not known here. */
    public int shardOf(final String symbol)
    {
        final Listing instrument = client.knownInstrument(symbol);

        return instrument == null ? 0 : client.shards().placement().shardOf(instrument);
    }

    /** The market data gateways of the venue's shards. The first is shard 0's, and null where there is none. */
    public MarketGateways marketGateways(final URI first, final Map<Integer, URI> further)
    {
        return new MarketGateways(first, further, () -> client.shards().placement(), client::knownInstrument);
    }

    /** As {@link #instrument(String)}, after a question to the venue where the symbol is new. */
    public CompletableFuture<Listing> find(final String symbol)
    {
        return (client.knownInstrument(symbol) != null ? completedFuture(null) : tradingStates())
            .thenApply(listed -> instrument(symbol));
    }

    /** One that an event names; null where there is none. It waits for the venue where the id is new. */
    public Listing instrument(final int id)
    {
        if (id > 0 && id <= ID_MAX && (instruments == null || client.knownInstrument(id) == null))
        {
            // A rejected order may name any id: a trader must not cause a question for each of his rows.
            states.get().join();
        }
        return client.knownInstrument(id);
    }

    public CompletableFuture<List<Asset>> assets()
    {
        return client.assets();
    }

    /** As {@link #instrument(int)}. */
    public Asset asset(final int id)
    {
        if (id > 0 && assets.ceilingKey(id) == null)
        {
            final NavigableMap<Integer, Asset> all = new TreeMap<>();
            patiently(client.assets()).join().forEach(each -> all.put(each.assetId(), each));
            assets = all;
        }
        final Asset listed = assets.get(id);
        // The client hears of changes of symbol.
        return listed == null ? null : Objects.requireNonNullElse(client.knownAsset(id), listed);
    }

    /** The time of calendars, candles and reports. It is the gateway's, unless the venue is embedded. */
    public Clock clock()
    {
        return clock;
    }

    private <T> CompletableFuture<T> patiently(final CompletableFuture<T> answer)
    {
        return answer.orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS);
    }
}
