package io.gavel.trading.records;

import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.AddApiKeyDecoder;
import io.gavel.schema.CancelOrdersDecoder;
import io.gavel.schema.CancelReason;
import io.gavel.schema.CommandReportDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MassCancelRequestDecoder;
import io.gavel.schema.RejectReason;
import org.agrona.collections.IntHashSet;

/**
 * Works out which rows {@linkplain Row#isMarked() are marked}, from the answers to the commands before them. It knows
 * nothing of a command that was answered before the writer started.
 */
final class Marks
{
    private static final int TRADERS_MAX = 65_536;

    // The traders who have sent a mass cancel since an operator last did.
    private final IntHashSet traders = new IntHashSet();
    private boolean hasOperatorSent;
    private boolean isKeyDue;

    void onAdminCommand(final AdminReportDecoder answer)
    {
        isKeyDue |= AddApiKeyDecoder.TEMPLATE_ID == answer.commandTemplateId() &&
            RejectReason.NONE.value() == answer.rejectReasonRaw();
        if (CancelOrdersDecoder.TEMPLATE_ID == answer.commandTemplateId() &&
            RejectReason.NONE.value() == answer.rejectReasonRaw())
        {
            hasOperatorSent = true;
            traders.clear();
        }
    }

    void onCommand(final CommandReportDecoder answer)
    {
        if (hasOperatorSent && MassCancelRequestDecoder.TEMPLATE_ID == answer.commandTemplateId() &&
            RejectReason.NONE.value() == answer.rejectReasonRaw())
        {
            traders.add(answer.participantId());
            // After so many others, the operator's has long ended.
            hasOperatorSent = traders.size() < TRADERS_MAX;
        }
    }

    /** Each further shard adds a copy of a key, for which it answers no command. */
    boolean takeNewKey()
    {
        final boolean isNew = isKeyDue;
        isKeyDue = false;
        return isNew;
    }

    /** A trader's own has the same reports. Where two mass cancels overlap, all count as of the newer one. */
    boolean isByOperator(final ExecutionReportDecoder report)
    {
        return hasOperatorSent && CancelReason.MASS_CANCEL.value() == report.cancelReasonRaw() &&
            !traders.contains(report.participantId());
    }
}
