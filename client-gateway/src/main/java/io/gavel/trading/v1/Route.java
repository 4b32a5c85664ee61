package io.gavel.trading.v1;

import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.javalin.http.HandlerType;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One method and path of the REST API, with its handler.
 *
 * @param role       of the participants whose keys may sign the request.
 * @param needed     the rights that the key must have, or {@link #UNSIGNED}.
 * @param parameters the names that the request's query may have. Any other name is refused.
 * @param handler    must not block. The value of its future is sent as JSON.
 */
record Route(HandlerType method, String path, Role role, KeyRights needed, List<String> parameters,
    Function<Call, CompletableFuture<?>> handler)
{
    /** Stands for the rights of a route that answers everybody, without a key. */
    static final KeyRights UNSIGNED = null;

    /** Takes the routes of one role. Spaces separate the parameters. */
    interface Table
    {
        void add(HandlerType method, String path, KeyRights needed, String parameters,
            Function<Call, CompletableFuture<?>> handler);
    }

    /** Whether another path begins as this one does, up to its first variable. */
    boolean isBeginningOf(final String other)
    {
        final int variable = path.indexOf('{');
        return other.regionMatches(0, path, 0, variable < 0 ? path.length() : variable);
    }

    static Table table(final Role role, final List<Route> routes)
    {
        return (method, path, needed, parameters, handler) -> routes.add(new Route(
            method, path, role, needed, parameters.isEmpty() ? List.of() : List.of(parameters.split(" ")), handler));
    }
}
