package io.gavel.broker.web;

import io.gavel.broker.Broker;
import io.javalin.http.Context;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * A request whose caller has been checked.
 *
 * @param customerId of the token, on a customer's route. No request can name another.
 * @param address    of the client, also behind a proxy.
 */
record Call(Context context, long customerId, String address)
{
    private static final int PAGE_DEFAULT = 100;

    /** A part of a list, newest first. {@code next} is the {@code before} of the next page, and null on the last. */
    record Page(List<?> items, Long next)
    {
    }

    /** Reads the rows whose ids are below one, newest first. */
    interface Rows<T>
    {
        List<T> before(long id, int limit);
    }

    /** The token or the staff's secret; empty where there is none. */
    static String bearer(final Context context)
    {
        final String scheme = "Bearer ";
        final String header = Objects.requireNonNullElse(context.header("Authorization"), "");
        return header.regionMatches(true, 0, scheme, 0, scheme.length()) ? header.substring(scheme.length()) : "";
    }

    Body body(final String... fields)
    {
        return new Body(context.bodyAsBytes(), List.of(fields));
    }

    String idempotencyKey()
    {
        return Optional.ofNullable(context.header("Idempotency-Key")).orElseThrow(() ->
            Problem.invalid("the header Idempotency-Key is missing: send a new one, or the same one for a repeat"));
    }

    long id(final String name)
    {
        return number(name, context.pathParam(name), Long.MAX_VALUE);
    }

    boolean flag(final String name)
    {
        final String value = Objects.requireNonNullElse(context.queryParam(name), "false");
        if (!List.of("true", "false").contains(value))
        {
            throw Problem.invalid(name + ": expected true or false");
        }
        return Boolean.parseBoolean(value);
    }

    /** The page that {@code before} and {@code limit} ask for. */
    <T> Page page(final Rows<T> rows, final ToLongFunction<T> id, final Function<T, ?> document)
    {
        final int limit = (int)parameter("limit", PAGE_DEFAULT, Broker.PAGE_MAX);
        final List<T> found = rows.before(parameter("before", Long.MAX_VALUE, Long.MAX_VALUE), limit);
        return new Page(found.stream().map(document).toList(),
            found.size() < limit ? null : id.applyAsLong(found.get(limit - 1)));
    }

    private long parameter(final String name, final long byDefault, final long max)
    {
        final String text = context.queryParam(name);
        return text == null ? byDefault : number(name, text, max);
    }

    static long number(final String name, final String text, final long max)
    {
        if (!text.matches("[1-9][0-9]{0,17}") || Long.parseLong(text) > max)
        {
            throw Problem.invalid(name + ": expected a whole number from 1 to " + max);
        }
        return Long.parseLong(text);
    }
}
