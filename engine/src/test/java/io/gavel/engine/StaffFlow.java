package io.gavel.engine;

import io.gavel.engine.participant.Participant;
import io.gavel.schema.AdmitStaffEncoder;
import io.gavel.schema.GrantPassEncoder;
import io.gavel.schema.LogonKind;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.SetFactorEncoder;
import io.gavel.schema.SetLogonEncoder;
import io.gavel.schema.SetStaffDemandEncoder;
import io.gavel.schema.StaffQueryEncoder;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;
import java.util.List;

import static io.gavel.engine.RandomFlow.OPERATOR;
import static io.gavel.engine.RandomFlow.RISK_OFFICER;

/** Takes one person through each kind of logon, and leaves him a pass. The flow's own staff keep their passwords. */
record StaffFlow(RandomFlow flow)
{
    private static final int CONSOLE = RandomFlow.MARKET_DATA_READER;

    void run()
    {
        setKind(CONSOLE, LogonKind.CONSOLE);
        send(CONSOLE, begin(new AdmitStaffEncoder()).name("paula").subject("s").role(Role.OPERATOR).why("test"));
        final Participant paula = flow.exchange.venue().participants().named("paula");
        if (null == paula)
        {
            return;
        }
        final int id = paula.participantId();
        setKind(id, LogonKind.EMERGENCY);
        setKind(OPERATOR, LogonKind.SERVICE);
        setKind(RISK_OFFICER, LogonKind.SERVICE);
        send(OPERATOR, begin(new SetStaffDemandEncoder()).demanded((short)1).why("test"));
        send(OPERATOR, begin(new SetStaffDemandEncoder()).why("test"));
        List.of(OPERATOR, RISK_OFFICER, id).forEach((each) -> setKind(each, LogonKind.PERSON));
        send(CONSOLE, begin(new SetFactorEncoder()).participantId(id).factorId(1).why("test"));
        setKind(id, LogonKind.PROVIDER);
        send(CONSOLE, begin(new GrantPassEncoder()).participantId(id).role(Role.OPERATOR).why("test")
            .durationNs(flow.random.nextInt(1_000_000_000)));
        send(CONSOLE, begin(new StaffQueryEncoder()).participantId(flow.random.nextInt(-1, 7)));
    }

    private void setKind(final int participantId, final LogonKind kind)
    {
        send(OPERATOR, begin(new SetLogonEncoder()).participantId(participantId).kind(kind).why("test"));
    }

    private <E extends MessageEncoderFlyweight> E begin(final E message)
    {
        return GoldenListings.begin(flow.encoder, message);
    }

    private void send(final int sender, final MessageEncoderFlyweight message)
    {
        message.buffer().putLong(message.offset(), flow.seq(sender), ByteOrder.LITTLE_ENDIAN);
        flow.send(sender, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }
}
