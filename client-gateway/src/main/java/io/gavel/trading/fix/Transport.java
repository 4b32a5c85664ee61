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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    private static final Pattern HEADER = Pattern.compile("8=FIXT?\\..\\..\0019=(\\d{1,18})\001");
    private static final Pattern TRAILER = Pattern.compile("\00110=...\001");
    private static final int TRAILER_LENGTH = 7;

    private final Channel channel;
    private final InetAddress address;
    private final Runnable wake;
    private final LongAdder badInput;
    private final Queue<String> chunks = new LinkedBlockingQueue<>();
    private final StringBuilder unsent = new StringBuilder();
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
        final Matcher header = HEADER.matcher(received);
        while (header.find(position))
        {
            position = header.start();
            final long length = Long.parseLong(header.group(1));
            if (length > MESSAGE_BYTES_MAX)
            {
                throw refusal("BodyLength " + length + ": expected at most " + MESSAGE_BYTES_MAX);
            }
            final int bodyEnd = header.end() + (int)length;
            final int end = bodyEnd + TRAILER_LENGTH;
            if (end > received.length())
            {
                break;
            }
            final String message = received.substring(position, end);
            if (TRAILER.matcher(received).region(bodyEnd - 1, end).matches())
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
        if (message.length() > sentBytesMax)
        {
            onTooLong.accept(message.length());
            return false;
        }
        unsent.append(message);
        return true;
    }

    boolean isFull()
    {
        return unsent.length() > UNSENT_BYTES_MAX;
    }

    void flush()
    {
        if (!unsent.isEmpty())
        {
            write(ByteBuffer.wrap(unsent.toString().getBytes(ISO_8859_1)));
            unsent.setLength(0);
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
            written = channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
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
