package io.gavel.http;

import io.gavel.threads.VitalThreads;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.function.Consumer;

/** Netty's threads and TCP servers, on the JDK's sockets. */
public final class EventLoops
{
    private EventLoops()
    {
    }

    /** The threads don't keep the JVM alive. */
    public static EventLoopGroup start(final int threads, final String name)
    {
        final EventLoopGroup group = new MultiThreadIoEventLoopGroup(
            threads, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
        // Netty only logs what ends a loop.
        group.forEach(loop -> loop.terminationFuture().addListener(end ->
        {
            if (!end.isSuccess())
            {
                VitalThreads.fail(end.cause());
            }
        }));

        return group;
    }

    /** A server that hands each new connection on, to get its pipeline. The caller gives it loops, and binds it. */
    public static ServerBootstrap server(final Consumer<SocketChannel> onAccept)
    {
        return new ServerBootstrap().channel(NioServerSocketChannel.class)
            .childHandler(new ChannelInitializer<SocketChannel>()
            {
                @Override
                protected void initChannel(final SocketChannel channel)
                {
                    onAccept.accept(channel);
                }
            });
    }
}
