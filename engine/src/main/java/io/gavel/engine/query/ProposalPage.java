package io.gavel.engine.query;

import io.gavel.engine.participant.Proposals;
import io.gavel.engine.participant.Proposals.Proposal;
import io.gavel.schema.ProposalReplyEncoder;
import io.gavel.schema.Role;

/** Answers one ProposalQuery with the next proposal that the asker could confirm. */
record ProposalPage(Proposals proposals, Role role, long nowNs)
{
    private static final byte[] NO_COMMAND = {};

    ProposalReplyEncoder write(final long afterId, final ProposalReplyEncoder reply)
    {
        reply.controlOn((short)(proposals.isControlOn ? 1 : 0));
        for (final Proposal each : proposals.all)
        {
            if (each.id() > afterId && !each.isExpired(nowNs) && each.isFor(role))
            {
                return reply.proposalId(each.id()).proposerId(each.proposerId()).expireTimeNs(each.expireTimeNs())
                    .putCommand(each.command(), 0, each.command().length);
            }
        }

        return reply.putCommand(NO_COMMAND, 0, 0);
    }
}
