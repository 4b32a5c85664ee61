package io.gavel.trading.alpaca;

import io.gavel.http.ApiException;
import io.gavel.schema.KeyRights;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Peer;
import io.gavel.trading.http.Requests;
import io.gavel.trading.keys.Key;
import io.gavel.trading.service.TradingService;
import io.javalin.config.RoutesConfig;
import io.javalin.http.ContentType;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import tools.jackson.databind.node.ObjectNode;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Alpaca's trading API: the routes under {@code /v2}, who may call them, and the stream {@code trade_updates}. */
public final class AlpacaDialect implements Dialect
{
    private static final String CLIENT_ORDER_ID = "client_order_id";

    private final TradingService service;
    private final Requests requests;

    private interface Endpoint
    {
        CompletableFuture<?> call(Caller caller, Parameters parameters);
    }

    public AlpacaDialect(final TradingService service, final Requests requests)
    {
        this.service = service;
        this.requests = requests;
    }

    @Override
    public boolean serves(final String path)
    {
        return path.startsWith("/v2/");
    }

    @Override
    public boolean isCancel(final String method, final String path)
    {
        return "DELETE".equals(method) && path.matches("/v2/orders(/[\\w-]+)?");
    }

    @Override
    public String keyHeader()
    {
        return "APCA-API-KEY-ID";
    }

    @Override
    public List<String> keyFields()
    {
        return List.of("/key", "/data/key_id");
    }

    @Override
    public void addTo(final RoutesConfig routes)
    {
        routes.post("/v2/orders", context -> withBody(context, Orders::place));
        routes.get("/v2/orders", get(Orders::list, "status", "limit", "after", "until", "direction", "nested",
            "symbols", "side", "asset_class", "before_order_id", "after_order_id"));
        routes.delete("/v2/orders", delete(207, (caller, url) -> Orders.cancelAll(caller)));
        routes.get("/v2/orders:by_client_order_id", get(Orders::getByClientId, "client_order_id"));
        routes.get("/v2/orders/{id}", get(Orders::get, "nested"));
        routes.patch("/v2/orders/{id}", context ->
        {
            final String id = context.pathParam("id");
            withBody(context, (caller, body) -> Orders.replace(caller, id, body));
        });
        routes.delete("/v2/orders/{id}", delete(204, Orders::cancel));
        routes.get("/v2/positions", get((caller, url) -> Portfolio.positions(caller)));
        routes.delete("/v2/positions", delete(207, Portfolio::closeAll, "cancel_orders"));
        routes.get("/v2/positions/<symbol>", get(Portfolio::position));
        routes.delete("/v2/positions/<symbol>", delete(200, Portfolio::close, "qty", "percentage"));
        routes.get("/v2/account", get((caller, url) -> Portfolio.account(caller)));
        routes.get("/v2/account/activities", get(Activities::list, "activity_types",
            "category", "order_id", "date", "until", "after", "direction", "page_size", "page_token"));
        routes.get("/v2/account/activities/{activity_types}", get(Activities::list,
            "category", "order_id", "date", "until", "after", "direction", "page_size", "page_token"));
        routes.get("/v2/assets", get(Assets::list, "status", "asset_class", "exchange", "attributes"));
        routes.get("/v2/assets/<symbol>", get(Assets::get));
        routes.get("/v2/clock",
            get((caller, url) -> MarketCalendar.of(service.listings())
                .thenApply(calendar -> calendar.clock(service.listings().clock().instant()))));
        routes.get("/v2/calendar", get((caller, url) ->
            MarketCalendar.of(service.listings())
                .thenApplyAsync(calendar -> calendar.days(url, service.listings().clock().instant())),
            "start", "end", "date_type"));
    }

    @Override
    public void refuse(final Context context, final ApiException cause)
    {
        final ApiException error = HandlerType.GET == context.method() ? cause : AlpacaJson.ofCommand(cause);
        final ObjectNode json = AlpacaJson.error(error);
        if (error != cause && null != context.attribute(CLIENT_ORDER_ID))
        {
            json.put(CLIENT_ORDER_ID, context.<String>attribute(CLIENT_ORDER_ID));
        }
        context.status(AlpacaJson.status(error)).contentType(ContentType.APPLICATION_JSON)
            .result(json.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Takes over a connection to {@code /stream}. The result is given each of its messages, from the first on. */
    public Consumer<String> onStream(final Peer peer)
    {
        return new TradeUpdates(service, peer, (keyId, secret) ->
            admit(keyId, secret, peer.context().session.getUpgradeRequest().isSecure(), peer.address(), KeyRights.READ))
            ::onMessage;
    }

    /** The names are those that the query may have. */
    private Handler get(final Endpoint endpoint, final String... names)
    {
        return context -> answer(context, admit(context, KeyRights.READ), url(context, names), endpoint);
    }

    private Handler delete(final int status, final Endpoint endpoint, final String... names)
    {
        return context ->
            answer(context.status(status), admit(context, KeyRights.TRADE), url(context, names), endpoint);
    }

    private Parameters url(final Context context, final String... names)
    {
        ApiException.check(Requests.isBlank(requests.body(context)), "expected no body: put parameters into the URL");
        return Parameters.ofUrl(context, names);
    }

    /** An order without an id is given one here, so that the client can be told it where no answer comes. */
    private void withBody(final Context context, final Endpoint endpoint)
    {
        final Key key = admit(context, KeyRights.TRADE);
        Parameters.ofUrl(context);
        final Parameters body = Parameters.ofJson(requests.body(context));
        context.attribute(CLIENT_ORDER_ID, body.textOrElse(CLIENT_ORDER_ID, UUID.randomUUID().toString()));
        answer(context, key, body, endpoint);
    }

    private void answer(final Context context, final Key key, final Parameters parameters, final Endpoint endpoint)
    {
        requests.answer(context,
            service.trading().turns().take(key.participantId(), HandlerType.GET != context.method(),
                () -> Caller.of(service, key).thenCompose(caller -> endpoint.call(caller, parameters)
                .thenCompose(answer -> LongIds.restore(caller, answer)))));
    }

    private Key admit(final Context context, final KeyRights needed)
    {
        return admit(context.header(keyHeader()), context.header("APCA-API-SECRET-KEY"),
            context.req().isSecure(), requests.address(context), needed);
    }

    private Key admit(
        final String keyId, final String secret, final boolean isSecure, final InetAddress from, final KeyRights needed)
    {
        if (!isSecure && !requests.isPrivate(from))
        {
            throw new ApiException(403, "TLS_REQUIRED",
                "this API sends the secret as it is: use https or wss, and revoke a key that was sent without");
        }
        if (null == keyId || null == secret)
        {
            throw new ApiException(401, "UNKNOWN_KEY", "expected APCA-API-KEY-ID and APCA-API-SECRET-KEY");
        }
        return requests.admit(keyId, key -> key.hasSecret(secret), from, needed);
    }
}
