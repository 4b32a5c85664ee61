package io.gavel.engine.admin;

import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.schema.*;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.Roles;

/** Who may do what. */
public final class Permissions
{
    private Permissions()
    {
    }

    /** Whether a role may send an admin command, as {@link AdminCommand} says. */
    public static boolean mayCommand(final Role role, final int templateId)
    {
        final AdminCommand command = AdminCommand.of(templateId);
        return null == command ? Role.OPERATOR == role : command.permits(role);
    }

    /**
     * Whether the sender may act for a participant, null for one who is not there. A gateway may, for traders and
     * outside systems that are enabled.
     */
    public static RejectReason checkActingFor(final Participant participant, final Participant sender)
    {
        return participant == sender ? RejectReason.NONE :
            Role.GATEWAY != sender.role() ? RejectReason.NOT_PERMITTED :
            null == participant ? RejectReason.UNKNOWN_PARTICIPANT :
            (Role.TRADER == participant.role() || Roles.isOutsideSystem(participant.role())) &&
                !participant.isDisabled() ? RejectReason.NONE : RejectReason.NOT_PERMITTED;
    }

    /** Whether a role sees every account, order and participant. */
    public static boolean seesAll(final Role role)
    {
        return StaffLogons.isStaff(role);
    }

    /** Whether a role sees accounts and orders at all. */
    public static boolean seesAccounts(final Role role)
    {
        return Role.MARKET_DATA_READER != role && !Roles.isOutsideSystem(role);
    }
}
