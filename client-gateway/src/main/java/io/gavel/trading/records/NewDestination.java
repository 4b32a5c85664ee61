package io.gavel.trading.records;

import io.gavel.venue.Asset;

/**
 * A trader has registered where he may withdraw to.
 *
 * @param eventId as {@link Update#eventId()}.
 * @param timeNs  log time, nanoseconds since 1970.
 * @param tag     empty for none.
 */
public record NewDestination(long eventId, long timeNs, Asset asset, String address, String tag)
{
}
