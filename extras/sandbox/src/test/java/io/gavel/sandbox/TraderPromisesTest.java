package io.gavel.sandbox;

import io.gavel.client.ExecutionReport;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * What a trader may rely on, checked from his own reports alone. Unlike the engine's models, these checks share no
 * definition with the engine: a session is a date in the instrument's zone, and a worth is what the fills say.
 */
class TraderPromisesTest
{
    private enum Promise
    {
        SESSION_WITHIN_LIMITS, ORDER_WITHIN_CAP, ID_TRADES_ONCE, STOP_HAS_ITS_ROOM
    }

    private long fills;
    private long stopFills;

    @Test
    void shouldKeepThePromisesOnOneClusterAndOnTwoShards()
    {
        keepPromises(12);
    }

    @Test
    @Tag("long")
    void shouldKeepThePromisesOverManySeeds()
    {
        keepPromises(2_000);
    }

    private void keepPromises(final int seeds)
    {
        for (long seed = 1; seed <= seeds; seed++)
        {
            final Sandbox sandbox = 0 == seed % 2 ?
                Sandbox.startWithShards(PromiseFlow.START, seed, 2) : Sandbox.start(PromiseFlow.START, seed);

            assertEquals(Set.of(), brokenIn(sandbox), "seed " + seed);
        }
        assertTrue(fills > 5L * seeds && stopFills > seeds / 2, fills + " fills, " + stopFills + " of them by stops");
    }

    private Set<Promise> brokenIn(final Sandbox sandbox)
    {
        try (sandbox)
        {
            final PromiseFlow flow = new PromiseFlow(sandbox, sandbox.seed());

            return brokenBy(flow.run(), flow.limits);
        }
    }

    private Set<Promise> brokenBy(final List<ExecutionReport> reports, final PromiseFlow.Limits limits)
    {
        final List<ExecutionReport> trades = reports.stream().filter((r) -> ExecType.TRADE == r.execType()).toList();
        final Map<Long, List<ExecutionReport>> byOrder =
            trades.stream().collect(Collectors.groupingBy(ExecutionReport::orderId));
        fills += trades.size();
        stopFills += trades.stream().filter((trade) -> 0 != trade.stopPriceTicks()).count();

        final Set<Promise> broken = EnumSet.noneOf(Promise.class);
        if (grouped(trades, TraderPromisesTest::session).stream().anyMatch((each) -> isBeyond(each, limits)))
        {
            broken.add(Promise.SESSION_WITHIN_LIMITS);
        }
        if (byOrder.values().stream().anyMatch((each) -> worth(each) > limits.orderWorth()))
        {
            broken.add(Promise.ORDER_WITHIN_CAP);
        }
        if (grouped(trades, (trade) -> session(trade) + trade.clOrdId()).stream()
            .anyMatch((each) -> each.stream().map(ExecutionReport::orderId).distinct().count() > 1))
        {
            broken.add(Promise.ID_TRADES_ONCE);
        }
        if (reports.stream().anyMatch((end) -> isStopCutShort(end, byOrder.getOrDefault(end.orderId(), List.of()))))
        {
            broken.add(Promise.STOP_HAS_ITS_ROOM);
        }

        return broken;
    }

    private static boolean isBeyond(final List<ExecutionReport> session, final PromiseFlow.Limits limits)
    {
        return session.stream().mapToLong(ExecutionReport::lastQtyLots).sum() > limits.dayLots() ||
            worth(session) > Math.min(limits.dayNotional(), limits.dayWorth());
    }

    // The book and the balance have other reasons. A limit may end a stop only once prices above its stop price have
    // used up its room.
    private static boolean isStopCutShort(final ExecutionReport end, final List<ExecutionReport> trades)
    {
        return OrdType.STOP == end.ordType() && CancelReason.DAY_LIMIT == end.cancelReason() &&
            worth(trades) + PromiseFlow.HIGHEST_PRICE <= end.orderQtyLots() * end.stopPrice().longValue();
    }

    private static Collection<List<ExecutionReport>> grouped(
        final List<ExecutionReport> trades, final Function<ExecutionReport, String> key)
    {
        return trades.stream().collect(Collectors.groupingBy(key)).values();
    }

    private static String session(final ExecutionReport trade)
    {
        return trade.symbol() + " " + PromiseFlow.session(trade.symbol(), Instant.EPOCH.plusNanos(trade.timeNs()));
    }

    private static long worth(final List<ExecutionReport> trades)
    {
        return trades.stream().mapToLong((trade) -> trade.lastPx().multiply(trade.lastQty()).longValueExact()).sum();
    }
}
