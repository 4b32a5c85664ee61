package io.gavel.client;

import io.gavel.venue.Asset;

/**
 * Where a trader may withdraw an asset to.
 *
 * @param tag          the memo that some addresses need; empty for none.
 * @param registeredNs log time, nanoseconds since 1970.
 * @param usableNs     when the asset's waiting time is over.
 */
public record Destination(Asset asset, String address, String tag, long registeredNs, long usableNs)
{
}
