package io.gavel.benchmarks.fanout;

import io.gavel.gateway.republish.StreamInterval;
import io.gavel.gateway.republish.TextFrame;
import io.gavel.http.EventLoops;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The limit: a server that writes the same bytes to each client, as often as the gateway does, and knows nothing. */
final class Broadcast
{
    private static final int EVENT_LOOPS = 2;

    // Those of each event loop.
    private final FastThreadLocal<List<Channel>> clients = new FastThreadLocal<>()
    {
        @Override
        protected List<Channel> initialValue()
        {
            return new ArrayList<>();
        }
    };
    private final int updates;

    private Broadcast(final int updates)
    {
        this.updates = updates;
    }

    /** Serves until the process ends; gives the port. */
    static int serve(final int updates)
    {
        return new Broadcast(updates).bind();
    }

    private int bind()
    {
        final EventLoopGroup loops = EventLoops.start(EVENT_LOOPS, "broadcast");
        for (final EventExecutor loop : loops)
        {
            loop.scheduleAtFixedRate(
                this::tell, StreamInterval.DEFAULT_MS, StreamInterval.DEFAULT_MS, TimeUnit.MILLISECONDS);
        }
        final Channel server = EventLoops.server(channel -> channel.pipeline().addLast(new HttpServerCodec(),
            new HttpObjectAggregator(8_192), new WebSocketServerProtocolHandler("/v1/stream"), new Joiner()))
            .group(loops).option(ChannelOption.SO_BACKLOG, 4_096).childOption(ChannelOption.TCP_NODELAY, true)
            .bind("127.0.0.1", 0).syncUninterruptibly().channel();
        return ((InetSocketAddress)server.localAddress()).getPort();
    }

    /** Counts a client in once the handshake is done. */
    private final class Joiner extends ChannelInboundHandlerAdapter
    {
        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event)
        {
            if (event instanceof WebSocketServerProtocolHandler.HandshakeComplete)
            {
                clients.get().add(context.channel());
            }
        }
    }

    // The text is as long as what the gateway says of a best bid.
    private void tell()
    {
        final byte[] frame = TextFrame.of("{\"channel\":\"book.l1\",\"type\":\"update\",\"symbol\":\"S1234\"," +
            "\"epoch\":1580371200000123,\"seq\":123,\"eventSeq\":12345678,\"timeNs\":\"" + System.nanoTime() +
            "\",\"bid\":\"100.00\",\"bidSize\":\"1099511627776\",\"ask\":\"100.01\",\"askSize\":\"1099511627776\"," +
            "\"last\":null,\"lastSize\":\"0\"}");
        final ByteBuf frames = PooledByteBufAllocator.DEFAULT.directBuffer(frame.length * updates);
        for (int i = 0; i < updates; i++)
        {
            frames.writeBytes(frame);
        }
        for (final Channel client : clients.get())
        {
            client.writeAndFlush(frames.retainedDuplicate(), client.voidPromise());
        }
        frames.release();
    }
}
