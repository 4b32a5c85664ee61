package io.gavel.ops.demo;

import io.gavel.sandbox.crowd.FairValue;

import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;

/** The instruments of the demo, and what the simulated traders of all its venues believe they are worth. */
final class DemoMarket
{
    /** What every instrument is paid in. */
    static final String CURRENCY = "USD";

    // Shares, a coin and a currency: what a lot is worth differs, so that each trades in sums of about the same size.
    private static final List<Listing> LISTINGS = List.of(
        share("AAPL", "320.14"), share("MSFT", "172.78"),
        new Listing("BTC/USD", "BTC", 8, "67213.5", "0.1", "0.001"),
        new Listing("EUR/USD", "EUR", 2, "1.08215", "0.00001", "100"),
        share("AMZN", "2008.72"), share("GOOG", "1434.23"), share("TSLA", "650.57"), share("NVDA", "236.43"),
        share("INTC", "63.93"), share("CSCO", "45.97"));

    private final List<Listing> listings;
    private final List<FairValue> values;

    /** One instrument. */
    record Listing(String symbol, String base, int decimals, String price, String tick, String lot)
    {
        /** A quantity for people and for the SDK. */
        BigDecimal quantity(final long lots)
        {
            return new BigDecimal(lot).multiply(BigDecimal.valueOf(lots));
        }
    }

    private static Listing share(final String symbol, final String price)
    {
        return new Listing(symbol, symbol, 0, price, "0.01", "1");
    }

    /**
     * A market that has not moved.
     *
     * @param symbols how many, 1 to {@link #symbolsMax()}.
     */
    DemoMarket(final int symbols, final SplittableRandom random)
    {
        listings = LISTINGS.subList(0, symbols);
        values = listings.stream()
            .map(each -> new FairValue(each.symbol(), new BigDecimal(each.price()), random.nextLong())).toList();
    }

    /** The shard on which the instrument of an index is listed. */
    static int shardOf(final int index, final int shardCount)
    {
        return index % shardCount;
    }

    /** How many instruments there can be: 10. */
    static int symbolsMax()
    {
        return LISTINGS.size();
    }

    /** The instruments: in the order of their index. */
    List<Listing> listings()
    {
        return listings;
    }

    /** What each instrument is worth: in the same order. */
    List<FairValue> values()
    {
        return values;
    }

    /** What an instrument is worth at a time, in ticks. */
    long fairTicks(final int index, final long nowNs)
    {
        return Math.round(values.get(index).at(nowNs) / Double.parseDouble(listings.get(index).tick()));
    }
}
