package io.gavel.gateway.outside;

import io.gavel.format.UncheckedIo;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.text.TextFile;
import io.gavel.venue.Listing;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which of a venue's symbols are followed, and which of ours they are. */
final class FeedSymbols
{
    // Only these follow a space, so that a forgotten comma is noticed.
    private static final String CMS_SUFFIX =
        "(?: (?=[A-Z])[A-Z]?(?:PR[A-Z]?|WS[A-Z]?|WD|WI|CL|CV|EC|PP|RT|TEST){0,3})?";
    // Nasdaq's symbol of a share that is traded when issued ends with a number sign: ACME#.
    private static final Pattern COMMENT = Pattern.compile("((^|\\h)#|#[^\\h=]|#\\h+[^\\h=#]).*");
    // Nasdaq's symbol of a unit ends with an equals sign: ACME==ACME.U.
    private static final Pattern ITEM = Pattern.compile(
        "(?<theirs>(?!\\*(?:[\\h=]|$))[^\\p{C}\\p{Z}=]{1,50}" + CMS_SUFFIX + "(=(?=\\h*=))?)" +
        "(\\h*=\\h*(?<ours>[^\\h]+" + CMS_SUFFIX + "))?" +
        "(\\h+(?<price>[0-9]|1[0-2])\\h+(?<quantity>[0-9]|1[0-2]))?");
    private static final Pattern SMALL_LETTERS = Pattern.compile("[a-z][^A-Z]*");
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
        try
        {
            List.of(settings.text(LIST).split(",")).forEach(this::add);
        }
        catch (final IllegalArgumentException e)
        {
            throw settings.problem(LIST, "is wrong: " + e.getMessage());
        }
        if (!settings.text(FILE).isEmpty())
        {
            readFile(settings);
        }
        if (!isAll && byVenueSymbol.isEmpty())
        {
            throw settings.wrong(LIST, "symbols such as BTC/USD, XBTEUR=BTC/EUR, or lines in " + FILE);
        }
    }

    /** Those that the configuration names, in its order. */
    Collection<Entry> named()
    {
        return byVenueSymbol.values();
    }

    boolean isWanted(final String venueSymbol)
    {
        return isAll || isNamed(venueSymbol);
    }

    /** Whether it may be our symbol for a wanted one. */
    boolean isOurs(final String symbol)
    {
        return isAll || ours.contains(symbol);
    }

    boolean isNamed(final String venueSymbol)
    {
        return byVenueSymbol.containsKey(venueSymbol);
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

    private void readFile(final FeedSettings settings)
    {
        final List<String> lines = UncheckedIo.call(() -> TextFile.lines(settings.path(FILE)),
            e -> settings.problem(FILE, "cannot be read: " + FeedsFile.reason(e)));
        for (int i = 0; i < lines.size(); i++)
        {
            try
            {
                add(COMMENT.matcher(lines.get(i)).replaceFirst(""));
            }
            catch (final IllegalArgumentException e)
            {
                throw settings.problem(FILE, "is wrong in line " + (i + 1) + ": " + e.getMessage());
            }
        }
    }

    /** Takes one item, unless it is blank. What is wrong with it is an {@link IllegalArgumentException}. */
    private void add(final String text)
    {
        final String item = TextFile.strip(text);
        if ("*".equals(item) && isDescribed)
        {
            isAll = true;
        }
        else if (!item.isEmpty())
        {
            final Entry entry = parse(item);
            if (null != byVenueSymbol.putIfAbsent(entry.venueSymbol(), entry))
            {
                throw new IllegalArgumentException(entry.venueSymbol() + " is there twice");
            }
            if (!ours.add(entry.symbol()))
            {
                throw new IllegalArgumentException(entry.symbol() + " is there twice");
            }
        }
    }

    private Entry parse(final String item)
    {
        final String shown = "'" + FeedSettings.shown(item) + "'";
        final Matcher parts = ITEM.matcher(item);
        if (!parts.matches() || isDescribed && null != parts.group("price"))
        {
            throw new IllegalArgumentException(shown + " is no symbol: expected " + (isDescribed ?
                "THEIRS=OURS, one name for both, or *" :
                "THEIRS=OURS or one name for both, perhaps with the decimals (0 to 12) of price and quantity"));
        }
        final String symbol = Objects.requireNonNullElse(parts.group("ours"), parts.group("theirs"));
        try
        {
            OutsideMarkets.checkSymbol(symbol);
            if (SMALL_LETTERS.matcher(symbol).matches())
            {
                throw new IllegalArgumentException("write it with capitals");
            }
        }
        catch (final IllegalArgumentException e)
        {
            throw new IllegalArgumentException(shown + " cannot be ours: " + e.getMessage(), e);
        }
        final boolean hasDecimals = null != parts.group("price");
        return new Entry(parts.group("theirs"), symbol,
            hasDecimals ? Integer.parseInt(parts.group("price")) : priceDecimals,
            hasDecimals ? Integer.parseInt(parts.group("quantity")) : quantityDecimals);
    }
}
