package io.gavel.chaos.hostile;

import io.gavel.itch.MoldUdp64;
import io.gavel.itch.SoupBinTcp;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Mutated requests for the ITCH feed's retransmissions and snapshots. */
final class ItchVolleys
{
    private static final int ANSWER_MS = 2_000;

    private ItchVolleys()
    {
    }

    static Volley requests(final int port, final String session, final int messages)
    {
        final byte[] request = new byte[MoldUdp64.HEADER_LENGTH];
        MoldUdp64.putHeader(new UnsafeBuffer(request), session, 1, 10);
        final InetSocketAddress server = new InetSocketAddress(Wire.HOST, port);
        return new Volley("MoldUDP64", messages, () ->
        {
            try (DatagramSocket probe = new DatagramSocket(new InetSocketAddress(Wire.HOST, 0)))
            {
                probe.setSoTimeout(ANSWER_MS);
                probe.send(new DatagramPacket(request, request.length, server));
                probe.receive(new DatagramPacket(new byte[MoldUdp64.PACKET_LENGTH_MAX], MoldUdp64.PACKET_LENGTH_MAX));
            }
            final DatagramSocket socket = new DatagramSocket(new InetSocketAddress(Wire.HOST, 0));
            return new Volley.Line(mutator ->
            {
                final byte[] packet = mutator.bytes(List.of(request));
                socket.send(new DatagramPacket(packet, packet.length, server));
                TimeUnit.MILLISECONDS.sleep(AeronFrames.PAUSE_MS);
                return true;
            }, socket);
        });
    }

    static List<Volley> snapshots(final int port, final String password, final int messages)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final byte[] login = Arrays.copyOf(buffer.byteArray(),
            SoupBinTcp.putLogin(buffer, 0, new SoupBinTcp.Login("drill", password, "", 1)));
        final List<byte[]> contents = List.of(Arrays.copyOfRange(login, Short.BYTES, login.length),
            Wire.bytes("" + SoupBinTcp.CLIENT_HEARTBEAT), Wire.bytes("" + SoupBinTcp.LOGOUT_REQUEST),
            Wire.bytes(SoupBinTcp.DEBUG + "some text"));
        final List<byte[]> packets = contents.stream().map(ItchVolleys::packet).toList();
        return List.of(
            Wire.volley("SoupBinTCP after a logon", messages / 2, port, wire ->
            {
                wire.write(login);
                if (SoupBinTcp.LOGIN_ACCEPTED != wire.in.readNBytes(wire.in.readUnsignedShort())[0])
                {
                    throw new IOException("the login was not accepted");
                }
                return mutator -> wire.sendLast(packet(mutator.bytes(contents)));
            }),
            Wire.volley("SoupBinTCP", messages, port,
                wire -> mutator -> wire.sendLast(packet(mutator.bytes(contents)))),
            Wire.volley("raw", messages, port, wire -> wire.raw(() -> packets)));
    }

    private static byte[] packet(final byte[] content)
    {
        return ByteBuffer.allocate(Short.BYTES + content.length).putShort((short)content.length).put(content).array();
    }
}
