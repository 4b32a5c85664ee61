package io.gavel.trading.http;

import io.gavel.http.ClientLimits;
import io.gavel.trading.keys.Key;
import io.javalin.websocket.WsContext;
import org.agrona.CloseHelper;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.StatusCode;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;

/** A client on a WebSocket. Nothing here waits for it: one that is silent, or reads too slowly, is dropped. */
public final class Peer
{
    static final Duration SILENCE_MAX = Duration.ofSeconds(60);

    private static final long LOGON_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long READY_BYTES = 64 * 1024;
    private static final long UNSENT_BYTES_MAX = 2 * 1024 * 1024;
    // While so much waits for all readers together, whoever is not ready is dropped.
    private static final long ALL_UNSENT_BYTES_MAX = 64 * 1024 * 1024;

    private final WsContext context;
    private final ClientLimits limits;
    private final InetAddress address;
    private final long openedNs = System.nanoTime();
    private final AtomicLong unsentBytes = new AtomicLong();
    private final AtomicLong allUnsentBytes;
    private final LongAdder badInput;
    private final Queue<AutoCloseable> resources = new ConcurrentLinkedQueue<>();
    private final Set<Key> keys = ConcurrentHashMap.newKeySet(1);
    private final Queue<Runnable> pongListeners = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isPinged = new AtomicBoolean();
    private volatile Consumer<String> receiver;
    private volatile Runnable onAlive;
    private volatile long pingIntervalNs = SILENCE_MAX.toNanos() / 3;
    private volatile long heardNs = openedNs;
    private volatile boolean isLogonExpected;
    private volatile boolean isClosed;
    private long pingedNs = openedNs;

    Peer(
        final WsContext context,
        final ClientLimits limits,
        final AtomicLong allUnsentBytes,
        final LongAdder badInput,
        final InetAddress address)
    {
        this.context = context;
        this.limits = limits;
        this.allUnsentBytes = allUnsentBytes;
        this.badInput = badInput;
        this.address = address;
    }

    /** Path, query and headers of the handshake. */
    public WsContext context()
    {
        return context;
    }

    /** The client's, also behind a trusted proxy. */
    public InetAddress address()
    {
        return address;
    }

    /** Sends a string as it is, and anything else as JSON. For any thread. */
    public void send(final Object message)
    {
        final String text = message instanceof String string ? string : TradingJson.text(message);
        send(text.length(), sent -> context.session.sendText(text, sent));
    }

    public void sendBinary(final byte[] message)
    {
        send(message.length, sent -> context.session.sendBinary(ByteBuffer.wrap(message), sent));
    }

    /** Sends what another gateway has said, and runs a task once that is written. */
    void relay(final byte[] message, final boolean isText, final Runnable onWritten)
    {
        send(message.length, sent ->
        {
            final Callback then = Callback.from(() ->
            {
                sent.succeed();
                onWritten.run();
            }, sent::fail);
            if (isText)
            {
                context.session.sendText(new String(message, StandardCharsets.UTF_8), then);
            }
            else
            {
                context.session.sendBinary(ByteBuffer.wrap(message), then);
            }
        });
    }

    /** Another gateway serves it too from now on. That one watches for its logon, and is told of its pongs. */
    void onForwarded(final Runnable onPong)
    {
        pongListeners.add(onPong);
    }

    void ping()
    {
        isPinged.set(true);
        send(1, sent -> context.session.sendPing(ByteBuffer.allocate(0), sent));
    }

    private void send(final int bytes, final Consumer<Callback> write)
    {
        if (isClosed)
        {
            return;
        }
        if (unsentBytes.getAndAdd(bytes) > (allUnsentBytes.get() > ALL_UNSENT_BYTES_MAX ? READY_BYTES :
            UNSENT_BYTES_MAX))
        {
            drop();
            return;
        }
        allUnsentBytes.addAndGet(bytes);
        write.accept(Callback.from(() -> onGone(bytes), failure ->
        {
            onGone(bytes);
            drop();
        }));
    }

    private void onGone(final int bytes)
    {
        unsentBytes.addAndGet(-bytes);
        allUnsentBytes.addAndGet(-bytes);
    }

    /** Whether it has read nearly all that it was sent. */
    public boolean isReady()
    {
        return unsentBytes.get() < READY_BYTES;
    }

    /** Closes it behind what was sent, with a code of RFC 6455. */
    public void close(final int code, final String reason)
    {
        release();
        context.session.close(code, reason, Callback.NOOP);
    }

    /** Says that the gateway ends. Completes when that is written, or can't be. */
    CompletableFuture<Void> goAway(final String reason)
    {
        final CompletableFuture<Void> told = new CompletableFuture<>();
        release();
        context.session.close(
            StatusCode.SHUTDOWN, reason, Callback.from(() -> told.complete(null), gone -> told.complete(null)));
        return told;
    }

    /** Counts a refusal as bad input, if its HTTP status says that the message was malformed. */
    public void onRefusal(final int httpStatus)
    {
        badInput.add(httpStatus == HttpStatus.BAD_REQUEST_400 ? 1 : 0);
    }

    /** Closes something with the WebSocket; at once where that is closed already. */
    public void onClose(final AutoCloseable resource)
    {
        resources.add(resource);
        if (isClosed)
        {
            release();
        }
    }

    /** Closes it unless it is bound to a key in its first ten seconds. */
    public void expectLogon()
    {
        isLogonExpected = true;
    }

    /** Closes it within a second when the key is revoked or expires. */
    public void bind(final Key key)
    {
        keys.add(key);
    }

    /** Pings it at least so often, give or take a second, and runs a task for each ping that it answers. */
    public void whileAlive(final Duration interval, final Runnable task)
    {
        pingIntervalNs = Math.min(pingIntervalNs, interval.toNanos());
        onAlive = task;
    }

    void open(final Function<Peer, Consumer<String>> onConnect)
    {
        serve(true, () -> receiver = onConnect.apply(this));
    }

    void receive(final String message)
    {
        serve(true, () -> receiver.accept(message));
    }

    void onPong()
    {
        heardNs = System.nanoTime();
        if (isPinged.getAndSet(false))
        {
            // We asked for it: a flood from the same address must not make the peer look dead.
            Optional.ofNullable(onAlive).ifPresent(task -> serve(false, task));
            pongListeners.forEach(Runnable::run);
        }
    }

    void serve(final boolean isCounted, final Runnable request)
    {
        try
        {
            if (!isClosed)
            {
                heardNs = System.nanoTime();
                if (isCounted)
                {
                    limits.request(ClientLimits.client(address));
                }
                request.run();
            }
        }
        catch (final RuntimeException e)
        {
            close(StatusCode.POLICY_VIOLATION, Errors.of(e).code());
        }
    }

    void watch(final long nowNs, final Function<String, Key> current)
    {
        if (nowNs - heardNs > SILENCE_MAX.toNanos())
        {
            drop();
        }
        else if (isLogonExpected && keys.isEmpty() && pongListeners.isEmpty() && nowNs - openedNs > LOGON_NS)
        {
            close(StatusCode.POLICY_VIOLATION, "expected a logon");
        }
        else if (hasLostKey(current))
        {
            close(StatusCode.POLICY_VIOLATION, "the key was revoked, or has expired");
        }
        else if (nowNs - pingedNs >= pingIntervalNs)
        {
            pingedNs = nowNs;
            ping();
        }
    }

    private boolean hasLostKey(final Function<String, Key> current)
    {
        for (final Key key : keys)
        {
            if (key.isExpired() || current.apply(key.keyId()) != key)
            {
                return true;
            }
        }
        return false;
    }

    private void drop()
    {
        release();
        context.session.disconnect();
    }

    void release()
    {
        isClosed = true;
        for (AutoCloseable resource = resources.poll(); resource != null; resource = resources.poll())
        {
            CloseHelper.close(Errors::log, resource);
        }
    }
}
