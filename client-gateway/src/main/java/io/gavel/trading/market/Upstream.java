package io.gavel.trading.market;

import io.gavel.http.ApiException;
import io.gavel.process.Threads;
import io.gavel.text.MessageParts;
import io.gavel.threads.VitalThreads;
import io.gavel.trading.http.Errors;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.marketdata.MarketGateways;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The one WebSocket to each market data gateway that all clients of a dialect share. It is opened when one needs it.
 * Whenever something may have been missed, the channels concerned fail: nothing is patched over.
 * Listeners are called on its {@link #thread()}, and only that thread may use the channels.
 */
public final class Upstream implements AutoCloseable
{
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    // Room for a book of two million levels.
    private static final int MESSAGE_LENGTH_MAX = 64 << 20;

    private final MarketGateways gateways;
    private final ScheduledExecutorService thread;
    private HttpClient http;
    // By shard.
    private final Map<Integer, Connection> connections = new HashMap<>();

    /** Follows a channel. */
    public interface Listener
    {
        void onMessage();

        void onFailure(String why);
    }

    /** A channel of one symbol, and what it has told. */
    public static final class Channel
    {
        public final Set<Listener> listeners = new HashSet<>();
        /** Rows of price, quantity and number of orders, best first. */
        public final Map<BigDecimal, JsonNode> bids = new TreeMap<>(Comparator.reverseOrder());
        public final Map<BigDecimal, JsonNode> asks = new TreeMap<>();
        /** Null until the snapshot has come. */
        public JsonNode message;
        /** Of the message before. */
        public long previousEventSeq;

        private void take(final JsonNode next)
        {
            previousEventSeq = null == message ? 0 : message.get("eventSeq").asLong();
            message = next;
            apply(next.path("bids"), bids);
            apply(next.path("asks"), asks);
            List.copyOf(listeners).forEach(Listener::onMessage);
        }

        private static void apply(final JsonNode levels, final Map<BigDecimal, JsonNode> side)
        {
            levels.forEach(level -> side.compute(
                Asset.decimal(level.get(0).asString(), "price"),
                (price, old) -> 0 == level.get(2).asInt() ? null : level));
        }

        private void fail(final String why)
        {
            List.copyOf(listeners).forEach(listener -> listener.onFailure(why));
        }
    }

    /** The gateway's address is null where there is none. */
    public Upstream(final URI gateway, final String threadName)
    {
        this(threadName, MarketGateways.of(gateway));
    }

    /** The same for a venue that may have shards. One that fails leaves the channels of the others alone. */
    public Upstream(final String threadName, final MarketGateways gateways)
    {
        this.gateways = gateways;
        // What connections report after the end is of no interest.
        thread =
            new ScheduledThreadPoolExecutor(1, Threads.daemons(threadName), new ThreadPoolExecutor.DiscardPolicy());
        final long periodMs = TIMEOUT.toMillis();
        VitalThreads.repeat(thread, this::sweep, periodMs, periodMs, TimeUnit.MILLISECONDS);
    }

    /** The error for a client that asks for market data while there is none. */
    public static ApiException unavailable(final String why)
    {
        return new ApiException(503, "NOT_READY", "No market data: " + why).withHeader("Retry-After", 1);
    }

    /** A path at the market data gateway. Throws {@link #unavailable} where that is null. */
    public static URI address(final URI gateway, final String path)
    {
        if (null == gateway)
        {
            throw unavailable("this gateway was started without --market-data.");
        }
        return gateway.resolve(path);
    }

    public Executor thread()
    {
        return thread;
    }

    /** Subscribes to a channel, unless that is done. It lasts while it has listeners. */
    public Channel channel(final String name, final Listing instrument)
    {
        final Connection connection =
            connections.computeIfAbsent(gateways.shardOf(instrument.symbol()), Connection::new);
        return connection.channels.computeIfAbsent(List.of(name, instrument.symbol()), key ->
        {
            connection.send("subscribe", key);
            return new Channel();
        });
    }

    @Override
    public void close()
    {
        thread.execute(() -> List.copyOf(connections.values()).forEach(each -> each.fail("the gateway ends")));
        thread.shutdown();
    }

    private CompletableFuture<WebSocket> openStream(final int shardId, final WebSocket.Listener listener)
    {
        final URI stream =
            URI.create(gateways.address(shardId).resolve("/v1/stream").toString().replaceFirst("^http", "ws"));
        http = Objects.requireNonNullElseGet(http, HttpClient::newHttpClient);
        return http.newWebSocketBuilder().connectTimeout(TIMEOUT).buildAsync(stream, listener);
    }

    /** Channels are given up only here, so clients that come and go cannot flood the market data gateway. */
    private void sweep()
    {
        for (final Connection connection : List.copyOf(connections.values()))
        {
            connection.drop((key, channel) -> channel.listeners.isEmpty(), "nobody listens");
            final boolean wasSilent = connection.isSilent;
            connection.isSilent = true;
            if (wasSilent)
            {
                connection.fail("its gateway is silent");
            }
        }
    }

    /** One attempt to follow the gateway. Its callbacks hand over to the thread. */
    private final class Connection implements WebSocket.Listener
    {
        private final MessageParts parts = new MessageParts(MESSAGE_LENGTH_MAX);
        private final Map<List<String>, Channel> channels = new HashMap<>();
        private final int shardId;
        private final CompletableFuture<WebSocket> socket;
        private CompletableFuture<WebSocket> lastSend;
        private boolean isSilent;

        Connection(final int shardId)
        {
            this.shardId = shardId;
            socket = openStream(shardId, this);
            lastSend = socket;
        }

        void drop(final BiPredicate<List<String>, Channel> isMeant, final String why)
        {
            Map.copyOf(channels).forEach((key, channel) ->
            {
                if (isMeant.test(key, channel))
                {
                    channels.remove(key).fail(why);
                    send("unsubscribe", key);
                }
            });
        }

        private void onMessage(final JsonNode message)
        {
            final String type = message.path("type").asString();
            final String symbol = message.path("symbol").asString();
            final Channel channel = channels.get(List.of(message.path("channel").asString(), symbol));
            if ("feed".equals(type) && !"LIVE".equals(message.get("state").asString()))
            {
                fail("it is behind the venue");
            }
            else if ("error".equals(type) && message.has("symbol"))
            {
                drop((key, each) -> symbol.equals(key.get(1)), "the instrument has changed, so subscribe again");
            }
            else if ("error".equals(type) && !"NOT_SUBSCRIBED".equals(message.get("error").asString()))
            {
                // An error does not say which subscription it refuses.
                drop((key, each) -> null == each.message, "its gateway says " + message.get("error").asString());
            }
            else if (null != channel)
            {
                if (null != channel.message && ("snapshot".equals(type) || "gap".equals(type)))
                {
                    drop((key, each) -> channel == each, "messages were missed");
                }
                else if (null != channel.message || "snapshot".equals(type))
                {
                    channel.take(message);
                }
            }
        }

        void send(final String op, final List<String> key)
        {
            final String request = TradingJson.MAPPER.createObjectNode()
                .put("op", op).put("channel", key.get(0)).put("symbol", key.get(1)).put("depth", 0).toString();
            lastSend = lastSend.thenCompose(open -> open.sendText(request, true));
            lastSend.exceptionally(this::onFailure);
        }

        void fail(final String why)
        {
            if (connections.remove(shardId, this))
            {
                socket.thenAccept(WebSocket::abort);
                channels.values().forEach(channel -> channel.fail(why));
                channels.clear();
            }
        }

        @Override
        public CompletionStage<?> onText(final WebSocket open, final CharSequence part, final boolean isLast)
        {
            final String text = parts.add(part, isLast);
            if (null == text)
            {
                open.request(1);
                return null;
            }
            final JsonNode message = TradingJson.read(text.getBytes(UTF_8), JsonNode.class);
            return CompletableFuture.runAsync(() ->
            {
                if (this == connections.get(shardId))
                {
                    isSilent = false;
                    open.request(1);
                    onMessage(message);
                }
            }, thread).exceptionally(bug -> onFailure(Errors.of(bug)));
        }

        @Override
        public CompletionStage<?> onClose(final WebSocket open, final int status, final String reason)
        {
            thread.execute(() -> fail("its gateway has closed the stream"));
            return null;
        }

        @Override
        public void onError(final WebSocket open, final Throwable failure)
        {
            onFailure(failure);
        }

        private <T> T onFailure(final Throwable failure)
        {
            final Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            thread.execute(() -> fail("its stream failed with " + cause.getClass().getSimpleName()));
            return null;
        }
    }
}
