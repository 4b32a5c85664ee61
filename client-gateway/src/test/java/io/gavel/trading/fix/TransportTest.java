package io.gavel.trading.fix;

import io.gavel.http.EventLoops;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

class TransportTest
{
    @Test
    void shouldWriteWithoutTheSocketsThreadButNeverOvertakeIt() throws Exception
    {
        final EventLoopGroup sockets = EventLoops.start(1, "sockets");
        final CompletableFuture<Channel> accepted = new CompletableFuture<>();
        final CompletableFuture<Void> resumed = new CompletableFuture<>();
        try (Socket broker = new Socket())
        {
            broker.setSoTimeout(10_000);
            broker.connect(EventLoops.server(accepted::complete).group(sockets)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(1 << 20, 1 << 20))
                .bind(InetAddress.getLoopbackAddress(), 0).sync().channel().localAddress());
            final Channel channel = accepted.get(10, TimeUnit.SECONDS);
            final Transport transport = new Transport(channel, () -> {}, new LongAdder());
            sockets.submit(() -> channel.pipeline().addLast(transport)).sync();
            sockets.execute(resumed::join);

            // Until the socket is full, and the rest waits for the paused thread.
            final StringBuilder sent = new StringBuilder();
            final long room = channel.bytesBeforeUnwritable();
            while (channel.bytesBeforeUnwritable() == room)
            {
                final String message = (sent.length() + " ").repeat(1_000);
                sent.append(message);
                transport.send(message);
                transport.flush();
            }
            final String first = new String(broker.getInputStream().readNBytes(sent.length() / 2), ISO_8859_1);
            sent.append("last");
            transport.send("last");
            transport.flush();
            resumed.complete(null);

            final byte[] rest = broker.getInputStream().readNBytes(sent.length() - first.length());
            assertEquals(0, CharSequence.compare(sent, first + new String(rest, ISO_8859_1)));
        }
        finally
        {
            resumed.complete(null);
            sockets.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
        }
    }
}
