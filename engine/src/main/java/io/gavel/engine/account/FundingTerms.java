package io.gavel.engine.account;

import io.gavel.schema.SnapshotFundingTermsDecoder;
import io.gavel.schema.SnapshotFundingTermsEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Who pays an asset in and out, and what holds for its withdrawals. The schema of SetFundingTerms explains each. */
public record FundingTerms(
    int assetId, int custodianId, long minimumMinor, long feeMinor, long dayLimitMinor, long approvalAboveMinor,
    long destinationWaitNs, long custodianDayLimitMinor)
{
    /** For a limit, the threshold and the custodian. */
    public static final int NONE = -1;
    /** So that an amount with its fee, and the sum of a day, fit a long. */
    public static final long FEE_MAX_MINOR = 1L << 60;

    private static final long WAIT_MAX_NS = 365 * FundingDays.DAY_NS;

    /** Reads the fields from {@code minimumMinor} to {@code custodianId}, which all messages have alike. */
    public static FundingTerms of(final DirectBuffer buffer, final int offset)
    {
        final SnapshotFundingTermsDecoder from = new SnapshotFundingTermsDecoder().wrap(
            buffer, offset, SnapshotFundingTermsDecoder.BLOCK_LENGTH, SnapshotFundingTermsDecoder.SCHEMA_VERSION);

        return new FundingTerms(from.assetId(), from.custodianId(), from.minimumMinor(), from.feeMinor(),
            from.dayLimitMinor(), from.approvalAboveMinor(), from.destinationWaitNs(), from.custodianDayLimitMinor());
    }

    /** Writes the same fields. */
    public void encode(final MutableDirectBuffer buffer, final int offset)
    {
        new SnapshotFundingTermsEncoder().wrap(buffer, offset).minimumMinor(minimumMinor).feeMinor(feeMinor)
            .dayLimitMinor(dayLimitMinor).approvalAboveMinor(approvalAboveMinor).destinationWaitNs(destinationWaitNs)
            .custodianDayLimitMinor(custodianDayLimitMinor).assetId(assetId).custodianId(custodianId);
    }

    public boolean isValid()
    {
        final boolean areAmountsValid =
            Math.min(minimumMinor, feeMinor) >= 0 && Math.max(minimumMinor, feeMinor) <= FEE_MAX_MINOR;
        final boolean areLimitsValid =
            Math.min(dayLimitMinor, Math.min(approvalAboveMinor, custodianDayLimitMinor)) >= NONE;
        return areAmountsValid && areLimitsValid && destinationWaitNs >= 0 && destinationWaitNs <= WAIT_MAX_NS;
    }

    /** Whether an amount takes a day's sum above a limit, which may be {@link #NONE}. */
    public static boolean exceeds(final long limitMinor, final long todayMinor, final long amountMinor)
    {
        return NONE != limitMinor && amountMinor > limitMinor - todayMinor;
    }
}
