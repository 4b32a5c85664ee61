package io.gavel.client;

import io.gavel.client.transport.Message;
import io.gavel.cluster.NodeBuild;
import io.gavel.engine.Exchange;
import io.gavel.engine.id.Restores;
import io.gavel.schema.AddAssetEncoder;
import io.gavel.schema.CommandRejectDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.venue.SchemaVersion;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs only in the copy that build-tools/next-schemas makes, where each message ends with one more field. */
class NextSchemasCheck
{
    private static final int NEXT = NodeBuild.newestBehaviour();

    private final SimulatedVenue venue = new SimulatedVenue(0, NEXT - 1);
    private final SimulatedClient operator = new SimulatedClient(venue, 0).connected();

    @BeforeEach
    void upgradeTheLeader()
    {
        venue.exchange().onNewLeadershipTerm(0, NEXT, Restores.NONE);
    }

    @Test
    void shouldSayThatACallNeedsNewerRulesUntilTheyAreActivated()
    {
        final SimulatedClient idle =
            new SimulatedClient(venue, 0, new GavelClient.Context().connectionId(1)).connected();

        final Throwable refusal =
            assertThrows(CompletionException.class, () -> idle.now(submit(idle, "NEW"))).getCause();
        assertInstanceOf(VersionMismatchException.class, refusal);
        assertTrue(refusal.getMessage().endsWith("./gavel activate " + NEXT), refusal.getMessage());
        assertEquals(RejectReason.NONE, idle.now(idle.client().operator().addAsset("OLD", 0)).rejectReason());

        activate(NEXT);
        idle.run();

        final AdminReport report = idle.now(submit(idle, "NEW"));
        assertEquals(RejectReason.NONE, report.rejectReason());
        assertEquals("because", report.why());
    }

    @Test
    void shouldRefuseANewerMessageAsAnOlderBuildDoes()
    {
        final UnsafeBuffer message = Message.bytes(withNewField("NEW"));
        final long session = venue.openSession(0);

        venue.onMessage(session, Arrays.copyOf(message.byteArray(), message.capacity()));

        assertEquals(RejectReason.UNSUPPORTED_VERSION, new CommandRejectDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(venue.outbox(session).get(0)), 0, new MessageHeaderDecoder()).reason());
    }

    @Test
    void shouldTakeOlderOrdersUnderTheNextRulesAndWriteSnapshotsThatLoad()
    {
        operator.list("AAPL", "0.01", 1);
        final GavelOperator calls = operator.client().operator();
        final int traderId = (int)operator.now(calls.addParticipant("ann", "x".toCharArray(), Role.TRADER)).resultId();
        final long account = operator.now(calls.addAccount(traderId)).resultId();
        operator.now(calls.deposit(account, "USD", new BigDecimal(10_000)));
        final SimulatedClient trader = new SimulatedClient(venue, traderId).connected();
        activate(NEXT);

        final ExecutionReport placed = trader.now(trader.client().placeOrder(NewOrder
            .limit("AAPL", Side.BUY, 10, "100.00").account(account).clOrdId("bracket")
            .bracket(new BigDecimal("110.00"), null, null)));

        assertEquals(RejectReason.NONE, placed.rejectReason());
        assertEquals("bracket", placed.clOrdId());
        final Exchange loaded = new SimulatedVenue(0, NEXT - 1).exchange();
        assertEquals(11_000, venue.exchange().venue().orders().takeProfitTicks(0));
        venue.exchange().writeSnapshot((record, offset, length) ->
        {
            assertEquals(SchemaVersion.numberOf(NEXT), SchemaVersion.numberIn(record, offset));
            loaded.onSnapshotRecord(record, offset, length);
        });
        assertEquals(venue.exchange().stateHash(), loaded.stateHash());
    }

    private void activate(final int version)
    {
        assertEquals(RejectReason.NONE,
            operator.now(operator.client().operator().activateBehaviour(version, version)).rejectReason());
    }

    private static CompletableFuture<AdminReport> submit(final SimulatedClient client, final String symbol)
    {
        return client.core().submit(withNewField(symbol), null);
    }

    private static AddAssetEncoder withNewField(final String symbol)
    {
        final AddAssetEncoder command = Message.message(new AddAssetEncoder()).symbol(symbol).why("because");
        command.buffer().putLong(command.limit() - Long.BYTES, 7);
        return command;
    }
}
