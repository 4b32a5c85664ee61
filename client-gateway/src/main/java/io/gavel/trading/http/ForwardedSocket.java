package io.gavel.trading.http;

import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.api.UpgradeRequest;
import org.eclipse.jetty.websocket.core.CloseStatus;
import org.eclipse.jetty.websocket.core.CoreSession;
import org.eclipse.jetty.websocket.core.Frame;
import org.eclipse.jetty.websocket.core.FrameHandler;
import org.eclipse.jetty.websocket.core.OpCode;
import org.eclipse.jetty.websocket.core.client.CoreClientUpgradeRequest;
import org.eclipse.jetty.websocket.core.exception.UpgradeException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A WebSocket to a gateway of another group, on behalf of a client. It reads a message only when the one before is
 * written to the client, and the client itself answers the pings. So the other gateway sees a slow or dead client as
 * such, which cancel on disconnect relies on.
 */
final class ForwardedSocket implements Consumer<String>, FrameHandler
{
    private static final int OPENING_SECONDS = 5;
    private static final int UNSENT_MAX = 1_024;
    private static final int MESSAGE_BYTES_MAX = 16 << 20;
    // Above the time after which the other gateway drops a client that answers no ping.
    private static final Duration STALLED = Peer.SILENCE_MAX.plusSeconds(15);

    private final OtherGroups groups;
    private final OtherGroups.Route route;
    private final Peer peer;
    private final UpgradeRequest handshake;
    private final CompletableFuture<CoreSession> opened = new CompletableFuture<>();
    private final AtomicInteger unsent = new AtomicInteger();
    // Completes once all frames so far are handed to the session, so that they keep their order.
    private CompletableFuture<CoreSession> sent = opened;
    // The message that is coming.
    private ByteArrayOutputStream parts = new ByteArrayOutputStream();
    private boolean isText;
    private volatile CoreSession session;

    ForwardedSocket(final OtherGroups groups, final OtherGroups.Route route, final Peer peer)
    {
        this.groups = groups;
        this.route = route;
        this.peer = peer;
        handshake = peer.context().session.getUpgradeRequest();
        peer.onForwarded(() -> send(new Frame(OpCode.PONG)));
        peer.onClose(this::close);
        open(route.addresses().iterator());
    }

    private void open(final Iterator<URI> untried)
    {
        final URI address = untried.next();
        connect(address).whenComplete((open, failure) ->
        {
            if (failure == null)
            {
                opened.complete(open);
                return;
            }
            if (isRefusal(failure))
            {
                peer.close(CloseStatus.TRY_AGAIN_LATER, "the gateway that serves you has refused the connection");
                return;
            }
            groups.onFailure(route, address, failure);
            if (untried.hasNext())
            {
                open(untried);
            }
            else
            {
                peer.close(CloseStatus.TRY_AGAIN_LATER, OtherGroups.away().code());
            }
        });
    }

    // Such as for a client with too many connections. The gateway is there then.
    private static boolean isRefusal(final Throwable failure)
    {
        return failure instanceof UpgradeException refused && refused.getResponseStatusCode() > 0 ||
            failure instanceof CompletionException && isRefusal(failure.getCause());
    }

    /** What the client has sent goes out first. */
    private synchronized void close()
    {
        sent.thenAccept(open -> open.close(CloseStatus.NORMAL, null, Callback.from(open::abort)));
    }

    private CompletableFuture<CoreSession> connect(final URI address)
    {
        final CoreClientUpgradeRequest upgrade = CoreClientUpgradeRequest.from(groups.webSocketClient(),
            URI.create(address.toString().replaceFirst("http", "ws") + handshake.getRequestURI().getRawPath()), this);
        upgrade.headers(headers -> groups.addClient(headers, peer.address(), handshake.isSecure()));
        upgrade.timeout(OPENING_SECONDS, TimeUnit.SECONDS);
        try
        {
            return groups.webSocketClient().connect(upgrade);
        }
        catch (final IOException e)
        {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Forwards a message of the client. */
    @Override
    public void accept(final String message)
    {
        send(new Frame(OpCode.TEXT, message));
    }

    private synchronized void send(final Frame frame)
    {
        if (unsent.incrementAndGet() > UNSENT_MAX)
        {
            peer.close(CloseStatus.TRY_AGAIN_LATER, "OVERLOADED");
            return;
        }
        sent = sent.thenApply(open ->
        {
            open.sendFrame(frame, Callback.from(unsent::decrementAndGet), false);
            return open;
        });
    }

    @Override
    public void onOpen(final CoreSession open, final Callback callback)
    {
        session = open;
        open.setIdleTimeout(STALLED);
        callback.succeeded();
        open.demand();
    }

    @Override
    public void onFrame(final Frame frame, final Callback callback)
    {
        if (frame.isDataFrame())
        {
            onPart(frame, callback);
            return;
        }
        if (frame.getOpCode() == OpCode.PING)
        {
            peer.ping();
        }
        callback.succeeded();
        if (frame.getOpCode() != OpCode.CLOSE)
        {
            session.demand();
        }
    }

    // A message goes on as a whole, because this gateway and other groups write to the same client.
    private void onPart(final Frame frame, final Callback callback)
    {
        isText = frame.getOpCode() == OpCode.CONTINUATION ? isText : frame.getOpCode() == OpCode.TEXT;
        if (parts.size() + frame.getPayloadLength() > MESSAGE_BYTES_MAX)
        {
            callback.failed(new IOException("a message has more than " + MESSAGE_BYTES_MAX + " bytes"));
            return;
        }
        parts.writeBytes(frame.hasPayload() ? BufferUtil.toArray(frame.getPayload()) : new byte[0]);
        callback.succeeded();
        if (!frame.isFin())
        {
            session.demand();
            return;
        }
        final byte[] message = parts.toByteArray();
        parts = new ByteArrayOutputStream();
        peer.relay(message, isText, session::demand);
    }

    @Override
    public void onError(final Throwable cause, final Callback callback)
    {
        // onClosed follows, and tells the client.
        callback.succeeded();
    }

    @Override
    public void onClosed(final CloseStatus status, final Callback callback)
    {
        if (session != null)
        {
            final boolean isTold = status.getCause() == null && CloseStatus.isTransmittableStatusCode(status.getCode());
            peer.close(isTold ? status.getCode() : CloseStatus.TRY_AGAIN_LATER,
                isTold ? status.getReason() : OtherGroups.away().code());
        }
        callback.succeeded();
    }
}
