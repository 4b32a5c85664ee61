package io.gavel.ops.cli;

import io.gavel.client.transport.Gateways;
import io.gavel.ops.remote.HttpAnswer;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * Chooses the gateway that a command asks for market data.
 *
 * @param isNamed whether {@code --gateway} names one, which is then asked for every symbol.
 */
public record MarketDataGateways(VenueFile venue, boolean isNamed, Output output)
{
    /** The named gateway, or else that of the venue's first shard. */
    public URI first()
    {
        final URI uri = venue.gateway();
        output.refuseIf(uri == null, "name the gateway by --gateway http://host:port/");
        output.checkValue("--gateway", uri, "http".equals(uri.getScheme()) && uri.getHost() != null,
            "http://host:port/");
        return uri;
    }

    /** The gateway that lists a symbol. Each shard has its own. */
    public URI listing(final String symbol) throws InterruptedException
    {
        final String path = "/v1/instruments/" + URLEncoder.encode(symbol, StandardCharsets.UTF_8);
        for (final VenueFile.Shard shard : isNamed ? List.<VenueFile.Shard>of() : venue.shards().values())
        {
            if (shard.gateway() != null && NodeStatus.json(shard.gateway().resolve(path))
                .filter(told -> !told.path("delisted").asBoolean()).isPresent())
            {
                return shard.gateway();
            }
        }
        return first();
    }

    /** Where a symbol's history is whole. After a move, only the client gateway joins that of both shards. */
    public URI history(final String symbol) throws InterruptedException
    {
        if (isNamed || venue.shards().isEmpty())
        {
            return first();
        }
        // Its address says http, also after its operator has left it only TLS.
        final List<URI> joining = venue.clientGateway() == null ? List.of() :
            List.of(venue.clientGateway(), HttpAnswer.withScheme("https", venue.clientGateway()));
        for (final URI each : joining)
        {
            if (NodeStatus.json(each.resolve("/v1/time"), trust()).isPresent())
            {
                return each;
            }
        }
        output.progress("warning: no client gateway answers. If " + symbol + " has moved, its earlier " +
            "trades are left out: ask the former shard's gateway for them by --gateway");
        return listing(symbol);
    }

    /** What judges a client gateway's certificate. Null leaves that to the JVM. */
    public SSLContext trust()
    {
        return venue.certificates() == null ? null : Gateways.trusting(venue.certificates());
    }
}
