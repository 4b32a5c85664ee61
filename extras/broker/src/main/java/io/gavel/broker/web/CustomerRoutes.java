package io.gavel.broker.web;

import static io.gavel.broker.web.Route.Caller.ANYBODY;
import static io.gavel.broker.web.Route.Caller.CUSTOMER;
import static io.gavel.broker.web.Route.Caller.UNPROVED_CUSTOMER;
import static io.javalin.http.HandlerType.DELETE;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.POST;
import static io.javalin.http.HandlerType.PUT;

import io.gavel.broker.Broker;
import io.gavel.broker.Entry;
import io.gavel.broker.Notification;
import io.gavel.broker.Order;
import io.gavel.broker.OrderRequest;
import io.gavel.schema.Side;
import java.util.List;
import java.util.Map;

/** What a customer does. Each route acts for the customer of the token. */
final class CustomerRoutes
{
    private final Broker broker;
    private final Logons logons;

    CustomerRoutes(final Broker broker, final Logons logons)
    {
        this.broker = broker;
        this.logons = logons;
    }

    List<Route> routes()
    {
        return List.of(
            new Route(ANYBODY, POST, "/v1/session", this::logOn),
            new Route(UNPROVED_CUSTOMER, DELETE, "/v1/session", call -> logons.logOff(Call.bearer(call.context()))),
            new Route(CUSTOMER, PUT, "/v1/password", this::changePassword),
            new Route(CUSTOMER, GET, "/v1/balances", this::balances),
            new Route(CUSTOMER, POST, "/v1/orders", this::place),
            new Route(CUSTOMER, GET, "/v1/orders", this::orders, "open", "before", "limit"),
            new Route(CUSTOMER, GET, "/v1/orders/{orderId}", this::order),
            new Route(CUSTOMER, DELETE, "/v1/orders/{orderId}", this::cancel),
            new Route(CUSTOMER, GET, "/v1/ledger", this::ledger, "before", "limit"),
            new Route(CUSTOMER, GET, "/v1/notifications", this::notifications, "before", "limit"));
    }

    private Object logOn(final Call call)
    {
        final Body body = call.body("name", "password");
        return logons.logOn(body.text("name"), body.text("password"), call.address(), DeviceCookie.of(call.context()));
    }

    private Object changePassword(final Call call)
    {
        final Body body = call.body("password", "newPassword");
        logons.requireFresh(Call.bearer(call.context()));
        return logons.changePassword(call.customerId(), body.text("password"), body.text("newPassword"), call.address(),
            DeviceCookie.of(call.context()));
    }

    private Object balances(final Call call)
    {
        return Map.of("items", Documents.Holding.of(broker, call.customerId()));
    }

    private Object place(final Call call)
    {
        final Body body = call.body("symbol", "side", "type", "quantity", "price", "algo", "endAt");
        final OrderRequest request = new OrderRequest(
            body.text("symbol"),
            body.choice("side", List.of(Side.BUY, Side.SELL)),
            body.choice("type", List.of(OrderRequest.Type.values())),
            body.decimal("quantity"),
            body.has("price") ? body.decimal("price") : null,
            body.has("algo") ? body.choice("algo", List.of(OrderRequest.Algo.values())) : OrderRequest.Algo.NONE,
            body.has("endAt") ? body.time("endAt") : null);
        return broker.place(call.customerId(), call.idempotencyKey(), request).thenApply(Documents.OrderState::of);
    }

    private Object orders(final Call call)
    {
        return call.page((before, limit) -> broker.orders(call.customerId(), call.flag("open"), before, limit),
            Order::orderId, Documents.OrderState::of);
    }

    private Object order(final Call call)
    {
        return broker.order(call.customerId(), call.id("orderId")).map(Documents.OrderState::of)
            .orElseThrow(() -> Problem.notFound("you have no such order"));
    }

    private Object cancel(final Call call)
    {
        return broker.cancel(call.customerId(), call.idempotencyKey(), call.id("orderId"))
            .thenApply(Documents.OrderState::of);
    }

    private Object ledger(final Call call)
    {
        return call.page((before, limit) -> broker.entries(call.customerId(), before, limit),
            Entry::entryId, Documents.LedgerLine::of);
    }

    private Object notifications(final Call call)
    {
        return call.page((before, limit) -> broker.notifications(call.customerId(), before, limit),
            Notification::notificationId, notification -> notification);
    }
}
