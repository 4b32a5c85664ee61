package io.gavel.trading.binance;

import io.gavel.venue.Listing;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

import static io.gavel.trading.binance.Wire.rows;

/** Binance's names of the instruments: BTC/USD is BTCUSD, and AAPL, quoted in USD, is AAPLUSD. */
final class Symbols
{
    private final Supplier<List<Listing>> instruments;
    private final Map<String, Listing> byName = new ConcurrentSkipListMap<>();

    Symbols(final Supplier<List<Listing>> instruments)
    {
        this.instruments = instruments;
    }

    static String name(final Listing instrument)
    {
        final String symbol = instrument.symbol();
        return (symbol.contains("/") ? symbol.replace("/", "") : symbol + instrument.quote().symbol())
            .toUpperCase(Locale.ROOT);
    }

    Listing get(final String name)
    {
        if (!byName.containsKey(name))
        {
            refresh();
        }
        return Optional.ofNullable(byName.get(name)).orElseThrow(() -> Refusal.error(-1121, "Invalid symbol."));
    }

    /** The instrument that a request must name. */
    Listing of(final Parameters request)
    {
        return get(request.text("symbol"));
    }

    /** Those that a request names by {@code symbol} or {@code symbols}, else all. */
    List<Listing> selected(final Parameters request)
    {
        if (request.has("symbol"))
        {
            return List.of(of(request));
        }
        if (request.has("symbols"))
        {
            return rows(Wire.parse(request.text("symbols"))).map(name -> get(name.asText())).distinct().toList();
        }
        refresh();
        return List.copyOf(byName.values());
    }

    /** Of two instruments with the same name the older one keeps it. */
    private void refresh()
    {
        final List<Listing> all = instruments.get();
        if (all.size() != byName.size())
        {
            all.stream().sorted(Comparator.comparingInt(Listing::instrumentId))
                .forEach(instrument -> byName.putIfAbsent(name(instrument), instrument));
        }
    }
}
