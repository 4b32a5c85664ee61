package io.gavel.chaos.hostile;

import io.gavel.format.UncheckedIo;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.RelayFrame;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import javax.net.SocketFactory;

/** Mutated frames for the client gateway's relay of the SDK. */
record RelayVolleys(int port, SocketFactory tls, String name, String password)
{
    /** The first record of a TLS 1.2 handshake, with one cipher suite and no extension. */
    static final String CLIENT_HELLO =
        "\u0016\3\1\0\u002d\1\0\0\u0029\3\3" + "r".repeat(32) + "\0\0\2\u00c0\u002f\1\0";

    private static final int FRAME_MS = 2_000;

    List<Volley> all(final int messages)
    {
        final List<byte[]> frames = List.of(frame(RelayFrame.LOGON, Wire.bytes(NodeVolleys.CLIENT_FIRST)),
            frame(RelayFrame.ANSWER, Wire.bytes(NodeVolleys.CLIENT_FINAL)), frame(RelayFrame.INGRESS, new byte[64]));
        return List.of(
            new Volley("commands after a logon", messages, () -> Wire.dial(tls, port, this::logOn)),
            Wire.volley("raw inside TLS", messages / 2, tls, port, wire -> wire.raw(() -> frames)),
            Wire.volley("logons", messages / 8, tls, port, wire -> mutator -> wire.survives(FRAME_MS, () ->
            {
                wire.write(frame(RelayFrame.LOGON, Wire.bytes(mutator.text(List.of(NodeVolleys.CLIENT_FIRST)))));
                receive(wire);
                return wire.sendLast(
                    frame(RelayFrame.ANSWER, Wire.bytes(mutator.text(List.of(NodeVolleys.CLIENT_FINAL)))));
            })),
            Wire.volley("raw", messages, port, wire -> wire.raw(() -> List.of(Wire.bytes(CLIENT_HELLO)))));
    }

    private Volley.Line logOn(final Wire wire) throws IOException
    {
        final PasswordLogon logon = new PasswordLogon(name, password.toCharArray());
        wire.write(frame(RelayFrame.LOGON, logon.encodedCredentials()));
        final ByteBuffer challenge = await(wire, RelayFrame.CHALLENGE);
        final byte[] serverFirst = new byte[challenge.remaining()];
        challenge.get(serverFirst);
        wire.write(frame(RelayFrame.ANSWER, logon.onChallenge(serverFirst)));
        final ByteBuffer opened = await(wire, RelayFrame.OPENED);
        return new SessionCommands(new Link(wire), opened.getLong(), opened.getLong(), logon.keys()).over(wire);
    }

    private record Link(Wire wire) implements SessionCommands.Link
    {
        @Override
        public boolean offer(final byte[] frame)
        {
            return UncheckedIo.call(() -> wire.survives(FRAME_MS, () ->
            {
                wire.write(frame(RelayFrame.INGRESS, frame));
                return true;
            }));
        }

        @Override
        public boolean poll(final SessionCommands commands) throws IOException
        {
            return wire.survives(FRAME_MS, () ->
            {
                final ByteBuffer frame = receive(wire);
                if (RelayFrame.EGRESS.ordinal() == frame.get())
                {
                    commands.onMessage(new UnsafeBuffer(frame.array()), 1);
                }
                return true;
            });
        }
    }

    /** Gives the body of the next frame of a kind. The relay hangs up where it refuses. */
    private static ByteBuffer await(final Wire wire, final RelayFrame kind) throws IOException
    {
        while (true)
        {
            final ByteBuffer frame = receive(wire);
            if (kind.ordinal() == frame.get())
            {
                return frame;
            }
        }
    }

    private static ByteBuffer receive(final Wire wire) throws IOException
    {
        final byte[] frame = new byte[wire.in.readInt()];
        wire.in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    private static byte[] frame(final RelayFrame kind, final byte[] body)
    {
        return ByteBuffer.allocate(Integer.BYTES + 1 + body.length)
            .putInt(1 + body.length).put((byte)kind.ordinal()).put(body).array();
    }
}
