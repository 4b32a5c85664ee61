package io.gavel.trading.binance;

import io.gavel.client.TradingState;
import io.gavel.http.ApiException;
import io.gavel.schema.KeyRights;
import io.gavel.trading.http.RefusedRequest;
import io.gavel.trading.http.Requests;
import io.gavel.trading.keys.Key;
import io.gavel.trading.service.Listings;
import io.gavel.trading.service.Trading;
import io.gavel.trading.service.TradingService;
import io.gavel.venue.Listing;
import io.javalin.http.HandlerType;

import java.math.BigDecimal;
import java.net.InetAddress;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    final Weights weights;
    /** By their names in the WebSocket API. */
    final Map<String, Endpoint> byMethod = new LinkedHashMap<>();
    /** By their whole paths. The WebSocket API does not have them. */
    final List<Endpoint> ofWallet;
    final OrderQueries queries;

    private final TradingAnswers answers;
    private final Trading trading;
    private final Listings listings;
    private final Requests requests;
    private final Symbols symbols;

    /** A request. Its path is below {@code /api/v3/}. Rights, and the handler's key, are null where it is public. */
    record Endpoint(HandlerType verb, String path, ToIntFunction<Parameters> weight, KeyRights rights,
        BiFunction<Key, Parameters, CompletableFuture<?>> handler)
    {
    }

    Endpoints(final TradingService service, final Requests requests, final Symbols symbols, final MarketQueries market)
    {
        trading = service.trading();
        listings = service.listings();
        this.requests = requests;
        this.symbols = symbols;
        answers = new TradingAnswers(symbols);
        weights = new Weights(requests.requestsPerSecond());
        queries = new OrderQueries(service.lookups(), listings, symbols);
        final Wallet wallet = new Wallet(service, symbols);
        final Payments payments = new Payments(service.funding(), service.lookups());
        final Orders orders = new Orders(trading, service.lookups(), symbols, queries, wallet);

        open("ping", "ping", any -> 1, any -> completedFuture(object()));
        open("time", "time", any -> 1, any -> completedFuture(object("serverTime", trading.clock().millis())));
        open("exchangeInfo", "exchangeInfo", any -> 20, this::exchangeInfo);
        open("depth", "depth", request -> Math.max(5, MarketQueries.levels(request) / 20), market::depth);
        open("trades", "trades.recent", any -> 25, request -> market.trades(request, MarketAnswers::trade));
        open("historicalTrades", "trades.historical", any -> 25,
            request -> market.trades(request, MarketAnswers::trade));
        open("aggTrades", "trades.aggregate", any -> 4,
            request -> market.trades(request, MarketAnswers::aggregateTrade));
        open("klines", "klines", any -> 2, market::klines);
        open("uiKlines", "uiKlines", any -> 2, market::klines);
        open("avgPrice", "avgPrice", any -> 2, market::averagePrice);
        open("ticker/24hr", "ticker.24hr", oneOrAll(2, 80), new Tickers(market)::answer);
        open("ticker/price", "ticker.price", oneOrAll(2, 4), market::prices);
        open("ticker/bookTicker", "ticker.book", oneOrAll(2, 4),
            request -> market.tickers(request, MarketAnswers::bookTicker));

        signed(POST, "order", "order.place", any -> 1, recorded(orders::place));
        signed(POST, "order/test", "order.test", any -> 1, orders::test);
        signed(POST, "order/cancelReplace", "order.cancelReplace", any -> 1, recorded(orders::cancelReplace));
        signed(POST, "order/oco", "orderList.place", any -> 1, recorded(orders::placeList));
        signed(POST, "orderList/oco", "orderList.place.oco", any -> 1, recorded(orders::placeList));
        signed(DELETE, "order", "order.cancel", any -> 1, orders::cancel);
        signed(DELETE, "orderList", "orderList.cancel", any -> 1, orders::cancelList);
        signed(DELETE, "openOrders", "openOrders.cancelAll", any -> 1, orders::cancelAll);
        signed(GET, "order", "order.status", any -> 4, queries::order);
        signed(GET, "orderList", "orderList.status", any -> 4, queries::list);
        signed(GET, "openOrders", "openOrders.status", oneOrAll(6, 80), queries::openOrders);
        signed(GET, "openOrderList", "openOrderLists.status", any -> 6, queries::openLists);
        signed(GET, "allOrders", "allOrders", any -> 20, queries::allOrders);
        signed(GET, "myTrades", "myTrades", request -> request.has("orderId") ? 5 : 20, queries::myTrades);
        signed(GET, "account", "account.status", any -> 20, wallet::account);
        signed(GET, "account/commission", "account.commission", any -> 20, wallet::commission);

        ofWallet = List.of(
            new Endpoint(GET, "/sapi/v1/system/status", any -> 1, null, (key, request) -> wallet.status()),
            new Endpoint(GET, "/sapi/v1/asset/tradeFee", any -> 1, KeyRights.READ, wallet::tradeFees),
            new Endpoint(GET, "/sapi/v1/asset/assetDetail", any -> 1, KeyRights.READ, wallet::assetDetails),
            new Endpoint(GET, "/sapi/v1/asset/assetDividend", any -> 10, KeyRights.READ, queries::dividends),
            new Endpoint(GET, "/sapi/v1/capital/config/getall", any -> 10, KeyRights.READ, wallet::coins),
            new Endpoint(GET, "/sapi/v1/capital/deposit/hisrec", any -> 10, KeyRights.READ, payments::deposits),
            new Endpoint(GET, "/sapi/v1/capital/withdraw/history", any -> 10, KeyRights.READ, payments::withdrawals),
            new Endpoint(GET, "/sapi/v1/fiat/orders", any -> 10, KeyRights.READ, payments::fiatOrders),
            // The venue checks the right to withdraw. A replay has the first one's client id, and so does nothing.
            new Endpoint(POST, "/sapi/v1/capital/withdraw/apply", any -> 10, KeyRights.READ, payments::withdraw));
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

    /** An order that the gateway refuses gets its row in the audit trail. */
    private BiFunction<Key, Parameters, CompletableFuture<?>> recorded(
        final BiFunction<Key, Parameters, CompletableFuture<?>> placing)
    {
        final RefusedRequest names = new RefusedRequest("newClientOrderId", "symbol", "side", "price", "quantity");

        return (key, request) -> trading.refusals().recording(
            key.participantId(), () -> placing.apply(key, request), failure -> names.of(failure, request::sent));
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
        final long nowMs = trading.clock().millis();
        final long usedWeight = weights.add(from, endpoint.weight.applyAsInt(request), nowMs);
        onWeight.accept(usedWeight);
        weights.requireWithinLimit(usedWeight, nowMs);
        if (null == endpoint.rights)
        {
            request.passOver("timestamp", "recvWindow", "signature");
            return allRead(request, endpoint.handler.apply(null, request));
        }
        final Key key = admit(request, keyId, from, endpoint.rights);
        return allRead(request, trading.turns().take(key.participantId(), GET != endpoint.verb,
            () -> endpoint.handler.apply(key, request)));
    }

    /** Withholds the answer to a question that was not heard in full. Commands check that before they are sent. */
    private static CompletableFuture<?> allRead(final Parameters request, final CompletableFuture<?> answer)
    {
        return answer.thenApply(value ->
        {
            request.requireAllRead();
            return value;
        });
    }

    private Key admit(final Parameters request, final String keyId, final InetAddress from, final KeyRights rights)
    {
        if (null == keyId)
        {
            throw new Refusal(401, -2014, "API-key format invalid.").exception();
        }
        final String signature = request.text("signature");
        final long timeMs = request.timeMs("timestamp");
        final long windowMs = request.has("recvWindow") ? windowMs(request.decimal("recvWindow")) : WINDOW_MS_DEFAULT;
        final long ageMs = trading.clock().millis() - timeMs;
        if (ageMs > windowMs || ageMs < -AHEAD_MS_MAX)
        {
            throw Refusal.error(-1021, "Timestamp for this request is outside of the recvWindow.");
        }
        request.deadline = trading.deadline(Instant.ofEpochMilli(timeMs + windowMs));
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

    private static long windowMs(final BigDecimal asked)
    {
        if (asked.compareTo(BigDecimal.ONE) < 0 || asked.compareTo(BigDecimal.valueOf(WINDOW_MS_MAX)) > 0)
        {
            throw Parameters.illegal("recvWindow", "1 to " + WINDOW_MS_MAX);
        }
        return asked.longValue();
    }

    private CompletableFuture<?> exchangeInfo(final Parameters request)
    {
        final boolean isSpot = !request.has("permissions") || request.text("permissions").contains("SPOT");
        final boolean showsSets = request.flag("showPermissionSets", true);
        final String status = Symbols.wantedStatus(request);
        return listings.tradingStates().thenApply(states ->
        {
            final boolean isAll = !request.has("symbol") && !request.has("symbols");
            final Set<String> wanted =
                symbols.selected(request).stream().map(Listing::symbol).collect(Collectors.toSet());
            // Binance keeps a delisted symbol, with the status BREAK.
            final Stream<TradingState> all =
                Stream.concat(states.instruments().stream(), listings.delisted(states).stream());
            return object("timezone", "UTC", "serverTime", trading.clock().millis(), "rateLimits", weights.json(),
                "exchangeFilters", List.of(), "symbols", all.filter(state -> isSpot &&
                (isAll || wanted.contains(state.instrument().symbol())))
                .map(answers::symbol)
                .filter(symbol -> null == status || status.equals(symbol.get("status")))
                .map(symbol -> showsSets ? symbol : Wire.with(symbol, "permissionSets", List.of())).toList());
        });
    }
}
