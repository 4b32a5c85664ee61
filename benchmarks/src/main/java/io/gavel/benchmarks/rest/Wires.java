package io.gavel.benchmarks.rest;

import io.gavel.ops.cli.CommandFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;

/**
 * HTTP connections and WebSockets, served by the thread that waits. They share the processor with what is measured, so
 * they know just enough of both protocols for this one server.
 */
public final class Wires implements AutoCloseable
{
    private static final long PATIENCE_S = 180;
    private static final int TEXT = 0x81;
    private static final int PING = 0x89;
    private static final int PONG = 0x8A;
    private static final int MASKED = 0x80;
    private static final int LENGTH_OF_TWO_BYTES = 126;
    private static final String LENGTH = "Content-Length: ";

    private final Selector selector;
    private final ByteBuffer in = ByteBuffer.allocate(64 * 1024);

    /** No connection yet. */
    public Wires() throws IOException
    {
        selector = Selector.open();
    }

    /** Connects. The listener gets each HTTP answer with its head, and after an upgrade each message. */
    public Wire open(final URI server, final BiConsumer<Wire, String> listener) throws IOException
    {
        final SocketChannel channel = SocketChannel.open(new InetSocketAddress(server.getHost(), server.getPort()));
        final Wire wire = new Wire(channel, listener);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false)
            .register(selector, SelectionKey.OP_READ, wire);
        return wire;
    }

    /** Serves all wires until something is so, and fails where that takes minutes. */
    public void await(final String what, final BooleanSupplier isDone) throws IOException, InterruptedException
    {
        final long startNs = System.nanoTime();
        while (!isDone.getAsBoolean())
        {
            if (Thread.interrupted())
            {
                throw new InterruptedException();
            }
            if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(PATIENCE_S))
            {
                throw new CommandFailure("waited " + PATIENCE_S + " s in vain for " + what);
            }
            selector.select(key -> ((Wire)key.attachment()).read(), 100);
        }
    }

    @Override
    public void close() throws IOException
    {
        CloseHelper.closeAll(selector.keys().stream().map(SelectionKey::channel).toList());
        selector.close();
    }

    /** One connection. Its bytes are kept as the characters of a string. */
    public final class Wire
    {
        private final SocketChannel channel;
        private final BiConsumer<Wire, String> listener;
        private String unread = "";
        private boolean isUpgraded;

        private Wire(final SocketChannel channel, final BiConsumer<Wire, String> listener)
        {
            this.channel = channel;
            this.listener = listener;
        }

        void upgrade(final String path)
        {
            write("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n" +
                "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n");
        }

        /** Sends a request, or after an upgrade a message. It has to fit into the socket's buffer. */
        public void send(final String text)
        {
            write(isUpgraded ? frame(TEXT, text) : text);
        }

        public void close()
        {
            CloseHelper.close(channel);
        }

        private static String frame(final int kind, final String text)
        {
            final int length = text.length();
            // A client's frame is masked, here with zeros.
            return (char)kind + (length < LENGTH_OF_TWO_BYTES ? "" + (char)(MASKED | length) :
                "" + (char)(MASKED | LENGTH_OF_TWO_BYTES) + (char)(length >> 8) + (char)(length & 0xFF)) +
                "\0\0\0\0" + text;
        }

        private void write(final String text)
        {
            try
            {
                if (channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1))) < text.length())
                {
                    throw new CommandFailure("the server does not read");
                }
            }
            catch (final IOException e)
            {
                throw new CommandFailure("a connection to the server broke: " + e.getMessage());
            }
        }

        private void read()
        {
            try
            {
                if (channel.read(in.clear()) < 0)
                {
                    throw new CommandFailure("the server closed a connection");
                }
            }
            catch (final IOException e)
            {
                throw new CommandFailure("a connection to the server broke: " + e.getMessage());
            }
            unread += new String(in.array(), 0, in.position(), StandardCharsets.ISO_8859_1);
            int taken;
            do
            {
                taken = isUpgraded ? takeFrame() : takeAnswer();
                unread = unread.substring(taken);
            }
            while (taken > 0);
        }

        private int takeAnswer()
        {
            final int head = unread.indexOf("\r\n\r\n");
            final int at = unread.lastIndexOf(LENGTH, head);
            final int end =
                head + 4 + (at < 0 ? 0 : Integer.parseInt(unread, at + LENGTH.length(), unread.indexOf('\r', at), 10));
            if (head < 0 || unread.length() < end)
            {
                return 0;
            }
            isUpgraded = unread.startsWith("HTTP/1.1 101");
            listener.accept(this, unread.substring(0, end));
            return end;
        }

        private int takeFrame()
        {
            final int body = unread.length() > 1 && LENGTH_OF_TWO_BYTES == unread.charAt(1) ? 4 : 2;
            if (unread.length() < body)
            {
                return 0;
            }
            final int end = body + (2 == body ? unread.charAt(1) : unread.charAt(2) << 8 | unread.charAt(3));
            if (unread.length() < end)
            {
                return 0;
            }
            if (PING == unread.charAt(0))
            {
                write(frame(PONG, unread.substring(body, end)));
            }
            else
            {
                listener.accept(this, unread.substring(body, end));
            }
            return end;
        }
    }
}
