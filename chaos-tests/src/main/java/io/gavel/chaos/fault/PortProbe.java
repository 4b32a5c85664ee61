package io.gavel.chaos.fault;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;

/** Tries the ports of a drill's venue from the network namespace in which it is started. */
public final class PortProbe
{
    private static final int CONNECT_TIMEOUT_MS = 2_000;

    private PortProbe()
    {
    }

    /**
     * Sends one byte to each {@code udp://host:port}. Connects to each {@code tcp://host:port}, and prints a line with
     * the argument alone if that succeeds, or with the reason behind it if not.
     */
    public static void main(final String[] args) throws IOException
    {
        for (final String target : args)
        {
            final URI uri = URI.create(target);
            final InetSocketAddress address = new InetSocketAddress(uri.getHost(), uri.getPort());
            if (uri.getScheme().equals("udp"))
            {
                try (DatagramSocket socket = new DatagramSocket())
                {
                    socket.send(new DatagramPacket(new byte[1], 1, address));
                }
            }
            else
            {
                try (Socket socket = new Socket())
                {
                    socket.connect(address, CONNECT_TIMEOUT_MS);
                    System.out.println(target);
                }
                catch (final IOException e)
                {
                    System.out.println(target + " " + e);
                }
            }
        }
    }
}
