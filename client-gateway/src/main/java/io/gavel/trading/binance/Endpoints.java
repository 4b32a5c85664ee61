package io.gavel.trading.binance;

import io.gavel.gateway.republish.ApiException;
import io.gavel.schema.KeyRights;
import io.gavel.trading.TradingService;
import io.gavel.trading.http.Requests;
import io.gavel.trading.keys.Key;
import io.gavel.venue.Listing;
import io.javalin.http.HandlerType;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ToIntFunction;

import static io.gavel.trading.binance.Wire.object;
import static io.javalin.http.HandlerType.DELETE;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.POST;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** Everything that can be asked, by REST and by the WebSocket API alike, and who may ask it. */
final class Endpoints
{
    private static final long WINDOW_MS_DEFAULT = 5_000;
    private static final long WINDOW_MS_MAX = 60_000;
    private static final long AHEAD_MS_MAX = 1_000;
    // A timestamp from here on counts microseconds.
    private static final long MICROSECONDS_MIN = 100_000_000_000_000L;

    final Weights weights;
    /** By their names in the WebSocket API. */
    final Map<String, Endpoint> byMethod = new LinkedHashMap<>();

    private final TradingService service;
    private final Requests requests;
    private final Symbols symbols;

    /** A request. Its path is below {@code /api/v3/}. Rights, and the handler's key, are null where it is public. */
    record Endpoint(HandlerType verb, String path, ToIntFunction<Parameters> weight, KeyRights rights,
        BiFunction<Key, Parameters, CompletableFuture<?>> handler)
    {
    }

    Endpoints(final TradingService service, final Requests requests, final Symbols symbols, final MarketQueries market)
    {
        this.service = service;
        this.requests = requests;
        this.symbols = symbols;
        weights = new Weights(requests.requestsPerSecond());
        final Orders orders = new Orders(service, symbols);

        open("ping", "ping", any -> 1, any -> completedFuture(object()));
        open("time", "time", any -> 1, any -> completedFuture(object("serverTime", System.currentTimeMillis())));
        open("exchangeInfo", "exchangeInfo", any -> 20, this::exchangeInfo);
        open("depth", "depth", request -> Math.max(5, request.limit(100) / 20), market::depth);
        open("trades", "trades.recent", any -> 25, request -> market.trades(request, MarketAnswers::trade));
        open("historicalTrades", "trades.historical", any -> 25,
            request -> market.trades(request, MarketAnswers::trade));
        open("aggTrades", "trades.aggregate", any -> 4,
            request -> market.trades(request, MarketAnswers::aggregateTrade));
        open("klines", "klines", any -> 2, market::klines);
        open("uiKlines", "uiKlines", any -> 2, market::klines);
        open("avgPrice", "avgPrice", any -> 2, market::averagePrice);
        open("ticker/24hr", "ticker.24hr", oneOrAll(2, 80), market::dayTickers);
        open("ticker/price", "ticker.price", oneOrAll(2, 4), market::prices);
        open("ticker/bookTicker", "ticker.book", oneOrAll(2, 4),
            request -> market.tickers(request, MarketAnswers::bookTicker));

        signed(POST, "order", "order.place", any -> 1, orders::place);
        signed(POST, "order/test", "order.test", any -> 1, orders::test);
        signed(POST, "order/cancelReplace", "order.cancelReplace", any -> 1, orders::cancelReplace);
        signed(POST, "order/oco", "orderList.place", any -> 1, orders::placeList);
        signed(POST, "orderList/oco", "orderList.place.oco", any -> 1, orders::placeList);
        signed(DELETE, "order", "order.cancel", any -> 1, orders::cancel);
        signed(DELETE, "orderList", "orderList.cancel", any -> 1, orders::cancelList);
        signed(DELETE, "openOrders", "openOrders.cancelAll", any -> 1, orders::cancelAll);
        signed(GET, "order", "order.status", any -> 4, orders::order);
        signed(GET, "orderList", "orderList.status", any -> 4, orders::list);
        signed(GET, "openOrders", "openOrders.status", oneOrAll(6, 80), orders::openOrders);
        signed(GET, "openOrderList", "openOrderLists.status", any -> 6, orders::openLists);
        signed(GET, "allOrders", "allOrders", any -> 20, orders::allOrders);
        signed(GET, "myTrades", "myTrades", request -> request.has("orderId") ? 5 : 20, orders::myTrades);
        signed(GET, "account", "account.status", any -> 20, this::account);
    }

    private void open(final String path, final String method, final ToIntFunction<Parameters> weight,
        final Function<Parameters, CompletableFuture<?>> handler)
    {
        byMethod.put(method, new Endpoint(GET, path, weight, null, (key, request) -> handler.apply(request)));
    }

    private void signed(final HandlerType verb, final String path, final String method,
        final ToIntFunction<Parameters> weight, final BiFunction<Key, Parameters, CompletableFuture<?>> handler)
    {
        byMethod.put(method, new Endpoint(verb, path, weight, GET == verb ? KeyRights.READ : KeyRights.TRADE, handler));
    }

    private static ToIntFunction<Parameters> oneOrAll(final int oneWeight, final int allWeight)
    {
        return request -> request.has("symbol") || request.has("symbols") ? oneWeight : allWeight;
    }

    /**
     * Weighs a request, checks its signature, and has it answered.
     *
     * @param keyId    null where the request names none.
     * @param onWeight is told what the client has used in this minute, also where the request is refused.
     */
    CompletableFuture<?> call(final Endpoint endpoint, final Parameters request, final String keyId,
        final InetAddress from, final LongConsumer onWeight)
    {
        final long nowMs = System.currentTimeMillis();
        final long usedWeight = weights.add(from, endpoint.weight.applyAsInt(request), nowMs);
        onWeight.accept(usedWeight);
        weights.requireWithinLimit(usedWeight, nowMs);
        final Key key = null == endpoint.rights ? null : admit(request, keyId, from, endpoint.rights);
        return endpoint.handler.apply(key, request);
    }

    private Key admit(final Parameters request, final String keyId, final InetAddress from, final KeyRights rights)
    {
        if (null == keyId)
        {
            throw new Refusal(401, -2014, "API-key format invalid.").exception();
        }
        final String signature = request.text("signature");
        final long timestamp = request.number("timestamp", 0, Long.MAX_VALUE);
        final long timeMs = timestamp < MICROSECONDS_MIN ? timestamp : timestamp / 1_000;
        final long windowMs =
            request.has("recvWindow") ? request.number("recvWindow", 1, WINDOW_MS_MAX) : WINDOW_MS_DEFAULT;
        final long ageMs = System.currentTimeMillis() - timeMs;
        if (ageMs > windowMs || ageMs < -AHEAD_MS_MAX)
        {
            throw Refusal.error(-1021, "Timestamp for this request is outside of the recvWindow.");
        }
        final byte[] text = request.signedText();
        final Key key = requests.admit(keyId, each -> each.isSigned(text, signature), from, rights);
        try
        {
            requests.once(key, text, timeMs, windowMs);
        }
        catch (final ApiException used)
        {
            // Method and path are not signed. So two questions of one millisecond may look alike, and both are
            // answered. They use their signature up all the same, or it could be sent again as a cancel.
            if (KeyRights.READ != rights)
            {
                throw used;
            }
        }
        return key;
    }

    private CompletableFuture<?> exchangeInfo(final Parameters request)
    {
        return service.tradingStates().thenApply(states ->
        {
            final Set<Listing> wanted = Set.copyOf(symbols.selected(request));
            return object("timezone", "UTC", "serverTime", System.currentTimeMillis(), "rateLimits", weights.json(),
                "exchangeFilters", List.of(), "symbols", states.instruments().stream()
                .filter(state -> wanted.contains(state.instrument())).map(TradingAnswers::symbol).toList());
        });
    }

    private CompletableFuture<?> account(final Key key, final Parameters request)
    {
        final boolean omitsZeros = "true".equals(request.option("omitZeroBalances", "false", "true"));
        return service.account(key.participantId(), 0).thenApply(main -> TradingAnswers.account(main, omitsZeros));
    }
}
