package io.gavel.gateway.http;

import io.gavel.gateway.alerts.Alert;
import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.alerts.AlertJson;
import io.gavel.gateway.alerts.Alerts;
import io.gavel.gateway.alerts.Condition;
import io.gavel.gateway.alerts.Condition.Kind;
import io.gavel.gateway.alerts.TriggerClock;
import io.gavel.gateway.alerts.Webhooks;
import io.gavel.gateway.book.Market;
import io.gavel.gateway.republish.Republisher;
import io.gavel.http.ApiException;
import io.gavel.venue.Listing;
import io.netty.handler.codec.http.HttpMethod;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The REST answers of alerts: each user has those of its own. */
record AlertRoutes(Republisher republisher, AlertAccess alerts)
{
    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1_000;
    private static final int PAUSE_SECONDS_MAX = 31_536_000;
    private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,15}([.][0-9]{1,12})?");

    List<Route> routes()
    {
        return List.of(
            Route.get("/v1/alerts", this::list),
            new Route(HttpMethod.POST, "/v1/alerts", this::add),
            Route.get("/v1/alerts/triggers", this::triggers),
            new Route(HttpMethod.DELETE, "/v1/alerts/{alertId}", this::remove));
    }

    private String user(final RestRequest request)
    {
        return alerts.users().ofHeader(request.authorization());
    }

    private static long after(final RestRequest request)
    {
        return request.number("after", 0, 0, Long.MAX_VALUE);
    }

    private static int limit(final RestRequest request)
    {
        return (int)request.number("limit", LIMIT_DEFAULT, 1, LIMIT_MAX);
    }

    private CompletableFuture<String> list(final RestRequest request)
    {
        final String user = user(request);
        return alerts.alerts().alerts(user, after(request), limit(request))
            .thenCompose(found -> republisher.ask(desk -> found.stream().map(this::named).toList()))
            .thenApplyAsync(AlertJson::alerts, request.eventLoop());
    }

    /** Feed's thread: an alert is stored with the symbol that it was made for, which may be another company's now. */
    private Alert named(final Alert alert)
    {
        final Market market = republisher.markets().market(alert.condition().instrumentId());
        return null == market ? alert : alert.named(market.instrument());
    }

    private CompletableFuture<String> triggers(final RestRequest request)
    {
        final String user = user(request);
        final String ended = request.text("ended");
        ApiException.check(List.of("", "true", "false").contains(ended), "ended: expected true or false");
        final long readNs = TriggerClock.nextNs();
        return ("true".equals(ended) ? alerts.alerts().ends(user, after(request), limit(request)) :
            alerts.alerts().triggers(
            user, after(request), limit(request), "DEAD".equals(request.text("webhook"))))
            .thenApplyAsync(found -> AlertJson.triggers(found, readNs), request.eventLoop());
    }

    private CompletableFuture<String> remove(final RestRequest request)
    {
        final String user = user(request);
        final String id = request.pathParameter();
        if (!id.matches("[0-9]{1,18}"))
        {
            throw unknownAlert(id);
        }
        return alerts.alerts().remove(user, Long.parseLong(id)).thenApply(alert ->
        {
            if (null == alert)
            {
                throw unknownAlert(id);
            }
            return null;
        });
    }

    private static ApiException unknownAlert(final String id)
    {
        return new ApiException(404, "UNKNOWN_ALERT",
            "you have no alert '" + id + "': GET /v1/alerts lists those that you have");
    }

    private CompletableFuture<String> add(final RestRequest request)
    {
        final String user = user(request);
        final JsonNode body = request.body();
        final Kind kind = kind(text(body, "condition"));
        final int minutes = kind.hasWindow() ? (int)number(body, "minutes", 0, 0, Integer.MAX_VALUE) : 0;
        ApiException.check(!kind.hasWindow() || Condition.WINDOWS_MINUTES.contains(minutes),
            "minutes '" + minutes + "' is not known: expected one of " + Condition.WINDOWS_MINUTES);
        final String name = Kind.MOVES == kind ? "percent" : "price";
        final String level = text(body, name);
        ApiException.check(DECIMAL.matcher(level).matches(), name + " is no decimal in a string, such as \"320.50\"");
        final int pauseSeconds = (int)number(body, "pauseSeconds", 0, 0, PAUSE_SECONDS_MAX);
        final long nowSeconds = TimeUnit.MILLISECONDS.toSeconds(republisher.clock().millis());
        final long expires = number(body, "expires", 0, nowSeconds, TimeUnit.NANOSECONDS.toSeconds(Long.MAX_VALUE));
        final String webhook = text(body, "webhook");
        if (!webhook.isEmpty())
        {
            Webhooks.check(webhook);
        }
        final String symbol = text(body, "symbol");
        final long expiresNs = 0 == expires ? Alert.NEVER : TimeUnit.SECONDS.toNanos(expires);
        return republisher.ask(desk ->
        {
                final Market market = desk.market(symbol);
                return alerts.alerts().add(new Alert(
                    0, user, condition(market.instrument(), kind, minutes, level), pauseSeconds, 0, expiresNs, webhook),
                    desk.markets().shardId(), after(market));
            })
            .thenCompose(Function.identity())
            .thenApplyAsync(AlertJson::alert, request.eventLoop());
    }

    /** Other venues' trades have the gateway's time, and no number that gateways agree on. */
    private Alerts.Place after(final Market market)
    {
        return market.isOutside() ? new Alerts.Place(TimeUnit.MILLISECONDS.toNanos(republisher.clock().millis()), -1) :
            new Alerts.Place(market.timeNs(), market.eventSeq());
    }

    private static Kind kind(final String name)
    {
        return Arrays.stream(Kind.values()).filter(kind -> kind.name().equals(name)).findFirst().orElseThrow(
            () -> ApiException.invalidParameter("condition is not known: expected one of " +
                Arrays.toString(Kind.values())));
    }

    private static Condition condition(
        final Listing instrument, final Kind kind, final int minutes, final String level)
    {
        try
        {
            final BigDecimal value = new BigDecimal(level);
            ApiException.check(Kind.MOVES != kind || 0 != value.signum(), "percent must be above zero");
            return new Condition(instrument.instrumentId(), instrument.symbol(), kind, minutes, level, switch (kind)
            {
                case MOVES -> value.multiply(BigDecimal.valueOf(Condition.PARTS_OF_PERCENT)).longValueExact();
                case AVERAGE_CROSSES -> Math.multiplyExact(instrument.toTicks(value), Condition.PARTS_OF_TICK);
                default -> instrument.toTicks(value);
            }, Condition.assetsOf(instrument));
        }
        catch (final IllegalArgumentException e)
        {
            throw ApiException.invalidParameter(e.getMessage());
        }
        catch (final ArithmeticException e)
        {
            throw ApiException.invalidParameter("'" + level + "' is too large, or has too many decimals");
        }
    }

    private static String text(final JsonNode body, final String name)
    {
        final JsonNode node = body.path(name);
        if (node.isMissingNode() || node.isNull())
        {
            return "";
        }
        ApiException.check(node.isString(), name + " is not a string");
        return node.stringValue(null);
    }

    private static long number(
        final JsonNode body, final String name, final long missing, final long min, final long max)
    {
        final JsonNode node = body.path(name);
        if (node.isMissingNode() || node.isNull())
        {
            return missing;
        }
        if (!node.isIntegralNumber() || !node.canConvertToLong() || node.longValue() < min || node.longValue() > max)
        {
            throw ApiException.invalidParameter(name + " is not a whole number from " + min + " to " + max);
        }
        return node.longValue();
    }
}
