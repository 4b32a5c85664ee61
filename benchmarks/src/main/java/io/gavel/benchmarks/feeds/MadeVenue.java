package io.gavel.benchmarks.feeds;

import io.gavel.benchmarks.load.Schedule;
import io.gavel.http.EventLoops;
import io.gavel.ops.cli.Output;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** Serves {@link MadeBooks} to one gateway on the loopback address. It ends with its event loop, which runs it all. */
@ChannelHandler.Sharable
final class MadeVenue extends SimpleChannelInboundHandler<TextWebSocketFrame>
{
    private static final int UPDATES_PER_WRITE_MAX = 256;
    private static final int FRAME_LENGTH_MAX = 256;
    // A whole text frame whose length follows in two bytes.
    private static final int FRAME_START = 0x817E;

    private final MadeBooks books = new MadeBooks();
    private final EventLoop loop;
    private final int symbols;
    private final int[] rounds;
    private Channel gateway;
    private Schedule schedule;
    private long sent;

    MadeVenue(final EventLoop loop, final int symbols)
    {
        this.loop = loop;
        this.symbols = symbols;
        rounds = new int[symbols];
    }

    /** Returns its address. */
    String listen()
    {
        final Channel server = EventLoops.server(channel -> channel.pipeline().addLast(
            new HttpServerCodec(), new HttpObjectAggregator(1024), new WebSocketServerProtocolHandler("/v2"), this))
            .group(loop).bind("127.0.0.1", 0).syncUninterruptibly().channel();
        loop.scheduleWithFixedDelay(this::sendDue, 1, 1, TimeUnit.MILLISECONDS);
        loop.scheduleWithFixedDelay(() -> send("{\"channel\":\"heartbeat\"}"), 1, 1, TimeUnit.SECONDS);
        return "ws://127.0.0.1:" + ((InetSocketAddress)server.localAddress()).getPort() + "/v2";
    }

    /** On its event loop. No update is left out: those that the gateway holds back are late. */
    void begin(final Schedule next)
    {
        schedule = next;
        sent = 0;
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final TextWebSocketFrame frame) throws IOException
    {
        gateway = context.channel();
        final JsonNode request = Output.JSON.readTree(frame.text());
        final String channel = request.at("/params/channel").asString();
        if ("instrument".equals(channel))
        {
            send(MadeBooks.instruments(symbols));
        }
        else if ("book".equals(channel) && "subscribe".equals(request.path("method").asString()))
        {
            for (final JsonNode symbol : request.at("/params/symbol"))
            {
                final int index = Integer.parseInt(symbol.asString().replaceAll("[^0-9]", ""));
                send(books.snapshot(index, rounds[index]));
            }
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        // The gateway is killed at the end. If it loses the connection before, its feed tells of that.
        if (!(cause instanceof SocketException))
        {
            context.fireExceptionCaught(cause);
        }
    }

    private void send(final String text)
    {
        if (null != gateway)
        {
            gateway.writeAndFlush(new TextWebSocketFrame(text));
        }
    }

    /** Frames are made here, many in one buffer, to leave the processor to the gateway. */
    private void sendDue()
    {
        final long nowNs = System.nanoTime();
        final long due = null == schedule ? 0 : schedule.dueBy(nowNs);
        while (sent < due && gateway.isWritable())
        {
            final String time = Instant.now().minusNanos(nowNs - schedule.dueNs(sent)).toString();
            final long end = Math.min(due, sent + UPDATES_PER_WRITE_MAX);
            final ByteBuf frames = gateway.alloc().ioBuffer((int)(end - sent) * FRAME_LENGTH_MAX);
            for (; sent < end; sent++)
            {
                final int index = (int)(sent % symbols);
                final byte[] text = books.update(index, ++rounds[index], time).getBytes(StandardCharsets.ISO_8859_1);
                frames.writeShort(FRAME_START).writeShort(text.length).writeBytes(text);
            }
            gateway.writeAndFlush(frames);
        }
    }
}
