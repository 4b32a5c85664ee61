package io.gavel.gateway.alerts;

import io.gavel.http.ApiException;

/** Why an alert is not made, in the same words for each store. */
final class Refusals
{
    static final String UNAVAILABLE = "ALERTS_UNAVAILABLE";

    private Refusals()
    {
    }

    static ApiException moved(final Condition condition)
    {
        return new ApiException(409, "INSTRUMENT_MOVED",
            "'" + condition.symbol() + "' has just moved to another shard: set the alert again");
    }

    static ApiException userHasTooMany()
    {
        return new ApiException(409, "TOO_MANY_ALERTS",
            "you have " + AlertDesk.ALERTS_OF_USER_MAX + " alerts, which is the most: delete some");
    }

    static ApiException gatewayHasTooMany(final int alertsMax)
    {
        return new ApiException(
            503, "TOO_MANY_ALERTS", "the gateway has " + alertsMax + " alerts, which is the most: try again later");
    }

    static ApiException overloaded()
    {
        return new ApiException(
            503, "OVERLOADED", "the gateway has too many requests for alerts waiting: try again later");
    }
}
