package io.gavel.gateway.http;

import io.netty.handler.codec.http.HttpMethod;
import java.util.concurrent.CompletableFuture;

/**
 * A path of the REST API, and what answers there. The OpenAPI document has the same path.
 *
 * @param path as the OpenAPI document writes it; it may end with one parameter: {@code /v1/quotes/{symbol}}.
 */
public record Route(HttpMethod method, String path, Handler handler)
{
    /** Answers the requests of a route. */
    @FunctionalInterface
    public interface Handler
    {
        /**
         * Answers; called on a connection's event loop, which it must not block.
         *
         * @return the JSON document to come (status 200, or 201 for a POST), or null for none (204). Completes with an
         *     {@link io.gavel.http.ApiException}, or throws it, where the answer is an error.
         */
        CompletableFuture<String> answer(RestRequest request);
    }

    /** A route that reads. */
    public static Route get(final String path, final Handler handler)
    {
        return new Route(HttpMethod.GET, path, handler);
    }

    /** Whether a path of a request is this one's: that of a parameter has anything there, slashes included. */
    boolean matches(final String actual)
    {
        final int parameter = path.indexOf('{');
        return parameter < 0 ? path.equals(actual) : actual.startsWith(path.substring(0, parameter));
    }

    /** What stands for the parameter at the end of the path; empty where it has none. */
    String parameter(final String actual)
    {
        final int parameter = path.indexOf('{');
        return parameter < 0 ? "" : actual.substring(parameter);
    }
}
