package io.gavel.notifier;

import java.time.Instant;

/**
 * A trigger for the webhook that its alert names. The alert's store learns how it ends by {@link Outbox#outcomes}.
 *
 * @param cause    as that of a {@link Notice}.
 * @param json     the body of the request.
 * @param attempts that were made before the notifier got it.
 */
public record AlertCall(
    String person, long triggerId, String cause, Instant time, String url, String json, int attempts)
{
    /** How far a call is. {@code isDelivered} and {@code isDead} are both false while it is still tried. */
    public record Outcome(String messageId, long triggerId, boolean isDelivered, boolean isDead, int attempts)
    {
    }
}
