package io.gavel.sandbox;

import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

class IdsOfSeveralDaysTest
{
    // A few ids are kept in another way than many.
    @ParameterizedTest
    @ValueSource(ints = {3, 100})
    void shouldMoveTheIdsFromBeforeAnotherCalendarsDayWithTheirInstrument(final int count)
    {
        try (Sandbox sandbox = Sandbox.startWithShards(PromiseFlow.START, 0, 2))
        {
            sandbox.list(Market.of("AAPL"));
            sandbox.list(Market.of("BHP"));
            sandbox.list(Market.of("RIO").shard(1));
            done(sandbox.operator().instruments().setInstrument("BHP", 1, 0));
            done(sandbox.operator().instruments().setInstrument("RIO", 2, 0));
            done(sandbox.operator().day().setCalendar(0, PromiseFlow.hours("AAPL")));
            done(sandbox.operator().day().setCalendar(1, PromiseFlow.hours("BHP")));
            final Trader ann = sandbox.trader("ann");
            assertEquals(Set.of(RejectReason.NONE), send(ann, count));

            // It is 15:50 in New York then, and Tuesday has begun in Sydney.
            sandbox.clock().advance(Duration.ofMinutes(350));
            done(sandbox.operatorClient().shards().move("AAPL", 1));
            sandbox.operatorClient().shards().settled().join();
            assertEquals(Set.of(RejectReason.DUPLICATE_CL_ORD_ID), send(ann, count));

            sandbox.clock().advance(Duration.ofHours(20));
            assertEquals(Set.of(RejectReason.NONE), send(ann, count));
        }
    }

    // By a new client, which does not know the ids itself.
    private static Set<RejectReason> send(final Trader trader, final int count)
    {
        try (GavelClient client = GavelClient.connect(trader.context().connectionId(3)))
        {
            return IntStream.range(0, count).mapToObj((i) -> client.placeOrder(NewOrder.limit("AAPL", Side.BUY, 1, "1")
                .timeInForce(TimeInForce.IOC).account(trader.accountId()).clOrdId("id-" + i)).join().rejectReason())
                .collect(Collectors.toSet());
        }
    }
}
