package io.gavel.trading.binance;

import io.gavel.gateway.republish.ApiException;
import io.gavel.trading.TradingService;
import io.gavel.venue.Listing;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import static io.gavel.trading.binance.Wire.rows;

/** Binance's names of the instruments: BTC/USD is BTCUSD, and AAPL, quoted in USD, is AAPLUSD. */
final class Symbols
{
    private final TradingService service;
    // The venue's symbols, delisted ones too: their orders and trades can still be asked for.
    private volatile Map<String, String> byName = Map.of();
    private volatile List<Listing> named;

    Symbols(final TradingService service)
    {
        this.service = service;
    }

    static String name(final Listing instrument)
    {
        final String symbol = instrument.symbol();
        return (symbol.contains("/") ? symbol.replace("/", "") : symbol + instrument.quote().symbol())
            .toUpperCase(Locale.ROOT);
    }

    Listing get(final String name)
    {
        if (!byName.containsKey(name) || service.everListed() != named)
        {
            refresh();
        }
        return Optional.ofNullable(byName.get(name)).map(service::instrument).orElseThrow(Symbols::invalid);
    }

    static ApiException invalid()
    {
        return Refusal.error(-1121, "Invalid symbol.");
    }

    /** The instrument that a request must name. */
    Listing of(final Parameters request)
    {
        return get(request.text("symbol"));
    }

    /** Those that a request names by {@code symbol} or {@code symbols}, else all that are not delisted. */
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
        return service.instruments().stream().filter(this::hasName).sorted(Comparator.comparing(Symbols::name))
            .toList();
    }

    /** Whether its name means it, and no other symbol. */
    boolean hasName(final Listing instrument)
    {
        return instrument.symbol().equals(byName.get(name(instrument)));
    }

    /** Of two symbols with the same name the older one keeps it. */
    private synchronized void refresh()
    {
        // It has the venue asked for new ones.
        service.instruments();
        final List<Listing> all = service.everListed();
        if (all != named)
        {
            byName = all.stream().collect(Collectors.toMap(Symbols::name, Listing::symbol, (older, newer) -> older));
            named = all;
        }
    }
}
