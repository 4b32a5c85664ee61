package io.gavel.trading.http;

import io.gavel.gateway.republish.ApiException;
import org.eclipse.jetty.http.HttpHeader;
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
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Joins a client's WebSocket to one of the market data gateway. A frame is read only when the one before it is written,
 * so nothing queues here: the market data gateway sees a slow or silent client as such, and applies its own rules.
 */
final class StreamRelay extends ContainerLifeCycle
{
    private static final System.Logger LOGGER = System.getLogger(StreamRelay.class.getName());
    private static final int OPENING_SECONDS = 10;
    // Above the time after which the market data gateway drops a client that answers no ping.
    private static final Duration STALLED = Duration.ofSeconds(75);

    private final WebSocketCoreClient client = new WebSocketCoreClient();
    private final Handshaker handshaker = Handshaker.newInstance();

    StreamRelay()
    {
        installBean(client);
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
        final CoreClientUpgradeRequest upgrade = CoreClientUpgradeRequest.from(
            client, URI.create(target.toString().replaceFirst("http", "ws")), new End(upstream, downstream));
        upgrade.setSubProtocols(request.getHeaders().getCSV(HttpHeader.SEC_WEBSOCKET_SUBPROTOCOL, false));
        upgrade.timeout(OPENING_SECONDS, TimeUnit.SECONDS);
        client.connect(upgrade).whenComplete((session, failure) ->
        {
            if (failure != null)
            {
                MarketDataProxy.refuse(response, callback, MarketDataProxy.away(failure));
                return;
            }
            // A client that has gone meanwhile is never opened.
            downstream.orTimeout(OPENING_SECONDS, TimeUnit.SECONDS);
            if (!accept(session.getNegotiatedSubProtocol(), new End(downstream, upstream), request, response, callback))
            {
                downstream.cancel(false);
                MarketDataProxy.refuse(response, callback,
                    new ApiException(400, "MALFORMED_REQUEST", "expected a WebSocket handshake as in RFC 6455"));
            }
        });
    }

    private boolean accept(
        final String protocol, final End end, final Request request, final Response response, final Callback callback)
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
                negotiator, request, response, callback, client.getWebSocketComponents(), null);
        }
        catch (final RuntimeException e)
        {
            LOGGER.log(System.Logger.Level.DEBUG, "a handshake is malformed", e);
            return false;
        }
    }

    /** Reads one of the two sockets and writes to the other, pings and pongs too. */
    private record End(CompletableFuture<CoreSession> own, CompletableFuture<CoreSession> other) implements FrameHandler
    {
        @Override
        public void onOpen(final CoreSession session, final Callback callback)
        {
            session.setIdleTimeout(STALLED);
            callback.succeeded();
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
                own.join().demand();
            }), false);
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
            final CloseStatus told = CloseStatus.isTransmittableStatusCode(status.getCode()) ?
                status : new CloseStatus(CloseStatus.SHUTDOWN, "the other side is gone");
            other.thenAccept(session -> session.close(told.getCode(), told.getReason(), Callback.NOOP));
            callback.succeeded();
        }
    }
}
