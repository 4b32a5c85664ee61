package io.gavel.names;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.NameResolverAgent;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Gives a media driver the addresses of {@link HostNames}. */
public final class DriverNames implements NameResolverAgent
{
    public static final DriverNames INSTANCE = new DriverNames();

    private DriverNames()
    {
    }

    /** Sets up a driver that is not launched yet. */
    public static MediaDriver.Context useIn(final MediaDriver.Context driver)
    {
        return driver.nameResolver(INSTANCE);
    }

    @Override
    public InetAddress resolve(final String host, final String parameter, final boolean isAgain)
    {
        try
        {
            return HostNames.resolve(host);
        }
        catch (final UnknownHostException e)
        {
            // The driver reports it, with the channel.
            return null;
        }
    }
}
