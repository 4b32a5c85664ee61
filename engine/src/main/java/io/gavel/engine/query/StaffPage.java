package io.gavel.engine.query;

import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.schema.LogonKind;
import io.gavel.schema.StaffQueryDecoder;
import io.gavel.schema.StaffReplyEncoder;

import java.util.ArrayList;
import java.util.List;

/** Answers one StaffQuery. */
record StaffPage(Participants participants, boolean isForConsole)
{
    StaffReplyEncoder write(final StaffQueryDecoder query, final StaffReplyEncoder reply)
    {
        final Participant named = participants.named(query.name());
        final boolean isOfOne = query.participantId() >= 0 || !query.name().isEmpty();
        final int onlyId = null == named ? query.participantId() : named.participantId();
        final List<Participant> found = new ArrayList<>();
        for (final int id : isOfOne ? new int[]{onlyId} : participants.staffIds())
        {
            if (id > query.afterId() && found.size() < Queries.PAGE_ROWS && isListed(participants.get(id)))
            {
                found.add(participants.get(id));
            }
        }
        final StaffReplyEncoder.LogonsEncoder rows = reply.demanded(flag(participants.staff().isDemanded))
            .nextId(found.size() < Queries.PAGE_ROWS ? -1 : found.get(found.size() - 1).participantId())
            .logonsCount(found.size());
        found.forEach((each) -> write(each, isOfOne, rows.next()));
        return reply;
    }

    private boolean isListed(final Participant participant)
    {
        return null != participant &&
            (StaffLogons.isStaff(participant.role()) || participants.staff().isConsole(participant));
    }

    private void write(final Participant participant, final boolean isOfOne, final StaffReplyEncoder.LogonsEncoder row)
    {
        final StaffLogons staff = participants.staff();
        final int id = participant.participantId();
        final ParticipantCredential credential = participant.credential();
        row.participantId(id).name(credential.name()).role(participant.role()).kind(staff.rule(id).kind())
            .disabled(flag(participant.isDisabled())).needsPass(flag(staff.needsPass(participant)))
            .factorId(staff.rule(id).factorId()).passes(staff.passesOf(id).size()).iterations(credential.iterations())
            .unclaimed(flag(staff.rule(id).isUnclaimed()));
        if (isForConsole)
        {
            row.putSalt(credential.salt(), 0, Participants.SALT_LENGTH);
        }
        // With the whole key, whoever overhears this and a logon could log on.
        if (isForConsole && isOfOne && LogonKind.PERSON == staff.rule(id).kind())
        {
            row.putKeyStart(credential.storedKey(), 0, StaffReplyEncoder.LogonsEncoder.keyStartLength());
        }
    }

    private static short flag(final boolean isSet)
    {
        return (short)(isSet ? 1 : 0);
    }
}
