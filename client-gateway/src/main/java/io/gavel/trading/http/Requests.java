package io.gavel.trading.http;

import io.gavel.http.ApiException;
import io.gavel.http.ClientLimits;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.tls.ServedCertificate;
import io.gavel.trading.groups.NotServedException;
import io.gavel.trading.keys.Key;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.websocket.WsContext;
import io.netty.util.NetUtil;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.websocket.api.UpgradeRequest;
import org.eclipse.jetty.websocket.api.exceptions.BadPayloadException;
import org.eclipse.jetty.websocket.api.exceptions.MessageTooLargeException;
import org.eclipse.jetty.websocket.api.exceptions.ProtocolException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** What each dialect does with a request. Whatever is refused here is an {@link ApiException}. For any thread. */
public final class Requests
{
    /** Of a request's body, and of a message on a WebSocket. */
    public static final int BODY_BYTES_MAX = 8 * 1024;

    private static final System.Logger LOGGER = System.getLogger(Requests.class.getName());
    private static final long NOT_SERVED_TOLD_NS = TimeUnit.MINUTES.toNanos(5);
    private static final String FORWARDED_FOR = ForwardedFor.HEADER;

    private final WebServer.Settings settings;
    private final Function<String, Key> keys;
    private final ClientLimits limits;
    private final Executor executor;
    // Stands before the dialect that takes a WebSocket's messages.
    private final BiFunction<Peer, Consumer<String>, Consumer<String>> forwarding;
    private final Replays replays = new Replays();
    private final Map<WsContext, Peer> peers = new ConcurrentHashMap<>();
    private final AtomicLong unsentBytes = new AtomicLong();
    private final LongAdder badMessages = new LongAdder();
    private final Queue<Awaited> awaited = new ConcurrentLinkedQueue<>();
    private final long startedMs;
    private final long startedNs = System.nanoTime();
    private final BooleanSupplier isGroupsFileWrong;
    private volatile long notServedUntilNs = System.nanoTime();

    private record Awaited(CompletableFuture<?> answer, long untilNs)
    {
    }

    Requests(final WebServer.Settings settings, final Function<String, Key> keys, final ClientLimits limits,
        final Executor executor, final BiFunction<Peer, Consumer<String>, Consumer<String>> forwarding,
        final BooleanSupplier isGroupsFileWrong)
    {
        this.isGroupsFileWrong = isGroupsFileWrong;
        this.forwarding = forwarding;
        this.settings = settings;
        this.keys = keys;
        this.limits = limits;
        this.executor = executor;
        startedMs = settings.clock.millis();
    }

    public Clock clock()
    {
        return settings.clock;
    }

    /** That an address may send, and a key; 0 for any number. */
    public int requestsPerSecond()
    {
        return settings.requestsPerSecond;
    }

    /** The client's, also behind a trusted proxy. */
    public InetAddress address(final Context context)
    {
        final InetAddress remote = NetUtil.createInetAddressFromIpAddressString(context.req().getRemoteAddr());
        final String shown = context.header(OtherGroups.FORWARDED);
        return settings.proxies(remote, shown).test(remote) ?
            forwarded(remote, Collections.list(context.req().getHeaders(FORWARDED_FOR)), shown) : remote;
    }

    InetAddress address(final Request request)
    {
        return forwarded(NetUtil.createInetAddressFromIpAddressString(Request.getRemoteAddr(request)),
            request.getHeaders().getValuesList(FORWARDED_FOR), request.getHeaders().get(OtherGroups.FORWARDED));
    }

    private InetAddress forwarded(final InetAddress remote, final List<String> headers, final String shown)
    {
        final InetAddress client = ForwardedFor.client(remote, headers, settings.proxies(remote, shown));
        if (client == null)
        {
            throw new ApiException(400, "MALFORMED_REQUEST", FORWARDED_FOR + ": expected addresses");
        }
        return client;
    }

    /** Whether nobody can overhear what comes from an address without TLS. */
    public boolean isPrivate(final InetAddress from)
    {
        return from.isLoopbackAddress() || settings.plainNetworks.test(from);
    }

    /** Reads the body, once. */
    public byte[] body(final Context context)
    {
        try
        {
            final long length = context.req().getContentLengthLong();
            if (length <= BODY_BYTES_MAX)
            {
                final byte[] body = context.bodyInputStream().readNBytes(length < 0 ? BODY_BYTES_MAX + 1 : (int)length);
                if (body.length <= BODY_BYTES_MAX)
                {
                    return body;
                }
            }
            throw bodyTooLarge();
        }
        catch (final IOException e)
        {
            throw brokenBody();
        }
    }

    static ApiException bodyTooLarge()
    {
        return new ApiException(413, "BODY_TOO_LARGE", "a body may have " + BODY_BYTES_MAX + " bytes");
    }

    static ApiException brokenBody()
    {
        return new ApiException(400, "MALFORMED_REQUEST", "the body broke off");
    }

    /** Whether a body says nothing. Some clients send an empty object with every request. */
    public static boolean isBlank(final byte[] body)
    {
        return List.of("", "{}", "null").contains(new String(body, StandardCharsets.UTF_8).strip());
    }

    /** Whether a key is known, and its owner has a role. It proves nothing about who has named the key. */
    public boolean isKeyOf(final String keyId, final Role role)
    {
        final Key key = keyId == null ? null : keys.apply(keyId);
        return key != null && key.role() == role;
    }

    /**
     * Finds out which trader a request is from, and whether he may send it. Only a request with a good proof counts
     * against the key's limit.
     *
     * @param proof whether the request shows that its sender holds the key.
     */
    public Key admit(final String keyId, final Predicate<Key> proof, final InetAddress from, final KeyRights needed)
    {
        return admit(keyId, proof, from, needed, Role.TRADER);
    }

    /** The same for the route of any role. Only traders have records, so every gateway serves the other roles. */
    public Key admit(
        final String keyId, final Predicate<Key> proof, final InetAddress from, final KeyRights needed, final Role role)
    {
        final Key key = keyId == null ? null : keys.apply(keyId);
        if (key == null)
        {
            throw new ApiException(401, "UNKNOWN_KEY", "there is no such API key, or it was revoked");
        }
        if (key.isUnopened())
        {
            throw new ApiException(503, "WRONG_MASTER_KEY", Key.UNOPENED);
        }
        if (!proof.test(key))
        {
            throw new ApiException(401, "WRONG_SIGNATURE", "the signature is not that of this request by this key");
        }
        if (key.isExpired())
        {
            throw new ApiException(401, "KEY_EXPIRED", "the key expired at " + key.expireTime() + ": make a new one");
        }
        if (!key.allows(from))
        {
            throw new ApiException(403, "ADDRESS_NOT_ALLOWED", "the key may not be used from " + from.getHostAddress());
        }
        limits.requestOf(keyId);
        if (key.role() != role)
        {
            throw new ApiException(403, "NOT_PERMITTED",
                "this is for keys of the role " + role + ", and the key's owner has the role " + key.role());
        }
        if (role == Role.TRADER && !settings.serves.has(key.participantId()))
        {
            onNotServed(key.participantId());
            throw Errors.of(new NotServedException(key.participantId()));
        }
        if (needed == KeyRights.TRADE && key.rights() != KeyRights.TRADE)
        {
            throw new ApiException(403, "NOT_PERMITTED", "the key may only read: use one " +
                (role == Role.TRADER ? "that may trade" : "with the rights TRADE"));
        }
        return key;
    }

    private void onNotServed(final int participantId)
    {
        if (System.nanoTime() - notServedUntilNs >= 0)
        {
            notServedUntilNs = System.nanoTime() + NOT_SERVED_TOLD_NS;
            LOGGER.log(System.Logger.Level.WARNING,
                "turned participant " + participantId + " away, as this gateway serves only " + settings.serves);
        }
    }

    /** What an operator has to do something about, as a clause; empty where the certificate is in order. */
    public String certificateWarning()
    {
        return ServedCertificate.warning(settings.tls).orElse("");
    }

    /** WRONG_FILE while the file of groups is wrong, NOT_SERVED for five minutes after that answer, and else NONE. */
    public String groupsProblem()
    {
        return isGroupsFileWrong.getAsBoolean() ? "WRONG_FILE" :
            System.nanoTime() - notServedUntilNs < 0 ? NotServedException.CODE : "NONE";
    }

    /**
     * Takes a signed text once.
     *
     * @param timeMs   at which it says it was signed, since 1970.
     * @param windowMs after which the caller refuses it as too old.
     */
    public void once(final Key key, final byte[] signedText, final long timeMs, final long windowMs)
    {
        // What an earlier process has seen is not known.
        if (timeMs < startMs())
        {
            throw Errors.unavailable("NOT_READY", "the gateway has just started: sign the request again");
        }
        if (!replays.isFirst(key.keyId(), signedText, timeMs + windowMs, clock().millis()))
        {
            throw new ApiException(401, "REPLAYED", "this signature was used before: sign each request anew");
        }
    }

    /** Fails with a {@link TimeoutException} where the venue takes too long. */
    public <T> CompletableFuture<T> patiently(final CompletableFuture<T> answer)
    {
        final CompletableFuture<T> limited = answer.copy();
        if (!limited.isDone())
        {
            awaited.add(new Awaited(limited, System.nanoTime() + settings.patience.toNanos()));
        }
        return limited;
    }

    /** Fails the answers whose time is up. A timer for each would wake a thread twice for every request. */
    void expireAnswers()
    {
        final long nowNs = System.nanoTime();
        awaited.removeIf(each -> each.answer.isDone() ||
            nowNs - each.untilNs > 0 && each.answer.completeExceptionally(new TimeoutException()));
    }

    /** Answers with a value as JSON once it is there, with no body for null. The dialect refuses a failure. */
    public void answer(final Context context, final CompletableFuture<?> answer)
    {
        context.future(() -> patiently(answer).whenCompleteAsync((value, failure) ->
        {
            if (value != null)
            {
                context.contentType("application/json").header("Cache-Control", "no-store")
                    .result(TradingJson.text(value).getBytes(StandardCharsets.UTF_8));
            }
        }, executor));
    }

    /**
     * Serves WebSockets at a path. Each of them, and each message, counts against its address.
     *
     * @param onConnect gives what takes a peer's messages. Whatever either of them throws closes the WebSocket.
     */
    public void webSocket(
        final RoutesConfig routes, final String path, final Function<Peer, Consumer<String>> onConnect)
    {
        routes.ws(path, socket ->
        {
            socket.onConnect(context ->
            {
                if (context.session.getRemoteSocketAddress() instanceof InetSocketAddress remote)
                {
                    final UpgradeRequest handshake = context.session.getUpgradeRequest();
                    final Peer peer = new Peer(context, limits, unsentBytes, badMessages, forwarded(remote.getAddress(),
                        handshake.getHeaders(FORWARDED_FOR), handshake.getHeader(OtherGroups.FORWARDED)));
                    peers.put(context, peer);
                    peer.open(opened -> forwarding.apply(opened, onConnect.apply(opened)));
                }
            });
            socket.onMessage(context -> peer(context).ifPresent(peer -> peer.receive(context.message())));
            socket.onBinaryMessage(context ->
            {
                badMessages.increment();
                peer(context).ifPresent(peer -> peer.close(1003, "expected text"));
            });
            socket.onPong(context -> peer(context).ifPresent(Peer::onPong));
            socket.onClose(this::end);
            socket.onError(context ->
            {
                badMessages.add(isMalformedFrame(context.error()) ? 1 : 0);
                end(context);
            });
        });
    }

    private static boolean isMalformedFrame(final Throwable failure)
    {
        return failure instanceof ProtocolException || failure instanceof BadPayloadException ||
            failure instanceof MessageTooLargeException;
    }

    long badMessages()
    {
        return badMessages.sum();
    }

    private Optional<Peer> peer(final WsContext context)
    {
        return Optional.ofNullable(peers.get(context));
    }

    private void end(final WsContext context)
    {
        Optional.ofNullable(peers.remove(context)).ifPresent(Peer::release);
    }

    /** WebSockets that are open. */
    public int webSockets()
    {
        return peers.size();
    }

    List<CompletableFuture<Void>> goAway(final String reason)
    {
        return peers.values().stream().map(peer -> peer.goAway(reason)).toList();
    }

    void onSecond()
    {
        final long nowNs = System.nanoTime();
        peers.values().forEach(peer -> peer.watch(nowNs, keys));
    }

    // By the clock as it is now. One that was set back would refuse every request until it has caught up.
    private long startMs()
    {
        final long nowMs = clock().millis();
        return nowMs >= startedMs ? startedMs : nowMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs);
    }
}
