package io.gavel.gateway.outside;

import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.ops.csv.CsvFile;
import io.gavel.ops.csv.CsvRow;
import io.gavel.text.TextException;
import io.gavel.text.TextFile;
import io.gavel.venue.Listing;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Which of a venue's symbols are followed, and which of ours they are. */
final class FeedSymbols
{
    private static final Pattern THEIRS = Pattern.compile("[A-Za-z0-9./_:+~-]{1,32}");
    private static final String LIST = "symbols";
    private static final String FILE = "symbols.file";
    private static final int DECIMALS_DEFAULT = 8;
    private static final int DECIMALS_MAX = Listing.TICK_SIZE_DECIMALS;

    /** The decimals have no meaning where the venue tells them. */
    record Entry(String venueSymbol, String symbol, int priceDecimals, int quantityDecimals)
    {
    }

    private final Map<String, Entry> byVenueSymbol = new LinkedHashMap<>();
    private final Set<String> ours = new HashSet<>();
    private final boolean isDescribed;
    private final int priceDecimals;
    private final int quantityDecimals;
    private boolean isAll;

    /**
     * Reads {@code symbols} and {@code symbols.file}.
     *
     * @param isDescribed whether the venue lists its symbols with their decimals. Only then may {@code *} stand for all
     *                    of them, and only otherwise may decimals be given.
     */
    FeedSymbols(final FeedSettings settings, final boolean isDescribed)
    {
        this.isDescribed = isDescribed;
        priceDecimals = isDescribed ? 0 : settings.number("price.decimals", DECIMALS_DEFAULT, 0, DECIMALS_MAX);
        quantityDecimals = isDescribed ? 0 : settings.number("quantity.decimals", DECIMALS_DEFAULT, 0, DECIMALS_MAX);
        readList(settings);
        if (!settings.text(FILE).isEmpty())
        {
            readFile(settings);
        }
        if (!isAll && byVenueSymbol.isEmpty())
        {
            throw settings.wrong(LIST, "symbols such as BTC/USD, XBTEUR=BTC/EUR, or rows in " + FILE);
        }
    }

    /** Those that the configuration names, in its order. */
    Collection<Entry> named()
    {
        return byVenueSymbol.values();
    }

    boolean isWanted(final String venueSymbol)
    {
        return isAll || byVenueSymbol.containsKey(venueSymbol);
    }

    /** Our symbol for a wanted one; an {@link IllegalArgumentException} where {@code *} meets a name in use. */
    String ours(final String venueSymbol)
    {
        final Entry entry = byVenueSymbol.get(venueSymbol);
        if (null == entry && ours.contains(venueSymbol))
        {
            throw new IllegalArgumentException("the feeds file gives this name to another symbol");
        }
        return null == entry ? venueSymbol : entry.symbol();
    }

    private void readList(final FeedSettings settings)
    {
        for (final String item : settings.text(LIST).split(","))
        {
            final String[] sides = item.split("=", 2);
            final String theirs = TextFile.strip(sides[0]);
            if ("*".equals(TextFile.strip(item)) && isDescribed)
            {
                isAll = true;
            }
            else if (!TextFile.strip(item).isEmpty())
            {
                final String problem =
                    add(new Entry(theirs, TextFile.strip(sides[sides.length - 1]), priceDecimals, quantityDecimals));
                if (null != problem)
                {
                    throw settings.problem(LIST, "is wrong: " + problem);
                }
            }
        }
    }

    private void readFile(final FeedSettings settings)
    {
        final List<String> optional =
            isDescribed ? List.of("venue_symbol") : List.of("venue_symbol", "price_decimals", "quantity_decimals");
        try (CsvFile csv = CsvFile.open(settings.path(FILE), List.of("symbol"), optional))
        {
            for (CsvRow row = csv.next(); null != row; row = csv.next())
            {
                final String theirs = row.text(row.text("venue_symbol").isEmpty() ? "symbol" : "venue_symbol");
                final String problem = add(new Entry(theirs, row.text("symbol"),
                    decimals(row, "price_decimals", priceDecimals),
                    decimals(row, "quantity_decimals", quantityDecimals)));
                if (null != problem)
                {
                    throw row.problem(problem);
                }
            }
        }
        catch (final TextException e)
        {
            throw settings.problem(FILE, "is wrong: " + e.getMessage());
        }
        catch (final IOException e)
        {
            throw settings.problem(FILE, "cannot be read: " + FeedsFile.reason(e));
        }
    }

    private int decimals(final CsvRow row, final String column, final int missing) throws TextException
    {
        if (isDescribed || row.text(column).isEmpty())
        {
            return missing;
        }
        if (row.whole(column) < 0 || row.whole(column) > DECIMALS_MAX)
        {
            throw row.wrong(column, "0 to " + DECIMALS_MAX);
        }
        return (int)row.whole(column);
    }

    /** Returns what is wrong with it, or null. */
    private String add(final Entry entry)
    {
        if (!THEIRS.matcher(entry.venueSymbol()).matches())
        {
            return "'" + FeedSettings.shown(entry.venueSymbol()) + "' is no symbol of this venue: name each, with " +
                "1 to 32 letters, digits or . / _ : + - and commas between them";
        }
        try
        {
            OutsideMarkets.checkSymbol(entry.symbol());
        }
        catch (final IllegalArgumentException e)
        {
            return "'" + FeedSettings.shown(entry.symbol()) + "' cannot be ours: " + e.getMessage();
        }
        if (null != byVenueSymbol.putIfAbsent(entry.venueSymbol(), entry))
        {
            return entry.venueSymbol() + " is there twice";
        }
        return ours.add(entry.symbol()) ? null : entry.symbol() + " is there twice";
    }
}
