package io.gavel.ops.action;

import io.gavel.client.FundedAsset;
import io.gavel.client.FundingTerms;
import io.gavel.ops.cli.DurationConverter;

import java.math.BigDecimal;
import java.time.Duration;

/** Funding terms as people write and read them. */
public final class FundingTexts
{
    /** For a limit, a threshold or a custodian that is not there. */
    public static final String NONE = "none";

    private static final Duration WAIT_DEFAULT = Duration.ofHours(24);
    private static final Duration WAIT_MAX = Duration.ofDays(365);

    private FundingTexts()
    {
    }

    /** The terms of an asset that had none, until somebody says more. */
    public static FundingTerms defaults(final String asset)
    {
        return new FundingTerms(asset, -1, BigDecimal.ZERO, BigDecimal.ZERO, null, null, WAIT_DEFAULT, null);
    }

    /** Reads the waiting time of a new destination, which may be 0. */
    public static Duration waitingTime(final String text)
    {
        final Duration wait = text.matches("0+(ms|s|m|h|d)?") ? Duration.ZERO : new DurationConverter().convert(text);
        if (wait.compareTo(WAIT_MAX) > 0)
        {
            throw new IllegalArgumentException("a waiting time of " + text + ": expected at most 365d");
        }
        return wait;
    }

    /** As {@link #waitingTime} reads it. */
    public static String of(final Duration wait)
    {
        return wait.isZero() ? "0s" :
            wait.toMillisPart() != 0 ? wait.toMillis() + "ms" :
            wait.toSecondsPart() != 0 ? wait.toSeconds() + "s" :
            wait.toMinutesPart() != 0 ? wait.toMinutes() + "m" : wait.toHours() + "h";
    }

    public static String limit(final BigDecimal amount)
    {
        return amount == null ? NONE : amount.toPlainString();
    }

    public static String destination(final String address, final String tag)
    {
        return address + (tag.isEmpty() ? "" : " tag " + tag);
    }

    /** Whether traders can withdraw an asset now, in a few words. */
    public static String withdrawals(final FundedAsset funded)
    {
        return waits(funded) ? "wait after a restore for " + awaited(funded) :
            funded.terms().custodianId() < 0 ? "stopped" : "open";
    }

    /** How an asset's withdrawals stand after a restore, as a sentence without its full stop. */
    public static String afterRestore(final FundedAsset funded)
    {
        return "withdrawals of " + funded.asset().symbol() + (waits(funded) ? " still wait for " + awaited(funded) :
            funded.terms().custodianId() < 0 ? " go on once it has a custodian" : " go on");
    }

    // A custodian that has yet to reconcile sees an asset as unreconciled also after the wait.
    private static boolean waits(final FundedAsset funded)
    {
        return funded.awaitsStaff() || funded.awaitsCustodian();
    }

    private static String awaited(final FundedAsset funded)
    {
        return !funded.awaitsStaff() ? "a custodian" : funded.awaitsCustodian() ? "a custodian and staff" : "staff";
    }

    /** All terms in a line. The custodian is a name, or {@link #NONE}. */
    public static String of(final FundingTerms terms, final String custodian)
    {
        return "custodian " + custodian + ", minimum " + limit(terms.minimum()) + ", fee " + limit(terms.fee()) +
            ", daily limit " + limit(terms.dayLimit()) + ", " +
            (terms.approvalAbove() == null ? "no approval" : "approval above " + limit(terms.approvalAbove())) +
            ", new destinations wait " + of(terms.destinationWait()) + ", custodian's daily limit " +
            limit(terms.custodianDayLimit());
    }
}
