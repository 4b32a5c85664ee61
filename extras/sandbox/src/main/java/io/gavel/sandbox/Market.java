package io.gavel.sandbox;

import io.gavel.symbols.OutsideIds;
import io.gavel.symbols.Pair;
import io.gavel.venue.Symbols;

import java.math.BigDecimal;

import static io.gavel.client.session.ClientSettings.check;

/**
 * An instrument and its book. {@code AAPL} is a share that trades in USD, and {@code BTC/USDT} a pair. Each call gives
 * a changed copy.
 */
public final class Market
{
    /** The most prices on a side. */
    public static final int LEVELS_MAX = 1_000;

    private static final int DIGITS_MAX = 18;
    private static final int LEVELS = 5;
    private static final BigDecimal CENT = new BigDecimal("0.01");
    private static final BigDecimal PAIR_LOT = new BigDecimal("0.0001");

    final String symbol;
    // Null for those that the symbol suggests.
    String base;
    String quote;
    // Null for none.
    String outsideId;
    BigDecimal tick = CENT;
    BigDecimal lot;
    // Null for an empty book.
    BigDecimal mid;
    // Null for two ticks.
    BigDecimal spread;
    BigDecimal depth = BigDecimal.valueOf(100);
    int levels = LEVELS;
    // 0 leaves the base asset where it is.
    int shardId;

    private Market(final String symbol)
    {
        this.symbol = symbol;
        lot = isPair() ? PAIR_LOT : BigDecimal.ONE;
    }

    /** With an empty book, a tick of 0.01, and a lot of one share or 0.0001 of a pair's base. */
    public static Market of(final String symbol)
    {
        final Pair pair = Pair.of(checked("symbol", symbol));
        check(pair.base().equals(symbol) || symbol.matches("([^/]+)/(?!\\1$)[^/]+"),
            "symbol '" + symbol + "': expected one such as AAPL or BTC/USDT, of two different assets");
        return new Market(symbol);
    }

    /** The asset that is traded. A share needs one of another name if a coin or money has its symbol. */
    public Market base(final String asset)
    {
        final Market copy = copy();
        copy.base = checked("base", asset);
        return copy;
    }

    /** The asset that is paid. */
    public Market quote(final String asset)
    {
        final Market copy = copy();
        copy.quote = checked("quote", asset);
        return copy;
    }

    /** Gives the base asset an ISIN as its outside id. */
    public Market isin(final String isin)
    {
        return outsideId(OutsideIds.isin(isin));
    }

    /** Gives the base asset the id by which it is known at every venue. */
    public Market outsideId(final String id)
    {
        final Market copy = copy();
        copy.outsideId = OutsideIds.any(id);
        return copy;
    }

    public Market tick(final String size)
    {
        final Market copy = copy();
        copy.tick = positive("tick", size);
        return copy;
    }

    public Market lot(final String size)
    {
        final Market copy = copy();
        copy.lot = positive("lot", size);
        return copy;
    }

    /** The price between the best bid and the best offer. */
    public Market mid(final String price)
    {
        final Market copy = copy();
        copy.mid = positive("mid", price);
        return copy;
    }

    /** The best offer less the best bid: two ticks unless it is given. */
    public Market spread(final String width)
    {
        final Market copy = copy();
        copy.spread = positive("spread", width);
        return copy;
    }

    /** The quantity at each price: 100 unless it is given. */
    public Market depth(final long quantity)
    {
        return depth(Long.toString(quantity));
    }

    public Market depth(final String quantity)
    {
        final Market copy = copy();
        copy.depth = positive("depth", quantity);
        return copy;
    }

    /** The prices on each side, a tick apart: five unless it is given. */
    public Market levels(final int count)
    {
        check(count >= 1 && count <= LEVELS_MAX, "levels " + count + ": expected 1 to " + LEVELS_MAX);
        final Market copy = copy();
        copy.levels = count;
        return copy;
    }

    /** Lists it on a shard of {@link Sandbox#startWithShards}, to which its base asset moves. */
    public Market shard(final int id)
    {
        check(id >= 0, "shard " + id + ": expected 0 or more");
        final Market copy = copy();
        copy.shardId = id;
        return copy;
    }

    public String symbol()
    {
        return symbol;
    }

    boolean isPair()
    {
        return !Pair.of(symbol).base().equals(symbol);
    }

    private Market copy()
    {
        final Market copy = new Market(symbol);
        copy.base = base;
        copy.quote = quote;
        copy.outsideId = outsideId;
        copy.tick = tick;
        copy.lot = lot;
        copy.mid = mid;
        copy.spread = spread;
        copy.depth = depth;
        copy.levels = levels;
        copy.shardId = shardId;
        return copy;
    }

    private static String checked(final String what, final String symbol)
    {
        check(Symbols.isSymbol(symbol),
            what + " '" + symbol + "': expected one such as AAPL or BTC/USDT, of up to 16 characters");
        return symbol;
    }

    static BigDecimal positive(final String what, final String text)
    {
        final String digits = "\\d{1," + DIGITS_MAX + "}";
        check(text != null && text.matches(digits + "(\\." + digits + ")?") &&
            new BigDecimal(text).signum() > 0, what + " '" + text + "': expected a decimal number above zero");
        return new BigDecimal(text);
    }
}
