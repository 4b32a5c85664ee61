package io.gavel.notifier;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Makes one attempt to hand a message over on a channel. */
interface Carrier extends AutoCloseable
{
    /** How an attempt has ended. */
    enum Verdict
    {
        /** The receiver has it, or its person wants it no more. */
        DONE,
        /** It may work later. */
        RETRY,
        /** It may work later, and the receiver has too much to do. */
        OVERLOADED,
        /** No call was made, as the receiver has asked for a pause. The attempt does not count. */
        PAUSED,
        /** It won't work. */
        REFUSED,
        /** The channel takes no message at all just now. The attempt does not count. */
        OUTAGE
    }

    /**
     * How an attempt has ended, and why.
     *
     * @param target       the message's target from now on; null for the same.
     * @param goneBrowsers ids of subscriptions that their push services no longer know.
     * @param pauses       that receivers have asked for in this attempt.
     * @param notBeforeMs  the earliest time for the next attempt; 0 for any.
     */
    record Result(
        Verdict verdict, String error, String target, List<String> goneBrowsers, List<Pause> pauses, long notBeforeMs)
    {
        static final Result DONE = new Result(Verdict.DONE, "");

        Result(final Verdict verdict, final String error)
        {
            this(verdict, error, null, List.of(), List.of(), 0);
        }
    }

    /** Must not block. A failure counts as {@link Verdict#RETRY}. */
    CompletableFuture<Result> send(Message message, Contacts contacts);

    /** How many messages it takes at once. */
    int underWayMax();

    @Override
    default void close()
    {
    }

    /** The innermost words of a failure. */
    static String reason(final Throwable failure)
    {
        Throwable cause = failure;
        while (null != cause.getCause())
        {
            cause = cause.getCause();
        }
        return Texts.line(Objects.requireNonNullElse(cause.getMessage(), cause.toString()), 300);
    }
}
