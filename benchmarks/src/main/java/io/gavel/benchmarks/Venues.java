package io.gavel.benchmarks;

import io.gavel.cluster.config.Durability;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.venue.VenueContext;

/** How a measured venue differs from one of {@code init}. */
public final class Venues
{
    private Venues()
    {
    }

    /** Its nodes neither sync their writes nor keep old events. They share one disk, which would decide the figures. */
    public static VenueContext inPageCache()
    {
        return new VenueContext().durability(Durability.PAGE_CACHE).nodeProperty(NodeSetting.COLD_DIR.key(), "");
    }
}
