package io.gavel.engine.snapshot;

import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.Proposals;
import io.gavel.engine.participant.Proposals.Proposal;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.participant.StaffLogons.Pass;
import io.gavel.engine.participant.StaffLogons.Rule;
import io.gavel.schema.SnapshotEmergencyDecoder;
import io.gavel.schema.SnapshotEmergencyEncoder;
import io.gavel.schema.SnapshotLogonDecoder;
import io.gavel.schema.SnapshotLogonEncoder;
import io.gavel.schema.SnapshotLooseningDecoder;
import io.gavel.schema.SnapshotLooseningEncoder;
import io.gavel.schema.SnapshotPassDecoder;
import io.gavel.schema.SnapshotPassEncoder;
import io.gavel.schema.SnapshotProposalDecoder;
import io.gavel.schema.SnapshotProposalEncoder;
import io.gavel.schema.SnapshotStaffDemandDecoder;
import io.gavel.schema.SnapshotStaffDemandEncoder;
import io.gavel.schema.SnapshotTwoPersonControlDecoder;
import io.gavel.schema.SnapshotTwoPersonControlEncoder;

/** Writes and loads how staff log on. A venue that uses only passwords has no such record. */
record StaffRecords(StaffLogons staff)
{
    void write(final RecordWriter writer)
    {
        for (final int id : staff.ids())
        {
            final Rule rule = staff.rule(id);
            writer.send(writer.begin(new SnapshotLogonEncoder()).participantId(id).kind(rule.kind())
                .factorId(rule.factorId()).subject(rule.subject()));
        }
        if (staff.isDemanded)
        {
            writer.send(writer.begin(new SnapshotStaffDemandEncoder()).demanded((short)1));
        }
        staff.passes.forEach((pass) -> writer.send(writer.begin(new SnapshotPassEncoder())
            .participantId(pass.participantId()).expireTimeNs(pass.expireTimeNs()).timerId(pass.timerId())
            .putStoredKey(pass.storedKey(), 0, Participants.KEY_LENGTH)));
        if (0 != staff.emergencyNs)
        {
            writer.send(writer.begin(new SnapshotEmergencyEncoder()).timeNs(staff.emergencyNs));
        }
        if (0 != staff.loosenedNs)
        {
            writer.send(writer.begin(new SnapshotLooseningEncoder()).timeNs(staff.loosenedNs));
        }
        if (staff.proposals.isControlOn)
        {
            writer.send(writer.begin(new SnapshotTwoPersonControlEncoder()).on((short)1));
        }
        staff.proposals.all.forEach((each) -> writer.send(writer.begin(new SnapshotProposalEncoder())
            .proposalId(each.id()).proposerId(each.proposerId()).expireTimeNs(each.expireTimeNs())
            .putCommand(each.command(), 0, each.command().length)));
    }

    void load(final SnapshotLooseningDecoder from)
    {
        staff.loosenedNs = from.timeNs();
    }

    void load(final SnapshotTwoPersonControlDecoder from)
    {
        staff.proposals.isControlOn = 1 == from.on();
    }

    void load(final SnapshotProposalDecoder from)
    {
        final byte[] command = new byte[Math.min(from.commandLength(), Proposals.COMMAND_BYTES_MAX)];
        from.getCommand(command, 0, command.length);
        staff.proposals.all.add(new Proposal(from.proposalId(), from.proposerId(), from.expireTimeNs(), command));
    }

    void load(final SnapshotLogonDecoder from)
    {
        staff.rule(from.participantId(), new Rule(from.kind(), from.factorId(), from.subject()));
    }

    void load(final SnapshotStaffDemandDecoder from)
    {
        staff.isDemanded = 1 == from.demanded();
    }

    void load(final SnapshotPassDecoder from)
    {
        final byte[] storedKey = new byte[Participants.KEY_LENGTH];
        from.getStoredKey(storedKey, 0, storedKey.length);
        staff.passes.add(new Pass(from.participantId(), storedKey, from.expireTimeNs(), from.timerId()));
    }

    void load(final SnapshotEmergencyDecoder from)
    {
        staff.emergencyNs = from.timeNs();
    }
}
