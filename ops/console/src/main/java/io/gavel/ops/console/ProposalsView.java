package io.gavel.ops.console;

import io.gavel.client.Proposal;
import io.gavel.client.Proposals;
import io.gavel.ops.action.ProposalChanges;
import io.gavel.ops.action.ProposalText;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.console.Action.Plan;
import io.gavel.schema.Role;

import java.util.List;

/** Two-person control, and the commands that wait for a second person. */
final class ProposalsView implements View
{
    private static final String PROPOSAL = "proposal";

    @Override
    public String title()
    {
        return "Proposals";
    }

    @Override
    public List<Action> actions()
    {
        return List.of(
            new Action("confirm-proposal", "Confirm a proposal", Role.RISK_OFFICER, List.of(), ProposalsView::confirm),
            new Action("drop-proposal", "Drop a proposal", Role.RISK_OFFICER, List.of(),
                call -> call.plan(ProposalChanges.drop(idOf(call)), null, outcome -> outcome)),
            new Action("two-person-on", "Turn two-person control on", Role.OPERATOR, List.of(),
                call -> call.plan(ProposalChanges.control(true), null, outcome -> outcome)),
            new Action("two-person-off", "Turn two-person control off", Role.OPERATOR, List.of(),
                call -> call.plan(ProposalChanges.control(false), "one person", outcome -> outcome)));
    }

    @Override
    public Page page(final Call call) throws InterruptedException
    {
        final Page page = new Page(title(), 10);
        final Proposals proposals = ProposalChanges.list(call.client());
        final ProposalText text = new ProposalText(call.client());
        final List<Integer> away = call.outOfReach();
        final Page.Panel waiting = page.panel("Waiting for a second person").empty("Nothing waits.")
            .note(away.isEmpty() ? null : "No answer from " + ShardCalls.named(away) + ", where more may wait.")
            .columns("Proposal", "By", "What", "Why", "");
        for (final Proposal each : proposals.waiting())
        {
            waiting.row(each.proposalId(), text.proposer(each), text.what(each), text.why(each), buttons(call, each));
        }
        if (proposals.isControlOn())
        {
            page.panel("Two-person control").note("It is on: whatever moves money or gives access takes two people.")
                .buttons(Cell.button("Turn it off", "two-person-off"));
        }
        else
        {
            page.panel("Two-person control").note("It is off: one operator can pay out alone.")
                .buttons(Cell.button("Turn it on", "two-person-on"));
        }
        return page;
    }

    private static List<Cell> buttons(final Call call, final Proposal proposal)
    {
        final Cell drop = Cell.button("Drop", "drop-proposal", PROPOSAL, proposal.proposalId());
        return proposal.proposerId() == call.client().participantId() ? List.of(drop) :
            List.of(Cell.button("Confirm", "confirm-proposal", PROPOSAL, proposal.proposalId()), drop);
    }

    private static Plan confirm(final Call call) throws InterruptedException
    {
        final Proposal proposal = ProposalChanges.find(call.client(), idOf(call));
        return call.plan(ProposalChanges.confirm(call.client(), proposal), "confirm", outcome -> outcome);
    }

    private static long idOf(final Call call)
    {
        return call.number(PROPOSAL, 1, Long.MAX_VALUE);
    }
}
