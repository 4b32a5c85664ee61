package io.gavel.broker.route;

import io.gavel.broker.Instrument;
import io.gavel.broker.Order;
import io.gavel.broker.OrderRequest;
import io.gavel.broker.Router.Funds;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import static java.math.BigDecimal.ZERO;
import static java.math.BigDecimal.valueOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

class SplitTest
{
    private static final int[] LOTS = {1, 1, 5, 10, 10};

    @Test
    void shouldEqualBruteForceWhateverTheLotsFeesAndFunds()
    {
        for (int seed = 0; seed < Integer.getInteger("splits", 2_000); seed++)
        {
            final SplittableRandom random = new SplittableRandom(seed);
            final boolean isBuy = random.nextBoolean();
            final long quantity = random.nextInt(1, 80);
            final long limit = 1_000 + (isBuy ? 1 : -1) * random.nextInt(30);
            final List<BruteForce.Venue> venues =
                Stream.generate(() -> venue(random, isBuy)).limit(random.nextInt(1, 5)).toList();
            final Order order = order(isBuy ? Side.BUY : Side.SELL, quantity, limit, valueOf(1_000));

            final Split split =
                Split.best(venues.stream().map(venue -> liquidity(order, venue)).toList(), valueOf(quantity));

            assertEquals(BruteForce.best(venues, isBuy, quantity, limit),
                BruteForce.Outcome.of(split.quantity(), split.cost()), "seed " + seed);
        }
    }

    @Test
    void shouldLeaveOutAPriceWhoseFeeTheCustomersHoldDoesNotCover()
    {
        final BruteForce.Venue dear = new BruteForce.Venue(1, List.of(990L, 1_000L), 10_000, 100_000);

        final Liquidity liquidity = liquidity(order(Side.BUY, 2, 1_000, new BigDecimal("10.01")), dear);

        assertEquals(List.of(valueOf(990, 2)), liquidity.levels().stream().map(Level::price).toList());
    }

    private static BruteForce.Venue venue(final SplittableRandom random, final boolean isBuy)
    {
        final List<Long> cents = new ArrayList<>();
        long price = random.nextInt(990, 1_010);
        for (int lots = random.nextInt(14); lots > 0; lots--)
        {
            price += (isBuy ? 1 : -1) * random.nextInt(2) * random.nextInt(8);
            cents.add(price);
        }
        return new BruteForce.Venue(LOTS[random.nextInt(LOTS.length)], cents, random.nextInt(10_000),
            random.nextInt(100) * (isBuy ? 1_000L : 1));
    }

    private static Order order(final Side side, final long quantity, final long cents, final BigDecimal heldPerUnit)
    {
        return new Order(1, 1, Instant.EPOCH, OrderRequest.limit("AAPL", side, valueOf(quantity), valueOf(cents, 2)),
            new Order.Hold("USD", heldPerUnit, 8), Order.Progress.NONE, Order.Status.OPEN, "", null);
    }

    private static Liquidity liquidity(final Order order, final BruteForce.Venue venue)
    {
        final BigDecimal fee = valueOf(venue.feeMillionths(), 6);
        final Instrument instrument = new Instrument(
            "V", "AAPL", "AAPL", "USD", 0, 8, valueOf(1, 2), valueOf(venue.lot()), fee, fee, ZERO, ZERO, ZERO);
        final BigDecimal free = valueOf(venue.free(), order.terms().side() == Side.BUY ? 2 : 0);
        return Liquidity.of(order, new Funds(instrument, free),
            venue.cents().stream().map(cents -> new Level(valueOf(cents, 2), valueOf(venue.lot()))).toList());
    }
}
