package io.gavel.ops.action;

import io.gavel.schema.LimitType;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what the value of a limit means. The venue keeps a notional in minor units. So one that names no asset, as
 * older behaviours allowed, is another amount in each quote asset.
 *
 * @param quotes the assets in which the limit's instruments are priced.
 */
public record LimitUnits(List<Asset> quotes)
{
    /** For a limit that binds these instruments. */
    public static LimitUnits of(final Stream<Listing> instruments)
    {
        return new LimitUnits(
            instruments.map(Listing::quote).distinct().sorted(Comparator.comparing(Asset::symbol)).toList());
    }

    public boolean hasQuote(final String symbol)
    {
        return quotes.stream().anyMatch(quote -> quote.symbol().equals(symbol));
    }

    /** The symbols of the quote assets, but for these. */
    public List<String> without(final Collection<String> symbols)
    {
        return quotes.stream().map(Asset::symbol).filter(symbol -> !symbols.contains(symbol)).toList();
    }

    /** Such as "500 lots" or "5 USD", of a value as the venue counts it. */
    public String text(final LimitType type, final long value)
    {
        return switch (type)
        {
            case MAX_ORDER_NOTIONAL, MAX_DAY_NOTIONAL -> money(value);
            case MAX_ORDER_LOTS, MAX_DAY_LOTS, MAX_POSITION_LOTS -> count(value, "lot");
            case MAX_OPEN_ORDERS -> count(value, "order");
            case ORDER_RATE -> count(value, "order") + " a second";
            case CL_ORD_ID_WINDOW -> count(value, "id");
            default -> Long.toString(value);
        };
    }

    private static String count(final long value, final String noun)
    {
        return value + " " + noun + (value == 1 ? "" : "s");
    }

    private String money(final long minor)
    {
        if (quotes.isEmpty())
        {
            return count(minor, "minor unit");
        }
        final String amounts = quotes.stream()
            .map(quote -> quote.toDecimal(minor).stripTrailingZeros().toPlainString() + " " + quote.symbol())
            .collect(Collectors.joining(" or "));
        return quotes.size() == 1 ? amounts : amounts + ", by what an instrument is priced in";
    }
}
