package io.gavel.chaos.check;

import io.gavel.schema.AssetAddedDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.OrderAddedDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;
import static io.gavel.chaos.check.Violations.Kind.LOST;

/** What rests in the books, as the public events say. */
final class PublicBooks
{
    // In the order in which they came to rest, which is their priority at a price.
    private final Map<Long, Resting> orders = new LinkedHashMap<>();
    private final Map<Integer, Asset> assets = new TreeMap<>();
    private final Map<Integer, Listing> listings = new HashMap<>();
    private final Set<Integer> delisted = new HashSet<>();
    private final Violations violations;

    PublicBooks(final Violations violations)
    {
        this.violations = violations;
    }

    void onAsset(final AssetAddedDecoder event)
    {
        assets.put(event.assetId(), new Asset(event.assetId(), event.symbol(), event.decimals()));
    }

    void onInstrument(final InstrumentAddedDecoder event)
    {
        listings.put(event.instrumentId(), new Listing(event.instrumentId(), event.symbol(),
            assets.get(event.baseAssetId()), assets.get(event.quoteAssetId()), event.tickSize(), event.lotSize()));
    }

    void onDelisted(final int instrumentId)
    {
        delisted.add(instrumentId);
    }

    boolean isDelisted(final int instrumentId)
    {
        return delisted.contains(instrumentId);
    }

    void onAdded(final OrderAddedDecoder event)
    {
        violations.check(null == orders.put(event.orderId(), new Resting(event.instrumentId(),
            event.side() == Side.BUY, event.priceTicks(), event.quantityLots())), DUPLICATED,
            "event " + event.eventSeq() + " adds order " + event.orderId() + " to the book, which is there");
    }

    void onLeaves(final long eventSeq, final long orderId, final long leavesLots)
    {
        final Resting order = orders.get(orderId);
        if (order == null)
        {
            violations.add(LOST, "event " + eventSeq + " is of order " + orderId + ", which is not in the book");
        }
        else if (leavesLots == 0)
        {
            orders.remove(orderId);
        }
        else
        {
            orders.put(orderId, new Resting(order.instrumentId, order.isBuy, order.priceTicks, leavesLots));
        }
    }

    Map<Long, Resting> orders()
    {
        return orders;
    }

    Map<Integer, Asset> assets()
    {
        return assets;
    }

    Map<Integer, Listing> listings()
    {
        return listings;
    }

    /** An order in the book. */
    record Resting(int instrumentId, boolean isBuy, long priceTicks, long leavesLots)
    {
    }
}
