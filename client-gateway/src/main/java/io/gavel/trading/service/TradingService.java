package io.gavel.trading.service;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.GavelClient;
import io.gavel.client.QueryRejectedException;
import io.gavel.trading.keys.Keys;
import io.gavel.trading.link.VenueLink;

/**
 * What traders and outside systems may want of a venue, whatever protocol they speak. A dialect gives each of its
 * classes the parts that it needs. All are for any thread, and own no state that matters.
 *
 * <p>Futures complete on threads that must not block. They fail with {@link CommandRejectedException} or
 * {@link QueryRejectedException} where the venue refuses, and else as those of {@link GavelClient} do.
 */
public final class TradingService
{
    private final Trading trading;
    private final Lookups lookups;
    private final Subscriptions subscriptions;
    private final Listings listings;
    private final Keys keys;
    private final Funding funding;
    private final Custody custody;
    private final Onboarding onboarding;

    public TradingService(final Trading trading, final Lookups lookups, final Subscriptions subscriptions,
        final Listings listings, final Keys keys)
    {
        this.trading = trading;
        this.lookups = lookups;
        this.subscriptions = subscriptions;
        this.listings = listings;
        this.keys = keys;
        funding = new Funding(trading, lookups, listings);
        custody = new Custody(funding);
        onboarding = new Onboarding(trading, keys);
    }

    public Trading trading()
    {
        return trading;
    }

    /** For a dialect that keeps its commands in order, and finds the first answer to a duplicate itself. */
    public VenueLink link()
    {
        return trading.link;
    }

    public Funding funding()
    {
        return funding;
    }

    public Custody custody()
    {
        return custody;
    }

    public Onboarding onboarding()
    {
        return onboarding;
    }

    public Lookups lookups()
    {
        return lookups;
    }

    public Subscriptions subscriptions()
    {
        return subscriptions;
    }

    public Listings listings()
    {
        return listings;
    }

    public Keys keys()
    {
        return keys;
    }
}
