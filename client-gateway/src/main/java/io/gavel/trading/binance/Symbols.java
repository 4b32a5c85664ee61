package io.gavel.trading.binance;

import io.gavel.client.TradingState;
import io.gavel.http.ApiException;
import io.gavel.trading.service.Listings;
import io.gavel.venue.Listing;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.trading.binance.Wire.rows;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** Binance's names of the instruments: BTC/USD is BTCUSD, and AAPL, quoted in USD, is AAPLUSD. */
final class Symbols
{
    private final Listings listings;
    // The venue's symbols, delisted ones too: their orders and trades can still be asked for.
    private volatile Map<String, String> byName = Map.of();
    // By the venue's symbol, for those whose usual name another has: the share BTC beside BTC/USD.
    private volatile Map<String, String> otherNames = Map.of();
    private volatile List<Listing> named;

    Symbols(final Listings listings)
    {
        this.listings = listings;
    }

    String name(final Listing instrument)
    {
        if (listings.everListed() != named)
        {
            refresh();
        }
        final String other = otherNames.get(instrument.symbol());
        return other != null ? other : usualName(instrument);
    }

    private static String nameOfAssets(final Listing instrument)
    {
        return (instrument.base().symbol() + instrument.quote().symbol()).replace("/", "").toUpperCase(Locale.ROOT);
    }

    private static String usualName(final Listing instrument)
    {
        final String symbol = instrument.symbol();
        return (symbol.contains("/") ? symbol.replace("/", "") : symbol + instrument.quote().symbol())
            .toUpperCase(Locale.ROOT);
    }

    boolean has(final String name)
    {
        if (!byName.containsKey(name) || listings.everListed() != named)
        {
            refresh();
        }
        return byName.containsKey(name);
    }

    Listing get(final String name)
    {
        return Optional.of(name).filter(this::has).map(known -> byName.get(known)).map(listings::instrument)
            .orElseThrow(Symbols::invalid);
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
            return rows(Wire.parse(request.text("symbols"))).map(name -> get(name.asString(""))).distinct().toList();
        }
        refresh();
        return listings.instruments().stream().sorted(Comparator.comparing(this::name)).toList();
    }

    /** Those that have the request's {@code symbolStatus}. One that is named by {@code symbol} must have it. */
    CompletableFuture<List<Listing>> withStatus(final Parameters request, final List<Listing> selected)
    {
        final String wanted = wantedStatus(request);
        return null == wanted ? completedFuture(selected) : listings.tradingStates().thenApply(states ->
        {
            final Set<String> fitting = Stream.concat(states.instruments().stream(), listings.delisted(states).stream())
                .filter(state -> wanted.equals(status(state))).map(state -> state.instrument().symbol())
                .collect(Collectors.toSet());
            final List<Listing> found = selected.stream().filter(each -> fitting.contains(each.symbol())).toList();
            if (found.isEmpty() && request.has("symbol"))
            {
                throw Refusal.error(-1220, "The symbol's status does not match the requested symbolStatus.");
            }
            return found;
        });
    }

    /** Null for any. */
    static String wantedStatus(final Parameters request)
    {
        return request.has("symbolStatus") ? request.choice("symbolStatus", -1122, "TRADING", "HALT", "BREAK") : null;
    }

    static String status(final TradingState state)
    {
        return switch (state.phase())
        {
            case HALTED -> "HALT";
            case CLOSED, POST_CLOSE -> "BREAK";
            default -> "TRADING";
        };
    }

    /** Of two symbols with the same name, the one whose assets spell it keeps it, and else the older one. */
    private synchronized void refresh()
    {
        // It has the venue asked for new ones.
        listings.instruments();
        final List<Listing> all = listings.everListed();
        if (all == named)
        {
            return;
        }
        final Map<String, Listing> newest = new LinkedHashMap<>();
        all.forEach(each -> newest.put(each.symbol(), each));
        final Map<String, String> symbols = new HashMap<>();
        newest.values().stream().filter(each -> usualName(each).equals(nameOfAssets(each)))
            .forEach(each -> symbols.putIfAbsent(usualName(each), each.symbol()));
        newest.values().forEach(each -> symbols.putIfAbsent(usualName(each), each.symbol()));
        final Map<String, String> others = new HashMap<>();
        for (final Listing each : newest.values())
        {
            if (!each.symbol().equals(symbols.get(usualName(each))))
            {
                String name = nameOfAssets(each);
                for (int number = 2; symbols.putIfAbsent(name, each.symbol()) != null; number++)
                {
                    name = nameOfAssets(each) + "_" + number;
                }
                others.put(each.symbol(), name);
            }
        }
        byName = symbols;
        otherNames = others;
        named = all;
    }
}
