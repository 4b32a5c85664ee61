package io.gavel.trading.fix;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;

/**
 * The socket on which brokers connect. It is closed while the gateway can't reach the venue, because a stock engine
 * tries its second address only if the first refuses the TCP connection. For any thread.
 */
final class FixPort implements AutoCloseable
{
    // More than an election takes.
    private static final int LOOKS_MAX = 5;

    private final ServerBootstrap server;
    private final InetSocketAddress address;
    private Channel channel;
    private int looksInVain;
    private boolean isEnded;

    /** The port is 0 for any that is free. */
    FixPort(final ServerBootstrap server, final String host, final int port) throws IOException
    {
        this.server = server;
        final ChannelFuture bound = server.bind(host, port).awaitUninterruptibly();
        if (!bound.isSuccess())
        {
            throw new IOException("cannot serve FIX on " + host + ":" + port +
                ": choose another port or address, or end the process that has it", bound.cause());
        }
        channel = bound.channel();
        address = (InetSocketAddress)channel.localAddress();
    }

    int number()
    {
        return address.getPort();
    }

    synchronized boolean isOpen()
    {
        return channel.isOpen();
    }

    /** Is told once a second. */
    synchronized void onLook(final boolean reachesVenue)
    {
        looksInVain = reachesVenue ? 0 : looksInVain + 1;
        if (looksInVain == LOOKS_MAX)
        {
            SessionLog.LOGGER.log(Level.WARNING, "the FIX port is closed until the venue answers again");
            channel.close().awaitUninterruptibly();
        }
        else if (reachesVenue && !channel.isOpen() && !isEnded)
        {
            // If this fails, the gateway says that it is not ready, and the next look tries again.
            channel = server.bind(address).awaitUninterruptibly().channel();
        }
    }

    @Override
    public synchronized void close()
    {
        isEnded = true;
        if (channel.isOpen())
        {
            channel.close().awaitUninterruptibly();
        }
    }
}
