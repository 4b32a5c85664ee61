package io.gavel.trading.fix;

/** The body of an application message for the broker, and what its header needs beside the session's own fields. */
final class Outgoing extends FieldWriter
{
    final String type;
    Route route = Route.NONE;
    boolean isPossResend;

    Outgoing(final String type)
    {
        this.type = type;
    }

    /** Gives it a route, unless it has one. */
    Outgoing via(final Route other)
    {
        route = route.or(other);
        return this;
    }
}
