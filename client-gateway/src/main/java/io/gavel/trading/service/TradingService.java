package io.gavel.trading.service;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.GavelClient;
import io.gavel.client.QueryRejectedException;
import io.gavel.trading.keys.Keys;

/**
 * What traders may want of a venue, whatever protocol they speak. A dialect gives each of its classes the parts that
 * it needs. All are for any thread, and own no state that matters.
 *
 * <p>Futures complete on threads that must not block. They fail with {@link CommandRejectedException} or
 * {@link QueryRejectedException} where the venue refuses, and else as those of {@link GavelClient} do.
 */
public record TradingService(
    Trading trading, Lookups lookups, Subscriptions subscriptions, Listings listings, Keys keys)
{
}
