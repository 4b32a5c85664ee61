package io.gavel.trading.fix;

import io.gavel.trading.service.Listings;
import io.gavel.venue.Listing;
import quickfix.field.Currency;
import quickfix.field.SecurityID;
import quickfix.field.SecurityIDSource;
import quickfix.field.Symbol;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Knows instruments by their ISINs and other ids. Each call may wait for the venue. For any thread. */
final class SecurityIds
{
    /** By SecurityIDSource, how the ISINs begin that contain a CUSIP, a SEDOL or a WKN. */
    private static final Map<String, List<String>> ISIN_PREFIXES =
        Map.of("1", List.of("US", "CA"), "2", List.of("GB00", "IE00"), "B", List.of("DE000"));
    private static final Pattern ISIN = Pattern.compile("(?!BBG)[A-Z]{2}[A-Z0-9]{9}\\d");

    private final Listings listings;
    private volatile Index index = new Index(Map.of(), List.of(), Map.of());

    /** An ISIN is listed without its check digit. */
    private record Index(Map<Integer, String> ids, List<Listing> instruments, Map<String, List<Listing>> byId)
    {
    }

    SecurityIds(final Listings listings)
    {
        this.listings = listings;
    }

    static boolean standsAlone(final Fields request)
    {
        return request.has(SecurityID.FIELD) && request.find(Symbol.FIELD).filter(Request::isGiven).isEmpty();
    }

    /** Gives a request without a Symbol that of its SecurityID, if that names one instrument. */
    void addSymbol(final Fields request)
    {
        if (standsAlone(request))
        {
            final List<Listing> named = namedBy(request);
            if (named.size() == 1)
            {
                request.put(Symbol.FIELD, named.getFirst().symbol());
            }
        }
    }

    /** Why a SecurityID that {@link #standsAlone} names no instrument. */
    String fault(final Fields request)
    {
        final List<String> symbols = namedBy(request).stream().map(Listing::symbol).sorted().toList();
        return symbols.size() < 2 ? "SecurityID (48) is not the id of a listed instrument" :
            "SecurityID (48) is that of " + String.join(" and ", symbols) + ": add Currency (15) or Symbol (55)";
    }

    private List<Listing> namedBy(final Fields request)
    {
        final String id = request.text(SecurityID.FIELD);
        final String source = request.text(SecurityIDSource.FIELD, "");
        if (SecurityIDSource.EXCHANGE_SYMBOL.equals(source))
        {
            return listings.instruments().stream().filter(each -> each.symbol().equals(id)).toList();
        }
        final Index known = index();
        final List<String> keys = ISIN_PREFIXES.containsKey(source) ?
            ISIN_PREFIXES.get(source).stream().map(prefix -> prefix + id).toList() : List.of(key(id));
        final List<Listing> all = keys.stream().flatMap(key -> known.byId.getOrDefault(key, List.of()).stream())
            .filter(each -> matches(known.ids.get(each.base().assetId()), id, source)).toList();
        final String currency = request.text(Currency.FIELD);
        return all.size() < 2 || currency == null ?
            all : all.stream().filter(each -> each.quote().symbol().equals(currency)).toList();
    }

    private Index index()
    {
        // Asking for the states brings the instruments up to date.
        LinkLoop.await(listings.tradingStates());
        final Map<Integer, String> ids = LinkLoop.await(listings.outsideIds());
        final List<Listing> instruments = listings.instruments();
        if (ids != index.ids || instruments != index.instruments)
        {
            index = new Index(ids, instruments, instruments.stream()
                .filter(each -> ids.containsKey(each.base().assetId()))
                .collect(Collectors.groupingBy(each -> key(ids.get(each.base().assetId())))));
        }
        return index;
    }

    private static String key(final String id)
    {
        return ISIN.matcher(id).matches() ? id.substring(0, id.length() - 1) : id;
    }

    /** The source is empty where the request names none. */
    boolean isIdOf(final Listing instrument, final String id, final String source)
    {
        final String known = LinkLoop.await(listings.outsideIds()).get(instrument.base().assetId());
        return known != null && matches(known, id, source);
    }

    private static boolean matches(final String known, final String id, final String source)
    {
        if (source.isEmpty() || SecurityIDSource.ISINNUMBER.equals(source) || !ISIN.matcher(known).matches())
        {
            return id.equals(known);
        }
        return ISIN_PREFIXES.getOrDefault(source, List.of()).stream().anyMatch(each -> key(known).equals(each + id));
    }
}
