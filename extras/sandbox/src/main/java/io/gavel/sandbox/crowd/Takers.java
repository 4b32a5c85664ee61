package io.gavel.sandbox.crowd;

import io.gavel.client.NewOrder;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** The value, momentum and noise traders. Each comes, gives one order, and goes. */
final class Takers
{
    private static final double VALUE_SHARE = 0.35;
    private static final double MOMENTUM_SHARE = 0.15;
    private static final double MARKET_ORDER_SHARE = 0.1;
    private static final double ERROR_STEPS = 2;
    private static final double REACH_STEPS = 3;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    private final Random random;
    private final int perRound;

    /** @param perRound orders for each instrument. The more there are, the smaller is each. */
    Takers(final Random random, final int perRound)
    {
        this.random = random;
        this.perRound = perRound;
    }

    int perRound()
    {
        return perRound;
    }

    /** The next trader's order. */
    NewOrder next(final Outlook outlook, final double midTicks, final long nowNs)
    {
        final double kind = random.nextDouble();
        // An auction takes only orders that can rest.
        if (kind < VALUE_SHARE || !outlook.isContinuous())
        {
            return value(outlook, midTicks, nowNs);
        }
        if (kind < VALUE_SHARE + MOMENTUM_SHARE)
        {
            return immediate(outlook, outlook.isRising() ? Side.BUY : Side.SELL, midTicks);
        }
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        return kind < 1 - MARKET_ORDER_SHARE ?
            immediate(outlook, side, midTicks) : NewOrder.market(outlook.listing().symbol(), side, quantity(outlook));
    }

    /** A value trader misjudges the fair value a little, trades up to his estimate, and leaves the rest a while. */
    private NewOrder value(final Outlook outlook, final double midTicks, final long nowNs)
    {
        final double estimate = outlook.fairTicks() + ERROR_STEPS * outlook.stepTicks() * random.nextGaussian();
        return limit(outlook, estimate > midTicks ? Side.BUY : Side.SELL, estimate).timeInForce(TimeInForce.GTD)
            .expireTime(Instant.EPOCH.plusNanos(nowNs + PATIENCE_NS));
    }

    private NewOrder immediate(final Outlook outlook, final Side side, final double midTicks)
    {
        final double reach = REACH_STEPS * outlook.stepTicks();
        return limit(outlook, side, Side.BUY == side ? midTicks + reach : midTicks - reach)
            .timeInForce(TimeInForce.IOC);
    }

    private NewOrder limit(final Outlook outlook, final Side side, final double ticks)
    {
        final Listing listing = outlook.listing();
        final long limit = (long)(Side.BUY == side ? Math.floor(ticks) : Math.ceil(ticks));
        return NewOrder.limit(listing.symbol(), side, quantity(outlook), listing.price(Math.max(1, limit)));
    }

    /** Most orders are small, and a few are large. Those of a round add up to two usual orders. */
    private BigDecimal quantity(final Outlook outlook)
    {
        final double size = -StrictMath.log(1 - random.nextDouble()) * 2 / perRound;
        return outlook.listing().quantity(1 + (long)(size * outlook.usualLots()));
    }
}
