package io.gavel.trading.fix;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.handler.ssl.SslHandler;
import quickfix.MessageUtils;
import quickfix.Responder;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import javax.net.ssl.SSLPeerUnverifiedException;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Cuts a socket's bytes into messages, and bounds what waits in both directions. For the link's cycles. */
final class Transport extends SimpleChannelInboundHandler<ByteBuf> implements Responder
{
    static final int MESSAGE_BYTES_MAX = 16 * 1024;

    private static final int CHUNKS_MAX = 8;
    private static final int UNSENT_BYTES_MAX = 256 * 1024;
    // The JDK keeps a buffer for each thread, as large as its largest write.
    private static final int DIRECT_BYTES_MAX = 64 * 1024;
    private static final int WRITE_SECONDS_MAX = 30;
    private static final String BEGIN = "8=FIX";
    private static final String LENGTH_TAG = "\0019=";
    private static final String CHECKSUM_TAG = "\00110=";
    private static final int LENGTH_DIGITS_MAX = 18;
    private static final int TRAILER_LENGTH = 7;

    private final Channel channel;
    private final InetAddress address;
    private final Runnable wake;
    private final LongAdder badInput;
    private final Queue<String> chunks = new LinkedBlockingQueue<>();
    private final ByteBuf unsent = Unpooled.buffer();
    private volatile boolean isInactive;
    // The last write that was left to the sockets' thread.
    private ChannelFuture written;
    private String received = "";
    private int position;
    private boolean isEnded;
    private int sentBytesMax = Integer.MAX_VALUE;
    private IntConsumer onTooLong;

    Transport(final Channel channel, final Runnable wake, final LongAdder badInput)
    {
        this.channel = channel;
        this.wake = wake;
        this.badInput = badInput;
        written = channel.newSucceededFuture();
        address = ((InetSocketAddress)channel.remoteAddress()).getAddress();
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final ByteBuf bytes)
    {
        chunks.add(bytes.toString(ISO_8859_1));
        if (chunks.size() >= CHUNKS_MAX)
        {
            channel.config().setAutoRead(false);
        }
        wake.run();
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context)
    {
        isInactive = true;
        wake.run();
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        SessionLog.LOGGER.log(Level.INFO, "FIX " + getRemoteAddress() + ": " + cause.getClass().getSimpleName());
        context.close();
    }

    /** The next message, or null. Garbled ones are skipped, as the standard asks. */
    String poll() throws IOException
    {
        while (!isEnded)
        {
            final String message = cut();
            if (message != null)
            {
                return message;
            }
            if (received.length() - position > 2 * MESSAGE_BYTES_MAX)
            {
                throw refusal("these bytes are not FIX");
            }
            final boolean isLast = isInactive;
            final String chunk = chunks.poll();
            if (chunk == null)
            {
                isEnded = isLast;
                channel.config().setAutoRead(true);
                break;
            }
            received = received.substring(position) + chunk;
            position = 0;
        }
        return null;
    }

    private String cut() throws IOException
    {
        for (int start = received.indexOf(BEGIN, position); start >= 0;
            start = received.indexOf(BEGIN, Math.max(position, start + 1)))
        {
            final int lengthAt = endOfShortField(start) + LENGTH_TAG.length();
            final int lengthEnd = endOfShortField(lengthAt);
            if (!isHeader(start, lengthAt, lengthEnd))
            {
                continue;
            }
            position = start;
            final long length = Long.parseLong(received, lengthAt, lengthEnd, 10);
            if (length > MESSAGE_BYTES_MAX)
            {
                throw refusal("BodyLength " + length + ": expected at most " + MESSAGE_BYTES_MAX);
            }
            final int bodyEnd = lengthEnd + 1 + (int)length;
            final int end = bodyEnd + TRAILER_LENGTH;
            if (end > received.length())
            {
                break;
            }
            final String message = received.substring(position, end);
            if (received.startsWith(CHECKSUM_TAG, bodyEnd - 1) && received.charAt(end - 1) == Fields.SOH)
            {
                position = end;
                return message;
            }
            if (MessageUtils.isLogon(message))
            {
                throw refusal("the Logon has a wrong BodyLength");
            }
            badInput.increment();
            position = bodyEnd + 1;
        }
        return null;
    }

    /** -1 where it does not end soon. A search to the end, from each of many beginnings, would hold up all sessions. */
    private int endOfShortField(final int from)
    {
        final int to = Math.min(received.length(), from + LENGTH_DIGITS_MAX + 1);
        return from < to ? received.indexOf(Fields.SOH, from, to) : -1;
    }

    /** Whether a whole BeginString and BodyLength stand there. */
    private boolean isHeader(final int start, final int lengthAt, final int lengthEnd)
    {
        final int versionEnd = lengthAt - LENGTH_TAG.length();
        final int beginLength = versionEnd - start;
        final boolean isVersion = beginLength == "8=FIX.4.4".length() || beginLength == "8=FIXT.1.1".length();
        return isVersion && received.startsWith(LENGTH_TAG, versionEnd) &&
            lengthEnd - lengthAt <= LENGTH_DIGITS_MAX && PlainOrders.isDigits(received, lengthAt, lengthEnd);
    }

    private IOException refusal(final String reason)
    {
        badInput.increment();
        return new IOException(reason);
    }

    /** A longer message is not sent, and the listener hears its length. */
    void limit(final int bytesMax, final IntConsumer listener)
    {
        sentBytesMax = bytesMax;
        onTooLong = listener;
    }

    int sentBytesMax()
    {
        return sentBytesMax;
    }

    /** Holds the message back until {@link #flush}. */
    @Override
    public boolean send(final String message)
    {
        return send(ByteBuffer.wrap(message.getBytes(ISO_8859_1)));
    }

    boolean send(final ByteBuffer message)
    {
        if (message.remaining() > sentBytesMax)
        {
            onTooLong.accept(message.remaining());
            return false;
        }
        unsent.writeBytes(message);
        return true;
    }

    boolean isFull()
    {
        return unsent.readableBytes() > UNSENT_BYTES_MAX;
    }

    void flush()
    {
        if (unsent.isReadable())
        {
            write(unsent.nioBuffer());
            unsent.clear();
        }
    }

    /** Waits for a reader that is behind, and fails where it does not read. */
    void awaitReader() throws IOException
    {
        if (written.isDone() || !isEnded && channel.isWritable())
        {
            return;
        }
        LinkLoop.leave();
        if (!written.awaitUninterruptibly(WRITE_SECONDS_MAX, TimeUnit.SECONDS))
        {
            throw new IOException("the broker has not read for " + WRITE_SECONDS_MAX + " s");
        }
    }

    /** Wakes the sockets' thread only for TLS, and for what the socket does not take at once. */
    private void write(final ByteBuffer bytes)
    {
        if (written.isSuccess() && channel.pipeline().first() == this && bytes.remaining() <= DIRECT_BYTES_MAX)
        {
            try
            {
                ((SocketChannel)((AbstractNioChannel)channel).unsafe().ch()).write(bytes);
            }
            catch (final IOException e)
            {
                // The write below fails too, and closes the channel.
                SessionLog.LOGGER.log(Level.DEBUG, "FIX " + getRemoteAddress() + ": " + e);
            }
        }
        if (bytes.hasRemaining())
        {
            written = channel.writeAndFlush(Unpooled.copiedBuffer(bytes));
        }
    }

    @Override
    public void disconnect()
    {
        isEnded = true;
    }

    /** Whether the broker has hung up, though his last messages may be unread. */
    boolean isAbandoned()
    {
        return isInactive;
    }

    boolean isEnded()
    {
        return isEnded;
    }

    /** For any thread. */
    void close()
    {
        channel.close();
    }

    InetAddress address()
    {
        return address;
    }

    @Override
    public String getRemoteAddress()
    {
        return address.getHostAddress();
    }

    /** Fails where the client has shown no certificate. */
    String certificateSha256() throws SSLPeerUnverifiedException
    {
        final SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null)
        {
            throw new SSLPeerUnverifiedException("the session needs TLS");
        }
        return SessionDefinition.fingerprint(tls.engine().getSession().getPeerCertificates()[0]);
    }
}
