package io.gavel.mutation;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Sends bytes to a TCP port on loopback, as no client library would. Each call has a connection of its own. */
public final class RawCaller
{
    /** Far more than the buffers of two sockets hold. */
    public static final int FLOOD_BYTES = 32 << 20;

    private static final int ANSWER_TIMEOUT_MS = 30_000;
    private static final int STALL_MS = 500;
    private static final int BUFFER_BYTES = 64 << 10;

    private final InetSocketAddress server;

    public RawCaller(final int port)
    {
        server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** The request that opens a WebSocket. Each further header ends with CR LF. */
    public static byte[] upgrade(final String path, final String headers)
    {
        return ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
            "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n" + headers + "\r\n")
            .getBytes(ISO_8859_1);
    }

    /** A client's WebSocket frame of under 64 KiB. Its mask is zero, so that mutations reach the payload as made. */
    public static byte[] frame(final int flagsAndOpcode, final byte[] payload)
    {
        final boolean isShort = payload.length < 126;
        final ByteBuffer frame = ByteBuffer.allocate((isShort ? 6 : 8) + payload.length).put((byte)flagsAndOpcode);
        frame.put((byte)(0x80 | (isShort ? payload.length : 126)));
        if (!isShort)
        {
            frame.putShort((short)payload.length);
        }
        return frame.putInt(0).put(payload).array();
    }

    public static byte[] joined(final byte[]... parts)
    {
        final ByteArrayOutputStream all = new ByteArrayOutputStream();
        Stream.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    /**
     * Sends the opening and waits for the head of its HTTP answer, unless the opening is empty. Then sends the message
     * and the end of the stream. Returns what the server sends until it closes, a character for each byte.
     */
    public String exchange(final byte[] opening, final byte[] message) throws IOException
    {
        final ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try (Socket socket = open(opening).socket())
        {
            try
            {
                socket.getOutputStream().write(message);
                socket.shutdownOutput();
                socket.getInputStream().transferTo(answer);
            }
            catch (final SocketTimeoutException neverClosed)
            {
                throw neverClosed;
            }
            catch (final IOException reset)
            {
                // The server has closed before it read everything.
                return answer.toString(ISO_8859_1);
            }
        }
        return answer.toString(ISO_8859_1);
    }

    /**
     * After the opening, sends the head and then a piece again and again, and reads nothing. Returns whether the server
     * took {@link #FLOOD_BYTES}, where it should have closed or stopped reading.
     */
    public boolean isFloodTaken(final byte[] opening, final byte[] head, final byte[] piece) throws IOException
    {
        final ByteBuffer pieces =
            ByteBuffer.wrap(joined(Collections.nCopies(1 + BUFFER_BYTES / piece.length, piece).toArray(byte[][]::new)));
        try (SocketChannel channel = open(opening); Selector selector = Selector.open())
        {
            channel.write(ByteBuffer.wrap(head));
            channel.configureBlocking(false).register(selector, SelectionKey.OP_WRITE);
            long sent = 0;
            try
            {
                while (sent < FLOOD_BYTES && selector.select(key -> {}, STALL_MS) > 0)
                {
                    sent += channel.write(pieces.hasRemaining() ? pieces : pieces.clear());
                }
            }
            catch (final IOException closedByServer)
            {
                return false;
            }
            return sent >= FLOOD_BYTES;
        }
    }

    private SocketChannel open(final byte[] opening) throws IOException
    {
        final SocketChannel channel = SocketChannel.open();
        try
        {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES).connect(server);
            channel.socket().setSoTimeout(ANSWER_TIMEOUT_MS);
            channel.write(ByteBuffer.wrap(opening));
            final StringBuilder head = new StringBuilder();
            while (opening.length > 0 && head.indexOf("\r\n\r\n") < 0)
            {
                final int next = channel.socket().getInputStream().read();
                if (next < 0)
                {
                    throw new EOFException("the server refused the opening: " + head);
                }
                head.append((char)next);
            }
            return channel;
        }
        catch (final IOException e)
        {
            channel.close();
            throw e;
        }
    }
}
