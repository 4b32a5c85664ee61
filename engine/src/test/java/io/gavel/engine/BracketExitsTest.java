package io.gavel.engine;

import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Brackets get their exits in numbers, and in full venues, that no golden script can have. */
class BracketExitsTest
{
    private static final int MANY = 100_000;
    private static final long PRICE = 1_000_000;

    private final SmallVenue small = new SmallVenue(Integer.getInteger("exits.behaviour", Behaviour.NEWEST));
    private final int trader = small.addTrader();
    private final int maker = small.addTrader();
    private final List<Long> exits = new ArrayList<>();
    private final List<Long> triggered = new ArrayList<>();

    @BeforeEach
    void setUp()
    {
        small.operate((seq) -> small.encoder.adjustBalance(seq, maker, 2, 10 * MANY));
        small.reports = (report) ->
        {
            if (ExecType.NEW == report.execType() && 0 == report.clientSeq())
            {
                exits.add(report.orderId());
            }
            else if (ExecType.TRIGGERED == report.execType())
            {
                triggered.add(report.orderId());
            }
        };
    }

    @Test
    void shouldGiveAHundredThousandBracketsTheirExitsAndTriggerThemInOrderAfterARestart()
    {
        small.notice(new NodeNotice(128 << 20, 128 << 20, false, NodeNotice.NO_RESTORE));
        for (int i = 0; i < MANY; i++)
        {
            accept(trader, bracket(0 == i % 10 ? 0 : PRICE + 1 + i % 1_000, PRICE - 1 - i * 7_919L % MANY));
        }
        accept(maker, OrderSpec.limit(Side.SELL, MANY, PRICE));
        assertEquals(MANY, exits.size());
        assertEquals(MANY, small.venue().orders().openCount());

        small.restart();
        accept(maker, OrderSpec.limit(Side.BUY, MANY + 1, PRICE - MANY));
        accept(maker, OrderSpec.limit(Side.SELL, 1, PRICE - MANY));

        assertTrue(exits.equals(triggered), "one trade triggers all, in the order of their entry");
        assertEquals(0, small.venue().orders().openCount());
        assertEquals(0, shares());
    }

    @Test
    void shouldFreezeTrailingStopsWhereTheyWereWhileTheMarketMovesOn()
    {
        tradeAt(PRICE);
        final OrderSpec stop = OrderSpec.limit(Side.SELL, 1, 0);
        stop.type = OrdType.STOP;
        for (stop.trail = 1; stop.trail <= 2_000; stop.trail++)
        {
            accept(maker, stop);
        }
        tradeAt(PRICE + 5_000);
        final FrozenSnapshot frozen = new FrozenSnapshot(small.venue());
        small.exchange.freezeSnapshot(frozen);
        tradeAt(PRICE + 9_000);
        tradeAt(PRICE);
        triggered.clear();

        small.exchange = RecordedOutput.restore(RecordedOutput.records(frozen::write), small);
        tradeAt(PRICE + 3_500);

        assertEquals(1_500, triggered.size());
    }

    @Test
    void shouldLetExitsWaitOutsideABookThatHasNoRoom()
    {
        small.notice(new NodeNotice(8 << 20, 8 << 20, false, NodeNotice.NO_RESTORE));
        // Each take profit needs pages of its own, and far more than there is room for.
        final int count = 4_000;
        for (long i = 1; i <= count; i++)
        {
            accept(trader, bracket(i << 22, 0 == i % 2 ? 0 : PRICE - 1));
        }
        accept(maker, OrderSpec.limit(Side.BUY, count, PRICE - 1));
        accept(maker, OrderSpec.limit(Side.BUY, 1, PRICE));
        accept(maker, immediate(OrderSpec.limit(Side.SELL, count, PRICE)));
        assertEquals(count, exits.size());
        assertEquals(List.of(OrdType.ONE_CANCELS_OTHER, OrdType.LIMIT, OrdType.STOP, OrdType.LIMIT_IF_TOUCHED),
            Stream.of(0, 1, count - 2, count - 1)
                .map((i) -> small.venue().orders().ordType(small.venue().pool().find(exits.get(i)))).toList());
        assertEquals(RejectReason.PRICE_LEVELS_FULL, small.enter(trader, immediate(bracket(1L << 39, 0))));

        small.restart();
        accept(maker, immediate(OrderSpec.limit(Side.SELL, 2, PRICE - 1)));

        assertEquals(count / 2, shares());
    }

    @Test
    void shouldRefuseAnImmediateEntryWhoseExitWouldBeOneOrderTooMany()
    {
        accept(trader, bracket(0, 1));
        final OrderSpec bid = OrderSpec.limit(Side.BUY, 1, 2);
        for (int i = 1; i < Limits.OPEN_ORDERS_PER_PARTICIPANT_MAX; i++)
        {
            accept(trader, bid);
        }
        assertEquals(RejectReason.TOO_MANY_OPEN_ORDERS, small.enter(trader, immediate(bracket(0, 1))));
        accept(maker, OrderSpec.limit(Side.SELL, 1, PRICE));
        assertEquals(1, exits.size());
    }

    private static OrderSpec bracket(final long takeProfit, final long stopLoss)
    {
        final OrderSpec entry = OrderSpec.limit(Side.BUY, 1, PRICE);
        entry.takeProfit = takeProfit;
        entry.stopLoss = stopLoss;
        return entry;
    }

    private static OrderSpec immediate(final OrderSpec order)
    {
        order.tif = TimeInForce.IOC;
        return order;
    }

    private void tradeAt(final long price)
    {
        accept(maker, OrderSpec.limit(Side.SELL, 1, price));
        accept(trader, OrderSpec.limit(Side.BUY, 1, price));
    }

    private void accept(final int participant, final OrderSpec order)
    {
        assertEquals(RejectReason.NONE, small.enter(participant, order));
    }

    private long shares()
    {
        final Ledger ledger = small.venue().accounts().balances();
        return ledger.balance(ledger.find(trader, 2));
    }
}
