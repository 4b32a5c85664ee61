package io.gavel.packet;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.FrameDescriptor;
import io.gavel.names.DriverNames;
import io.gavel.names.HostNames;

import java.io.IOException;
import java.net.NetworkInterface;

/** How long a packet may be. A length is that of the UDP payload, without the headers of IP and UDP. */
public final class Packets
{
    /** Fits a path of 1,280 bytes, which is the least that IPv6 allows and that tunnels usually have. */
    public static final int NETWORK_LENGTH = 1_216;
    /** The least that can be set. Aeron's cluster sends some messages that it can't divide. */
    public static final int LENGTH_MIN = 1_024;
    /** The most that can be set. More than two packets have to fit a socket's buffer. */
    public static final int LENGTH_MAX = 32 * 1024;
    /** Bytes that IPv4 and UDP add to a packet. */
    public static final int HEADERS_LENGTH = 28;

    private Packets()
    {
    }

    /**
     * Sets up a media driver that is not launched yet, and that reads from nodes. It then gets replays in packets of
     * the nodes' {@code gavel.mtu}. Any other driver gets packets of up to 16 KiB, which the network has to fragment.
     */
    public static MediaDriver.Context ofReader(final MediaDriver.Context driver)
    {
        DriverNames.useIn(driver);
        return cutting(driver.mtuLength(LENGTH_MIN), new Stalls()).receiveChannelEndpointSupplier(
            (channel, dispatcher, status, context) ->
            new JoiningEndpoint(channel, dispatcher, status, context, new Stalls()));
    }

    /** Has a driver send no packet longer than its MTU, unless a system property names other endpoints. */
    public static MediaDriver.Context cutting(final MediaDriver.Context driver, final Stalls stalls)
    {
        return null != System.getProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME) ? driver :
            driver.sendChannelEndpointSupplier(
            (channel, status, context) -> new CuttingEndpoint(channel, status, context, stalls));
    }

    /** The given length, or less where the interface that has this address takes no such packet. */
    public static int fitting(final int length, final String localHost)
    {
        try
        {
            final NetworkInterface link = NetworkInterface.getByInetAddress(HostNames.resolve(localHost));
            final int room = null == link ? length : link.getMTU() - HEADERS_LENGTH;
            return room < LENGTH_MIN ? length : Math.min(length, room & -FrameDescriptor.FRAME_ALIGNMENT);
        }
        catch (final IOException e)
        {
            // Whoever binds the address next reports that it is wrong.
            return length;
        }
    }
}
