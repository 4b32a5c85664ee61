package io.gavel.trading.v1;

import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.javalin.http.HandlerType;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * What is answered where.
 *
 * @param role       of those whose keys it takes.
 * @param needed     of the key; null for a request that is not signed.
 * @param parameters that its query may have.
 */
record Route(HandlerType method, String path, Role role, KeyRights needed, List<String> parameters,
    Function<Call, CompletableFuture<?>> handler)
{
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
