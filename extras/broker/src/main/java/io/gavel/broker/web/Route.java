package io.gavel.broker.web;

import io.javalin.http.HandlerType;
import java.util.function.Function;

/**
 * What is answered where, and to whom.
 *
 * @param handler    gives the answer's document, or a future of it.
 * @param parameters that the query may have.
 */
record Route(Caller caller, HandlerType method, String path, Function<Call, Object> handler, String... parameters)
{
    enum Caller
    {
        ANYBODY,
        /** Has a token, and may have yet to show or to add a second factor. */
        UNPROVED_CUSTOMER,
        CUSTOMER,
        STAFF
    }
}
