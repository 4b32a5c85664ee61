package io.gavel.notifier;

import io.netty.handler.codec.DateFormatter;

import java.util.Date;
import java.util.Optional;

/**
 * A time in which a webhook or a push service wants no call. It is stored with its person's {@link Contacts}.
 *
 * @param status of the answer that asked for it.
 */
record Pause(String url, int status, long sinceMs, long untilMs)
{
    static final int GONE = 410;
    /** Ends the stored error of each message that waits for a pause. */
    static final String ERROR_END = " and asked for a pause";

    /** The pause that a failure's {@code Retry-After} asks for, in seconds or by a date. */
    static Optional<Pause> askedBy(final Post.Reply reply, final String url, final long nowMs)
    {
        final String text = reply.retryAfter().strip();
        final Date date = DateFormatter.parseHttpDate(text);
        final long askedMs = text.matches("\\d+") ? (long)(1_000 * Double.parseDouble(text)) :
            null == date ? 0 : date.getTime() - nowMs;
        return askedMs <= 0 || 2 == reply.status() / 100 ? Optional.empty() :
            Optional.of(new Pause(url, reply.status(), nowMs, nowMs + Math.min(askedMs, Lane.PAUSE_MAX_MS)));
    }

    /** One that begins in the future came from a clock that was ahead. */
    boolean holdsAt(final long nowMs)
    {
        return sinceMs - Lane.SKEW_MS <= nowMs && nowMs < untilMs;
    }

    String error()
    {
        return "answered " + status + (GONE == status ? ", so calls are off: save the webhook again" : ERROR_END);
    }
}
