package io.gavel.sandbox;

import java.math.BigDecimal;
import java.time.Duration;

import static io.gavel.client.session.ClientSettings.check;

/**
 * What a sandbox makes happen to a new order.
 *
 * @param share of the order that a partial fill takes; else null.
 * @param delay of a late answer; else null.
 */
public record Outcome(Kind kind, BigDecimal share, Duration delay)
{
    private static final Duration DELAY_MAX = Duration.ofHours(1);

    /** The kinds of outcomes. */
    public enum Kind
    {
        REJECTION, PARTIAL_FILL, FILL_BEFORE_CANCEL, HALT, LOST_ANSWER, LATE_ANSWER, TOO_MANY_REQUESTS, DROPPED_STREAM
    }

    public Outcome
    {
        check(kind != null, "the kind of the outcome is missing");
        check(kind == Kind.PARTIAL_FILL == (share != null), "a partial fill needs a share, and no other kind has one");
        check(kind == Kind.LATE_ANSWER == (delay != null), "a late answer needs a delay, and no other kind has one");
        check(share == null || share.signum() > 0 && share.compareTo(BigDecimal.ONE) < 0,
            "share " + share + ": expected more than 0 and less than 1");
        check(delay == null || delay.compareTo(Duration.ZERO) > 0 && delay.compareTo(DELAY_MAX) <= 0,
            "delay " + delay + ": expected more than zero, up to an hour");
    }

    /** The venue refuses the order. */
    public static Outcome rejection()
    {
        return new Outcome(Kind.REJECTION, null, null);
    }

    /** Real orders of a counterparty see to it that this share trades at once, rounded down to lots. */
    public static Outcome partialFill(final double share)
    {
        check(Double.isFinite(share), "share " + share + ": expected more than 0 and less than 1");
        return new Outcome(Kind.PARTIAL_FILL, BigDecimal.valueOf(share), null);
    }

    /** The order rests. When its cancel comes, a counterparty has just filled it. */
    public static Outcome fillBeforeCancel()
    {
        return new Outcome(Kind.FILL_BEFORE_CANCEL, null, null);
    }

    /** The operator halts the instrument just before the order comes. */
    public static Outcome halt()
    {
        return new Outcome(Kind.HALT, null, null);
    }

    /** The order is executed, and the connection breaks before the answer. */
    public static Outcome lostAnswer()
    {
        return new Outcome(Kind.LOST_ANSWER, null, null);
    }

    /** The order is executed at once. The SDK's answer is late by the venue's clock, and a gateway's by real time. */
    public static Outcome lateAnswer(final Duration delay)
    {
        return new Outcome(Kind.LATE_ANSWER, null, delay);
    }

    /** A gateway answers 429. The SDK's orders pass it by. */
    public static Outcome tooManyRequests()
    {
        return new Outcome(Kind.TOO_MANY_REQUESTS, null, null);
    }

    /** The trader's streams break before the order is executed. */
    public static Outcome droppedStream()
    {
        return new Outcome(Kind.DROPPED_STREAM, null, null);
    }
}
