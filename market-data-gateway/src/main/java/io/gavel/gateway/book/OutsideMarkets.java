package io.gavel.gateway.book;

import io.gavel.schema.Side;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.math.BigDecimal;
import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The markets of other venues. Each has the symbol {@code VENUE:SYMBOL}, and no symbol of our own venue has a colon.
 * For the gateway's feed thread, or before that begins.
 */
public final class OutsideMarkets
{
    /** Stands for the venue in the symbol of a consolidated market. */
    public static final String ALL = "ALL";
    /** The name of our own venue among the others. */
    public static final String HOME = "HOME";
    public static final int MARKETS_MAX = 20_000;
    /** Levels of all books together. */
    public static final int LEVELS_MAX = 1_000_000;

    private static final Pattern VENUE = Pattern.compile("[A-Z0-9]{1,12}");
    private static final Pattern SYMBOL = Pattern.compile("[A-Z0-9./-]{1,16}");

    private final Map<String, OutsideMarket> bySymbol = new TreeMap<>();
    private final Clock clock;
    private long updates;
    private int levels;

    /** Markets that nobody is told of, as for the test of a feed. A gateway's are those of its republisher. */
    public OutsideMarkets()
    {
        clock = Clock.systemUTC();
    }

    /** Refuses, with an {@link IllegalArgumentException}, a name that no other venue may have. */
    public static void checkVenue(final String venue)
    {
        if (!VENUE.matcher(venue).matches() || ALL.equals(venue) || HOME.equals(venue))
        {
            throw new IllegalArgumentException(
                "a venue's name has 1 to 12 of A-Z and 0-9, and is neither " + ALL + " nor " + HOME);
        }
    }

    /** Refuses, with an {@link IllegalArgumentException}, what our own venue would not take for a symbol. */
    public static void checkSymbol(final String symbol)
    {
        if (!SYMBOL.matcher(symbol).matches())
        {
            throw new IllegalArgumentException("a symbol has 1 to 16 of A-Z, 0-9, '.', '-' and '/'");
        }
    }

    /** As {@link #list(String, String, BigDecimal, BigDecimal)}, where tick and lot are one in the last decimal. */
    public OutsideMarket list(final String venue, final String symbol, final int priceDecimals, final int sizeDecimals)
    {
        return list(venue, symbol, BigDecimal.valueOf(1, priceDecimals), BigDecimal.valueOf(1, sizeDecimals));
    }

    /**
     * Lists a venue's market under one of our symbols, or finds it. With another tick or lot than before, a new market
     * takes the place of the old one, which must not be changed any more.
     *
     * @param tick what one tick of a price is, with at most 12 decimals; likewise the lot.
     * @throws IllegalArgumentException where a name or a step is none, or there are too many markets.
     */
    public OutsideMarket list(final String venue, final String symbol, final BigDecimal tick, final BigDecimal lot)
    {
        checkVenue(venue);
        checkSymbol(symbol);
        final Asset unit = new Asset(0, "", Listing.TICK_SIZE_DECIMALS);
        final Listing listing = new Listing(-1 - bySymbol.size(), venue + ":" + symbol, unit, unit,
            unit.toMinor(tick, "tick"), unit.toMinor(lot, "lot"));
        return bySymbol.computeIfAbsent(listing.symbol(),
            name -> new OutsideMarket(this, venue, symbol, new Market(listing, 0, nowNs())));
    }

    /** A market by its own symbol, as {@code KRAKEN:BTC/USD}; or null. */
    public OutsideMarket find(final String symbol)
    {
        return bySymbol.get(symbol);
    }

    void requireRoom()
    {
        if (levels >= LEVELS_MAX)
        {
            throw new IllegalArgumentException(
                "the books of other venues have " + LEVELS_MAX + " levels: follow fewer symbols, or less depth");
        }
    }

    void onLevels(final int added)
    {
        levels += added;
    }

    void onTrade(
        final OutsideMarket outside, final long tradeId, final long priceTicks, final long lots, final Side side)
    {
        outside.market().onTrade(new Trade(tradeId, priceTicks, lots, side, nowNs()));
    }

    boolean onBust(final OutsideMarket outside, final long tradeId)
    {
        return false;
    }

    void onCommit(final OutsideMarket outside, final long timeNs)
    {
        outside.market().touch(++updates, 0 == timeNs ? nowNs() : timeNs);
    }

    long nowNs()
    {
        return TimeUnit.MILLISECONDS.toNanos(clock.millis());
    }
}
