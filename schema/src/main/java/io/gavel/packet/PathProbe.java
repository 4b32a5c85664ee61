package io.gavel.packet;

import io.aeron.protocol.HeaderFlyweight;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Finds out whether packets of a length get to a node's UDP port and back. Nodes before this release don't echo. */
public final class PathProbe
{
    /** The length of a packet that any network carries. */
    public static final int SMALL_LENGTH = 64;
    private static final int TRIES = 4;
    private static final int TRY_MS = 250;

    private PathProbe()
    {
    }

    /** Takes a second at most. The length is that of the UDP payload, from 64 to {@link Packets#LENGTH_MAX}. */
    public static boolean passes(final InetSocketAddress port, final int length) throws IOException
    {
        final byte[] probe = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN)
            .put(Piece.KIND_OFFSET, Piece.PROBE).putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, Piece.TYPE).array();
        try (DatagramSocket socket = new DatagramSocket())
        {
            socket.connect(port);
            socket.setSoTimeout(TRY_MS);
            for (int i = 0; i < TRIES; i++)
            {
                if (isEchoed(socket, probe))
                {
                    return true;
                }
            }
            return false;
        }
    }

    private static boolean isEchoed(final DatagramSocket socket, final byte[] probe) throws IOException
    {
        final DatagramPacket echo = new DatagramPacket(new byte[probe.length], probe.length);
        try
        {
            socket.send(new DatagramPacket(probe, probe.length));
            socket.receive(echo);
            return echo.getLength() == probe.length && Piece.ECHO == echo.getData()[Piece.KIND_OFFSET];
        }
        catch (final SocketTimeoutException | PortUnreachableException noEcho)
        {
            return false;
        }
    }
}
