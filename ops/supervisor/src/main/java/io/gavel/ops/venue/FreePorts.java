package io.gavel.ops.venue;

import io.gavel.venue.Members;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ThreadLocalRandom;

/** Finds ports of the loopback address that nobody uses, in blocks as nodes take them. */
public final class FreePorts
{
    // Each of three test JVMs takes a third of the ports, as it can't see those of another's node that is down.
    private static final int TEST_FORK = Integer.getInteger("tests.fork", -1);
    // Below the range from which Linux, macOS and Windows give out ports by themselves.
    private static final int FIRST = 20_000 + 4_000 * (Math.max(0, TEST_FORK) % 3);
    private static final int LAST = TEST_FORK < 0 ? 32_000 : FIRST + 4_000;
    private static final int TRIES = 400;
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int REMEMBERED_BLOCKS = 100;

    // The first ports of the newest blocks that were found. Their processes may not have bound them yet.
    private static final Deque<Integer> GIVEN = new ArrayDeque<>();

    private FreePorts()
    {
    }

    /**
     * Finds neighbouring blocks whose every port is free for UDP and for TCP.
     *
     * @param count of blocks, each of {@link Members#PORTS_PER_NODE}.
     * @return the first port of the first one.
     * @throws IllegalStateException where none was found.
     */
    public static synchronized int blocks(final int count)
    {
        final int ports = count * Members.PORTS_PER_NODE;
        final int starts = (LAST - FIRST - ports) / Members.PORTS_PER_NODE;
        for (int i = 0; i < TRIES; i++)
        {
            final int base = FIRST + ThreadLocalRandom.current().nextInt(starts) * Members.PORTS_PER_NODE;
            if (GIVEN.stream().noneMatch(given -> given >= base && given < base + ports) && isFree(base, ports))
            {
                remember(base, count);
                return base;
            }
        }
        throw new IllegalStateException("no " + ports + " neighbouring free ports between " + FIRST + " and " + LAST +
            " on the loopback address: end what uses them");
    }

    private static void remember(final int base, final int count)
    {
        for (int block = 0; block < count; block++)
        {
            GIVEN.add(base + block * Members.PORTS_PER_NODE);
            if (GIVEN.size() > REMEMBERED_BLOCKS)
            {
                GIVEN.remove();
            }
        }
    }

    /**
     * Checks a range of ports.
     *
     * @param base the first one.
     * @return true where each can be bound for UDP and for TCP.
     */
    static boolean isFree(final int base, final int ports)
    {
        for (int port = base; port < base + ports; port++)
        {
            final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            try (DatagramSocket udp = new DatagramSocket(address); ServerSocket tcp = new ServerSocket())
            {
                tcp.setReuseAddress(true);
                tcp.bind(address);
                udp.getLocalPort();
            }
            catch (final IOException e)
            {
                return false;
            }
        }
        return true;
    }

    /** Whether a name or an address is one of this machine. */
    public static boolean isLocal(final String host)
    {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(InetAddress.getByName(host), 0)))
        {
            return socket.isBound();
        }
        catch (final IOException elsewhere)
        {
            return false;
        }
    }

    /** Whether a server takes TCP connections at an address. */
    public static boolean isServed(final InetSocketAddress address)
    {
        try (Socket socket = new Socket(Proxy.NO_PROXY))
        {
            socket.connect(address, CONNECT_TIMEOUT_MS);
            return true;
        }
        catch (final IOException nobody)
        {
            return false;
        }
    }
}
