package io.gavel.trading.dropcopy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

import java.util.concurrent.atomic.LongAdder;

/**
 * Closes the connection of a caller who keeps sending but reads nothing. Netty answers pings and some HTTP
 * requests by itself, and would keep those answers without a bound.
 */
final class UnreadAnswers extends ChannelInboundHandlerAdapter
{
    // A reader who is only slow sends a few bytes a minute.
    private static final int BYTES_MAX = 16 * 1024;

    private final LongAdder badInput;
    private long bytesWhileFull;

    UnreadAnswers(final LongAdder badInput)
    {
        this.badInput = badInput;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        final ByteBuf bytes = (ByteBuf)message;
        bytesWhileFull = context.channel().isWritable() ? 0 : bytesWhileFull + bytes.readableBytes();
        if (bytesWhileFull > BYTES_MAX)
        {
            bytes.release();
            badInput.increment();
            context.close();
        }
        else
        {
            context.fireChannelRead(bytes);
        }
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context)
    {
        bytesWhileFull = 0;
        context.fireChannelWritabilityChanged();
    }
}
