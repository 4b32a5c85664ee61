package io.gavel.chaos.load;

import io.gavel.chaos.upgrade.Build;
import io.gavel.ops.venue.LocalVenue;
import java.util.List;

/**
 * Who trades beside the brokers of this process.
 *
 * @param httpTraders through the client gateway, each with a private stream.
 * @param fixTraders  through the client gateway, in the versions of FIX in turn.
 * @param rateMax     commands a second of any one trader or broker, 1 or more.
 * @param brokerSdk   whose SDK the broker in its own process begins with.
 * @param outside     the command prefix that starts that broker outside the venue, from where it trades over TLS; empty
 *                    for a broker inside.
 */
public record Clients(int httpTraders, int fixTraders, int rateMax, Build brokerSdk, List<String> outside)
{
    private static final int TRADERS = 6;

    /** With all brokers inside the venue. */
    public Clients(final int httpTraders, final int fixTraders, final int rateMax, final Build brokerSdk)
    {
        this(httpTraders, fixTraders, rateMax, brokerSdk, List.of());
    }

    /** The usual ones: traders where the venue has a client gateway, over FIX where that speaks it. */
    public static Clients of(final LocalVenue venue)
    {
        final int traders = venue.hasClientGateway() ? TRADERS : 0;
        final int fixTraders = venue.hasClientGateway() && venue.clientGateway().hasFix() ? traders : 0;
        return new Clients(traders - fixTraders, fixTraders, Integer.MAX_VALUE, Build.own());
    }
}
