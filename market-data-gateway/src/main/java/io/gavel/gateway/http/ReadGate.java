package io.gavel.gateway.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;

/**
 * Reads nothing from a socket while its channel is told not to read. Netty's aggregators read on as long as they hold
 * half of a message. Without this gate, a caller who always stops in mid-message could fill the memory.
 */
final class ReadGate extends ChannelOutboundHandlerAdapter
{
    @Override
    public void read(final ChannelHandlerContext context)
    {
        if (context.channel().config().isAutoRead())
        {
            context.read();
        }
    }
}
