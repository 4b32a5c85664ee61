package io.gavel.engine;

import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Proposals;
import io.gavel.venue.Feature;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import static io.gavel.engine.RandomFlow.OPERATOR;

/** Two further operators turn two-person control on and off, and leave a proposal. Otherwise they are disabled. */
record TwoPersonFlow(RandomFlow flow)
{
    void run()
    {
        if (!flow.exchange.venue().behaviour().has(Feature.TWO_PERSON_CONTROL))
        {
            return;
        }
        final List<Integer> both = List.of("tess", "theo").stream().map(this::enabled).filter(Objects::nonNull)
            .map(Participant::participantId).toList();
        final Proposals proposals = flow.exchange.venue().participants().staff().proposals;
        if (both.size() == 2)
        {
            both.forEach((id) -> sendOnce(id, "SetTwoPersonControl", Map.of("on", "1")));
            sendOnce(both.get(0), "SetFeeAccount", Map.of("accountId", "1"));
            send("ProposalQuery", Map.of());
            List.copyOf(proposals.all).forEach((each) -> send("DropProposal", Map.of("proposalId", "" + each.id())));
            both.forEach((id) -> sendOnce(id, "SetTwoPersonControl", Map.of("on", "0")));
            sendOnce(both.get(0), "SetTwoPersonControl", Map.of("on", "1"));
        }
        both.forEach((id) -> send("DisableParticipant", Map.of("participantId", "" + id)));
    }

    private Participant enabled(final String name)
    {
        final Participant known = flow.exchange.venue().participants().named(name);
        if (null == known)
        {
            send("AddParticipant", Map.of("name", name, "role", "OPERATOR", "iterations", "4096"));
        }
        else
        {
            send("EnableParticipant", Map.of("participantId", "" + known.participantId()));
        }

        return flow.exchange.venue().participants().named(name);
    }

    private void send(final String message, final Map<String, String> fields)
    {
        flow.send(OPERATOR, SchemaMessage.named(message).encode(flow.encoder, flow.seq(OPERATOR), fields));
    }

    private void sendOnce(final int senderId, final String message, final Map<String, String> fields)
    {
        flow.sendOnce(senderId, SchemaMessage.named(message).encode(flow.encoder, 0, fields));
    }
}
