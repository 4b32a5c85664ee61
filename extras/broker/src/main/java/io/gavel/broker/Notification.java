package io.gavel.broker;

import java.time.Instant;

/** What a customer is told, once. A later one has a higher id. The orderId is 0 where it concerns no order. */
public record Notification(long notificationId, long customerId, Instant time, Kind kind, long orderId, String text)
{
    /** What has happened. */
    public enum Kind
    {
        FILL, CANCELED, EXPIRED, REJECTED, BUST, CORRECTION, SPLIT, DIVIDEND, RENAME, DEPOSIT, WITHDRAWAL, SHORTFALL,
        FACTOR
    }
}
