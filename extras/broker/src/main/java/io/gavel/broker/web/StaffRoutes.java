package io.gavel.broker.web;

import io.gavel.broker.Balance;
import io.gavel.broker.BookedAction;
import io.gavel.broker.Broker;
import io.gavel.broker.Customer;
import io.gavel.broker.Entry;
import io.gavel.broker.Incident;
import io.gavel.broker.Notice;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static io.gavel.broker.web.Route.Caller.STAFF;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.POST;
import static io.javalin.http.HandlerType.PUT;

/** What the firm's staff does, with the staff's secret. */
final class StaffRoutes
{
    static final String CUSTOMER_PATH = "/v1/staff/customers/{name}";

    private final Broker broker;
    private final Logons logons;
    private final Reconciler reconciler;

    record Account(long customerId, String name, List<Documents.Holding> balances)
    {
    }

    record Omnibus(String venue, String state, Map<String, BigDecimal> balances)
    {
    }

    private interface Movement
    {
        CompletableFuture<Entry> book(long customerId, String key, String asset, BigDecimal amount);
    }

    StaffRoutes(final Broker broker, final Logons logons, final Reconciler reconciler)
    {
        this.broker = broker;
        this.logons = logons;
        this.reconciler = reconciler;
    }

    List<Route> routes()
    {
        return List.of(
            new Route(STAFF, POST, "/v1/staff/customers", this::open),
            new Route(STAFF, GET, CUSTOMER_PATH, call -> account(customer(call))),
            new Route(STAFF, PUT, CUSTOMER_PATH + "/password",
                call -> logons.setPassword(customer(call).customerId(), call.body("password").text("password"))),
            new Route(STAFF, POST, CUSTOMER_PATH + "/tokens", call -> logons.issue(customer(call))),
            new Route(STAFF, POST, CUSTOMER_PATH + "/deposits", call -> move(call, broker::deposit)),
            new Route(STAFF, POST, CUSTOMER_PATH + "/withdrawals", call -> move(call, broker::withdraw)),
            new Route(STAFF, POST, CUSTOMER_PATH + "/write-offs", call -> move(call, broker::writeOff)),
            new Route(STAFF, GET, "/v1/staff/debtors",
                call -> call.page(broker::debtors, Customer::customerId, this::account), "before", "limit"),
            new Route(STAFF, POST, "/v1/staff/notices", this::bookNotice),
            new Route(STAFF, GET, "/v1/staff/corporate-actions",
                call -> call.page(broker::corporateActions, BookedAction::actionId, each -> each), "before", "limit"),
            new Route(STAFF, POST, "/v1/staff/waivers", this::waive),
            new Route(STAFF, POST, "/v1/staff/releases", this::release),
            new Route(STAFF, GET, "/v1/staff/books", call -> books()),
            new Route(STAFF, GET, "/v1/staff/incidents",
                call -> call.page(broker::incidents, Incident::incidentId, incident -> incident), "before", "limit"),
            new Route(STAFF, POST, "/v1/staff/reconciliations",
                call -> reconciler.reconcileNow().thenApply(runs -> Map.of("items", runs))),
            new Route(STAFF, GET, "/v1/staff/reconciliations",
                call -> call.page(reconciler::runs, run -> run.head().runId(), run -> run), "before", "limit"));
    }

    private Object open(final Call call)
    {
        final Body body = call.body("name", "password");
        final String key = call.idempotencyKey();
        final String name = body.text("name");
        return logons.hash(body.text("password")).thenCompose(hash -> broker.openCustomer(key, name, hash))
            .thenApply(customer -> new Account(customer.customerId(), customer.name(), List.of()));
    }

    private Account account(final Customer customer)
    {
        return new Account(customer.customerId(), customer.name(), Documents.Holding.of(broker, customer.customerId()));
    }

    private Object move(final Call call, final Movement movement)
    {
        final Body body = call.body("asset", "amount");

        return movement
            .book(customer(call).customerId(), call.idempotencyKey(), body.text("asset"), body.decimal("amount"))
            .thenApply(Documents.LedgerLine::of);
    }

    private Object bookNotice(final Call call)
    {
        final Body body =
            call.body("venue", "eventId", "asset", "newShares", "oldShares", "cash", "cashAsset", "force");
        return broker.bookNotice(body.text("venue"), body.whole("eventId", Long.MAX_VALUE), new Notice(
            body.text("asset"), (int)body.whole("newShares", Integer.MAX_VALUE),
            (int)body.whole("oldShares", Integer.MAX_VALUE), body.decimal("cash"), body.text("cashAsset")),
            body.flag("force"));
    }

    private Object waive(final Call call)
    {
        final Body body = call.body("actionId", "venue");
        return broker.waive(body.whole("actionId", Long.MAX_VALUE), body.text("venue"));
    }

    private Object release(final Call call)
    {
        final Body body = call.body("asset", "amount");
        return broker.release(call.idempotencyKey(), body.text("asset"), body.decimal("amount"))
            .thenApply(Documents.LedgerLine::of);
    }

    private Object books()
    {
        final List<Omnibus> venues = new ArrayList<>();
        broker.venueStates().forEach((venue, state) -> venues.add(new Omnibus(venue, state, broker.omnibus(venue))));
        return Map.of("house", Documents.Holding.of(broker, Balance.HOUSE),
            "suspense", Documents.Holding.of(broker, Balance.SUSPENSE), "venues", venues);
    }

    private Customer customer(final Call call)
    {
        return customer(broker, call);
    }

    /** The one whom the path names. */
    static Customer customer(final Broker broker, final Call call)
    {
        return broker.customer(call.context().pathParam("name"))
            .orElseThrow(() -> Problem.notFound("no customer has this name"));
    }
}
