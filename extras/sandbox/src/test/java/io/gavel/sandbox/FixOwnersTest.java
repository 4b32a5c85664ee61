package io.gavel.sandbox;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FixOrigin;
import io.gavel.client.FixSessionDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.StoredFixSession;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.OrderOriginDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.venue.FixWire;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.gavel.sandbox.ShardedVenue.accepted;
import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static io.gavel.schema.RejectReason.SESSION_FENCED;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two gateways take a FIX session from each other through the SDK, on a venue with shards. */
class FixOwnersTest extends TwoTradersOnShards
{
    private static final long KEY = FixWire.keyOf("ACME");
    private static final byte[] DEFINITION = {1, 2, 3};

    private final List<ExecutionReport> heard = new CopyOnWriteArrayList<>();
    private GavelClient first;
    private GavelClient second;

    @BeforeEach
    void defineTheSession()
    {
        done(operator.addParticipant("gateway", Sandbox.PASSWORD.toCharArray(), Role.GATEWAY));
        done(operator.defineFixSession("ACME", buyer.participantId(), DEFINITION));
        first = GavelClient.connect(venue.context("gateway").allShards().executionListener(heard::add));
        second = GavelClient.connect(venue.context("gateway").connectionId(1).allShards());
        await(CompletableFuture.allOf(first.shard(2).self(), second.shard(2).self()));
    }

    @AfterEach
    void closeTheGateways()
    {
        CloseHelper.closeAll(first, second);
    }

    private GavelClient as(final GavelClient gateway, final long owner, final String route)
    {
        return gateway.fromFix(new FixOrigin(KEY, owner, route)).onBehalfOf(buyer.participantId())
            .withDeadline(Sandbox.START.plus(Duration.ofDays(1)));
    }

    private NewOrder bid(final String symbol)
    {
        return NewOrder.limit(symbol, Side.BUY, 1, "10").account(buyerAccount);
    }

    private static void assertFenced(final CompletableFuture<?> answer)
    {
        final Throwable cause = assertThrows(CompletionException.class, () -> await(answer)).getCause();
        assertEquals(SESSION_FENCED, assertInstanceOf(CommandRejectedException.class, cause).reason());
    }

    @Test
    void shouldExecuteNothingOfAFormerOwnerOnAnyShard()
    {
        final long former = await(first.fixSessions().take(KEY, 0));
        final GavelClient old = as(first, former, "");
        final long orderId = await(old.placeOrder(bid("BBB"))).orderId();
        await(first.fixSessions().save(KEY, former, new byte[]{7}));

        assertFenced(second.fixSessions().take(KEY, 0));
        final long owner = await(second.fixSessions().take(KEY, former));

        assertTrue(owner > former);
        for (final String symbol : List.of("AAA", "BBB", "CCC"))
        {
            assertEquals(SESSION_FENCED, await(old.placeOrder(bid(symbol))).rejectReason());
        }
        assertEquals(SESSION_FENCED, await(old.cancelOrder(orderId)).rejectReason());
        assertEquals(SESSION_FENCED, await(old.replaceOrder(lower(orderId))).rejectReason());
        assertEquals(SESSION_FENCED, await(old.massCancel(MassCancel.all())).rejectReason());
        assertFenced(first.fixSessions().save(KEY, former, new byte[]{8}));
        assertEquals(1, heard.size(), heard::toString);
        assertEquals(1, await(buyer.openOrders(0)).size());
        final StoredFixSession stored = await(second.fixSessions().find("ACME")).orElseThrow();
        assertEquals(owner, stored.owner());
        assertArrayEquals(new byte[]{7}, stored.journal());

        assertEquals(RejectReason.NONE, await(as(second, owner, "").massCancel(MassCancel.all())).rejectReason());
        assertEquals(List.of(), await(buyer.openOrders(0)));
    }

    private static ReplaceOrder lower(final long orderId)
    {
        return ReplaceOrder.of(orderId).symbol("BBB").price(BigDecimal.ONE).quantity(BigDecimal.ONE);
    }

    @Test
    void shouldNameTheOriginOnlyBeforeTheTryThatHasItsFunds()
    {
        final String route = IntStream.range(0, FixOrigin.ROUTE_LENGTH_MAX)
            .mapToObj((i) -> Character.toString(255 - i)).collect(Collectors.joining());
        final long owner = await(first.fixSessions().take(KEY, 0));

        final long orderId = await(as(first, owner, route).placeOrder(bid("BBB"))).orderId();
        accepted(as(first, owner, "").replaceOrder(lower(orderId)));
        accepted(as(first, owner, "57=DESK").replaceOrder(lower(orderId).price(BigDecimal.TWO)));

        assertEquals(List.of("REJECTED NEEDS_FUNDS", route, "NEW NONE", "REPLACED NONE", "57=DESK", "REPLACED NONE"),
            originsAndReports(venue.shards.get(1)));
    }

    private static List<String> originsAndReports(final Sandbox shard)
    {
        final List<String> found = new ArrayList<>();
        final TypedEvents typed = new TypedEvents()
            .on(new OrderOriginDecoder(), (origin) -> found.add(origin.route()))
            .on(new ExecutionReportDecoder(), (report) -> found.add(report.execType() + " " + report.rejectReason()));
        try (Projection.Stream events = shard.events()
            .apply(Checkpoint.BEGINNING, (id, buffer, at, length, seq) -> typed.onMessage(buffer, at)))
        {
            while (events.reached().eventSeq() < shard.eventSeq())
            {
                events.poll();
            }
        }
        return found;
    }

    @Test
    void shouldTakeASessionWhileAShardIsAway()
    {
        final long former = await(first.fixSessions().take(KEY, 0));
        final GavelClient.Context context = venue.context("gateway").connectionId(2)
            .allShards((shard, id) -> shard.participant(id == 2 ? "nobody" : "gateway")).errorHandler((error) -> {});

        try (GavelClient cutOff = GavelClient.connect(context))
        {
            final long owner = await(cutOff.fixSessions().take(KEY, former));

            assertEquals(SESSION_FENCED, await(as(first, former, "").placeOrder(bid("BBB"))).rejectReason());
            accepted(as(second, owner, "").placeOrder(bid("CCC")));
            assertEquals(SESSION_FENCED, await(as(first, former, "").placeOrder(bid("CCC"))).rejectReason());
        }
    }

    @Test
    void shouldListManyLargeSessionsOnlyToOperatorsAndGateways()
    {
        final byte[] largest = new byte[FixWire.DEFINITION_BYTES_MAX];
        final FixSessionDesk desk = first.fixSessions();
        for (int i = 10; i < 40; i++)
        {
            final byte[] definition = i % 3 == 0 ? largest : DEFINITION;
            assertEquals(
                RejectReason.NONE, await(desk.adopt("S" + i, buyer.participantId(), definition)).rejectReason());
            await(desk.save(FixWire.keyOf("S" + i), 0, new byte[FixWire.JOURNAL_BYTES_MAX]));
        }
        done(operator.removeFixSession("ACME"));

        final List<StoredFixSession> all = await(venue.operator.fixSessions().all());

        assertEquals(IntStream.range(10, 40).mapToObj((i) -> "S" + i).toList(),
            all.stream().filter((each) -> !each.isRemoved()).map(StoredFixSession::compId).toList());
        assertTrue(all.getFirst().isRemoved());
        assertEquals(RejectReason.ALREADY_SO,
            await(desk.adopt("ACME", buyer.participantId(), DEFINITION)).rejectReason());
        assertTrue(await(desk.find("acme")).isEmpty());
        assertInstanceOf(QueryRejectedException.class,
            assertThrows(CompletionException.class, () -> await(buyer.fixSessions().all())).getCause());
        assertEquals(RejectReason.WRONG_SHARD, await(venue.operator.shard(1).operator()
            .defineFixSession("ACME", buyer.participantId(), DEFINITION)).rejectReason());
    }
}
