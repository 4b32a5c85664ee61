package io.gavel.trading.binance;

import io.gavel.http.ApiException;
import io.gavel.trading.binance.Endpoints.Endpoint;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Peer;
import io.gavel.trading.http.Requests;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.market.Upstream;
import io.gavel.trading.marketdata.MarketGateways;
import io.gavel.trading.service.TradingService;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Binance's spot API: REST, public streams and the WebSocket API. */
public final class BinanceDialect implements Dialect
{
    private static final Pattern PATHS = Pattern.compile("/([sfd]?api|ws|ws-api|stream)(/.*)?");
    private static final Object NO_SYMBOLS = Map.of("symbols", List.of());
    /** ccxt asks for margin and futures when it loads the markets. The venue has none. */
    private static final Map<String, Object> CONSTANTS = Map.of(
        "/sapi/v1/margin/allPairs", List.of(),
        "/sapi/v1/margin/isolated/allPairs", List.of(),
        "/sapi/v1/equity/market/exchangeInfo", NO_SYMBOLS,
        "/fapi/v1/exchangeInfo", NO_SYMBOLS,
        "/dapi/v1/exchangeInfo", NO_SYMBOLS);

    private final TradingService service;
    private final Requests requests;
    private final Function<Peer, Consumer<String>> alpacaStream;
    private final Endpoints endpoints;
    private final MarketStreams streams;

    /**
     * Serves Binance's clients.
     *
     * @param marketData   address of the market data gateway; null for none.
     * @param alpacaStream takes over a connection to {@code /stream} whose first message has an {@code action}.
     */
    public BinanceDialect(final TradingService service, final Requests requests, final URI marketData,
        final Function<Peer, Consumer<String>> alpacaStream)
    {
        this(MarketGateways.of(marketData), service, requests, alpacaStream);
    }

    /** The same for a venue that may have shards, each with its market data gateway. */
    public BinanceDialect(final MarketGateways marketData, final TradingService service, final Requests requests,
        final Function<Peer, Consumer<String>> alpacaStream)
    {
        this.service = service;
        this.requests = requests;
        this.alpacaStream = alpacaStream;
        final Symbols symbols = new Symbols(service.listings());
        final Upstream upstream = new Upstream("binance-streams", marketData);
        final MarketQueries market = new MarketQueries(marketData, upstream, symbols, service.listings().clock());
        endpoints = new Endpoints(service, requests, symbols, market);
        streams = new MarketStreams(market, symbols, upstream);
    }

    @Override
    public boolean serves(final String path)
    {
        return PATHS.matcher(path).matches();
    }

    @Override
    public boolean isCancel(final String method, final String path)
    {
        return "DELETE".equals(method) && path.matches("/api/v3/(order|orderList|openOrders)");
    }

    @Override
    public boolean isCancel(final JsonNode message)
    {
        return message.path("method").asString("").matches("(v3/)?(order(List)?\\.cancel|openOrders\\.cancelAll)");
    }

    @Override
    public String keyHeader()
    {
        return "X-MBX-APIKEY";
    }

    @Override
    public List<String> keyFields()
    {
        return List.of("/params/apiKey");
    }

    @Override
    public void addTo(final RoutesConfig routes)
    {
        endpoints.byMethod.values().forEach(endpoint ->
            routes.addHttpHandler(endpoint.verb(), "/api/v3/" + endpoint.path(), context -> call(endpoint, context)));
        endpoints.ofWallet.forEach(endpoint ->
            routes.addHttpHandler(endpoint.verb(), endpoint.path(), context -> call(endpoint, context)));
        CONSTANTS.forEach((path, json) -> routes.get(path, context -> requests.answer(context, completedFuture(json))));
        routes.post("/api/v3/userDataStream", context ->
        {
            throw new Refusal(410, -1020,
                "Listen keys are not served: send userDataStream.subscribe.signature to /ws-api/v3.").exception();
        });

        webSocket(routes, "/ws-api/v3", peer -> new ApiSession(peer, endpoints, service, requests));
        webSocket(routes, "/stream", this::onCombinedStream);
        // ccxt takes a stream for one of futures unless its address has "/stream" in it.
        for (final String path : List.of("/ws", "/stream/ws"))
        {
            webSocket(routes, path, peer -> streams.onConnect(peer, "", false));
            webSocket(routes, path + "/<names>",
                peer -> streams.onConnect(peer, peer.context().pathParam("names"), false));
        }
    }

    @Override
    public void refuse(final Context context, final ApiException error)
    {
        final Refusal refusal = HandlerType.GET == context.method() ? Refusal.of(error) : Refusal.ofCommand(error);
        context.status(refusal.status()).contentType("application/json").result(TradingJson.text(refusal.json()));
    }

    @Override
    public void close()
    {
        streams.close();
    }

    private void webSocket(
        final RoutesConfig routes, final String path, final Function<Peer, Consumer<String>> onConnect)
    {
        requests.webSocket(routes, path, peer ->
        {
            if (isServedUnit(peer.context().queryParam("timeUnit")))
            {
                return onConnect.apply(peer);
            }
            peer.close(1008, "Invalid timeUnit: expected MILLISECOND.");
            return unheard -> {};
        });
    }

    private static boolean isServedUnit(final String timeUnit)
    {
        return null == timeUnit || "MILLISECOND".equalsIgnoreCase(timeUnit);
    }

    private void call(final Endpoint endpoint, final Context context)
    {
        if (!isServedUnit(context.header("X-MBX-TIME-UNIT")))
        {
            throw Refusal.error(-1130, "Invalid X-MBX-TIME-UNIT: expected MILLISECOND.");
        }
        final Parameters request =
            Parameters.ofForm(context.queryString(), new String(requests.body(context), StandardCharsets.UTF_8));
        requests.answer(context, endpoints.call(endpoint, request, context.header(keyHeader()),
            requests.address(context), used -> context.header("X-MBX-USED-WEIGHT-1M", Long.toString(used))));
    }

    private Consumer<String> onCombinedStream(final Peer peer)
    {
        final String names = peer.context().queryParam("streams");
        if (null != names)
        {
            return streams.onConnect(peer, names, true);
        }
        final AtomicReference<Consumer<String>> reader = new AtomicReference<>();
        return text ->
        {
            if (null == reader.get())
            {
                reader.set(text.contains("\"action\"") ? alpacaStream.apply(peer) : streams.onConnect(peer, "", true));
            }
            reader.get().accept(text);
        };
    }
}
