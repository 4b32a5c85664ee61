package io.gavel.client;

import io.gavel.client.query.StaffQueries;
import io.gavel.client.transport.Message;
import io.gavel.schema.DropProposalEncoder;
import io.gavel.schema.SetTwoPersonControlEncoder;
import io.gavel.venue.ProposedCommands;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.client.transport.Message.message;

/**
 * Two-person control. Under it, a command of staff that moves money or gives access is only kept as a proposal, and its
 * report has a {@link AdminReport#proposalId()}. It is carried out when another person confirms it. The calls fail as
 * those of {@link GavelOperator} do.
 */
public final class ProposalDesk
{
    private final GavelOperator operator;

    ProposalDesk(final GavelOperator operator)
    {
        this.operator = operator;
    }

    /** Turns the control on or off. Either is a proposal first. */
    public CompletableFuture<AdminReport> setControl(final boolean isOn)
    {
        return operator.submit(message(new SetTwoPersonControlEncoder()).on(Message.flag(isOn)).why(operator.why()));
    }

    /** Those of each shard within reach. The first of them says whether the control is on. */
    public CompletableFuture<Proposals> list()
    {
        final List<CompletableFuture<Proposals>> answers = operator.staff().shardsWithinReach().stream()
            .map((shard) -> shard.core().ask(StaffQueries.proposals())).toList();

        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).thenApply((all) -> new Proposals(
            answers.get(0).join().isControlOn(),
            answers.stream().flatMap((answer) -> answer.join().waiting().stream()).toList()));
    }

    /**
     * Sends the proposed command under this operator's name and reason, and gives that command's report. A proposal
     * whose command is rejected stays. The report names a proposal again where a further person is needed: if this is
     * the proposer, or either of the two is a program.
     */
    public CompletableFuture<AdminReport> confirm(final Proposal proposal)
    {
        final UnsafeBuffer command = new UnsafeBuffer(ProposedCommands.withWhy(proposal.command(), operator.why()));
        final GavelOperator sender = onShardOf(proposal.proposalId());

        return sender.route().submit(command, null, Message.ONESELF, sender.core().newCommandFuture());
    }

    /** The report says ALREADY_SO where no such proposal waits. */
    public CompletableFuture<AdminReport> drop(final long proposalId)
    {
        AdminChecks.check(proposalId > 0, "proposalId " + proposalId + ": expected more than 0");

        return onShardOf(proposalId)
            .submit(message(new DropProposalEncoder()).proposalId(proposalId).why(operator.why()));
    }

    private GavelOperator onShardOf(final long proposalId)
    {
        final Route route = operator.route();
        final int shardId = ProposedCommands.shardOf(proposalId);
        final boolean isKnown = route.isSpread() && shardId < route.router().cores().count();

        return isKnown ? new GavelOperator(route.to(shardId), operator.why()) : operator;
    }
}
