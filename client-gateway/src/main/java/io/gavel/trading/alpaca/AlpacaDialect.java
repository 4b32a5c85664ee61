package io.gavel.trading.alpaca;

import io.gavel.gateway.republish.ApiException;
import io.gavel.schema.KeyRights;
import io.gavel.trading.TradingService;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Peer;
import io.gavel.trading.http.Requests;
import io.gavel.trading.keys.Key;
import io.javalin.config.RoutesConfig;
import io.javalin.http.ContentType;
import io.javalin.http.Context;
import io.javalin.http.Handler;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Alpaca's trading API: the routes under {@code /v2}, who may call them, and the stream {@code trade_updates}. */
public final class AlpacaDialect implements Dialect
{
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
    public void addTo(final RoutesConfig routes)
    {
        routes.post("/v2/orders", context -> withBody(context, Orders::place));
        routes.get("/v2/orders", get(Orders::list));
        routes.delete("/v2/orders", delete(207, (caller, url) -> Orders.cancelAll(caller)));
        routes.get("/v2/orders:by_client_order_id", get(Orders::getByClientId));
        routes.get("/v2/orders/{id}", get(Orders::get));
        routes.patch("/v2/orders/{id}", context ->
        {
            final String id = context.pathParam("id");
            withBody(context, (caller, body) -> Orders.replace(caller, id, body));
        });
        routes.delete("/v2/orders/{id}", delete(204, Orders::cancel));
        routes.get("/v2/positions", get((caller, url) -> Portfolio.positions(caller)));
        routes.delete("/v2/positions", delete(207, Portfolio::closeAll));
        routes.get("/v2/positions/<symbol>", get(Portfolio::position));
        routes.delete("/v2/positions/<symbol>", delete(200, Portfolio::close));
        routes.get("/v2/account", get((caller, url) -> Portfolio.account(caller)));
        routes.get("/v2/account/activities", get(Activities::list));
        routes.get("/v2/account/activities/{activity_types}", get(Activities::list));
        routes.get("/v2/assets", get(Assets::list));
        routes.get("/v2/assets/<symbol>", get(Assets::get));
        routes.get("/v2/clock",
            get((caller, url) -> MarketCalendar.of(service).thenApply(calendar -> calendar.clock(Instant.now()))));
        routes.get("/v2/calendar",
            get((caller, url) -> MarketCalendar.of(service).thenApplyAsync(calendar -> calendar.days(url))));
    }

    @Override
    public void refuse(final Context context, final ApiException error)
    {
        context.status(AlpacaJson.status(error)).contentType(ContentType.APPLICATION_JSON)
            .result(AlpacaJson.error(error).toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Takes over a connection to {@code /stream}. The result is given each of its messages, from the first on. */
    public Consumer<String> onStream(final Peer peer)
    {
        return new TradeUpdates(service, peer, (keyId, secret) ->
            admit(keyId, secret, peer.context().session.getUpgradeRequest().isSecure(), peer.address(), KeyRights.READ))
            ::onMessage;
    }

    private Handler get(final Endpoint endpoint)
    {
        return context -> answer(context, admit(context, KeyRights.READ), Parameters.ofUrl(context), endpoint);
    }

    private Handler delete(final int status, final Endpoint endpoint)
    {
        return context ->
            answer(context.status(status), admit(context, KeyRights.TRADE), Parameters.ofUrl(context), endpoint);
    }

    private void withBody(final Context context, final Endpoint endpoint)
    {
        answer(context, admit(context, KeyRights.TRADE), Parameters.ofJson(requests.body(context)), endpoint);
    }

    private void answer(final Context context, final Key key, final Parameters parameters, final Endpoint endpoint)
    {
        requests.answer(context, Caller.of(service, key).thenCompose(caller -> endpoint.call(caller, parameters)));
    }

    private Key admit(final Context context, final KeyRights needed)
    {
        return admit(context.header("APCA-API-KEY-ID"), context.header("APCA-API-SECRET-KEY"),
            context.req().isSecure(), requests.address(context), needed);
    }

    private Key admit(
        final String keyId, final String secret, final boolean isSecure, final InetAddress from, final KeyRights needed)
    {
        if (!isSecure && !from.isLoopbackAddress())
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
