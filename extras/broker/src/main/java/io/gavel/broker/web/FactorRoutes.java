package io.gavel.broker.web;

import static io.gavel.broker.web.Route.Caller.CUSTOMER;
import static io.gavel.broker.web.Route.Caller.STAFF;
import static io.gavel.broker.web.Route.Caller.UNPROVED_CUSTOMER;
import static io.javalin.http.HandlerType.DELETE;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.POST;
import static io.javalin.http.HandlerType.PUT;

import io.gavel.broker.Broker;
import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Customer;
import io.gavel.broker.Notification;
import io.gavel.broker.books.Books;
import io.gavel.broker.books.Consents;
import io.gavel.factor.FactorSession;
import io.gavel.factor.FactorStore;
import io.gavel.factor.Factors;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Customers' second factors, and the withdrawals that they allow with them. */
final class FactorRoutes implements FactorStore
{
    private static final System.Logger LOGGER = System.getLogger(FactorRoutes.class.getName());
    private static final String CONSENT = "/withdrawal-consent";
    private static final String WARNING = " If you did not ask for this, tell your broker at once.";
    private static final int WHY_LENGTH_MAX = 200;

    private final Broker broker;
    private final BrokerSettings ofBooks;
    private final Logons logons;
    private final ServerSettings settings;
    private final Factors factors;

    FactorRoutes(final Broker broker, final BrokerSettings ofBooks, final Logons logons, final ServerSettings settings)
    {
        this.broker = broker;
        this.ofBooks = ofBooks;
        this.logons = logons;
        this.settings = settings;
        factors = settings.factors == null ? null : new Factors("Broker", settings.factors, settings.clock);
    }

    List<Route> routes()
    {
        final Stream<Route> steps = Factors.STEPS.stream()
            .map(step -> new Route(UNPROVED_CUSTOMER, POST, "/v1/factors/" + step, call -> take(step, call)));
        return Stream.concat(steps, Stream.of(
            new Route(CUSTOMER, PUT, "/v1" + CONSENT, this::consent),
            new Route(CUSTOMER, GET, "/v1" + CONSENT, call -> consents(call.customerId())),
            new Route(CUSTOMER, DELETE, "/v1" + CONSENT, call ->
            broker.database().write(tables -> Consents.revoke(tables, call.customerId())).thenApply(had -> Map.of())),
            new Route(STAFF, GET, StaffRoutes.CUSTOMER_PATH + CONSENT,
            call -> consents(StaffRoutes.customer(broker, call).customerId())),
            new Route(STAFF, POST, StaffRoutes.CUSTOMER_PATH + "/factor-resets", this::reset))).toList();
    }

    private Object take(final String step, final Call call)
    {
        if (factors == null)
        {
            throw Problem.notFound("this broker can't check second factors: its settings lack factor.key.file");
        }
        return factors.answer(this, new TokenSession(call), step, call.context().bodyAsBytes());
    }

    private Object consent(final Call call)
    {
        final Body body = call.body("asset", "amount");
        final String asset = body.text("asset");
        final BigDecimal amount = body.decimal("amount");
        final String token = Call.bearer(call.context());
        final String key = call.idempotencyKey();
        logons.requireFresh(token);
        return broker.database().write(tables ->
        {
            // A first factor or a reset may have come in between.
            logons.standing(tables, token).requireFresh(settings.clock.instant());
            return Consents.give(new Books(tables, ofBooks), call.customerId(), key, asset, amount);
        });
    }

    private Object consents(final long customerId)
    {
        return Map.of("items",
            broker.database().read(tables -> Consents.of(tables, customerId, settings.clock.instant())));
    }

    private Object reset(final Call call)
    {
        final Customer customer = StaffRoutes.customer(broker, call);
        final String why = call.body("why").text("why").strip();
        if (why.isEmpty() || why.length() > WHY_LENGTH_MAX)
        {
            throw Problem.invalid("why: expected 1 to " + WHY_LENGTH_MAX + " characters");
        }
        return broker.database().write(tables ->
        {
            tables.update("UPDATE factors SET version = version + 1, enrolment = 0, state = '' WHERE customer_id = ?",
                customer.customerId());
            Logons.endTokens(tables, customer.customerId(), "");
            final Books books = new Books(tables, ofBooks);
            books.notify(customer.customerId(), Notification.Kind.FACTOR, 0,
                "Staff removed all your second factors and recovery codes." + WARNING);
            books.incident(
                "staff at " + call.address() + " reset the second factors of " + customer.name() + ": " + why);
            return Map.of();
        });
    }

    @Override
    public Row read(final String owner)
    {
        return broker.database().read(tables -> tables.first(Row.class,
            "SELECT version, enrolment, state FROM factors WHERE customer_id = ?", Long.parseLong(owner)))
            .orElse(Row.NONE);
    }

    @Override
    public boolean replace(final String owner, final Row next, final String news)
    {
        final long customerId = Long.parseLong(owner);
        return broker.database().write(tables ->
        {
            final long enrolment = Consents.enrolment(tables, customerId);
            if (tables.update(FactorStore.upsert("customer_id"), customerId, next) != 1)
            {
                return false;
            }
            // A password alone, or the factor that is now removed, may have given the consent.
            if (enrolment != next.enrolment())
            {
                Consents.revoke(tables, customerId);
            }
            if (!news.isEmpty())
            {
                new Books(tables, ofBooks)
                    .notify(customerId, Notification.Kind.FACTOR, 0, "Your second factors changed. " + news + WARNING);
            }
            return true;
        }).join();
    }

    private final class TokenSession implements FactorSession
    {
        private final long customerId;
        private final String token;

        TokenSession(final Call call)
        {
            customerId = call.customerId();
            token = Call.bearer(call.context());
        }

        @Override
        public String owner()
        {
            return Long.toString(customerId);
        }

        @Override
        public String name()
        {
            return logons.nameOf(customerId);
        }

        @Override
        public String id()
        {
            return token;
        }

        @Override
        public boolean isRequired()
        {
            return settings.isFactorRequired;
        }

        @Override
        public boolean isFresh(final long enrolment)
        {
            return logons.standing(token).isFresh(enrolment, settings.clock.instant());
        }

        @Override
        public void onProved(final long enrolment)
        {
            logons.prove(token, enrolment).join();
        }

        @Override
        public void onRemoved()
        {
            broker.database().write(tables -> Logons.endTokens(tables, customerId, token)).join();
        }

        @Override
        public void audit(final String sentence)
        {
            LOGGER.log(System.Logger.Level.INFO, "customer " + customerId + ": " + sentence);
        }
    }
}
