package io.gavel.reporter.compliance;

import io.gavel.engine.TradingFloor;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Two market makers and a taker, within 15 ticks of {@link #FAIR}. The small maker replaces its quotes. The large one
 * cancels all of them and quotes anew, so it often withdraws much right after a trade.
 */
final class HonestFlow
{
    static final long FAIR = 10_000;

    private static final int LEVELS = 2;

    private final TradingFloor floor;
    private final SplittableRandom random;
    private final int small;
    private final int large;
    private final int taker;
    private final List<String> smallQuotes = new ArrayList<>();
    private int instrumentId;

    HonestFlow(final TradingFloor floor, final long seed)
    {
        this.floor = floor;
        random = new SplittableRandom(seed);
        small = floor.addTrader("small");
        large = floor.addTrader("large");
        taker = floor.addTrader("taker");
    }

    /** Moves to an instrument, and trades there for a while. */
    void begin(final int newInstrumentId)
    {
        end();
        instrumentId = newInstrumentId;
        run(10);
    }

    /** Takes all quotes out. */
    void end()
    {
        floor.cancelAll(small);
        floor.cancelAll(large);
        smallQuotes.clear();
    }

    void run(final int seconds)
    {
        for (int i = 0; i < seconds; i++)
        {
            final long fair = FAIR + random.nextInt(-2, 3);
            floor.cancelAll(large);
            for (int quote = 0; quote < 2 * LEVELS; quote++)
            {
                final Side side = 0 == quote % 2 ? Side.BUY : Side.SELL;
                final long ticks = fair + (5 + 3 * (quote / 2)) * (Side.BUY == side ? -1 : 1);
                quoteSmall(quote, side, ticks);
                floor.place(large, instrumentId, side, 300 + random.nextInt(300), ticks, TimeInForce.GTC, 0);
            }
            final boolean isBuy = random.nextBoolean();
            floor.place(taker, instrumentId, isBuy ? Side.BUY : Side.SELL, 10 + random.nextInt(90),
                fair + (isBuy ? 8 : -8), TimeInForce.IOC, 0);
            floor.venue.advance(Duration.ofSeconds(1));
        }
    }

    private void quoteSmall(final int quote, final Side side, final long ticks)
    {
        final long lots = 10 + random.nextInt(40);
        if (quote == smallQuotes.size())
        {
            smallQuotes.add(floor.place(small, instrumentId, side, lots, ticks, TimeInForce.GTC, 0));
        }
        else if (RejectReason.NONE != floor.replace(small, smallQuotes.get(quote), lots, ticks))
        {
            floor.cancel(small, smallQuotes.get(quote));
            smallQuotes.set(quote, floor.place(small, instrumentId, side, lots, ticks, TimeInForce.GTC, 0));
        }
    }
}
