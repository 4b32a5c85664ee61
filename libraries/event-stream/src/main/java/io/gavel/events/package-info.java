/**
 * The library for following a venue. Begin with {@link io.gavel.events.VenueEvents}. The feed below it is in
 * {@code io.gavel.gateway.feed}, and projections into SQL are in {@code io.gavel.gateway.projection}.
 */
package io.gavel.events;
