package io.gavel.broker.maker;

import io.gavel.schema.Side;
import io.gavel.venue.Listing;

import java.util.concurrent.TimeUnit;

/** What each order and each replace must pass, whatever the strategy wants. Cancels need no check. */
final class Checks
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Feed feed;
    private final Reports reports;
    private final Position position;
    private final long lossMaxMinor;
    private final long sizeMaxLots;
    private final long positionMaxLots;
    // When each of the last orders is a second old. The oldest is at next.
    private final long[] expiriesNs;
    private int next;

    /** Why a quote may not stand, in the order of the checks. */
    enum Refusal
    {
        LOSS, DISCONNECTED, STALE_FEED, NOT_TRADING, NO_MID, PRICE, SIZE, POSITION, RATE
    }

    Checks(
        final MakerSettings settings,
        final Listing listing,
        final Feed feed,
        final Reports reports,
        final Position position)
    {
        this.reports = reports;
        this.feed = feed;
        this.position = position;
        lossMaxMinor = listing.quote().toMinor(settings.lossMax, "--max-loss");
        sizeMaxLots = settings.sizeMaxLots;
        positionMaxLots = settings.positionMaxLots;
        expiriesNs = new long[settings.rateMax];
    }

    boolean isLossReached()
    {
        return -position.profitMinor() >= lossMaxMinor;
    }

    /** Why nothing may be quoted; else null. */
    Refusal ofMarket(final long nowNs)
    {
        // An order would wait in the SDK's queue, and arrive with an old price.
        if (!reports.isConnected())
        {
            return Refusal.DISCONNECTED;
        }
        if (!feed.isCurrent(nowNs))
        {
            return Refusal.STALE_FEED;
        }
        if (!feed.isTrading())
        {
            return Refusal.NOT_TRADING;
        }
        return feed.bestTicks(Side.BUY) == 0 || feed.bestTicks(Side.SELL) == 0 ? Refusal.NO_MID : null;
    }

    /** Why this quote may not stand; else null. It counts as if it had traded. */
    Refusal ofQuote(final Side side, final long priceTicks, final long lots)
    {
        if (!feed.canShow(priceTicks))
        {
            return Refusal.PRICE;
        }
        if (lots < 1 || lots > sizeMaxLots)
        {
            return Refusal.SIZE;
        }
        final long towardsSide = side == Side.BUY ? position.inventoryLots() : -position.inventoryLots();
        return towardsSide + lots > positionMaxLots ? Refusal.POSITION : null;
    }

    /** Why no order may be sent now. Else null, and the order is counted. */
    Refusal ofRate(final long nowNs)
    {
        if (nowNs < expiriesNs[next])
        {
            return Refusal.RATE;
        }
        expiriesNs[next] = nowNs + SECOND_NS;
        next = next + 1 == expiriesNs.length ? 0 : next + 1;
        return null;
    }
}
