package io.gavel.benchmarks.load;

import io.gavel.mutation.RawCaller;
import io.gavel.ops.cli.CommandFailure;
import org.agrona.AsciiSequenceView;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * HTTP connections and WebSockets, served by the thread that waits. The JDK's client would take more of the processor
 * than the server that is measured. So these know just enough of both protocols, serve ten thousand sockets on one
 * thread, and hand a message over without copying it.
 */
public final class Wires implements AutoCloseable
{
    /** How long a server may take on a machine that does much else. */
    public static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final int POLL_MS = 100;
    private static final int FINAL = 0x80;
    private static final int TEXT = 0x81;
    private static final int PING = 0x89;
    private static final int PONG = 0x8A;
    private static final int LENGTH_OF_TWO_BYTES = 126;
    private static final String LENGTH = "Content-Length: ";
    private static final byte[] NOTHING = {};

    private final Selector selector;
    private final ByteBuffer in = ByteBuffer.allocateDirect(256 * 1024);
    private final UnsafeBuffer bytes = new UnsafeBuffer(in);
    private final AsciiSequenceView view = new AsciiSequenceView();

    /** Gets each HTTP answer with its head, or each message of a WebSocket. The text holds only during the call. */
    @FunctionalInterface
    public interface Listener
    {
        void onMessage(CharSequence text) throws IOException;
    }

    /** No connection yet. */
    public Wires() throws IOException
    {
        selector = Selector.open();
    }

    /** Connects. A failure of the connection, now or later, is a {@link CommandFailure}. */
    public Wire open(final URI server, final Listener listener)
    {
        return open(server, 0, listener);
    }

    /** The same with a socket's buffer of a size; 0 for the system's. */
    public Wire open(final URI server, final int receiveBytes, final Listener listener)
    {
        SocketChannel channel = null;
        try
        {
            channel = SocketChannel.open().setOption(StandardSocketOptions.TCP_NODELAY, true);
            if (receiveBytes > 0)
            {
                channel.setOption(StandardSocketOptions.SO_RCVBUF, receiveBytes);
            }
            channel.connect(new InetSocketAddress(server.getHost(), server.getPort()));
            final Wire wire = new Wire(channel, listener);
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, wire);
            return wire;
        }
        catch (final IOException e)
        {
            CloseHelper.quietClose(channel);
            throw broken(e);
        }
    }

    /** Serves the wires that have something, and waits a moment if none has. */
    public void poll()
    {
        try
        {
            selector.select(key -> ((Wire)key.attachment()).read(), POLL_MS);
        }
        catch (final IOException e)
        {
            throw broken(e);
        }
    }

    /** Ends another thread's wait in {@link #poll()}, so that it serves a wire that was opened meanwhile. */
    public void wakeUp()
    {
        selector.wakeup();
    }

    /** Serves all wires for a time. */
    public void serve(final Duration time) throws InterruptedException
    {
        serve(time, () -> false);
    }

    /** Serves all wires until something is so, and fails where that takes {@link #PATIENCE}. */
    public void await(final String what, final BooleanSupplier isDone) throws InterruptedException
    {
        await(what, PATIENCE, isDone);
    }

    public void await(final String what, final Duration patience, final BooleanSupplier isDone)
        throws InterruptedException
    {
        if (!serve(patience, isDone))
        {
            throw new CommandFailure("waited " + patience.toSeconds() + " s in vain for " + what);
        }
    }

    private boolean serve(final Duration time, final BooleanSupplier isDone) throws InterruptedException
    {
        final long endNs = System.nanoTime() + time.toNanos();
        while (!isDone.getAsBoolean())
        {
            if (Thread.interrupted())
            {
                throw new InterruptedException();
            }
            if (System.nanoTime() - endNs > 0)
            {
                return false;
            }
            poll();
        }
        return true;
    }

    /** The digits behind the first occurrence of a label, without a decimal point; 0 where there is none. */
    public static long number(final String text, final String label)
    {
        long number = 0;
        final int at = text.indexOf(label);
        for (int i = at + label.length(); at >= 0 && ".0123456789".indexOf(text.charAt(i)) >= 0; i++)
        {
            number = '.' == text.charAt(i) ? number : 10 * number + text.charAt(i) - '0';
        }
        return number;
    }

    /** Fails unless what a server sent is as expected. */
    public static void expect(final boolean isSo, final String expected, final Object actual)
    {
        if (!isSo)
        {
            throw new CommandFailure("expected " + expected + ", actual " + actual.toString().replace("\r\n", " "));
        }
    }

    private static CommandFailure broken(final IOException e)
    {
        return new CommandFailure("a connection to the server broke: " + e.getMessage(), e);
    }

    @Override
    public void close() throws IOException
    {
        CloseHelper.closeAll(selector.keys().stream().map(SelectionKey::channel).toList());
        selector.close();
    }

    /** One connection. */
    public final class Wire
    {
        private final SocketChannel channel;
        private final Listener listener;
        // The part that has come of the next message.
        private byte[] rest = NOTHING;
        // The frames so far of a message that comes in several, as one does through a client gateway.
        private StringBuilder fragments;
        private Consumer<Wire> onUpgrade;
        private boolean isUpgraded;

        private Wire(final SocketChannel channel, final Listener listener)
        {
            this.channel = channel;
            this.listener = listener;
        }

        /** Makes it a WebSocket, and calls back once that is open. */
        public void upgrade(final String path, final Consumer<Wire> onOpen)
        {
            onUpgrade = onOpen;
            write(RawCaller.upgrade(path, ""));
        }

        /** Sends a request, or after an upgrade a message. It has to fit into the socket's buffer. */
        public void send(final String text)
        {
            final byte[] payload = text.getBytes(StandardCharsets.ISO_8859_1);
            write(isUpgraded ? RawCaller.frame(TEXT, payload) : payload);
        }

        /** From now on, only {@link #skip} reads. */
        public void stopReading()
        {
            channel.keyFor(selector).interestOps(0);
        }

        /** Reads so many bytes at most, and drops them. False where the server has ended the connection. */
        public boolean skip(final int bytesMax)
        {
            try
            {
                return channel.read(in.clear().limit(bytesMax)) >= 0;
            }
            catch (final IOException reset)
            {
                return false;
            }
        }

        public void close()
        {
            CloseHelper.close(channel);
        }

        private void write(final byte[] message)
        {
            try
            {
                if (channel.write(ByteBuffer.wrap(message)) < message.length)
                {
                    throw new CommandFailure("the server does not read");
                }
            }
            catch (final IOException e)
            {
                throw broken(e);
            }
        }

        private void read()
        {
            try
            {
                if (channel.read(in.clear().put(rest)) < 0)
                {
                    throw new CommandFailure("the server closed a connection");
                }
                in.flip();
                boolean isWhole = true;
                while (isWhole && in.hasRemaining())
                {
                    isWhole = isUpgraded ? takeFrame(in.position()) : takeAnswer(in.position());
                }
                rest = in.hasRemaining() ? new byte[in.remaining()] : NOTHING;
                in.get(rest);
            }
            catch (final IOException e)
            {
                throw broken(e);
            }
        }

        private boolean takeAnswer(final int start) throws IOException
        {
            final String unread = bytes.getStringWithoutLengthAscii(start, in.remaining());
            final int head = unread.indexOf("\r\n\r\n");
            final int length = head < 0 ? 0 : head + 4 + (int)number(unread.substring(0, head + 4), LENGTH);
            if (head < 0 || unread.length() < length)
            {
                return false;
            }
            in.position(start + length);
            if (null == onUpgrade)
            {
                listener.onMessage(unread.substring(0, length));
                return true;
            }
            expect(unread.startsWith("HTTP/1.1 101"), "a WebSocket", unread);
            isUpgraded = true;
            onUpgrade.accept(this);
            return true;
        }

        private boolean takeFrame(final int start) throws IOException
        {
            final int shortLength = in.remaining() > 1 ? in.get(start + 1) : 0;
            final int body =
                start + (shortLength < LENGTH_OF_TWO_BYTES ? 2 : LENGTH_OF_TWO_BYTES == shortLength ? 4 : 10);
            if (in.limit() < body)
            {
                return false;
            }
            final int length = start + 2 == body ? shortLength :
                start + 4 == body ? in.getChar(start + 2) : Math.toIntExact(in.getLong(start + 2));
            expect(body - start + length <= in.capacity(), "a frame that fits the buffer", "a longer one");
            if (in.limit() < body + length)
            {
                return false;
            }
            in.position(body + length);
            final int kind = in.get(start) & 0xFF;
            view.wrap(bytes, body, length);
            if (PING == kind)
            {
                write(RawCaller.frame(PONG, view.toString().getBytes(StandardCharsets.ISO_8859_1)));
                return true;
            }
            expect((null == fragments ? TEXT : FINAL) == (kind | FINAL), "a text", view);
            if (TEXT == kind)
            {
                listener.onMessage(view);
            }
            else
            {
                takeFragment(FINAL == kind);
            }
            return true;
        }

        private void takeFragment(final boolean isLast) throws IOException
        {
            final StringBuilder text = (null == fragments ? new StringBuilder() : fragments).append(view);
            fragments = isLast ? null : text;
            if (isLast)
            {
                listener.onMessage(text);
            }
        }
    }
}
