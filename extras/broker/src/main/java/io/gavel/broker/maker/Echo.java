package io.gavel.broker.maker;

import io.gavel.itch.ItchDecoder;
import io.gavel.itch.ItchField;
import io.gavel.itch.ItchType;

/**
 * One side's own order as the feed shows it. The feed names no owners, so it is the first order of its side and price
 * that is added after it was sent, and is not larger.
 */
final class Echo
{
    // In the units of the messages; 0 where no order is awaited.
    private long awaitedPrice;
    private long awaitedLots;
    private long sentNs;
    private long reference;
    private long price;
    private long lots;

    void await(final long newPrice, final long newLots, final long nowNs)
    {
        awaitedPrice = newPrice;
        awaitedLots = newLots;
        sentNs = nowNs;
    }

    /** The awaited order will not come. */
    void giveUp()
    {
        awaitedPrice = 0;
    }

    /** The books begin anew. */
    void reset()
    {
        giveUp();
        lots = 0;
    }

    boolean isAwaited()
    {
        return awaitedPrice != 0;
    }

    boolean isAwaitedSince(final long timeNs)
    {
        return isAwaited() && sentNs < timeNs;
    }

    void onAdded(final ItchDecoder add)
    {
        if (isAwaited() && add.addedPrice() == awaitedPrice && add.addedShares() <= awaitedLots)
        {
            reference = add.reference();
            price = awaitedPrice;
            lots = add.addedShares();
            awaitedPrice = 0;
        }
    }

    void onReduced(final ItchDecoder message)
    {
        if (lots > 0 && message.reference() == reference)
        {
            lots = message.type() == ItchType.ORDER_DELETE ? 0 : lots - message.number(ItchField.SHARES);
        }
    }

    long lotsAt(final long levelPrice)
    {
        return levelPrice == price ? lots : 0;
    }
}
