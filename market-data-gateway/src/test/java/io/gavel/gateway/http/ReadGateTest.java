package io.gavel.gateway.http;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpVersion;
import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ReadGateTest
{
    @Test
    void shouldNotLetHalfAMessageAskForMoreWhileReadingIsOff()
    {
        assertEquals(1, readsAfterHalfAMessage(new ChannelOutboundHandlerAdapter()), "Netty needs no gate any more");
        assertEquals(0, readsAfterHalfAMessage(new ReadGate()));
    }

    private static int readsAfterHalfAMessage(final ChannelHandler gate)
    {
        final AtomicInteger reads = new AtomicInteger();
        final ChannelHandler socket = new ChannelOutboundHandlerAdapter()
        {
            @Override
            public void read(final ChannelHandlerContext context)
            {
                reads.incrementAndGet();
            }
        };
        final EmbeddedChannel channel = new EmbeddedChannel(socket, gate, new HttpObjectAggregator(100));
        channel.config().setAutoRead(false);
        reads.set(0);
        channel.writeInbound(new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/"));
        return reads.get();
    }
}
