package io.gavel.ops.action;

import io.gavel.client.GavelClient;
import io.gavel.client.Proposal;
import io.gavel.client.Proposals;
import io.gavel.client.StaffLogon;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.rule.Limits;
import io.gavel.ops.action.Change.Outcome;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;

import java.util.List;

import static io.gavel.engine.participant.Proposals.OPERATORS_MIN;

/** What staff do under two-person control. */
public final class ProposalChanges
{
    private ProposalChanges()
    {
    }

    public static Proposals list(final GavelClient client) throws InterruptedException
    {
        return VenueOptions.await(client.operator().proposals().list());
    }

    public static Proposal find(final GavelClient client, final long proposalId) throws InterruptedException
    {
        return list(client).waiting().stream().filter(each -> each.proposalId() == proposalId).findAny()
            .orElseThrow(() -> new CommandFailure("no proposal " + proposalId + " waits for you: it was confirmed or " +
                "dropped, is over a day old, or needs an operator. See ./gavel proposal list"));
    }

    public static boolean isControlOn(final GavelClient client) throws InterruptedException
    {
        return list(client).isControlOn();
    }

    /** Refuses a venue in which, under the control, nobody could carry anything between shards. */
    public static void requireCourier(final GavelClient client) throws InterruptedException
    {
        if (StaffChanges.list(client).logons().stream().noneMatch(ProposalChanges::isCourier))
        {
            throw new CommandFailure("under two-person control the couriers between shards must log on as '" +
                StaffLogons.COURIER + "', an enabled operator without a second factor, and the venue has none. Add " +
                "it by ./gavel participant add " + StaffLogons.COURIER + " --role OPERATOR, keep its password only " +
                "on the couriers' machines, and start each courier with --participant " + StaffLogons.COURIER +
                ". If staff need second factors, exempt it by ./gavel staff logon " + StaffLogons.COURIER + " SERVICE");
        }
    }

    /**
     * Refuses to let a custodian begin the control in a venue that could not work under it.
     *
     * @param people how many operators have logons of their own.
     * @param optOut how the user says that one person runs the venue.
     */
    public static void requirePeople(final GavelClient client, final long people, final String optOut)
        throws InterruptedException
    {
        if (people < OPERATORS_MIN)
        {
            throw new IllegalArgumentException("two-person control begins when an asset gets a custodian. It needs " +
                OPERATORS_MIN + " operators with logons of their own, as it takes two to let a third back in, and " +
                "the venue has " + people + ". Add participants of the role OPERATOR. Or, if one person may pay out " +
                "alone, " + optOut);
        }
        if (client.isSharded())
        {
            requireCourier(client);
        }
    }

    /** The same for the operators that the venue has now. */
    public static void requirePeople(final GavelClient client, final String optOut) throws InterruptedException
    {
        requirePeople(client, StaffChanges.list(client).logons().stream()
            .filter(each -> each.role() == Role.OPERATOR && !each.isDisabled() && isPersonal(each)).count(), optOut);
    }

    /** Whether a logon is one person's alone. */
    public static boolean isPersonal(final StaffLogon logon)
    {
        return logon.participantId() != Limits.FIRST_OPERATOR_ID && !logon.name().equals(StaffLogons.COURIER) &&
            (logon.kind() == LogonKind.PERSON || logon.kind() == LogonKind.PROVIDER);
    }

    private static boolean isCourier(final StaffLogon logon)
    {
        final boolean isOfPrograms =
            logon.kind() == LogonKind.SERVICE || logon.kind() == LogonKind.PERSON && logon.factorId() == 0;
        final boolean canAct = logon.role() == Role.OPERATOR && !logon.isDisabled() && !logon.needsPass();

        return logon.name().equals(StaffLogons.COURIER) && isOfPrograms && canAct;
    }

    public static Change control(final boolean isOn)
    {
        final String state = isOn ? "on" : "off";
        final String reach = isOn ?
            "Whatever moves money or gives access will take two people. With only two operators, neither can " +
            "reset the other's password or second factor, so have three." :
            "One operator will be able to pay out alone.";
        return new Change("Two-person control will be " + state + ", once two operators have said so.", List.of(reach),
            actor ->
            {
                if (isOn && actor.client().isSharded())
                {
                    requireCourier(actor.client());
                }
                actor.send(operator -> operator.proposals().setControl(isOn));
                return new Outcome(Output.object().put("twoPersonControl", isOn), "two-person control is " + state);
            });
    }

    /** It asks the venue what the proposal's ids stand for. */
    public static Change confirm(final GavelClient client, final Proposal proposal) throws InterruptedException
    {
        final ProposalText text = new ProposalText(client);
        final String what = text.what(proposal);
        final String proposer = text.proposer(proposal);
        return new Change("This will be carried out: " + what + ".",
            List.of("It was proposed by " + proposer + ", whose reason is: " + text.why(proposal) + "."), actor ->
            {
                if (proposal.proposerId() == actor.client().participantId())
                {
                    throw new CommandFailure("you have proposed it yourself, so another person must confirm it");
                }
                final long resultId = actor.send(operator -> operator.proposals().confirm(proposal));
                return new Outcome(Output.object().put("proposalId", proposal.proposalId()).put("proposer", proposer)
                    .put("command", what).put("resultId", resultId),
                    "the proposal " + proposal.proposalId() + " of " + proposer + " is carried out: " + what);
            });
    }

    public static Change drop(final long proposalId)
    {
        return new Change("Nobody will be able to confirm proposal " + proposalId + ".", List.of(), actor ->
        {
            find(actor.client(), proposalId);
            actor.send(operator -> operator.proposals().drop(proposalId));
            return new Outcome(Output.object().put("proposalId", proposalId).put("dropped", true),
                "the proposal " + proposalId + " is dropped");
        });
    }
}
