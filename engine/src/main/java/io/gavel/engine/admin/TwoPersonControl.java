package io.gavel.engine.admin;

import io.gavel.engine.command.CommandContext;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.Proposals;
import io.gavel.engine.participant.Proposals.Proposal;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.DropProposalDecoder;
import io.gavel.schema.ProposalEndedEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.SetTwoPersonControlDecoder;
import io.gavel.schema.TwoPersonControlSetEncoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.ProposedCommands;

/**
 * Holds a command of staff back until a second person sends it too. The first one's is only kept, as a proposal. The
 * second one's is executed as any other command is, so no handler knows of this.
 */
final class TwoPersonControl
{
    private final CommandContext context;
    private final Participants participants;
    private final Proposals proposals;

    TwoPersonControl(final CommandContext context)
    {
        this.context = context;
        participants = context.venue.participants();
        proposals = participants.staff().proposals;
    }

    /** To turn the control on takes two people too. That shows that two are there. */
    boolean takesTwo(final InboundMessage command, final Participant sender)
    {
        if (AdminCommand.SET_TWO_PERSON_CONTROL == command.adminCommand())
        {
            return proposals.isControlOn != isOn(command.decode(new SetTwoPersonControlDecoder()));
        }

        return proposals.isControlOn && StaffLogons.isStaff(sender.role()) && !SoleCommands.include(command, sender);
    }

    /**
     * Gives the proposal of another person that a command confirms. If there is none, it keeps the command as a
     * proposal, emits AdminReport, and gives null.
     */
    Proposal confirmOrPropose(final InboundMessage message, final Participant sender)
    {
        final byte[] command = message.bytes();
        proposals.all.removeIf((each) -> each.isExpired(context.venue.timeNs()));
        final Proposal same = sameAs(command);
        if (null == same)
        {
            propose(command, sender);
            return null;
        }
        if (same.proposerId() == sender.participantId() || !counts(sender, same))
        {
            context.answerWithProposal(same.id());
            return null;
        }
        if (counts(participants.get(same.proposerId()), same))
        {
            return same;
        }
        // A program has proposed it, or somebody who has left since. So the sender is only the first person.
        if (propose(command, sender))
        {
            end(same, false);
        }

        return null;
    }

    private Proposal sameAs(final byte[] command)
    {
        for (final Proposal each : proposals.all)
        {
            if (ProposedCommands.areSame(each.command(), command))
            {
                return each;
            }
        }

        return null;
    }

    private boolean counts(final Participant who, final Proposal proposal)
    {
        final boolean isBarred =
            who.isDisabled() || context.venue.killSwitches().isKilledByVenue(Scope.PARTICIPANT, who.participantId());

        return !isBarred && participants.staff().isOnePerson(who) && proposal.isFor(who.role());
    }

    private boolean propose(final byte[] command, final Participant sender)
    {
        if (command.length > Proposals.COMMAND_BYTES_MAX || !proposals.hasRoomFor(sender.participantId()))
        {
            context.answer(0, RejectReason.TOO_MANY);
            return false;
        }
        final long id = ProposedCommands.id(context.venue.eventSeq() + 1, context.venue.shards().ownId);
        proposals.all.add(
            new Proposal(id, sender.participantId(), context.venue.timeNs() + Proposals.LIFE_NS, command));
        context.answerWithProposal(id);

        return true;
    }

    /** Emits ProposalEnded. */
    void end(final Proposal proposal, final boolean isConfirmed)
    {
        proposals.all.removeIf((each) -> each == proposal);
        context.events.flushIfHalfFull();
        context.events.begin(new ProposalEndedEncoder()).proposalId(proposal.id()).proposerId(proposal.proposerId())
            .confirmed((short)(isConfirmed ? 1 : 0));
    }

    /** Emits AdminReport and ProposalEnded. Whoever could confirm a proposal may drop it. */
    void onDrop(final DropProposalDecoder command)
    {
        final Proposal proposal = proposals.get(command.proposalId(), context.venue.timeNs());
        if (null == proposal)
        {
            context.answer(0, RejectReason.ALREADY_SO);
            return;
        }
        final boolean mayDrop = proposal.isFor(participants.get(context.participantId()).role());
        if (context.answer(0, mayDrop ? RejectReason.NONE : RejectReason.NOT_PERMITTED))
        {
            end(proposal, false);
        }
    }

    /** Emits AdminReport and TwoPersonControlSet. Without the control, no proposal is left to be confirmed later. */
    void onSet(final SetTwoPersonControlDecoder command)
    {
        final boolean isOn = isOn(command);
        if (context.answer(0, isOn == proposals.isControlOn ? RejectReason.ALREADY_SO : RejectReason.NONE))
        {
            proposals.control(isOn);
            context.events.begin(new TwoPersonControlSetEncoder()).on((short)(isOn ? 1 : 0));
        }
    }

    private static boolean isOn(final SetTwoPersonControlDecoder command)
    {
        return 0 != command.on();
    }
}
