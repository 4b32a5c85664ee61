package io.gavel.reporter.ledger;

import io.gavel.schema.PaymentStatus;

/**
 * A payment at the end of some days, and how it stood before them.
 *
 * @param dayId         of its newest change.
 * @param earlierStatus before the days; null where it is newer.
 * @param firstEventSeq when it began, which for a late report may be before its first change.
 * @param custodianId   who has reported the deposit or taken the withdrawal; -1 before that.
 * @param firstAssetId  what it was reported in, before staff placed it in another asset.
 */
public record PaymentHistory(
    PaymentState state, int dayId, PaymentStatus earlierStatus, long firstEventSeq, int custodianId,
    Instruction instruction, int firstAssetId)
{
    /** What the custodian is told of a withdrawal. A deposit's is empty. */
    public record Instruction(long feeMinor, String clientId, String address, String tag)
    {
    }

    /** Whether it has moved money in the days, even if that has gone back in them. */
    public boolean hasMovedInDays()
    {
        return state.hasMovedMoney() && state.status() != earlierStatus;
    }

    /** What it has added to the custodian's holding so far. */
    public long netMinor()
    {
        return netMinor(state.status());
    }

    /** The same within the days. */
    public long netInDaysMinor()
    {
        return netMinor() - netMinor(earlierStatus);
    }

    private long netMinor(final PaymentStatus status)
    {
        return PaymentStatus.CREDITED == status ? state.amountMinor() :
            PaymentStatus.COMPLETED == status ? -state.amountMinor() : 0;
    }
}
