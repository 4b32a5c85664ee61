package io.gavel.cluster.config;

import io.aeron.driver.NameResolverAgent;
import io.gavel.names.DriverNames;
import io.gavel.venue.Members;

import java.net.InetAddress;
import java.util.function.Supplier;

/**
 * Lets a running node reach a peer that has been replaced by one at another address. Aeron keeps the list that it was
 * started with, but looks an endpoint up again after five seconds of silence.
 *
 * @param now as many nodes as at the start.
 */
public record MovedNodes(Members atStart, Supplier<Members> now) implements NameResolverAgent
{
    @Override
    public String lookup(final String endpoint, final String parameter, final boolean isAgain)
    {
        final Members members = now.get();
        for (final Members.Node old : atStart.nodes())
        {
            for (int offset = 0; offset < Members.PORTS_PER_NODE && members.idOf(old) < 0; offset++)
            {
                if (endpoint.equals(old.host() + ":" + (old.basePort() + offset)) &&
                    members.nodes().size() == atStart.nodes().size())
                {
                    final Members.Node moved = members.nodes().get(old.nodeId());
                    return moved.host() + ":" + (moved.basePort() + offset);
                }
            }
        }
        return endpoint;
    }

    @Override
    public InetAddress resolve(final String host, final String parameter, final boolean isAgain)
    {
        return DriverNames.INSTANCE.resolve(host, parameter, isAgain);
    }
}
