package io.gavel.engine.admin;

import io.gavel.engine.participant.Participant;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.DecideWithdrawalDecoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.ReportWithdrawalDecoder;
import io.gavel.schema.Role;
import io.gavel.schema.SetPasswordDecoder;
import io.gavel.schema.SetStaffDemandDecoder;
import io.gavel.schema.SetStrictDecoder;

/**
 * What one member of staff may do alone under two-person control: all that stops something, runs the market's day or
 * looks after the cluster. None of it moves money or gives access. A command that is not named here takes two people.
 */
final class SoleCommands
{
    private SoleCommands()
    {
    }

    static boolean include(final InboundMessage command, final Participant sender)
    {
        return switch (command.adminCommand())
        {
            case HALT, RESUME_TRADING, KILL, RELEASE, CANCEL_ORDERS, SET_LIMIT, SET_WORTH_LIMIT, SET_ACCOUNT_STATUS,
                REPORT_IDENTITY_CHECK, DISABLE_PARTICIPANT, REVOKE_API_KEY, REMOVE_DESTINATION, DROP_PROPOSAL,
                REMOVE_FIX_SESSION -> true;
            case ADD_ASSET, ADD_INSTRUMENT, ADD_ACCOUNT, DELIST_INSTRUMENT, SET_TICK_AND_LOT, SET_INSTRUMENT,
                SET_COLLAR, SET_CALENDAR, SET_DAY_ROLL, SET_PHASE, CLOSE_DAY, SET_LEI, SET_REQUIRED_TERMS -> true;
            case ACTIVATE_BEHAVIOUR, SET_CAPACITY, HASH_STATE, TAKE_SNAPSHOT, MOVE_ASSET, SET_LEASE, LIFT_LEASE,
                END_RESTORE_REVIEW -> true;
            // A risk officer can only set her own.
            case SET_PASSWORD -> Role.OPERATOR != sender.role() ||
                sender.participantId() == command.decode(new SetPasswordDecoder()).participantId();
            case SET_STRICT -> 1 == command.decode(new SetStrictDecoder()).strict();
            case SET_STAFF_DEMAND -> 1 == command.decode(new SetStaffDemandDecoder()).demanded();
            case DECIDE_WITHDRAWAL -> 0 == command.decode(new DecideWithdrawalDecoder()).approved();
            case REPORT_WITHDRAWAL -> paysOut(command.decode(new ReportWithdrawalDecoder()).statusRaw());
            default -> false;
        };
    }

    // That only follows an approval. To fail a withdrawal gives money back that may have been paid.
    private static boolean paysOut(final int status)
    {
        return PaymentStatus.TAKEN.value() == status || PaymentStatus.COMPLETED.value() == status;
    }
}
