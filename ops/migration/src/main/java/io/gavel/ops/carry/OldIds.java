package io.gavel.ops.carry;

import io.gavel.schema.AdjustBalanceEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.TransferEncoder;

/** The numbers of release b0dbf227 that mean something else today. All other template ids have kept their meaning. */
final class OldIds
{
    // Snapshot records.
    static final int INSTRUMENT = 3;
    static final int CASH = 11;
    static final int HOLDINGS = 12;
    static final int CL_ORD_ID_DAYS = 29;
    static final int BEHAVIOUR = 30;
    static final int MARKET_RESUME = 31;

    // Events.
    static final int CASH_ADJUSTED = 54;
    static final int HOLDING_ADJUSTED = 55;
    static final int CASH_TRANSFERRED = 63;
    static final int HOLDING_TRANSFERRED = 64;

    // Admin commands.
    static final int ADJUST_CASH = 4;
    static final int ADJUST_HOLDING = 5;
    static final int TRANSFER_CASH = 20;
    static final int TRANSFER_HOLDING = 21;

    private static final int INSUFFICIENT_HOLDINGS = 34;

    private OldIds()
    {
    }

    /** Today's number of a reject reason. */
    static int rejectReason(final int old)
    {
        return INSUFFICIENT_HOLDINGS == old ? RejectReason.INSUFFICIENT_BALANCE.value() : old;
    }

    /** Today's template id of an admin command. */
    static int command(final int old)
    {
        return switch (old)
        {
            case ADJUST_CASH, ADJUST_HOLDING -> AdjustBalanceEncoder.TEMPLATE_ID;
            case TRANSFER_CASH, TRANSFER_HOLDING -> TransferEncoder.TEMPLATE_ID;
            default -> old;
        };
    }
}
