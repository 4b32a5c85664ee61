package io.gavel.client;

import io.gavel.venue.FixWire;

/**
 * The FIX session from which a gateway's command comes.
 *
 * @param owner what {@link FixSessionDesk#take} has given.
 * @param route what the gateway needs to address the reports: any characters of ISO-8859-1, or empty for none.
 */
public record FixOrigin(long sessionKey, long owner, String route)
{
    public static final int ROUTE_LENGTH_MAX = FixWire.ROUTE_BYTES_MAX;

    /** @throws IllegalArgumentException where the route is too long, or has other characters. */
    public FixOrigin
    {
        boolean isRoute = route.length() <= ROUTE_LENGTH_MAX;
        for (int i = 0; i < route.length(); i++)
        {
            isRoute &= route.charAt(i) <= 0xFF;
        }
        if (!isRoute)
        {
            throw new IllegalArgumentException(
                "route: expected at most " + ROUTE_LENGTH_MAX + " characters of ISO-8859-1");
        }
    }
}
