package io.gavel.gateway.http;

import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.republish.Json;
import io.gavel.gateway.republish.Republisher;
import io.gavel.gateway.republish.StreamChannel;
import io.gavel.gateway.republish.StreamClient;
import io.gavel.gateway.republish.StreamFormat;
import io.gavel.gateway.republish.StreamLoop;
import io.gavel.gateway.republish.TextFrame;
import io.gavel.gateway.republish.Topic;
import io.gavel.http.ApiException;
import io.gavel.http.SilenceHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One WebSocket client. What it asks for is put to the feed's thread, and what it gets is written on the connection's
 * event loop, which has all of its state. A client that reads too slowly misses what is told meanwhile, and begins anew
 * once it has read what waits for it; it is dropped where it does not.
 */
final class StreamHandler extends SimpleChannelInboundHandler<WebSocketFrame> implements StreamClient
{
    private static final Logger LOGGER = System.getLogger(StreamHandler.class.getName());
    private static final JsonMapper MAPPER =
        JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();
    private static final int CLOSE_GRACE_SECONDS = 2;
    private static final int RENEWED_AT_ONCE = 64;

    private final Republisher republisher;
    private final StreamLimits limits;
    private final Fanout fanout;
    private final Channel channel;
    private final StreamFormat format;
    private final AlertSubscription alerts;
    /** The clients that are told the same; of the fanout. */
    Audience audience;
    // By channel and symbol.
    private final Map<String, Topic> subscriptions = new LinkedHashMap<>();
    // Of which the client has missed something since it began: it is told no more of them.
    private final Set<Topic> missed = new LinkedHashSet<>();
    private final List<byte[]> frames = new ArrayList<>();
    // From where finished frames are written.
    private ChannelOutboundInvoker out;
    // Null where frames are compressed or encrypted on their way to it.
    private WritableByteChannel socket;
    private int frameBytes;
    private int messages;
    private boolean isRenewing;
    private boolean isClosing;
    private int heartbeatsMissed;

    StreamHandler(
        final Republisher republisher,
        final StreamLimits limits,
        final Fanout fanout,
        final Channel channel,
        final StreamFormat format,
        final AlertAccess access)
    {
        alerts = new AlertSubscription(access, this::onAlert, channel.eventLoop(), ended -> refuse(ended, this::error));
        this.republisher = republisher;
        this.limits = limits;
        this.fanout = fanout;
        this.channel = channel;
        this.format = format;
    }

    /** Nothing that the client sends is answered before it was told the feed's state: until then it is not read. */
    @Override
    public void handlerAdded(final ChannelHandlerContext context)
    {
        channel.config().setAutoRead(false);
        context.pipeline().addBefore(context.name(), null, new FlowControlHandler());
    }

    /** Begins to serve; the handshake is done. */
    void start()
    {
        // Finished frames need none of the handlers that make frames, unless they are compressed first.
        final ChannelPipeline pipeline = channel.pipeline();
        final ChannelHandlerContext first = pipeline.context(SilenceHandler.class);
        out = null == first || null != pipeline.get(StreamCompression.FrameSplitter.class) ? channel : first;
        if (out == first && null == pipeline.get(SslHandler.class) && channel instanceof NioSocketChannel plain)
        {
            socket = (WritableByteChannel)plain.unsafe().ch();
        }
        ask(desk -> desk.join(this),
            refusal -> close(WebSocketCloseStatus.TRY_AGAIN_LATER, "the gateway is overloaded"));
        channel.closeFuture().addListener(closed -> leave());
    }

    @Override
    public StreamLoop loop()
    {
        return fanout;
    }

    @Override
    public StreamFormat format()
    {
        return format;
    }

    @Override
    public void join(final byte[] frame)
    {
        if (channel.isActive())
        {
            fanout.add(this);
            send(frame);
            readOn();
        }
    }

    /** Reads what the client says, but not while it reads nothing itself, or says too much. */
    private void readOn()
    {
        channel.config().setAutoRead(channel.isWritable() && messages < limits.messagesPerSecond());
    }

    private void leave()
    {
        limits.onClosed();
        alerts.end();
        if (null != audience)
        {
            fanout.remove(this);
        }
        subscriptions.values().forEach(topic -> topic.addSubscriptions(-1));
        subscriptions.clear();
        missed.clear();
    }

    @Override
    public void begin(final List<Start> starts)
    {
        writeHeldFrames();
        final long added = starts.stream().filter(start -> !subscriptions.containsKey(name(start.topic()))).count();
        if (subscriptions.size() + added > limits.subscriptions())
        {
            error("TOO_MANY_SUBSCRIPTIONS", "this connection has " + subscriptions.size() + " subscriptions and asks " +
                "for " + added + " more, of at most " + limits.subscriptions() +
                ": unsubscribe from some, or open another connection");
        }
        else if (channel.isActive())
        {
            starts.forEach(this::begin);
        }
    }

    /** Before its subscriptions change: frames that wait for the rest of their tick are older than what follows. */
    private void writeHeldFrames()
    {
        if (null != audience)
        {
            audience.flush();
        }
    }

    private void begin(final Start start)
    {
        final Topic topic = start.topic();
        final Topic before = subscriptions.put(name(topic), topic);
        if (topic != before)
        {
            if (null != before)
            {
                remove(before);
            }
            fanout.subscribe(this, topic);
            topic.addSubscriptions(1);
        }
        goOn(start);
    }

    /** The symbol of a subscription has another tick or lot: it goes on with another topic, or with null ends. */
    void replace(final Topic topic, final Start next)
    {
        if (null != next)
        {
            begin(next);
            return;
        }
        remove(subscriptions.remove(name(topic)));
        final String why = topic.hasMoved() ? "another shard has it now: subscribe there" :
            "its symbol, tick or lot may be another: ask GET /v1/instruments, and subscribe again";
        send(TextFrame.of(Json.endMessage(topic.hasMoved() ? "INSTRUMENT_MOVED" : "INSTRUMENT_CHANGED",
            "the subscription to " + name(topic) + " has ended, as " + why, topic.key().symbol())));
        flushFrames();
    }

    private void remove(final Topic topic)
    {
        fanout.unsubscribe(this, topic);
        topic.addSubscriptions(-1);
        missed.remove(topic);
    }

    /** Begins, or begins anew, with frames that nothing is missing before. */
    private void goOn(final Start start)
    {
        missed.remove(start.topic());
        start.frames().forEach(frame -> tell(start.topic(), frame));
    }

    private static String name(final Topic topic)
    {
        return name(topic.key().channel(), topic.key().symbol());
    }

    private static String name(final StreamChannel of, final String symbol)
    {
        return of.text() + " of " + symbol;
    }

    @Override
    public void end(final StreamChannel of, final List<String> symbols)
    {
        writeHeldFrames();
        final List<String> names = symbols.isEmpty() ?
            subscriptions.values().stream().filter(topic -> of == topic.key().channel())
                .map(StreamHandler::name).toList() :
            symbols.stream().map(symbol -> name(of, symbol)).toList();
        for (final String name : names)
        {
            final Topic topic = subscriptions.remove(name);
            if (null == topic)
            {
                error("NOT_SUBSCRIBED", "this connection is not subscribed to " + name);
            }
            else
            {
                remove(topic);
            }
        }
    }

    /** Whether the client has missed nothing, and may be written to. */
    boolean isUpToDate()
    {
        return missed.isEmpty() && channel.isWritable();
    }

    /** Tells a client that reads slowly what it has room for; of a topic that is null, it misses nothing. */
    void tell(final Topic topic, final byte[] frame)
    {
        if (null == topic ? channel.isWritable() : !missed.contains(topic) && hasRoom(topic.key().channel()))
        {
            send(frame);
        }
        else if (null != topic)
        {
            limits.onMissed(topic.key().channel());
            missed.add(topic);
        }
    }

    /** Whether one more frame may wait for the client; of channels that leave nothing out many may. */
    private boolean hasRoom(final StreamChannel of)
    {
        return of.isConflated() ? channel.isWritable() : bytesWaiting() < StreamLimits.OUTBOUND_BYTES_MAX;
    }

    private long bytesWaiting()
    {
        final ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        return frameBytes + (null == buffer ? 0 : buffer.totalPendingWriteBytes());
    }

    /** Adds a frame to what is written next. */
    private void send(final byte[] frame)
    {
        if (frames.isEmpty())
        {
            fanout.onFrames(this);
        }
        frames.add(frame);
        frameBytes += frame.length;
    }

    /** Once a second: a client that has not read for long is dropped. */
    void onHeartbeat()
    {
        messages = 0;
        readOn();
        if (channel.isWritable())
        {
            heartbeatsMissed = 0;
            renew();
        }
        else if (!isClosing && ++heartbeatsMissed > StreamLimits.HEARTBEATS_MISSED_MAX)
        {
            limits.onDropped();
            close(WebSocketCloseStatus.TRY_AGAIN_LATER, "reads too slowly");
        }
    }

    /** Writes what was added: many small frames cost one call of the system. */
    void flushFrames()
    {
        if (!frames.isEmpty())
        {
            final ByteBuf finished = channel.alloc().directBuffer(frameBytes);
            frames.forEach(finished::writeBytes);
            final int count = frames.size();
            // First, as the client may be told more once it has room again.
            frames.clear();
            frameBytes = 0;
            write(finished, count);
        }
    }

    /**
     * Writes frames that other clients get too, behind those that were added. Where nothing waits, they go straight to
     * the socket: Netty's queue is cold memory for each of thousands of clients. It gets what the socket does not take.
     *
     * @param view of the same bytes; its position moves.
     */
    void writeShared(final ByteBuf shared, final ByteBuffer view, final int count)
    {
        flushFrames();
        try
        {
            if (null != socket && !isClosing && 0 == bytesWaiting())
            {
                socket.write(view);
            }
        }
        catch (final IOException e)
        {
            channel.pipeline().fireExceptionCaught(e);
            return;
        }
        if (view.hasRemaining())
        {
            // A pooled duplicate would come out of cold memory too.
            write(shared.duplicate().skipBytes(view.position()).retain(), count);
        }
        else
        {
            limits.onWritten(count);
        }
    }

    private void write(final ByteBuf finished, final int count)
    {
        if (channel.isActive() && !isClosing)
        {
            limits.onWritten(count);
            out.writeAndFlush(finished, channel.voidPromise());
        }
        else
        {
            finished.release();
        }
    }

    /** Too much waits for the client, of which no more is read then; or it has room again for what it missed. */
    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context)
    {
        if (channel.isWritable())
        {
            // A heartbeat may always come right behind a large write.
            heartbeatsMissed = 0;
        }
        readOn();
        renew();
    }

    /** Goes on with what was missed, a part of it at a time; tried again with the next heartbeat where that fails. */
    private void renew()
    {
        if (!isRenewing && !missed.isEmpty() && channel.isWritable())
        {
            isRenewing = true;
            final List<Topic> part = missed.stream().limit(RENEWED_AT_ONCE).toList();
            ask(desk -> desk.renew(this, part), refusal -> isRenewing = false);
        }
    }

    @Override
    public void renew(final List<Start> starts)
    {
        writeHeldFrames();
        isRenewing = false;
        for (final Start start : starts)
        {
            if (missed.contains(start.topic()))
            {
                goOn(start);
            }
        }
        renew();
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final WebSocketFrame frame)
    {
        messages++;
        readOn();
        if (frame instanceof TextWebSocketFrame)
        {
            onText(((TextWebSocketFrame)frame).text());
        }
        else if (frame instanceof PingWebSocketFrame)
        {
            context.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
        }
        else if (frame instanceof CloseWebSocketFrame)
        {
            isClosing = true;
            context.writeAndFlush(frame.retain()).addListener(ChannelFutureListener.CLOSE);
        }
        else if (!(frame instanceof PongWebSocketFrame))
        {
            limits.badMessages.increment();
            error("UNSUPPORTED_FRAME", "expected a text message with a JSON object");
        }
    }

    private void onText(final String text)
    {
        try
        {
            final JsonNode message = MAPPER.readTree(text);
            if (null == message || !message.isObject())
            {
                throw new ApiException(400, "MALFORMED_JSON", "expected a JSON object such as " +
                    "{\"op\":\"subscribe\",\"channel\":\"book.l2\",\"symbol\":\"AAPL\"}");
            }
            if (AlertSubscription.isFor(message))
            {
                alerts.request(message).exceptionally(error -> refuse(error, this::error));
            }
            else
            {
                onRequest(StreamRequest.of(message));
            }
        }
        catch (final JacksonException e)
        {
            limits.badMessages.increment();
            error("MALFORMED_JSON", "not a JSON document: " + e.getOriginalMessage());
        }
        catch (final ApiException e)
        {
            limits.badMessages.increment();
            error(e.code(), e.getMessage());
        }
    }

    private void onRequest(final StreamRequest request)
    {
        ApiException.check(0 != request.depth() || StreamFormat.JSON == format,
            "depth '0' does not fit a binary message: use JSON, or book.l3");
        ask(request.isSubscribe() ?
            desk -> desk.subscribe(this, request.channel(), request.symbols(), request.depth(), request.intervalMs(),
                request.epoch(), request.seq()) :
            desk -> desk.unsubscribe(this, request.channel(), request.symbols()),
            this::error);
    }

    private void ask(final Consumer<Republisher> request, final Consumer<ApiException> onRefusal)
    {
        republisher.ask(desk ->
        {
            try
            {
                request.accept(desk);
            }
            catch (final ApiException e)
            {
                // In order with what was answered before.
                fanout.execute(() -> onRefusal.accept(e));
            }
            return null;
        }).exceptionally(error -> refuse(error, onRefusal));
    }

    private Void refuse(final Throwable error, final Consumer<ApiException> onRefusal)
    {
        final ApiException refusal;
        if (error instanceof ApiException)
        {
            refusal = (ApiException)error;
        }
        else
        {
            LOGGER.log(Level.ERROR, "stream request failed", error);
            refusal = new ApiException(500, "INTERNAL_ERROR", "the gateway failed on this request");
        }
        channel.eventLoop().execute(() -> onRefusal.accept(refusal));
        return null;
    }

    /** Any thread: an alert of the client's user was triggered. A client that has no room is told when it is back. */
    private void onAlert(final byte[] frame)
    {
        channel.eventLoop().execute(() ->
        {
            if (bytesWaiting() < StreamLimits.OUTBOUND_BYTES_MAX)
            {
                send(frame);
                flushFrames();
            }
            else if (!isClosing)
            {
                limits.onDropped();
                close(WebSocketCloseStatus.TRY_AGAIN_LATER, "reads too slowly");
            }
        });
    }

    private void error(final ApiException refusal)
    {
        error(refusal.code(), refusal.getMessage());
    }

    private void error(final String code, final String message)
    {
        send(TextFrame.of(Json.errorMessage(code, message)));
        flushFrames();
    }

    void onRestore()
    {
        error("VENUE_RESTORED", "the venue was restored, and the last trades may be void: connect and subscribe anew");
        close(WebSocketCloseStatus.SERVICE_RESTART, "the venue was restored");
    }

    /** It may have missed frames, and can't go on. */
    void onFailure(final Throwable cause)
    {
        channel.pipeline().fireExceptionCaught(cause);
    }

    /** The gateway ends. */
    void onShutdown()
    {
        close(WebSocketCloseStatus.ENDPOINT_UNAVAILABLE, "the gateway is closing");
    }

    private void close(final WebSocketCloseStatus status, final String reason)
    {
        if (!isClosing)
        {
            isClosing = true;
            channel.writeAndFlush(new CloseWebSocketFrame(status, reason)).addListener(ChannelFutureListener.CLOSE);
            // A client that doesn't read doesn't get the close frame either.
            channel.eventLoop().schedule(() -> channel.close(), CLOSE_GRACE_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) throws Exception
    {
        if (event instanceof IdleStateEvent)
        {
            close(WebSocketCloseStatus.POLICY_VIOLATION, "no pong");
        }
        else
        {
            super.userEventTriggered(context, event);
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        limits.badMessages.add(cause instanceof DecoderException ? 1 : 0);
        if (cause instanceof TooLongFrameException)
        {
            close(WebSocketCloseStatus.MESSAGE_TOO_BIG,
                "a message may have " + StreamLimits.MESSAGE_LENGTH_MAX + " bytes");
        }
        else if (cause instanceof CorruptedFrameException)
        {
            // The frame decoder has sent the fitting close frame itself.
            context.close();
        }
        else
        {
            LOGGER.log(HttpRequestHandler.levelOf(cause), "stream client failed", cause);
            context.close();
        }
    }
}
