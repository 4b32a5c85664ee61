package io.gavel.trading.v1;

import io.gavel.http.ApiException;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.keys.Key;
import io.gavel.trading.service.OrderId;
import io.javalin.http.Context;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * A request and its parameters. An {@link ApiException} says what is wrong with one.
 *
 * @param key null where the route needs none.
 */
record Call(Context context, Key key, byte[] body)
{
    int participantId()
    {
        return key.participantId();
    }

    <T> T body(final Class<T> type)
    {
        return TradingJson.read(body, type);
    }

    /** Null where it is left out or empty. */
    String text(final String name)
    {
        final String text = context.queryParam(name);
        return text == null || text.isEmpty() ? null : text;
    }

    long number(final String name, final long otherwise)
    {
        return text(name) == null ? otherwise : parse(name, text(name));
    }

    /** A time in seconds since 1970 or as ISO 8601 has it, in nanoseconds since 1970. */
    long timeNs(final String name, final long otherwise)
    {
        final String text = text(name);
        try
        {
            return text == null ? otherwise : ChronoUnit.NANOS.between(Instant.EPOCH,
                text.matches("\\d{1,10}") ? Instant.ofEpochSecond(Long.parseLong(text)) : Instant.parse(text));
        }
        catch (final DateTimeException | ArithmeticException e)
        {
            throw ApiException.invalidParameter(
                name + " '" + text + "': expected seconds since 1970, or a time as 2026-12-01T14:30:00Z");
        }
    }

    OrderId orderId()
    {
        final String orderId = context.pathParamMap().get("orderId");
        if (orderId == null && text("clOrdId") == null)
        {
            throw ApiException.invalidParameter("expected /v1/order/{orderId}, or /v1/order?clOrdId= with your own id");
        }
        return orderId == null ? OrderId.ofClient(text("clOrdId")) : OrderId.of(parse("orderId", orderId));
    }

    long paymentId()
    {
        return parse("paymentId", context.pathParam("paymentId"));
    }

    static <T> T required(final String name, final T value)
    {
        if (value == null)
        {
            throw ApiException.invalidParameter(name + " is missing");
        }
        return value;
    }

    static <T> T oneOf(final String name, final T value, final Object... allowed)
    {
        if (!List.of(allowed).contains(required(name, value)))
        {
            throw ApiException.invalidParameter(name + ": expected one of " + List.of(allowed));
        }
        return value;
    }

    private static long parse(final String name, final String text)
    {
        if (!text.matches("\\d{1,19}") || Long.parseUnsignedLong(text) < 0)
        {
            throw ApiException.invalidParameter(name + " '" + text + "': expected a whole number");
        }
        return Long.parseLong(text);
    }
}
