package io.gavel.engine.admin;

import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.LogonKind;
import io.gavel.schema.SetFactorDecoder;
import io.gavel.schema.SetLogonDecoder;
import io.gavel.schema.SetPasswordDecoder;
import io.gavel.schema.SetStaffDemandDecoder;
import io.gavel.schema.SetTwoPersonControlDecoder;

/** The commands that let somebody take a colleague's place, or act with less proof. Each raises an alert. */
record Loosenings(Participants participants)
{
    /** To be asked before the command is executed. */
    boolean include(final InboundMessage command, final Participant sender)
    {
        return switch (command.adminCommand())
        {
            case SET_STAFF_DEMAND -> 0 == command.decode(new SetStaffDemandDecoder()).demanded();
            case SET_TWO_PERSON_CONTROL -> 0 == command.decode(new SetTwoPersonControlDecoder()).on();
            case SET_FACTOR ->
                StaffLogons.isStaff(sender.role()) && 0 == command.decode(new SetFactorDecoder()).factorId();
            case SET_PASSWORD -> isColleague(command.decode(new SetPasswordDecoder()).participantId(), sender);
            case SET_LOGON -> exemptsOrResets(command.decode(new SetLogonDecoder()));
            default -> false;
        };
    }

    private boolean isColleague(final int participantId, final Participant sender)
    {
        final Participant owner = participants.get(participantId);

        return null != owner && owner != sender &&
            (StaffLogons.isStaff(owner.role()) || participants.staff().isConsole(owner));
    }

    // Any new kind forgets a second factor, or who somebody is at the provider.
    private boolean exemptsOrResets(final SetLogonDecoder command)
    {
        final StaffLogons.Rule old = participants.staff().rule(command.participantId());
        final boolean staysPersonal =
            LogonKind.PERSON.value() == command.kindRaw() || LogonKind.PROVIDER.value() == command.kindRaw();

        return !staysPersonal || old.isPersonal() && !old.isUsual();
    }
}
