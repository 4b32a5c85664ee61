package io.gavel.trading.http;

import io.gavel.http.ApiException;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** One API on the server. It translates names, numbers and errors, and decides nothing. */
public interface Dialect extends AutoCloseable
{
    /** Whether a path is this dialect's, also where it has no route. */
    boolean serves(String path);

    /** Whether a request for one of its paths is left to the market data gateway all the same. */
    default boolean forwards(final String path, final UnaryOperator<String> headers)
    {
        return false;
    }

    void addTo(RoutesConfig routes);

    /**
     * A shorter way, by path, for busy POST routes that {@link #addTo} also has. Each gives the same value as that
     * route, which is never null and is answered as JSON.
     */
    default Map<String, Function<Post, CompletableFuture<?>>> directPosts()
    {
        return Map.of();
    }

    /** The header that names a request's API key, by which it gets to the key's gateways; null for none. */
    default String keyHeader()
    {
        return null;
    }

    /** Whether a request only cancels orders. It is then served with a key that the venue can't confirm. */
    default boolean isCancel(final String method, final String path)
    {
        return false;
    }

    /** The same for a message on a WebSocket, and the keys in this dialect's {@link #keyFields}. */
    default boolean isCancel(final JsonNode message)
    {
        return false;
    }

    /** Where a message on a WebSocket names its API key, as JSON pointers. */
    default List<String> keyFields()
    {
        return List.of();
    }

    /** Answers a request that failed; the error's headers are set already. By default it is as RFC 9457 says. */
    default void refuse(final Context context, final ApiException error)
    {
        context.status(error.httpStatus()).contentType(ApiException.PROBLEM_TYPE)
            .result(error.problem().getBytes(StandardCharsets.UTF_8));
    }

    /** The server has stopped. */
    @Override
    default void close()
    {
    }
}
