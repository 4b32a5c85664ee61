package io.gavel.notifier;

import io.gavel.http.EventLoops;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Sends HTTP requests, and waits for their headers. A connection stays open for a moment, so that a busy server
 * is not connected to for each request. All its state belongs to one event loop.
 */
final class Connections implements AutoCloseable
{
    static final int IDLE_MAX = 256;
    /** Calls that one server gets at once. It would not keep more connections, and making them slows it down. */
    static final int OF_SERVER_MAX = 128;

    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final int BODY_BYTES_MAX = 1 << 16;
    private static final int IDLE_FACTOR_AMONG_SEVERAL = 10;

    private final Function<Server, CompletableFuture<Route>> routes;
    private final Times times;
    private final Options options;
    private final SslContext tls;
    private final EventLoopGroup loop;
    private final Map<Server, Deque<Connection>> idle = new HashMap<>();
    private final Map<Server, Line> lines = new HashMap<>();
    private int idleCount;

    /** Where a request goes. */
    record Server(String host, int port, boolean isTls)
    {
    }

    private record Call(Server server, Supplier<FullHttpRequest> request, CompletableFuture<Post.Reply> reply)
    {
    }

    /**
     * How long a connection lasts.
     *
     * @param answerMs without an answer.
     * @param idleMs   without a call. Short, as a server that serves one connection at a time takes no other meanwhile.
     * @param reuseMs  after which it takes no further call, as its name may have got another address.
     * @param slowMs   after which a call no longer counts among those that its server gets at once.
     */
    record Times(int answerMs, int idleMs, int reuseMs, int slowMs)
    {
        static final Times DEFAULT = new Times(30_000, 200, 30_000, 1_000);
    }

    /**
     * How it talks to all servers.
     *
     * @param authority   a PEM file that vouches for servers; null for the JDK's authorities.
     * @param proxy       null for none.
     * @param readsBodies whether it waits for an answer's body too.
     */
    record Options(File authority, HttpProxy proxy, boolean readsBodies)
    {
    }

    /** A server's address, and the one to connect to: the proxy's, or else the same. */
    record Route(InetSocketAddress server, InetSocketAddress firstHop)
    {
    }

    /** Each new connection takes the route that the function gives. */
    Connections(final Function<Server, CompletableFuture<Route>> routes, final Times times, final Options options)
    {
        this.routes = routes;
        this.times = times;
        this.options = options;
        try
        {
            tls = SslContextBuilder.forClient().trustManager(options.authority()).build();
        }
        catch (final SSLException e)
        {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
        loop = EventLoops.start(1, "webhooks");
    }

    /** Any thread. The request is made a second time where the server closes a used connection without an answer. */
    CompletableFuture<Post.Reply> send(final Server server, final Supplier<FullHttpRequest> request)
    {
        final Call call = new Call(server, request, new CompletableFuture<>());
        failOnError(call, CompletableFuture.runAsync(() -> lines.computeIfAbsent(server, Line::new).add(call), loop));
        return call.reply();
    }

    private void begin(final Call call)
    {
        final Deque<Connection> open = idle.get(call.server());
        if (null == open)
        {
            connect(call);
        }
        else
        {
            open.getLast().send(call);
        }
    }

    private static void failOnError(final Call call, final CompletableFuture<Void> step)
    {
        step.exceptionally(error ->
        {
            call.reply().completeExceptionally(error);
            return null;
        });
    }

    private void connect(final Call call)
    {
        failOnError(call, CompletableFuture.completedFuture(call.server()).thenCompose(routes)
            .thenAcceptAsync(route -> connect(call, route), loop));
    }

    // On the loop, so that the connection has its call before anything can be read from it.
    private void connect(final Call call, final Route route)
    {
        new Bootstrap().group(loop).channel(NioSocketChannel.class)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
            .handler(new ChannelInboundHandlerAdapter())
            .connect(route.firstHop()).addListener((final ChannelFuture connected) ->
            {
                if (!connected.isSuccess())
                {
                    // A user reads the failure, which must not name the proxy's address.
                    call.reply().completeExceptionally(null == options.proxy() ? connected.cause() :
                        new IOException("the venue's proxy can't be reached"));
                    return;
                }
                final CompletableFuture<Void> open = null == options.proxy() ? CompletableFuture.completedFuture(null) :
                    options.proxy().tunnel(connected.channel(), route.server(), times.answerMs());
                failOnError(call, open.thenRun(() -> speakHttp(connected.channel(), call.server()).send(call)));
            });
    }

    private Connection speakHttp(final Channel channel, final Server server)
    {
        if (server.isTls())
        {
            channel.pipeline().addLast(tls.newHandler(channel.alloc(), server.host(), server.port()));
        }
        channel.pipeline().addLast(new HttpClientCodec());
        if (options.readsBodies())
        {
            channel.pipeline().addLast(new HttpObjectAggregator(BODY_BYTES_MAX));
        }
        final Connection connection = new Connection(server, channel);
        channel.pipeline().addLast(connection);
        return connection;
    }

    @Override
    public void close()
    {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /** One server's calls. While it is busy with many, further ones wait for their connections. */
    private final class Line
    {
        private final Server server;
        private final Queue<Call> waiting = new ArrayDeque<>();
        // Without those that are slow: a path that hangs must not hold up the other paths of its host.
        private final Map<Call, Future<?>> underWay = new IdentityHashMap<>();

        Line(final Server server)
        {
            this.server = server;
        }

        void add(final Call call)
        {
            if (underWay.size() >= OF_SERVER_MAX)
            {
                waiting.add(call);
                return;
            }
            underWay.put(call, loop.schedule(() -> makeRoom(call), times.slowMs(), TimeUnit.MILLISECONDS));
            // As a task of its own, so that the connection is idle by then.
            call.reply().whenCompleteAsync((reply, failure) -> makeRoom(call), loop);
            begin(call);
        }

        private void makeRoom(final Call call)
        {
            final Future<?> timer = underWay.remove(call);
            if (null == timer)
            {
                return;
            }
            timer.cancel(false);
            if (!waiting.isEmpty())
            {
                add(waiting.remove());
            }
            else if (underWay.isEmpty())
            {
                lines.remove(server);
            }
        }
    }

    /** Carries one call at a time. */
    private final class Connection extends SimpleChannelInboundHandler<HttpObject>
    {
        private final Server server;
        private final long reuseUntilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(times.reuseMs());
        private final Channel channel;
        private Future<?> timeout = CompletableFuture.completedFuture(null);
        // Null once its status has come.
        private Call waiting;
        private boolean isReused;
        private boolean isKeptAlive;
        private boolean isAnswerWhole;

        Connection(final Server server, final Channel channel)
        {
            this.server = server;
            this.channel = channel;
        }

        void send(final Call call)
        {
            isReused = leaveIdle();
            waiting = call;
            isAnswerWhole = false;
            closeAfter(times.answerMs());
            channel.writeAndFlush(call.request().get(), channel.voidPromise());
        }

        @Override
        protected void channelRead0(final ChannelHandlerContext context, final HttpObject message)
        {
            if (!message.decoderResult().isSuccess() || isAnswerWhole)
            {
                // What can't be read may be left over from the answer before.
                end(new IOException("no answer"), isReused);
                return;
            }
            // An interim answer, such as 100 Continue, is followed by the real one.
            if (message instanceof HttpResponse response && null != waiting &&
                HttpStatusClass.INFORMATIONAL != response.status().codeClass())
            {
                isKeptAlive = HttpUtil.isKeepAlive(response);
                waiting.reply().complete(new Post.Reply(response.status().code(),
                    response.headers().get(HttpHeaderNames.RETRY_AFTER, ""),
                    response instanceof FullHttpResponse whole ? whole.content().toString(UTF_8) : ""));
                waiting = null;
            }
            isAnswerWhole = null == waiting && message instanceof LastHttpContent;
        }

        /** A body that has not come with the status is not waited for. */
        @Override
        public void channelReadComplete(final ChannelHandlerContext context)
        {
            if (null != waiting)
            {
                return;
            }
            leaveIdle();
            if (isKeptAlive && isAnswerWhole && channel.isActive() && idleCount < IDLE_MAX &&
                System.nanoTime() - reuseUntilNs < 0)
            {
                // A server that has another one open serves several at a time.
                closeAfter(times.idleMs() * (idle.containsKey(server) ? IDLE_FACTOR_AMONG_SEVERAL : 1));
                idle.computeIfAbsent(server, none -> new ArrayDeque<>()).addLast(this);
                idleCount++;
            }
            else
            {
                channel.close();
            }
        }

        @Override
        public void channelInactive(final ChannelHandlerContext context)
        {
            end(new IOException("no answer"), isReused);
        }

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
        {
            end(cause, isReused);
        }

        private void closeAfter(final int delayMs)
        {
            timeout.cancel(false);
            timeout = loop.schedule(() -> end(new IOException("no answer"), false), delayMs, TimeUnit.MILLISECONDS);
        }

        private void end(final Throwable cause, final boolean triesAgain)
        {
            final Call unanswered = waiting;
            waiting = null;
            isKeptAlive = false;
            timeout.cancel(false);
            leaveIdle();
            channel.close();
            if (null != unanswered && triesAgain)
            {
                connect(unanswered);
            }
            else if (null != unanswered)
            {
                unanswered.reply().completeExceptionally(cause);
            }
        }

        /** Returns whether it was idle. */
        private boolean leaveIdle()
        {
            final Deque<Connection> open = idle.get(server);
            if (null == open || !open.removeLastOccurrence(this))
            {
                return false;
            }
            idleCount--;
            if (open.isEmpty())
            {
                idle.remove(server);
            }
            return true;
        }
    }
}
