package io.gavel.gateway.alerts;

/**
 * A condition was met, or its instrument has left this shard, and the alert's user is told.
 *
 * @param id       ascending.
 * @param timeNs   log time of the trade that met the condition.
 * @param attempts to tell the webhook that were begun.
 * @param webhook  that is told, or empty.
 * @param json     what the user is told: a JSON object.
 */
public record Trigger(
    long id, long alertId, String user, long timeNs, State state, int attempts, String webhook, String json)
{
    /** The field that says why an alert has ended without being met. */
    static final String ENDED = "ended";

    /** How far the webhook has been told; the order is stored. */
    public enum State
    {
        /** There is none. */
        NO_WEBHOOK,

        /** It is still tried. */
        PENDING,

        /** It has answered that it knows. */
        DELIVERED,

        /** It was given up: a dead letter. */
        DEAD
    }

    boolean isEnd()
    {
        return isEnd(json);
    }

    static boolean isEnd(final String json)
    {
        return json.contains('"' + ENDED + "\":");
    }

    Trigger with(final State newState, final int newAttempts)
    {
        return new Trigger(id, alertId, user, timeNs, newState, newAttempts, webhook, json);
    }
}
