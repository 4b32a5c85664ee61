package io.gavel.engine;

import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.session.MessageGroup;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.CommandOutcomeDecoder;
import io.gavel.schema.CommandRejectDecoder;
import io.gavel.schema.CommandsThrottledDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.ShardMapQueryEncoder;
import io.gavel.schema.Side;
import io.gavel.schema.ThrottledCommandsEncoder;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.EventStream;
import io.gavel.venue.Feature;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.engine.SmallVenue.OPERATOR;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ThrottlingTest implements EngineOutput
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<String> heard = new ArrayList<>();
    private SmallVenue venue;
    private int trader;
    private int gateway;

    // A snapshot moves the venue to an engine whose output this test hears.
    private void open(final int behaviour)
    {
        venue = new SmallVenue(behaviour);
        trader = venue.addTrader();
        venue.operate(seq -> venue.encoder.addParticipant(seq, "web", Role.GATEWAY, 4_096));
        gateway = trader + 1;
        venue.connect(gateway);
        final Exchange heardOne = new Exchange(this, Behaviour.NEWEST);
        venue.exchange.writeSnapshot(heardOne::onSnapshotRecord);
        venue.exchange = heardOne;
    }

    @Test
    void shouldRefuseHeldCommandsOnceAndKeepTheOutcomeOfOneThatWasExecuted()
    {
        open(Feature.THROTTLING.behaviour());
        venue.buy(trader, 100, TimeInForce.DAY);
        heard.clear();

        hold(trader, 1, trader, 3);
        expect("count 2 of " + trader, "outcome 1 NONE", "reject 2 THROTTLED used", "reject 3 THROTTLED used");

        hold(trader, 3, trader, 1);
        expect("reject 3 THROTTLED used");

        // Its client has missed the answer, and sends it again when the throttle is over.
        venue.send(trader, venue.encoder.newOrder(2, venue.order));
        expect("useless ORDERS of " + trader, "reject 2 THROTTLED used");
        assertEquals(4, venue.seq(trader));

        hold(trader, 5, trader, 1);
        expect("reject 5 CLIENT_SEQ_GAP");
    }

    @Test
    void shouldCountAGatewaysHeldCommandsForEachOwner()
    {
        open(Feature.THROTTLING.behaviour());

        hold(gateway, 1, trader, 1, 77, 1);

        expect("count 1 of " + trader, "count 1 of 77", "reject 1 THROTTLED used", "reject 2 THROTTLED used");
    }

    @Test
    void shouldTakeNoHeldCommandsBeyondAWindowOrBeforeTheirActivation()
    {
        open(Feature.THROTTLING.behaviour());
        hold(trader, 1, trader, Limits.COMMAND_WINDOW, trader, 1);
        assertEquals(1, venue.seq(trader));

        open(Feature.THROTTLING.behaviour() - 1);
        hold(trader, 1, trader, 1);
        assertEquals(1, venue.seq(trader));
    }

    @Test
    void shouldChargeAMemberForAllThatIsRefusedOrChangesNothing()
    {
        open(Feature.THROTTLING.behaviour());
        final CommandEncoder encoder = venue.encoder;

        venue.buy(trader, 100, TimeInForce.DAY);
        venue.buy(trader, -1, TimeInForce.DAY);
        venue.send(trader, encoder.cancel(venue.seq(trader), 0, "none"));
        venue.send(trader, encoder.massCancel(venue.seq(trader), 0, 0, Side.SELL));
        venue.send(trader, encoder.selfQuery());
        venue.send(trader, encoder.resume(Long.MAX_VALUE - 1, 0));

        expect("useful of 1", "useless ORDERS of 1", "useless CANCELS of 1", "useless EXITS of 1",
            "useless QUERIES of 1", "useless RESUMES of 1");
    }

    @Test
    void shouldCountKillsApartAndChargeForRepeatsAndQuestionsAboutShards()
    {
        open(Feature.THROTTLING.behaviour());
        final CommandEncoder encoder = venue.encoder;
        final AdminEncoder admin = new AdminEncoder(encoder);
        venue.addAccount(trader);
        final var accounts = venue.venue().participants().get(trader).accountIds();
        heard.clear();

        encoder.requestKey = 7;
        for (int i = 0; i < 2; i++)
        {
            venue.send(trader, admin.transfer(venue.seq(trader), accounts.getInt(0), accounts.getInt(1), 1, 5));
        }
        for (int i = 0; i < 2; i++)
        {
            venue.send(trader, admin.kill(venue.seq(trader), Scope.PARTICIPANT, trader));
        }
        new ShardMapQueryEncoder().wrapAndApplyHeader(encoder.buffer, 0, new MessageHeaderEncoder());
        venue.send(trader, MessageHeaderEncoder.ENCODED_LENGTH + ShardMapQueryEncoder.BLOCK_LENGTH);

        expect("useful of 1", "useless ORDERS of 1", "useful of 1", "useless KILLS of 1", "useless QUERIES of 1");
    }

    @Test
    void shouldChargeATraderForHisCommandsAtAGatewayAndNobodyForAnothers()
    {
        open(Feature.THROTTLING.behaviour());
        final CommandEncoder encoder = venue.encoder;

        sendFor(gateway, trader, encoder.cancel(venue.seq(gateway), 0, "none"));
        sendFor(gateway, trader, encoder.selfQuery());
        venue.send(gateway, encoder.cancel(venue.seq(gateway), 0, "none"));
        sendFor(OPERATOR, trader, encoder.cancel(venue.seq(OPERATOR), 0, "none"));
        expect("useless CANCELS of " + trader);

        sendFor(trader, gateway, encoder.cancel(venue.seq(trader), 0, "none"));
        expect("useless CANCELS of " + trader);
    }

    @Test
    void shouldFindOnlyCancelsWorthTheLastOfADisk()
    {
        open(Feature.THROTTLING.behaviour());
        venue.order.lots = 5;
        venue.buy(trader, 100, TimeInForce.DAY, "a");
        venue.notice(new NodeNotice(1L << 30, 1L << 27, true, NodeNotice.NO_RESTORE));
        heard.clear();

        venue.send(trader, venue.encoder.replace(venue.seq(trader), 0, "a", "", 4, 100));
        assertEquals(RejectReason.NONE.value(), venue.venue().participants().get(trader).connection(0).outcomes()
            .reason(2));
        venue.send(trader, venue.encoder.cancel(venue.seq(trader), 0, "a"));

        expect("useless ORDERS of " + trader, "useful of " + trader);
    }

    private void sendFor(final int sender, final int owner, final int length)
    {
        venue.encoder.buffer.putInt(length, owner, ByteOrder.LITTLE_ENDIAN);
        venue.send(sender, length + Integer.BYTES);
    }

    private void hold(final int session, final long firstSeq, final int... ownersAndCounts)
    {
        final ThrottledCommandsEncoder held = new ThrottledCommandsEncoder()
            .wrapAndApplyHeader(venue.encoder.buffer, 0, new MessageHeaderEncoder()).clientSeq(firstSeq);
        final ThrottledCommandsEncoder.OwnersEncoder owners = held.ownersCount(ownersAndCounts.length / 2);
        for (int i = 0; i < ownersAndCounts.length; i += 2)
        {
            owners.next().participantId(ownersAndCounts[i]).commands(ownersAndCounts[i + 1]);
        }
        venue.send(session, MessageHeaderEncoder.ENCODED_LENGTH + held.encodedLength());
    }

    private void expect(final String... lines)
    {
        assertEquals(List.of(lines), heard);
        heard.clear();
    }

    @Override
    public void onUsefulCommand(final int participantId)
    {
        heard.add("useful of " + participantId);
    }

    @Override
    public void onUselessMessage(final int participantId, final MessageGroup group, final long logTimeNs)
    {
        heard.add("useless " + group + " of " + participantId);
    }

    @Override
    public void onEventBatch(
        final long firstSeq, final long lastSeq, final DirectBuffer buffer, final int offset, final int length)
    {
        EventStream.forEachEvent(new MessageHeaderDecoder(), buffer, offset, length, (id, bytes, at, _, _) ->
        {
            if (CommandsThrottledDecoder.TEMPLATE_ID == id)
            {
                final var event = new CommandsThrottledDecoder().wrapAndApplyHeader(bytes, at, header);
                heard.add("count " + event.count() + " of " + event.participantId());
            }
        });
    }

    @Override
    public void onSessionMessage(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId = CommandRejectDecoder.SCHEMA_ID == header.wrap(buffer, offset).schemaId() ?
            header.templateId() : 0;
        if (CommandRejectDecoder.TEMPLATE_ID == templateId)
        {
            final CommandRejectDecoder reject = new CommandRejectDecoder().wrapAndApplyHeader(buffer, offset, header);
            heard.add("reject " + reject.clientSeq() + " " + reject.reason() +
                (reject.clientSeq() < reject.expectedClientSeq() ? " used" : ""));
        }
        else if (CommandOutcomeDecoder.TEMPLATE_ID == templateId)
        {
            final var outcome = new CommandOutcomeDecoder().wrapAndApplyHeader(buffer, offset, header);
            heard.add("outcome " + outcome.clientSeq() + " " + outcome.reason());
        }
    }
}
