package io.gavel.client.query;

import io.gavel.client.Proposal;
import io.gavel.client.Proposals;
import io.gavel.client.Staff;
import io.gavel.client.StaffLogon;
import io.gavel.schema.ProposalQueryEncoder;
import io.gavel.schema.ProposalReplyDecoder;
import io.gavel.schema.StaffQueryEncoder;
import io.gavel.schema.StaffReplyDecoder;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.client.transport.Message.message;

/** The questions on how staff log on, and on what waits for a second person. */
public final class StaffQueries
{
    private StaffQueries()
    {
    }

    /** All of them, unless the id is 0 or more, or the name is not empty. */
    public static Query<?, ?, Staff> of(final int participantId, final String name)
    {
        return new Query<StaffReplyDecoder, Staff, Staff>("the query for the staff", -1,
            (id, after) -> message(new StaffQueryEncoder()).correlationId(id).afterId((int)after)
                .participantId(participantId).name(name),
            new StaffReplyDecoder(),
            (reply, instruments, pages) ->
            {
                final List<StaffLogon> logons = new ArrayList<>();
                reply.logons().forEach((row) -> logons.add(logon(row)));
                pages.add(new Staff(reply.demanded() == 1, logons));
                return reply.nextId();
            },
            (pages) -> new Staff(
                pages.get(0).isDemanded(), pages.stream().flatMap((page) -> page.logons().stream()).toList()));
    }

    /** Of one shard. Each page has one proposal, and the last has none. */
    public static Query<?, ?, Proposals> proposals()
    {
        return new Query<ProposalReplyDecoder, Proposals, Proposals>("the query for the proposals", 0,
            (id, after) -> message(new ProposalQueryEncoder()).correlationId(id).afterId(after),
            new ProposalReplyDecoder(),
            (reply, instruments, pages) ->
            {
                pages.add(new Proposals(
                    reply.controlOn() == 1, reply.proposalId() == 0 ? List.of() : List.of(proposal(reply))));
                return reply.proposalId();
            },
            (pages) -> new Proposals(
                pages.get(0).isControlOn(), pages.stream().flatMap((page) -> page.waiting().stream()).toList()));
    }

    private static Proposal proposal(final ProposalReplyDecoder reply)
    {
        final byte[] command = new byte[Math.min(reply.commandLength(), reply.buffer().capacity())];
        reply.getCommand(command, 0, command.length);
        return new Proposal(
            reply.proposalId(), reply.proposerId(), Instant.EPOCH.plusNanos(reply.expireTimeNs()), command);
    }

    private static StaffLogon logon(final StaffReplyDecoder.LogonsDecoder row)
    {
        final byte[] salt = new byte[StaffReplyDecoder.LogonsDecoder.saltLength()];
        final byte[] keyStart = new byte[StaffReplyDecoder.LogonsDecoder.keyStartLength()];
        row.getSalt(salt, 0, salt.length);
        row.getKeyStart(keyStart, 0, keyStart.length);
        return new StaffLogon(row.participantId(), row.name(), WireEnum.ROLE.get(row.roleRaw()),
            WireEnum.LOGON_KIND.get(row.kindRaw()), row.disabled() == 1, row.needsPass() == 1, row.factorId(),
            row.passes(), row.iterations(), salt, keyStart, row.unclaimed() == 1);
    }
}
