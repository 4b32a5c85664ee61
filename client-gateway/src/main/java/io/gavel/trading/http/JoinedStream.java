package io.gavel.trading.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gavel.http.ApiException;
import io.gavel.schema.GatewayStatusDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.trading.marketdata.MarketGateways;
import org.agrona.concurrent.UnsafeBuffer;
import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.SerializedInvoker;
import org.eclipse.jetty.websocket.core.CloseStatus;
import org.eclipse.jetty.websocket.core.CoreSession;
import org.eclipse.jetty.websocket.core.Frame;
import org.eclipse.jetty.websocket.core.FrameHandler;
import org.eclipse.jetty.websocket.core.OpCode;

/**
 * A client's stream of market data on a venue with shards. It has a WebSocket to the gateway of each shard that the
 * client has asked for something. One frame of each waits here at most, so each gateway applies its rules to a slow
 * client. The client is told the worst state among those gateways. If one of them closes, or a symbol moves, so does
 * the client's socket, as clients know how to begin anew.
 */
final class JoinedStream implements FrameHandler
{
    private static final System.Logger LOGGER = System.getLogger(JoinedStream.class.getName());
    // As at a market data gateway.
    private static final int REQUEST_BYTES_MAX = 8 * 1024;
    private static final int REQUESTS_WAITING_MAX = 256;
    // Room for a book of two million levels.
    private static final int MESSAGE_BYTES_MAX = 64 << 20;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    // How the messages begin that are not data of a symbol.
    private static final ByteBuffer OF_GATEWAY = UTF_8.encode("{\"type\":");
    private static final ByteBuffer OF_ALERTS = UTF_8.encode("{\"channel\":\"alerts\"");

    private final StreamRelay relay;
    private final MarketGateways gateways;
    private final IntFunction<URI> targets;
    private final CompletableFuture<CoreSession> client = new CompletableFuture<>();
    private final AtomicBoolean isFlushDue = new AtomicBoolean();
    // Everything below belongs to the tasks that this runs, one at a time.
    private final SerializedInvoker turns = new SerializedInvoker(JoinedStream.class);
    private final Map<Integer, Link> links = new TreeMap<>();
    private final ByteArrayOutputStream request = new ByteArrayOutputStream();
    private List<String> protocols;
    private byte requestOpCode;
    private int requestsWaiting;
    private boolean isPaused;
    private String toldState;
    private int toldUnauthorized;
    private boolean isClosed;

    /** The targets are the stream's address at each shard; they throw an {@link ApiException} where there is none. */
    JoinedStream(final StreamRelay relay, final MarketGateways gateways, final IntFunction<URI> targets)
    {
        this.relay = relay;
        this.gateways = gateways;
        this.targets = targets;
    }

    /** Answers the handshake after the first gateway that can be reached, with the sub-protocol that it chose. */
    void open(final Request handshake, final Response response, final Callback callback)
    {
        protocols = handshake.getHeaders().getCSV(HttpHeader.SEC_WEBSOCKET_SUBPROTOCOL, false);
        turns.run(() -> open(gateways.shards().iterator(), handshake, response, callback));
    }

    private void open(
        final Iterator<Integer> shards, final Request handshake, final Response response, final Callback callback)
    {
        final Link link = link(shards.next());
        link.session.whenComplete((session, failure) -> turns.run(() ->
        {
            if (null == failure)
            {
                protocols = Stream.ofNullable(session.getNegotiatedSubProtocol()).toList();
                relay.accept(session.getNegotiatedSubProtocol(), this, client, handshake, response, callback);
            }
            else if (shards.hasNext())
            {
                open(shards, handshake, response, callback);
            }
            else
            {
                MarketDataProxy.refuse(response, callback, link.refusal(failure));
            }
        }));
    }

    /** A gateway that could not be reached is not tried again at once. */
    private Link link(final int shardId)
    {
        Link link = links.get(shardId);
        if (null == link || link.session.isCompletedExceptionally() && System.nanoTime() - link.failedNs > RETRY_NS)
        {
            link = new Link(shardId);
            links.put(shardId, link);
            link.connect();
        }
        return link;
    }

    private List<Link> openLinks()
    {
        return links.values().stream().filter(link -> link.session.isDone() && !link.session.isCompletedExceptionally())
            .toList();
    }

    @Override
    public void onOpen(final CoreSession session, final Callback callback)
    {
        relay.onOpen(session);
        callback.succeeded();
        if (client.complete(session))
        {
            session.demand();
        }
        else
        {
            session.close(CloseStatus.SHUTDOWN, "the handshake failed", Callback.NOOP);
        }
    }

    @Override
    public void onFrame(final Frame frame, final Callback callback)
    {
        final Frame copy =
            new Frame(frame.getOpCode(), frame.isFin(), ByteBuffer.wrap(BufferUtil.toArray(payload(frame))));
        callback.succeeded();
        if (OpCode.CLOSE != copy.getOpCode())
        {
            turns.run(() ->
            {
                if (!isClosed)
                {
                    take(copy);
                }
                isPaused = true;
                readOn();
            });
        }
    }

    private static ByteBuffer payload(final Frame frame)
    {
        return frame.hasPayload() ? frame.getPayload() : BufferUtil.EMPTY_BUFFER;
    }

    private void readOn()
    {
        if (isPaused && !isClosed && requestsWaiting < REQUESTS_WAITING_MAX)
        {
            isPaused = false;
            relay.execute(client.join()::demand);
        }
    }

    /** Counts something that the client has caused, until it is written. */
    private Callback waiting()
    {
        requestsWaiting++;
        return Callback.from(() -> turns.run(() ->
        {
            requestsWaiting--;
            readOn();
        }));
    }

    private void take(final Frame frame)
    {
        if (OpCode.PING == frame.getOpCode())
        {
            tell(new Frame(OpCode.PONG, frame.getPayload()), waiting());
        }
        else if (OpCode.PONG == frame.getOpCode())
        {
            openLinks().forEach(link -> link.session.join().sendFrame(new Frame(OpCode.PONG), waiting(), false));
        }
        else if (request.size() + frame.getPayloadLength() > REQUEST_BYTES_MAX)
        {
            close(CloseStatus.MESSAGE_TOO_LARGE, "a message may have " + REQUEST_BYTES_MAX + " bytes");
        }
        else
        {
            requestOpCode = OpCode.CONTINUATION == frame.getOpCode() ? requestOpCode : frame.getOpCode();
            request.writeBytes(BufferUtil.toArray(payload(frame)));
            if (frame.isFin())
            {
                onRequest(request.toString(UTF_8));
                request.reset();
            }
        }
    }

    private void onRequest(final String text)
    {
        try
        {
            if (OpCode.TEXT != requestOpCode)
            {
                throw new ApiException(400, "UNSUPPORTED_FRAME", "expected a text message with a JSON object");
            }
            final List<Integer> open = openLinks().stream().map(link -> link.shardId).toList();
            final Map<Integer, String> parts = StreamRequests.divide(text, gateways, open);
            parts.forEach((shardId, part) -> link(shardId).send(part));
            if (parts.isEmpty() && !open.isEmpty())
            {
                link(open.get(0)).send(text);
            }
        }
        catch (final ApiException e)
        {
            refuse(e.code(), e.getMessage(), waiting());
        }
    }

    private void refuse(final String code, final String message, final Callback written)
    {
        tell(new Frame(OpCode.TEXT, TradingJson.MAPPER.createObjectNode()
            .put("type", "error").put("error", code).put("message", message).toString()), written);
    }

    /** Any thread. Frames that come together share a write. */
    private void tell(final Frame frame, final Callback written)
    {
        client.join().sendFrame(frame, written, true);
        if (isFlushDue.compareAndSet(false, true))
        {
            relay.execute(() ->
            {
                isFlushDue.set(false);
                client.join().flush(Callback.NOOP);
            });
        }
    }

    /** Passes on a gateway's word on its state, where that is the one that counts for the client. */
    private void onState(final Link from, final Frame frame, final Callback written)
    {
        final Link worst = openLinks().stream().filter(link -> null != link.state).min(Comparator
            .comparing((Link link) -> !link.isAsked).thenComparing(link -> "LIVE".equals(link.state))).orElse(from);
        if (!worst.state.equals(toldState))
        {
            toldState = worst.state;
            tell(new Frame(frame.getOpCode(), ByteBuffer.wrap(worst.feedMessage)), written);
        }
        else if (worst == from)
        {
            tell(frame, written);
        }
        else
        {
            written.succeeded();
        }
    }

    private void close(final int code, final String reason)
    {
        isClosed = true;
        client.thenAccept(session -> session.close(code, reason, Callback.NOOP));
        links.values().forEach(link -> link.session.thenAccept(session -> session.close(code, reason, Callback.NOOP)));
    }

    @Override
    public void onError(final Throwable cause, final Callback callback)
    {
        LOGGER.log(System.Logger.Level.DEBUG, "a client's stream broke", cause);
        callback.succeeded();
    }

    @Override
    public void onClosed(final CloseStatus status, final Callback callback)
    {
        client.thenAccept(relay::onClosed);
        turns.run(() -> close(CloseStatus.NORMAL, "the client is gone"));
        callback.succeeded();
    }

    /** The WebSocket to one shard's gateway. */
    private final class Link implements FrameHandler
    {
        final int shardId;
        final CompletableFuture<CoreSession> session = new CompletableFuture<>();
        // Keeps the order of the requests that come before the socket is open.
        CompletableFuture<?> lastSend = session;
        volatile long failedNs;
        // Whether the client may have a subscription here.
        boolean isAsked;
        // Null until the gateway has told it.
        String state;
        byte[] feedMessage;
        int frames;
        int unauthorized = toldUnauthorized;

        Link(final int shardId)
        {
            this.shardId = shardId;
        }

        void connect()
        {
            try
            {
                relay.connect(targets.apply(shardId), protocols, this).exceptionally(this::fail);
            }
            catch (final IOException | ApiException e)
            {
                fail(e);
            }
        }

        private CoreSession fail(final Throwable failure)
        {
            LOGGER.log(System.Logger.Level.DEBUG, "no stream from shard " + shardId, failure);
            failedNs = System.nanoTime();
            session.completeExceptionally(failure);
            return null;
        }

        ApiException refusal(final Throwable failure)
        {
            return failure instanceof ApiException refusal ? refusal : gateways.away(shardId);
        }

        void send(final String text)
        {
            final Callback written = waiting();
            isAsked = true;
            lastSend = lastSend.handle((before, failure) -> session.whenComplete((open, why) ->
            {
                if (null == why)
                {
                    open.sendFrame(new Frame(OpCode.TEXT, text), written, false);
                }
                else
                {
                    refuse("NOT_READY", refusal(why).getMessage(), written);
                }
            }));
        }

        @Override
        public void onOpen(final CoreSession opened, final Callback callback)
        {
            relay.onOpen(opened);
            // The messages of several gateways must not mix, so each is taken whole.
            opened.setAutoFragment(false);
            opened.setMaxFrameSize(MESSAGE_BYTES_MAX);
            callback.succeeded();
            session.complete(opened);
            client.whenComplete((open, failure) ->
            {
                if (null == failure)
                {
                    opened.demand();
                }
                else
                {
                    opened.close(CloseStatus.SHUTDOWN, "the handshake failed", Callback.NOOP);
                }
            });
        }

        @Override
        public void onFrame(final Frame frame, final Callback callback)
        {
            if (OpCode.CLOSE == frame.getOpCode())
            {
                callback.succeeded();
                return;
            }
            final Frame passed = new Frame(frame.getOpCode(), frame.isFin(), payload(frame));
            final Callback written = Callback.from(() ->
            {
                callback.succeeded();
                relay.readOn(session.join(), ++frames);
            });
            if (begins(passed, OF_GATEWAY) || begins(passed, OF_ALERTS))
            {
                final ObjectNode message = TradingJson.read(BufferUtil.toArray(passed.getPayload()), ObjectNode.class);
                turns.run(() -> onMessage(message, passed, written));
            }
            else if (isBinaryState(passed))
            {
                turns.run(() -> onBinaryState(passed, written));
            }
            else
            {
                tell(passed, written);
            }
        }

        private static boolean begins(final Frame frame, final ByteBuffer start)
        {
            final ByteBuffer payload = frame.getPayload();
            return OpCode.TEXT == frame.getOpCode() && payload.remaining() >= start.remaining() &&
                start.equals(payload.slice(payload.position(), start.remaining()));
        }

        private static boolean isBinaryState(final Frame frame)
        {
            final ByteBuffer payload = frame.getPayload();
            return OpCode.BINARY == frame.getOpCode() && GatewayStatusDecoder.TEMPLATE_ID == Short.reverseBytes(
                payload.getShort(payload.position() + MessageHeaderDecoder.templateIdEncodingOffset()));
        }

        private void onBinaryState(final Frame frame, final Callback written)
        {
            feedMessage = BufferUtil.toArray(frame.getPayload());
            state = new GatewayStatusDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(feedMessage), 0, new MessageHeaderDecoder()).state().name();
            onState(this, frame, written);
        }

        private void onMessage(final ObjectNode message, final Frame frame, final Callback written)
        {
            final String type = message.path("type").asString();
            if (message.has("channel"))
            {
                tell(new Frame(OpCode.TEXT, message.put("shard", shardId).toString()), written);
            }
            else if (!"error".equals(type))
            {
                state = message.path("state").asString();
                feedMessage = "feed".equals(type) ? BufferUtil.toArray(frame.getPayload()) : feedMessage;
                onState(this, frame, written);
            }
            else if (isNeeded() && isNews(message))
            {
                tell(frame, written);
                if ("INSTRUMENT_MOVED".equals(message.path("error").asString()))
                {
                    close(CloseStatus.SERVICE_RESTART, "a symbol has moved: connect again");
                }
            }
            else
            {
                written.succeeded();
            }
        }

        /** Every shard refuses a token of alerts, and ends its key's subscription. The first to do so is passed on. */
        private boolean isNews(final ObjectNode error)
        {
            if (!"UNAUTHORIZED".equals(error.path("error").asString()))
            {
                return true;
            }
            final boolean isFirst = ++unauthorized > toldUnauthorized;
            toldUnauthorized = Math.max(toldUnauthorized, unauthorized);
            return isFirst;
        }

        private boolean isNeeded()
        {
            return isAsked || 1 == openLinks().size();
        }

        @Override
        public void onError(final Throwable cause, final Callback callback)
        {
            LOGGER.log(System.Logger.Level.DEBUG, "the stream of shard " + shardId + " broke", cause);
            callback.succeeded();
        }

        @Override
        public void onClosed(final CloseStatus status, final Callback callback)
        {
            session.thenAccept(opened -> turns.run(() ->
            {
                relay.onClosed(opened);
                if (isNeeded())
                {
                    final CloseStatus told = StreamRelay.told(status);
                    close(told.getCode(), told.getReason());
                }
                links.remove(shardId, this);
            }));
            callback.succeeded();
        }
    }
}
