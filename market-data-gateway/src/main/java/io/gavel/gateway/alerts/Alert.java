package io.gavel.gateway.alerts;

import io.gavel.venue.Listing;

import java.util.concurrent.TimeUnit;

/**
 * What a user wants to be told.
 *
 * @param pauseSeconds  after each time that the condition is met, before it is looked at again; 0 for an alert that is
 *                      over after the first time.
 * @param pausedUntilNs log time; 0 where it was never met.
 * @param expiresNs     log time from which on it is void; {@link #NEVER} for none.
 * @param webhook       that is told too, or empty.
 */
public record Alert(
    long id, String user, Condition condition, int pauseSeconds, long pausedUntilNs, long expiresNs, String webhook)
{
    /** No expiry. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The same alert with its instrument's symbol of today. */
    public Alert named(final Listing instrument)
    {
        return new Alert(id, user, condition.named(instrument), pauseSeconds, pausedUntilNs, expiresNs, webhook);
    }

    boolean isExpiredAt(final long timeNs)
    {
        return timeNs >= expiresNs;
    }

    /**
     * The alert after its user was told something at a time: paused, or null where it is over.
     *
     * @param isEnd whether the user was told that it has ended, and not that it was met.
     */
    Alert afterTrigger(final long timeNs, final boolean isEnd)
    {
        return isEnd || pauseSeconds <= 0 ? null : new Alert(
            id, user, condition, pauseSeconds, timeNs + TimeUnit.SECONDS.toNanos(pauseSeconds), expiresNs, webhook);
    }

    Alert withWebhook(final String url)
    {
        return new Alert(id, user, condition, pauseSeconds, pausedUntilNs, expiresNs, url);
    }

    Alert withId(final long newId)
    {
        return new Alert(newId, user, condition, pauseSeconds, pausedUntilNs, expiresNs, webhook);
    }
}
