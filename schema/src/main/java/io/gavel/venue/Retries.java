package io.gavel.venue;

import io.gavel.schema.RejectReason;

import java.util.concurrent.TimeUnit;

/** What the venue and its gateways agree on about commands that are sent again. */
public final class Retries
{
    /** How long after its first try an order is known as a retry, although the day has ended between them. */
    public static final long AFTER_DAY_END_NS = TimeUnit.MINUTES.toNanos(2);

    /** Begins the claim that an order repeats none up to a log time. It is as long as a claim of {@link Symbols}. */
    public static final int LOOKED_MARK = 0x4B4F_4F4C;

    /** Where that claim has its time. */
    public static final int LOOKED_TIME_OFFSET = 8;

    private Retries()
    {
    }

    /**
     * Whether a report's raw reject reason decides nothing, as the SDK or a gateway sends the command again by itself.
     * For a FIX session, that is up to its new owner.
     */
    public static boolean isSentAgain(final long rejectReason)
    {
        return RejectReason.NEEDS_FUNDS.value() == rejectReason ||
            RejectReason.DAY_JUST_ENDED.value() == rejectReason ||
            RejectReason.SESSION_FENCED.value() == rejectReason;
    }
}
