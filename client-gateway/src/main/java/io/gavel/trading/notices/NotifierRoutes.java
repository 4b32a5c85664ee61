package io.gavel.trading.notices;

import io.gavel.http.ApiException;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierApi;
import io.gavel.notifier.Passes;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Errors;
import io.gavel.trading.http.Requests;
import io.gavel.trading.keys.Key;
import io.gavel.trading.marketdata.MarketGateways;
import io.gavel.trading.marketdata.MarketRequest;
import io.gavel.trading.marketdata.ShardedQueries;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.v1.SignedRequests;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Serves {@code /v1/notifier} and {@code /v1/alerts} to requests that are signed as those of {@code /v1} are. A request
 * for alerts goes on to the market data gateways with a pass, which names the trader.
 */
public final class NotifierRoutes implements Dialect
{
    private static final String ALERTS = ShardedQueries.ALERTS;
    private static final String KEY_HEADER = "Gavel-Key";
    private static final String BEARER = "Bearer ";
    private static final String PAGE_POLICY = "default-src 'none'; form-action 'self'; frame-ancestors 'none'";
    private static final String WEBHOOK = NotifierApi.ROOT + "/webhook";
    // All that a custodian may do here. It can't have mail or pushes sent.
    private static final Set<String> CUSTODIANS_ROUTES =
        Set.of("GET " + NotifierApi.ROOT, "PUT " + WEBHOOK, "DELETE " + WEBHOOK, "POST " + WEBHOOK + "/secret");

    private final Notifier notifier;
    private final Requests requests;
    private final Lookups lookups;
    // A key is the same object until it is revoked, or a restore loses it.
    private final Map<Key, String> people = Collections.synchronizedMap(new WeakHashMap<>());
    private final SignedRequests signed;
    private final ShardedQueries marketData;
    private final List<AlertRoute> alertRoutes = List.of(
        new AlertRoute(HandlerType.GET, ALERTS, 200, this::list),
        new AlertRoute(HandlerType.POST, ALERTS, 201, this::add),
        new AlertRoute(HandlerType.GET, ALERTS + "/triggers", 200, this::list),
        new AlertRoute(HandlerType.POST, ALERTS + "/token", 200, this::token),
        new AlertRoute(HandlerType.DELETE, ALERTS + "/{alertId}", 204, this::remove));

    private record AlertCall(Context context, Key key, String person, byte[] body)
    {
    }

    private record AlertRoute(
        HandlerType method, String path, int status, Function<AlertCall, CompletableFuture<?>> handler)
    {
    }

    /** The notifier is null where the gateway has none. Signed requests are then refused. */
    public NotifierRoutes(
        final Notifier notifier, final Requests requests, final Lookups lookups, final MarketGateways gateways)
    {
        this.notifier = notifier;
        this.requests = requests;
        this.lookups = lookups;
        signed = new SignedRequests(requests);
        marketData = new ShardedQueries(gateways);
    }

    /** Those for alerts, each as its method and its path. The notifier describes its own. */
    public List<String> alertRoutes()
    {
        return alertRoutes.stream().map(route -> route.method.name() + route.path).toList();
    }

    @Override
    public boolean serves(final String path)
    {
        return NotifierApi.serves(path) || ALERTS.equals(path) || path.startsWith(ALERTS + "/");
    }

    /** Users with a token are the market data gateway's. So is all that names no key, but for this notifier's paths. */
    @Override
    public boolean forwards(final String path, final UnaryOperator<String> headers)
    {
        return Objects.toString(headers.apply("Authorization"), "")
            .regionMatches(true, 0, BEARER, 0, BEARER.length()) ||
            null == headers.apply(KEY_HEADER) && (null == notifier || !NotifierApi.serves(path));
    }

    @Override
    public String keyHeader()
    {
        return KEY_HEADER;
    }

    @Override
    public void addTo(final RoutesConfig routes)
    {
        for (final HandlerType method : List.of(HandlerType.GET, HandlerType.HEAD, HandlerType.POST, HandlerType.PUT,
            HandlerType.PATCH, HandlerType.DELETE))
        {
            routes.addHttpHandler(method, NotifierApi.ROOT, this::serveNotifier);
            routes.addHttpHandler(method, NotifierApi.ROOT + "/*", this::serveNotifier);
        }
        alertRoutes.forEach(route -> routes.addHttpHandler(route.method, route.path, context ->
        {
            final byte[] body = requests.body(context);
            requireNotifier();
            final Key key = signed.check(context, body, KeyRights.READ);
            if (HandlerType.POST != route.method && !Requests.isBlank(body))
            {
                throw ApiException.invalidParameter(
                    "a " + route.method.name() + " has no body: put parameters in the query");
            }
            requests.answer(context.status(route.status),
                person(key).thenCompose(person -> route.handler.apply(new AlertCall(context, key, person, body)))
                .exceptionally(NotifierRoutes::explain));
        }));
    }

    private void requireNotifier()
    {
        if (null == notifier)
        {
            throw new ApiException(404, "NO_NOTIFIER",
                "this gateway was started without --notifier, so an API key has no alerts and no notifications here");
        }
    }

    private void serveNotifier(final Context context)
    {
        final byte[] body = requests.body(context);
        final String method = context.req().getMethod();
        final String path = context.req().getRequestURI();
        requireNotifier();
        final String route = method + " " + path;
        final boolean isCustodian =
            CUSTODIANS_ROUTES.contains(route) && requests.isKeyOf(context.header(KEY_HEADER), Role.CUSTODIAN);
        CompletableFuture<String> caller = CompletableFuture.completedFuture(null);
        if (!NotifierApi.isPublic(path))
        {
            // Also to read, as the settings have the webhook's secret.
            caller = person(signed.check(context, body, KeyRights.TRADE, isCustodian ? Role.CUSTODIAN : Role.TRADER));
            requireNoQuery(context);
        }
        final String query = context.queryString();
        final CompletableFuture<NotifierApi.Answer> answered = requests.patiently(caller.thenCompose(person ->
            notifier.api().answer(person, method, path, query, body).thenCompose(answer ->
            isCustodian && WEBHOOK.equals(path) ? chooseForCustodian(person, "PUT".equals(method)) :
            CompletableFuture.completedFuture(answer))));
        context.future(() -> answered.thenAccept(answer ->
        {
            if (answer.contentType().startsWith("text/html"))
            {
                context.header("Content-Security-Policy", PAGE_POLICY);
            }
            context.status(answer.status()).contentType(answer.contentType()).header("Cache-Control", "no-store")
                .header("X-Content-Type-Options", "nosniff").result(answer.body().getBytes(StandardCharsets.UTF_8));
        }));
    }

    /** A custodian has no choices. It is told of withdrawals while it has a webhook. */
    private CompletableFuture<NotifierApi.Answer> chooseForCustodian(final String person, final boolean hasWebhook)
    {
        return notifier.api().answer(person, "PUT", NotifierApi.ROOT + "/choices", null,
            (hasWebhook ? "{\"FUNDS\":[\"WEBHOOK\"]}" : "{}").getBytes(StandardCharsets.UTF_8));
    }

    private CompletableFuture<String> person(final Key key)
    {
        final String known = people.get(key);
        return null != known ? CompletableFuture.completedFuture(known) : lookups.identityNow(key.participantId())
            .thenApply(identity -> people.computeIfAbsent(key, same -> Role.CUSTODIAN == key.role() ?
            CustodianNotices.person(key.participantId(), identity.name()) :
            Notices.person(key.participantId(), identity.name())));
    }

    private static void requireNoQuery(final Context context)
    {
        ApiException.check(null == context.queryString() || context.queryString().isEmpty(),
            "this request has no parameters");
    }

    private CompletableFuture<?> list(final AlertCall call)
    {
        return marketData.get(withPass(call, call.context.path()));
    }

    private CompletableFuture<?> add(final AlertCall call)
    {
        requireNoQuery(call.context);
        return marketData.addAlert(withPass(call, ALERTS), call.body);
    }

    private CompletableFuture<?> remove(final AlertCall call)
    {
        final String alertId = call.context.pathParam("alertId");
        if (!alertId.matches("\\d{1,18}"))
        {
            throw new ApiException(
                404, "UNKNOWN_ALERT", "you have no such alert: GET " + ALERTS + " lists those that you have");
        }
        return marketData.removeAlert(withPass(call, ALERTS + "/" + alertId)).thenApply(removed -> null);
    }

    private CompletableFuture<?> token(final AlertCall call)
    {
        requireNoQuery(call.context);
        ApiException.check(Requests.isBlank(call.body), "this request has no body");
        return CompletableFuture.completedFuture(Map.of("token", pass(call, Passes.Scope.STREAM)));
    }

    private MarketRequest withPass(final AlertCall call, final String path)
    {
        return MarketRequest.of(path + "?" + Objects.toString(call.context.queryString(), ""),
            BEARER + pass(call, Passes.Scope.REQUEST));
    }

    private String pass(final AlertCall call, final Passes.Scope scope)
    {
        final Key key = call.key;
        return notifier.passes().issue(new Passes.Pass(call.person, scope, key.keyId(),
            null == key.expireTime() ? Long.MAX_VALUE : key.expireTime().toEpochMilli() - requests.clock().millis()));
    }

    // The trader's key is good, so a refused pass is not his fault.
    private static <T> T explain(final Throwable failure)
    {
        final ApiException error = Errors.of(failure);
        throw 401 != error.httpStatus() ? error : new ApiException(502, "ALERTS_NOT_SHARED",
            "the market data gateway does not accept this gateway's word: the operator has to give both the same " +
            "notifier");
    }

    @Override
    public void refuse(final Context context, final ApiException error)
    {
        Dialect.super.refuse(
            401 == error.httpStatus() ? context.header("WWW-Authenticate", "Gavel-Signature") : context, error);
    }
}
