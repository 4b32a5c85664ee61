package io.gavel.ops.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.DayDesk;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.DurationConverter;
import io.gavel.sandbox.Access;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Outcome;
import io.gavel.sandbox.Outcomes;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.VenueClock;
import io.gavel.schema.RejectReason;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Errors;
import io.gavel.trading.http.Requests;
import io.gavel.trading.http.TradingJson;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import picocli.CommandLine.TypeConversionException;

import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import static io.gavel.http.ApiException.check;

/** The routes that steer a sandbox. They ask for no key: the port is on loopback, and no web page may call them. */
record SandboxRoutes(SandboxServer server, Requests requests, Executor steering) implements Dialect
{
    private static final String PREFIX = "/sandbox/";
    // A step can't be broken off, and every day of it has its auctions.
    private static final Duration STEP_MAX = Duration.ofDays(366);

    record ClockCall(String advance, Instant to, BigDecimal speed)
    {
    }

    record BookCall(String symbol, BigDecimal mid, BigDecimal spread, BigDecimal depth, Integer levels, Boolean halted)
    {
    }

    record OutcomeCall(
        Outcome.Kind kind, BigDecimal share, String delay, String trader, BigDecimal probability, Boolean clear)
    {
    }

    record TraderCall(String name, Map<String, BigDecimal> balances, Boolean mayWithdraw)
    {
    }

    record CustodianCall(String name, List<String> assets)
    {
    }

    record OnboardingCall(String name)
    {
    }

    record ResetCall()
    {
    }

    @Override
    public boolean serves(final String path)
    {
        return path.startsWith(PREFIX);
    }

    @Override
    public void addTo(final RoutesConfig routes)
    {
        post(routes, "clock", ClockCall.class, (call, context) -> clock(call));
        post(routes, "book", BookCall.class, (call, context) -> book(call));
        post(routes, "outcomes", OutcomeCall.class, (call, context) -> outcomes(call));
        post(routes, "traders", TraderCall.class, (call, context) -> trader(call));
        post(routes, "custodians", CustodianCall.class, (call, context) -> custodian(call));
        post(routes, "onboarding", OnboardingCall.class, (call, context) -> onboarding(call));
        post(routes, "reset", ResetCall.class, (call, context) -> reset(context));
    }

    private <T> void post(
        final RoutesConfig routes, final String name, final Class<T> type, final BiFunction<T, Context, Object> action)
    {
        routes.post(PREFIX + name, context ->
        {
            // A browser names the page's origin in every POST, whatever host name it has reached this port by.
            if (context.header("Origin") != null)
            {
                throw new ApiException(403, "NOT_PERMITTED", "a web page may not steer the sandbox: send no Origin");
            }
            check(context.queryString() == null, "expected no query: the fields belong in a JSON body");
            final byte[] body = requests.body(context);
            final T call =
                TradingJson.read(Requests.isBlank(body) ? "{}".getBytes(StandardCharsets.UTF_8) : body, type);
            context.future(() -> CompletableFuture.supplyAsync(() -> action.apply(call, context), steering)
                .thenAccept(answer -> context.contentType("application/json").result(TradingJson.text(answer))));
        });
    }

    private Sandbox sandbox()
    {
        return server.current().sandbox();
    }

    private Object clock(final ClockCall call)
    {
        final VenueClock clock = sandbox().clock();
        check(call.advance == null || call.to == null, "expected advance or to, and not both");
        final double newSpeed = call.speed == null ? clock.speed() : call.speed.doubleValue();
        check(newSpeed >= 0 && newSpeed <= VenueClock.SPEED_MAX, "speed: expected 0 to " + VenueClock.SPEED_MAX);
        double speed = clock.speed();
        clock.run(0);
        try
        {
            final Instant to = call.advance != null ? clock.now().plus(duration("advance", call.advance)) : call.to;
            if (to != null)
            {
                check(!to.isAfter(clock.now().plus(STEP_MAX)), "expected a step of at most " + STEP_MAX.toDays() + "d");
                clock.advanceTo(to);
            }
            speed = newSpeed;
            return server.current().status().put("speed", speed);
        }
        finally
        {
            clock.run(speed);
        }
    }

    private Object book(final BookCall call)
    {
        check(call.symbol != null, "symbol is missing");
        if (call.halted != null)
        {
            check(areAbsent(call.mid, call.spread, call.depth, call.levels), "halted goes with a symbol alone");
            halt(call.symbol, call.halted);
        }
        else
        {
            check(call.mid != null || areAbsent(call.spread, call.depth, call.levels), "mid is missing");
            Market market = Market.of(call.symbol);
            market = call.mid == null ? market : market.mid(call.mid.toPlainString());
            market = call.spread == null ? market : market.spread(call.spread.toPlainString());
            market = call.depth == null ? market : market.depth(call.depth.toPlainString());
            market = call.levels == null ? market : market.levels(call.levels);
            sandbox().book(market);
        }
        return server.current().status();
    }

    private void halt(final String symbol, final boolean isHalted)
    {
        final DayDesk day = sandbox().operator().because("sandbox").day();
        final AdminReport report = (isHalted ? day.halt(symbol) : day.resumeTrading(symbol, Duration.ZERO)).join();
        final RejectReason alreadySo = isHalted ? RejectReason.ALREADY_SO : RejectReason.NOT_HALTED;
        if (report.isRejected() && report.rejectReason() != alreadySo)
        {
            throw Errors.rejected(report.rejectReason());
        }
    }

    private Object outcomes(final OutcomeCall call)
    {
        final Outcomes outcomes = sandbox().outcomes();
        if (Boolean.TRUE.equals(call.clear))
        {
            check(areAbsent(call.kind, call.share, call.delay, call.trader, call.probability), "clear goes alone");
            outcomes.clear();
            return server.current().status();
        }
        final Outcome outcome =
            new Outcome(call.kind, call.share, call.delay == null ? null : duration("delay", call.delay));
        if (call.probability == null)
        {
            outcomes.next(call.trader, outcome);
        }
        else
        {
            check(call.probability.signum() > 0 && call.probability.compareTo(BigDecimal.ONE) <= 0,
                "probability: expected more than 0, up to 1");
            outcomes.share(call.trader, call.probability.doubleValue(), outcome);
        }
        return server.current().status();
    }

    private Object trader(final TraderCall call)
    {
        check(call.name != null, "name is missing");
        final Access access = server.current().trader(call.name, call.balances);
        return Boolean.TRUE.equals(call.mayWithdraw) ? server.current().accessToWithdraw(call.name) : access;
    }

    private Object custodian(final CustodianCall call)
    {
        check(call.name != null, "name is missing");
        final List<String> assets = Objects.requireNonNullElse(call.assets, List.of());
        check(assets.stream().allMatch(Objects::nonNull), "assets: expected symbols");
        return server.current().custodian(call.name, assets);
    }

    private Object onboarding(final OnboardingCall call)
    {
        check(call.name != null, "name is missing");
        return server.current().onboarding(call.name);
    }

    private Object reset(final Context context)
    {
        // The connection leads to the sandbox of before.
        context.header("Connection", "close");
        server.reset(new InetSocketAddress(requests.address(context), context.req().getRemotePort()));
        return server.current().status();
    }

    private static Duration duration(final String field, final String text)
    {
        try
        {
            return new DurationConverter().convert(text);
        }
        catch (final TypeConversionException e)
        {
            throw new IllegalArgumentException(field + ": " + e.getMessage(), e);
        }
    }

    private static boolean areAbsent(final Object... fields)
    {
        return Stream.of(fields).allMatch(Objects::isNull);
    }
}
