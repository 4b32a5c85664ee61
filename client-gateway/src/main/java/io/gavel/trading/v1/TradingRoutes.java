package io.gavel.trading.v1;

import io.gavel.client.ApiKey;
import io.gavel.format.Resources;
import io.gavel.http.ApiException;
import io.gavel.http.Download;
import io.gavel.http.TraderReports;
import io.gavel.openapi.ApiPage;
import io.gavel.openapi.ApiPageRoutes;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Post;
import io.gavel.trading.http.RefusedRequest;
import io.gavel.trading.http.Requests;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.keys.Key;
import io.gavel.trading.keys.Keys;
import io.gavel.trading.keys.NewKey;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.service.OrderChange;
import io.gavel.trading.service.OrderId;
import io.gavel.trading.service.OrderRequest;
import io.gavel.trading.service.Parties;
import io.gavel.trading.service.TradingService;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import static io.gavel.schema.KeyRights.READ;
import static io.gavel.schema.KeyRights.TRADE;
import static io.gavel.trading.v1.Call.required;
import static io.gavel.trading.v1.Documents.list;
import static io.gavel.trading.v1.Route.UNSIGNED;
import static io.javalin.http.HandlerType.*;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * The REST API {@code /v1}: it translates between JSON and the trading service. The constructor has the table of
 * routes, and {@code openapi.json} must describe each of them.
 */
public final class TradingRoutes implements Dialect
{
    private static final ApiPage PAGE = new ApiPage("/docs/trading", "/v1/trading-openapi.json");
    private static final String PAGED = "accountId startTime endTime limit cursor";
    private static final String REPORT = "/v1/reports/{kind}";

    private final TradingService service;
    private final Requests requests;
    private final SignedRequests signed;
    private final TraderReports reports;
    private Supplier<String> notifierWarning = () -> "";
    private final List<Route> routes = new ArrayList<>();

    record ChangeRequest(BigDecimal price, BigDecimal orderQty, BigDecimal stopPrice, BigDecimal displayQty,
        Instant expireTime, String clOrdId, Parties parties)
    {
    }

    record TransferRequest(Long requestKey, Long fromAccountId, Long toAccountId, String asset, BigDecimal amount)
    {
    }

    record KeyRequest(
        KeyRights rights, Boolean mayWithdraw, Instant expireTime, List<String> addresses, String publicKey)
    {
    }

    record KillSwitch(Boolean engaged, Long accountId)
    {
    }

    record DeadMansTimer(Long timeoutMs)
    {
    }

    /** The reports are null where the gateway has none. */
    public TradingRoutes(final TradingService service, final Requests requests, final TraderReports reports)
    {
        this.reports = reports;
        this.service = service;
        this.requests = requests;
        signed = new SignedRequests(requests);

        add(POST, "/v1/order", TRADE, "", call -> place(call.participantId(), call.body()));
        Map.of("/v1/order", "clOrdId", "/v1/order/{orderId}", "").forEach((path, id) ->
        {
            add(GET, path, READ, id, call -> service.lookups().attributedOrder(call.participantId(), call.orderId())
                .thenApply(Documents::order));
            add(PATCH, path, TRADE, id, this::change);
            add(DELETE, path, TRADE, id, call -> service.trading()
                .attributedCancel(call.participantId(), call.orderId(), null).thenApply(Documents::order));
        });
        add(GET, "/v1/orders", READ, PAGED + " symbol status assetIds", this::orders);
        add(DELETE, "/v1/orders", TRADE, "accountId symbol", call -> list("orders", Documents::order,
            service.trading().attributedCancelAll(
                call.participantId(), call.number("accountId", 0), call.text("symbol"), service.trading().deadline())));
        add(GET, "/v1/executions", READ, PAGED + " symbol orderId assetIds",
            call -> page("executions", query(call), RecordsReader::attributedTrades,
            withAssetIds(call, Documents::execution, trade -> Documents.assetId(trade.execution().report()))));
        add(GET, "/v1/accounts", READ, "",
            call -> list("accounts", Documents::account, service.lookups().accounts(call.participantId())));
        add(GET, "/v1/transfers", READ, PAGED + " assetIds",
            call -> page("transfers", query(call), RecordsReader::movements,
            withAssetIds(call, Documents::transfer, movement -> movement.asset().assetId())));
        add(POST, "/v1/transfers", TRADE, "", this::transfer);
        add(GET, "/v1/fees", READ, "", this::fees);
        add(GET, "/v1/worth-limits", READ, "",
            call -> list("limits", Documents::worthLimit, service.lookups().worthLimits(call.participantId())));
        add(GET, "/v1/reports", READ, "", call -> completedFuture(Map.of("kinds", reports().kinds())));
        add(GET, REPORT, READ, "format rows day from to year at account symbol order asset currency washSales digital",
            this::report);
        add(GET, "/v1/keys", READ, "",
            call -> list("keys", key -> Documents.key(key, null), service.keys().of(call.participantId())));
        add(POST, "/v1/keys", TRADE, "", this::addKey);
        add(DELETE, "/v1/keys/{keyId}", TRADE, "", call -> service.keys()
            .revoke(call.participantId(), call.context().pathParam("keyId")).thenApply(revoked -> Map.of()));
        add(GET, "/v1/kill-switch", READ, "",
            call -> service.lookups().isKilled(call.participantId()).thenApply(isOn -> Map.of("engaged", isOn)));
        add(PUT, "/v1/kill-switch", TRADE, "", this::killSwitch);
        add(PUT, "/v1/dead-mans-timer", TRADE, "", call -> service.trading().deadMansTimer(call.participantId(),
            Duration.ofMillis(required("timeoutMs", call.body(DeadMansTimer.class).timeoutMs)))
            .thenApply(untilNs -> Documents.of("untilNs", Documents.text(untilNs))));
        new FundingRoutes(service).addTo(this::add);
        new CustodianRoutes(service).addTo(Route.table(Role.CUSTODIAN, routes));
        new OnboardingRoutes(service, requests).addTo(Route.table(Role.ONBOARDING, routes));

        add(GET, "/v1/time", UNSIGNED, "",
            call -> completedFuture(
                Map.of("timeUs", ChronoUnit.MICROS.between(Instant.EPOCH, requests.clock().instant()))));
        add(GET, "/v1/sealing-key", UNSIGNED, "",
            call -> completedFuture(Map.of("sealingKey", service.keys().sealingKey())));
        add(GET, "/v1/health", UNSIGNED, "", call -> service.subscriptions().eventSeq().thenCompose(this::health));
        final JsonNode openApi = openApi();
        add(GET, "/v1/trading-openapi.json", UNSIGNED, "", call -> completedFuture(openApi));
    }

    private void add(final HandlerType method, final String path, final KeyRights needed, final String parameters,
        final Function<Call, CompletableFuture<?>> handler)
    {
        Route.table(Role.TRADER, routes).add(method, path, needed, parameters, handler);
    }

    List<Route> routes()
    {
        return routes;
    }

    static JsonNode openApi()
    {
        return TradingJson.MAPPER.readTree(Resources.bytes(TradingRoutes.class, "openapi.json"));
    }

    @Override
    public boolean serves(final String path)
    {
        return PrivateStream.PATH.equals(path) || PAGE.paths().contains(path) ||
            routes.stream().anyMatch(route -> route.isBeginningOf(path));
    }

    @Override
    public boolean isCancel(final String method, final String path)
    {
        return "DELETE".equals(method) && path.matches("/v1/order(s|/\\d+)?") ||
            "PUT".equals(method) && "/v1/kill-switch".equals(path);
    }

    @Override
    public String keyHeader()
    {
        return "Gavel-Key";
    }

    @Override
    public List<String> keyFields()
    {
        return List.of("/key");
    }

    @Override
    public void addTo(final RoutesConfig server)
    {
        routes.forEach(route -> server.addHttpHandler(route.method(), route.path(), context ->
        {
            final byte[] body = requests.body(context);
            final Key key = route.needed() == UNSIGNED ? null :
                signed.check(context, body, route.needed(), route.role());
            checkQuery(route, context.queryString());
            if ((route.method() == GET || route.method() == DELETE) && !Requests.isBlank(body))
            {
                throw ApiException.invalidParameter(
                    "a " + route.method() + " has no body: put parameters in the query");
            }
            final CompletableFuture<?> answer = route.handler().apply(new Call(context, key, body));
            if (REPORT.equals(route.path()))
            {
                context.future(() -> answer.thenAccept(download -> ((Download)download).sendTo(context)));
            }
            else
            {
                requests.answer(context, answer);
            }
        }));
        ApiPageRoutes.add(server, PAGE);
        requests.webSocket(server, PrivateStream.PATH,
            peer -> new PrivateStream(service.trading(), service.subscriptions(), signed, peer));
    }

    @Override
    public Map<String, Function<Post, CompletableFuture<?>>> directPosts()
    {
        return Map.of("/v1/order", post -> place(signed.check(post, TRADE).participantId(), post.body()));
    }

    // A filter that is misspelt or garbled must not be passed over: a cancel would reach all orders.
    private static void checkQuery(final Route route, final String query)
    {
        final Set<String> given = new HashSet<>();
        for (final String pair : query == null || query.isEmpty() ? new String[0] : query.split("&"))
        {
            final String name = pair.split("=", 2)[0];
            if (!route.parameters().contains(name))
            {
                throw ApiException.invalidParameter("unknown parameter " + name + ": expected " + route.parameters());
            }
            if (!given.add(name))
            {
                throw ApiException.invalidParameter(name + " is given twice");
            }
            if (route.method() == DELETE && pair.length() <= name.length() + 1)
            {
                throw ApiException.invalidParameter(name + " is empty: give it a value, or leave it out");
            }
            URLDecoder.decode(pair, StandardCharsets.UTF_8);
        }
    }

    @Override
    public void refuse(final Context context, final ApiException error)
    {
        Dialect.super.refuse(
            error.httpStatus() == 401 ? context.header("WWW-Authenticate", "Gavel-Signature") : context, error);
    }

    /** Before it serves: has the health say what is wrong with the notifier. */
    public TradingRoutes warningOf(final Supplier<String> notifier)
    {
        notifierWarning = notifier;
        return this;
    }

    private CompletableFuture<Object> health(final long eventSeq)
    {
        return service.lookups().recordsNear(eventSeq).thenApply(near -> Documents.of(
            "eventSeq", eventSeq, "recordsEventSeq", service.lookups().recordsEventSeq(),
            "newestSealingKey", service.keys().newestSealingKey(), "unopenedKeys", service.keys().unopened(),
            "groupsProblem", requests.groupsProblem(), "certificateWarning", requests.certificateWarning(),
            "notifierWarning", notifierWarning.get()));
    }

    private CompletableFuture<?> place(final int participantId, final byte[] body)
    {
        final RefusedRequest names = new RefusedRequest("clOrdId", "symbol", "side", "price", "orderQty");

        return service.trading().refusals().recording(participantId, () -> readAndPlace(participantId, body),
            failure -> names.of(failure, fieldsOf(body)));
    }

    // A body that is no JSON has none, and its refusal says so.
    private static UnaryOperator<String> fieldsOf(final byte[] body)
    {
        try
        {
            final JsonNode fields = TradingJson.MAPPER.readTree(body);

            return name -> fields.path(name).asString(null);
        }
        catch (final JacksonException noJson)
        {
            return name -> null;
        }
    }

    private CompletableFuture<?> readAndPlace(final int participantId, final byte[] body)
    {
        final OrderRequest request = TradingJson.read(body, OrderRequest.class);
        return service.trading().place(participantId, request).thenCompose(placed ->
        {
            final Map<String, Object> accepted =
                Documents.order(request.acceptedBy(placed.acceptance()), Parties.read(request.parties));
            // Who has cancelled it may mean a new order, and must not take this one for open.
            return !placed.isRepeat() ? CompletableFuture.completedFuture(accepted) :
                service.lookups().attributedOrder(participantId, OrderId.of(placed.acceptance().orderId()))
                .thenApply(now -> now.order().isWithdrawn() ? Documents.order(now) : accepted);
        });
    }

    private CompletableFuture<?> change(final Call call)
    {
        final OrderId id = call.orderId();
        final ChangeRequest asked = call.body(ChangeRequest.class);
        final OrderChange change = new OrderChange(
            asked.price, asked.orderQty, asked.stopPrice, asked.displayQty, asked.expireTime, asked.clOrdId);
        return service.trading().attributedChange(call.participantId(), id, change, Parties.read(asked.parties),
            service.trading().deadline()).thenApply(Documents::order);
    }

    private CompletableFuture<?> orders(final Call call)
    {
        final RecordsQuery query = switch (Objects.toString(call.text("status"), "open"))
        {
            case "open" -> query(call).open(true);
            case "closed" -> query(call).open(false);
            case "all" -> query(call);
            default -> throw ApiException.invalidParameter("status: expected open, closed or all");
        };
        return page("orders", query, RecordsReader::attributedOrders,
            withAssetIds(call, Documents::order, newest -> Documents.assetId(newest.order().last())));
    }

    private RecordsQuery query(final Call call)
    {
        return new RecordsQuery(call.participantId(), call.number("accountId", 0))
            .instruments(
                call.text("symbol") == null ? new int[0] :
                service.listings().idsOf(service.listings().instrument(call.text("symbol"))))
            .order(call.number("orderId", 0))
            .between(call.timeNs("startTime", 0), call.timeNs("endTime", Long.MAX_VALUE))
            .limit((int)Math.min(call.number("limit", 100), Integer.MAX_VALUE))
            .after(call.text("cursor") == null ? null : RecordsQuery.Cursor.of(call.text("cursor")));
    }

    // Released documents allow no other fields, so a client that checks them must ask for this one.
    private static <T> Function<T, Map<String, Object>> withAssetIds(
        final Call call, final Function<T, Map<String, Object>> document, final Function<T, Integer> assetId)
    {
        final String asked = call.text("assetIds");
        if (asked != null && !"true".equals(asked) && !"false".equals(asked))
        {
            throw new IllegalArgumentException("assetIds: expected true or false");
        }
        return !"true".equals(asked) ? document : row ->
        {
            final Map<String, Object> fields = document.apply(row);
            fields.putAll(Documents.of("assetId", assetId.apply(row)));
            return fields;
        };
    }

    private <T> CompletableFuture<?> page(final String name, final RecordsQuery query,
        final BiFunction<RecordsReader, RecordsQuery, RecordsReader.Page<T>> rows, final Function<T, ?> document)
    {
        return service.lookups().read(query.participantId(), reader ->
        {
            final RecordsReader.Page<T> page = rows.apply(reader, query);
            final Map<String, Object> answer = Documents.page(name, page, document);
            if (page.next() == null && query.mayBeCutOff())
            {
                reader.completeFrom().ifPresent(time -> answer.put("completeFrom", time));
            }
            return answer;
        });
    }

    private TraderReports reports()
    {
        if (reports == null)
        {
            throw new ApiException(404, "NO_REPORTS", "this gateway was started without --reports, and has none");
        }
        return reports;
    }

    private CompletableFuture<?> report(final Call call)
    {
        final Map<String, String> parameters = new HashMap<>();
        call.context().queryParamMap().forEach((name, values) -> parameters.put(name, String.join("", values)));
        return reports().write(call.participantId(), service.subscriptions().epochsOfAccounts(),
            call.context().pathParam("kind"), parameters,
            Download.takesGzip(call.context()));
    }

    private CompletableFuture<?> transfer(final Call call)
    {
        final TransferRequest asked = call.body(TransferRequest.class);
        ApiException.check(required("requestKey", asked.requestKey) >= 1,
            "requestKey: expected a number above 0, a new one for each transfer");
        return service.trading().transfer(call.participantId(), required("fromAccountId", asked.fromAccountId),
            required("toAccountId", asked.toAccountId), required("asset", asked.asset),
            required("amount", asked.amount), asked.requestKey).thenApply(balance -> Map.of("fromBalance", balance));
    }

    private CompletableFuture<?> fees(final Call call)
    {
        return service.lookups().feeStanding(call.participantId())
            .thenCompose(standing -> service.lookups().fees(call.participantId())
            .thenCombine(service.listings().tradingStates(),
            (rates, states) -> Documents.fees(rates, states, standing)));
    }

    private CompletableFuture<?> addKey(final Call call)
    {
        final KeyRequest asked = call.body(KeyRequest.class);
        final KeyRights rights = required("rights", asked.rights);
        final Instant expireTime = asked.expireTime == null ? call.key().expireTime() : asked.expireTime;
        final List<String> addresses = asked.addresses == null ? call.key().addresses() : asked.addresses;
        // A request that is replayed at another gateway asks for the same id, which the venue refuses.
        final String keyId = UUID.nameUUIDFromBytes((call.key().keyId() + ' ' + call.context().header("Gavel-Time"))
            .getBytes(StandardCharsets.UTF_8)).toString().replace("-", "");
        final NewKey made = asked.publicKey == null ?
            NewKey.hmac(keyId, service.keys().sealingKey(), call.participantId(), rights, expireTime, addresses,
                requests.clock()) :
            NewKey.ed25519(asked.publicKey, call.participantId(), rights, expireTime, addresses, requests.clock());
        final ApiKey key = (Boolean.TRUE.equals(asked.mayWithdraw) ? made.withdrawing() : made).key();
        return service.keys().add(key, call.key()).thenApply(added -> Documents.key(added, made.secret()));
    }

    private CompletableFuture<?> killSwitch(final Call call)
    {
        final KillSwitch asked = call.body(KillSwitch.class);
        if (Boolean.FALSE.equals(asked.engaged) && service.keys().hasLapsed(call.key().keyId()))
        {
            throw new ApiException(503, "NOT_READY", Keys.LAPSED).withHeader("Retry-After", 1);
        }
        return service.trading().killSwitch(call.participantId(), asked.accountId == null ? 0 : asked.accountId,
            required("engaged", asked.engaged))
            .thenApply(done -> Documents.of("engaged", asked.engaged, "accountId", asked.accountId));
    }
}
