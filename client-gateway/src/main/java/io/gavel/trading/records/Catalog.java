package io.gavel.trading.records;

import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.util.function.IntFunction;

/** Instruments and assets by their ids; null where the venue has none such, as a rejected order may name any. */
record Catalog(IntFunction<Listing> instruments, IntFunction<Asset> assets)
{
    Listing instrument(final int id)
    {
        return instruments.apply(id);
    }

    Asset asset(final int id)
    {
        return assets.apply(id);
    }
}
