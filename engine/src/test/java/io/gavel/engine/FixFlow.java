package io.gavel.engine;

import io.gavel.engine.participant.FixSession;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.schema.Role;
import io.gavel.venue.Feature;
import io.gavel.venue.FixWire;

import java.nio.ByteOrder;
import java.util.Map;

import static io.gavel.engine.RandomFlow.OPERATOR;

/** An operator changes FIX sessions, and a gateway acts for them, as their owner or as another. */
record FixFlow(RandomFlow flow)
{
    private static final String GATEWAY = "fix-gateway";

    void run()
    {
        final Participants participants = flow.exchange.venue().participants();
        if (!flow.exchange.venue().behaviour().has(Feature.FIX_SESSIONS))
        {
            return;
        }
        if (!participants.hasName(GATEWAY))
        {
            send("AddParticipant", Map.of("name", GATEWAY, "role", Role.GATEWAY.name(), "iterations", "4096"));
        }
        final Participant gateway = participants.named(GATEWAY);
        final String compId = "FIX" + dice(6);
        final Map<String, String> definition =
            Map.of("compId", compId, "participantId", "" + dice(RandomFlow.TRADERS + 2), "definition", text(300));
        switch (dice(4))
        {
            case 0 -> send("RemoveFixSession", Map.of("compId", compId));
            case 1 -> send("DefineFixSession", definition);
            default -> send("FixSessionQuery", Map.of("compId", 0 == dice(2) ? "" : compId));
        }
        if (null != gateway)
        {
            sendOnce(gateway, "AdoptFixSession", definition);
            act(gateway, FixWire.keyOf(compId));
        }
    }

    private void act(final Participant gateway, final long key)
    {
        sendOnce(gateway, "TakeFixSession", Map.of("sessionKey", "" + key, "formerOwner", "" + anOwner(key)));
        sendOnce(gateway, "SaveFixSession",
            Map.of("sessionKey", "" + key, "owner", "" + anOwner(key), "journal", text(1_100)));
        sendOnce(gateway, "FenceFixSession", Map.of("sessionKey", "" + key, "owner", "" + anOwner(key)));
        for (int i = 0; i < 4; i++)
        {
            final int trader = 1 + dice(RandomFlow.TRADERS);
            final int length = flow.encoder.withDeadline(
                flow.encoder.withOrigin(flow.orders.next(trader), key, anOwner(key), 0 == dice(2) ? "" : text(260)));
            flow.encoder.buffer.putInt(length, trader, ByteOrder.LITTLE_ENDIAN);
            flow.sendOnce(gateway.participantId(), length + Integer.BYTES);
        }
    }

    // Mostly the one that the session has.
    private long anOwner(final long key)
    {
        final FixSession session = flow.exchange.venue().participants().fixSessions().get(key);
        return (null == session ? 0 : session.owner) + (0 == dice(3) ? dice(3) - 1 : 0);
    }

    private String text(final int lengthMax)
    {
        return "x".repeat(dice(lengthMax + 1));
    }

    private int dice(final int sides)
    {
        return flow.random.nextInt(sides);
    }

    private void send(final String message, final Map<String, String> fields)
    {
        flow.send(OPERATOR, SchemaMessage.named(message).encode(flow.encoder, flow.seq(OPERATOR), fields));
    }

    private void sendOnce(final Participant sender, final String message, final Map<String, String> fields)
    {
        flow.sendOnce(sender.participantId(), SchemaMessage.named(message).encode(flow.encoder, 0, fields));
    }
}
