package io.gavel.broker;

import io.gavel.client.GavelClient;

import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/**
 * What a broker needs to start.
 *
 * @param database a JDBC URL: {@code jdbc:sqlite:FILE}, or {@code jdbc:postgresql:...} for several instances.
 * @param venues   the first is the home, whose instruments customers may trade.
 * @param clock    must not be ahead of the venues' clocks by more than seconds, as orders carry deadlines.
 */
public record BrokerSettings(String database, List<Venue> venues, Router router, Clock clock)
{
    public static final int VENUES_MAX = 16;
    /** Short codes above it are customers', and those below it the firm's own. */
    public static final int CLIENT_CODE_BASE = 1_000;

    public BrokerSettings
    {
        venues = List.copyOf(venues);
        if (!database.startsWith("jdbc:sqlite:") && !database.startsWith("jdbc:postgresql:"))
        {
            throw new IllegalArgumentException("database: expected jdbc:sqlite:FILE or jdbc:postgresql://HOST/NAME");
        }
        if (venues.isEmpty() || venues.size() > VENUES_MAX ||
            venues.stream().map(Venue::name).distinct().count() < venues.size())
        {
            throw new IllegalArgumentException("venues: expected 1 to " + VENUES_MAX + ", each with its own name");
        }
    }

    /**
     * A venue, and the broker's omnibus account there. Nothing else may trade in that account.
     *
     * @param name    is stored with each order, so it can't change.
     * @param context gives a new context with address, participant and password. The broker sets the listeners.
     * @param gateway tells of deposits, corporate actions and reports that the venue no longer keeps; null for none.
     */
    public record Venue(String name, Supplier<GavelClient.Context> context, long accountId, Gateway gateway)
    {
        public Venue
        {
            if (!name.matches("[A-Za-z0-9_-]{1,32}") || accountId < 1)
            {
                throw new IllegalArgumentException(
                    "venue '" + name + "': expected a name of 1 to 32 letters, digits, - or _, and an account from 1");
            }
        }
    }

    /**
     * A venue's client gateway, and an HMAC key of the broker's participant that may read.
     *
     * @param marketData the venue's market data API, which has the terms of splits and dividends.
     */
    public record Gateway(URI url, String apiKey, String secret, URI marketData)
    {
        /** Where one address serves both, as in the sandbox. */
        public Gateway(final URI url, final String apiKey, final String secret)
        {
            this(url, apiKey, secret, url);
        }

        @Override
        public String toString()
        {
            return url.toString();
        }
    }
}
