package io.gavel.trading.http;

import io.gavel.http.ApiException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.ContainerLifeCycle;
import org.eclipse.jetty.websocket.core.CloseStatus;
import org.eclipse.jetty.websocket.core.CoreSession;
import org.eclipse.jetty.websocket.core.Frame;
import org.eclipse.jetty.websocket.core.FrameHandler;
import org.eclipse.jetty.websocket.core.OpCode;
import org.eclipse.jetty.websocket.core.client.CoreClientUpgradeRequest;
import org.eclipse.jetty.websocket.core.client.WebSocketCoreClient;
import org.eclipse.jetty.websocket.core.server.Handshaker;
import org.eclipse.jetty.websocket.core.server.WebSocketNegotiator;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.transport.HttpClientTransportOverHTTP;
import org.eclipse.jetty.util.SocketAddressResolver;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.websocket.core.Configuration;

/**
 * Joins a client's WebSocket to one of the market data gateway. Frames that come together share a write. At most one
 * buffer of them waits here, so the market data gateway sees a slow or silent client as such, and applies its rules.
 */
final class StreamRelay extends ContainerLifeCycle
{
    private static final System.Logger LOGGER = System.getLogger(StreamRelay.class.getName());
    private static final int OPENING_SECONDS = 10;
    // Above the time after which the market data gateway drops a client that answers no ping.
    private static final Duration STALLED = Duration.ofSeconds(75);
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final int FRAMES_PER_TURN = 512;
    private static final int LOOKUPS_MAX = 4;
    private static final int SELECTORS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    // A connection takes the size of its writes when it is made.
    private static final Configuration.Customizer WIDE_WRITES = session -> session.setOutputBufferSize(BUFFER_BYTES);

    private final ThreadLocal<Executor> ownSelector = new ThreadLocal<>();
    private final ClientConnector connector = new DirectConnector();
    private final WebSocketCoreClient client =
        new WebSocketCoreClient(new HttpClient(new HttpClientTransportOverHTTP(connector)), null);
    private final QueuedThreadPool lookups = new QueuedThreadPool(LOOKUPS_MAX, 0);
    private final Handshaker handshaker = Handshaker.newInstance();
    // Both sides of each relayed stream.
    private final Set<CoreSession> sessions = ConcurrentHashMap.newKeySet();

    StreamRelay()
    {
        connector.setSelectors(SELECTORS);
        connector.setConnectTimeout(Duration.ofSeconds(OPENING_SECONDS));
        // The other half of the threads go on with streams that had to wait.
        final QueuedThreadPool threads = new QueuedThreadPool(2 * SELECTORS, 2 * SELECTORS);
        threads.setName("stream-relay");
        threads.setReservedThreads(0);
        final HttpClient http = client.getHttpClient();
        http.setExecutor(threads);
        http.setScheduler(new ScheduledExecutorScheduler("stream-relay-timer", true));
        // A name server that is slow must not hold up the streams.
        http.setSocketAddressResolver(new SocketAddressResolver.Async(
            lookups, http.getScheduler(), TimeUnit.SECONDS.toMillis(OPENING_SECONDS)));
        installBean(lookups);
        installBean(client);
    }

    /** Closes all streams. Each future completes when its side is told, or can't be. */
    List<CompletableFuture<Void>> goAway(final String reason)
    {
        return sessions.stream().map(session ->
        {
            final CompletableFuture<Void> told = new CompletableFuture<>();
            session.close(CloseStatus.SHUTDOWN, reason, Callback.from(() -> told.complete(null)));
            return told;
        }).toList();
    }

    boolean isAskedFor(final Request request)
    {
        return handshaker.isWebSocketUpgradeRequest(request);
    }

    /** The client's handshake is answered after the market data gateway's, with the sub-protocol that it chose. */
    void open(final URI target, final Request request, final Response response, final Callback callback)
        throws IOException
    {
        final CompletableFuture<CoreSession> upstream = new CompletableFuture<>();
        final CompletableFuture<CoreSession> downstream = new CompletableFuture<>();
        connect(target, request.getHeaders().getCSV(HttpHeader.SEC_WEBSOCKET_SUBPROTOCOL, false),
            new End(upstream, downstream)).whenComplete((session, failure) ->
            {
                if (failure != null)
                {
                    MarketDataProxy.refuse(response, callback, MarketDataProxy.away(failure));
                    return;
                }
                accept(session.getNegotiatedSubProtocol(), new End(downstream, upstream), downstream, request, response,
                    callback);
            });
    }

    CompletableFuture<CoreSession> connect(final URI target, final List<String> protocols, final FrameHandler handler)
        throws IOException
    {
        final CoreClientUpgradeRequest upgrade =
            CoreClientUpgradeRequest.from(client, URI.create(target.toString().replaceFirst("http", "ws")), handler);
        upgrade.setSubProtocols(protocols);
        upgrade.timeout(OPENING_SECONDS, TimeUnit.SECONDS);
        return client.connect(upgrade);
    }

    /** Answers a client's handshake. The handler completes the session, unless that has failed. */
    void accept(final String protocol, final FrameHandler handler, final CompletableFuture<CoreSession> session,
        final Request request, final Response response, final Callback callback)
    {
        // A client that has gone meanwhile is never opened.
        session.orTimeout(OPENING_SECONDS, TimeUnit.SECONDS);
        if (!upgrade(protocol, handler, request, response, callback))
        {
            session.cancel(false);
            MarketDataProxy.refuse(response, callback,
                new ApiException(400, "MALFORMED_REQUEST", "expected a WebSocket handshake as in RFC 6455"));
        }
    }

    void onOpen(final CoreSession session)
    {
        session.setIdleTimeout(STALLED);
        session.setInputBufferSize(BUFFER_BYTES);
        sessions.add(session);
    }

    void onClosed(final CoreSession session)
    {
        sessions.remove(session);
    }

    /** Runs a task behind those that read frames now. */
    void execute(final Runnable task)
    {
        Objects.requireNonNullElse(ownSelector.get(), connector.getExecutor()).execute(task);
    }

    /** Jetty reads a socket for as long as it has data. A stream that never pauses has to let the others in. */
    void readOn(final CoreSession session, final int framesRead)
    {
        if (0 == framesRead % FRAMES_PER_TURN)
        {
            execute(session::demand);
        }
        else
        {
            session.demand();
        }
    }

    /** What the other side is told of a socket's end. */
    static CloseStatus told(final CloseStatus status)
    {
        return CloseStatus.isTransmittableStatusCode(status.getCode()) ?
            status : new CloseStatus(CloseStatus.SHUTDOWN, "the other side is gone");
    }

    private boolean upgrade(final String protocol, final FrameHandler end, final Request request,
        final Response response, final Callback callback)
    {
        final WebSocketNegotiator negotiator = (asked, answer, done) ->
        {
            answer.setAcceptedSubProtocol(protocol);
            // Compression would take a deflater, and its memory, for each client.
            answer.setExtensions(List.of());
            return end;
        };
        try
        {
            return handshaker.upgradeRequest(
                negotiator, request, response, callback, client.getWebSocketComponents(), WIDE_WRITES);
        }
        catch (final RuntimeException e)
        {
            LOGGER.log(System.Logger.Level.DEBUG, "a handshake is malformed", e);
            return false;
        }
    }

    /** No handler of frames blocks, so the thread that finds a socket ready runs them, and wakes no other. */
    private final class DirectConnector extends ClientConnector
    {
        @Override
        protected SocketChannelEndPoint newEndPoint(
            final SelectableChannel channel, final ManagedSelector selector, final SelectionKey key)
        {
            return new SocketChannelEndPoint((SocketChannel)channel, selector, key, getScheduler())
            {
                @Override
                public Runnable onSelected()
                {
                    ownSelector.set(task -> selector.submit(sockets -> task.run()));
                    final Runnable ready = super.onSelected();
                    return null == ready ? null : Invocable.from(Invocable.InvocationType.NON_BLOCKING, ready::run);
                }
            };
        }
    }

    /** Reads one of the two sockets and writes to the other, pings and pongs too. */
    private final class End implements FrameHandler
    {
        private final CompletableFuture<CoreSession> own;
        private final CompletableFuture<CoreSession> other;
        private final AtomicBoolean isFlushDue = new AtomicBoolean();
        private int frames;

        End(final CompletableFuture<CoreSession> own, final CompletableFuture<CoreSession> other)
        {
            this.own = own;
            this.other = other;
        }

        @Override
        public void onOpen(final CoreSession session, final Callback callback)
        {
            session.setIdleTimeout(STALLED);
            session.setInputBufferSize(BUFFER_BYTES);
            callback.succeeded();
            own.thenAccept(sessions::add);
            final boolean isInTime = own.complete(session);
            other.whenComplete((opened, failure) ->
            {
                if (isInTime && failure == null)
                {
                    session.demand();
                }
                else
                {
                    session.close(CloseStatus.SHUTDOWN, "the handshake failed", Callback.NOOP);
                }
            });
        }

        @Override
        public void onFrame(final Frame frame, final Callback callback)
        {
            if (frame.getOpCode() == OpCode.CLOSE)
            {
                callback.succeeded();
                return;
            }
            final Frame unmasked = new Frame(frame.getOpCode(), frame.isFin(), frame.getPayload());
            // A write that fails closes the other socket, which then closes this one with the right code.
            other.join().sendFrame(unmasked, Callback.from(() ->
            {
                callback.succeeded();
                readOn(own.join(), ++frames);
            }), true);
            // Jetty does not say when it has no more frames. This task waits behind the one that reads them.
            if (isFlushDue.compareAndSet(false, true))
            {
                execute(this::flush);
            }
        }

        private void flush()
        {
            isFlushDue.set(false);
            other.join().flush(Callback.NOOP);
        }

        @Override
        public void onError(final Throwable cause, final Callback callback)
        {
            LOGGER.log(System.Logger.Level.DEBUG, "a relayed stream broke", cause);
            callback.succeeded();
        }

        @Override
        public void onClosed(final CloseStatus status, final Callback callback)
        {
            own.thenAccept(sessions::remove);
            final CloseStatus told = told(status);
            other.thenAccept(session -> session.close(told.getCode(), told.getReason(), Callback.NOOP));
            callback.succeeded();
        }
    }
}
