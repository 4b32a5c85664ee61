package io.gavel.client;

import io.gavel.venue.Listing;

/**
 * An instrument id, and what became of it. Its tick and lot never change: a symbol gets others with a successor.
 *
 * @param listing     with the symbol under which it traded.
 * @param isDelisted  whether it takes no more orders.
 * @param successorId the instrument that took its symbol over; 0 for none.
 */
public record ListingStatus(Listing listing, boolean isDelisted, int successorId)
{
}
