package io.gavel.engine;

import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.process.Jvm;
import io.gavel.schema.OrdType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

import static io.gavel.engine.SmallVenue.OPERATOR;
import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static io.gavel.schema.RejectReason.CL_ORD_IDS_FULL;
import static io.gavel.schema.RejectReason.DISK_FULL;
import static io.gavel.schema.RejectReason.DUPLICATE_CL_ORD_ID;
import static io.gavel.schema.RejectReason.INVALID_CAPACITY;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.ORDERS_FULL;
import static io.gavel.schema.TimeInForce.GTC;
import static io.gavel.schema.TimeInForce.IOC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CapacityTest
{
    private static final long CAPACITY = 16 << 20;

    private final SmallVenue small = new SmallVenue(CAPACITY, 2 * CAPACITY);

    private static int acceptedUntil(final RejectReason expected, final Supplier<RejectReason> command)
    {
        int count = 0;
        RejectReason reason;
        while (NONE == (reason = command.get()) && count < 5_000_000)
        {
            count++;
        }
        assertEquals(expected, reason);
        return count;
    }

    @Test
    void shouldRefuseTheHeaviestFirstAndLeaveRoomForWhoComesLater()
    {
        final int light = small.addTrader();
        final long orders = Table.ORDERS.shareBytes(CAPACITY) / Table.ORDER_BYTES;
        int before = Integer.MAX_VALUE;
        for (int i = 0; i < 10; i++)
        {
            final int trader = small.addTrader();
            final int accepted = acceptedUntil(ORDERS_FULL, () -> small.buy(trader, 100, GTC));
            assertTrue(accepted > (0 == i ? orders * 0.8 : 20) && accepted < before, i + ": " + accepted);
            before = accepted;
            assertEquals(NONE, small.buy(light, 100, GTC));
            assertEquals(NONE, small.buy(trader, 100, IOC), "it stays in no table");
        }
        assertTrue(small.venue().orders().openCount() <= orders);
    }

    @Test
    void shouldRefuseTheSameOrderWhetherOtherInputsComeBetweenOrNot()
    {
        final SmallVenue busy = new SmallVenue(CAPACITY, 2 * CAPACITY);
        final int trader = small.addTrader();
        busy.addTrader();
        RejectReason reason = NONE;
        // Prices so far apart that each order takes nearly as much as one can.
        for (long far = 1; NONE == reason; far++)
        {
            busy.exchange.onTimer(0, 1);
            reason = busy.buy(trader, far << 26, GTC);
            assertEquals(reason, small.buy(trader, far << 26, GTC), "order " + far);
        }
        assertEquals(RejectReason.PRICE_LEVELS_FULL, reason);
    }

    @Test
    @Tag("slow")
    void shouldLetTheHeaviestLogOnAndReduceInAFullVenue()
    {
        final int heavy = small.addTrader();
        final int other = small.addTrader();
        small.order.lots = 5;
        assertEquals(NONE, small.buy(heavy, 100, GTC, "first"));
        acceptedUntil(ORDERS_FULL, () -> small.buy(heavy, 100, GTC));
        acceptedUntil(CL_ORD_IDS_FULL, () -> small.buy(other, 100, IOC, small.randomId()));
        acceptedUntil(CL_ORD_IDS_FULL, () -> small.buy(heavy, 100, IOC, small.randomId()));

        assertEquals(CL_ORD_IDS_FULL,
            small.send(heavy, small.encoder.replace(small.seq(heavy), 0, "first", "more", 6, 100)));
        assertEquals(NONE, small.send(heavy, small.encoder.replace(small.seq(heavy), 0, "first", "less", 4, 100)));
        small.exchange.onSessionOpened(-1, heavy, BY_PASSWORD, 1);
        small.send(-1, small.encoder.resume(0, 1));
        assertEquals(-1, small.venue().participants().get(heavy).connection(1).ownerSessionId());
    }

    @Test
    void shouldTakeOrdersAgainAfterACancelOrARaise()
    {
        final int trader = small.addTrader();
        assertEquals(NONE, small.buy(trader, 100, GTC, "first"));
        acceptedUntil(ORDERS_FULL, () -> small.buy(trader, 100, GTC));
        assertEquals(NONE, small.send(trader, small.encoder.cancel(small.seq(trader), 0, "first")));
        assertEquals(1, acceptedUntil(ORDERS_FULL, () -> small.buy(trader, 100, GTC)));

        assertEquals(RejectReason.NOT_PERMITTED, small.setCapacity(trader, 2 * CAPACITY));
        assertEquals(INVALID_CAPACITY, small.setCapacity(OPERATOR, 2 * CAPACITY + 1), "more than the leader holds");
        assertEquals(INVALID_CAPACITY, small.setCapacity(OPERATOR, CAPACITY / 2), "less than the state needs");
        small.restart();
        assertEquals(ORDERS_FULL, small.buy(trader, 100, GTC));
        assertEquals(NONE, small.setCapacity(OPERATOR, 2 * CAPACITY));
        assertEquals(NONE, small.buy(trader, 100, GTC));

        small.notice(new NodeNotice(CAPACITY, CAPACITY, false, NodeNotice.NO_RESTORE));
        assertEquals(2 * CAPACITY, small.venue().capacity().bytes(), "only the first leader sets it");
    }

    @Test
    @Tag("slow")
    void shouldLetABrokerWithRandomIdsGoOnByAWindowOrTheNextDay()
    {
        goOnWithRandomIds(CAPACITY / 4);
    }

    @Test
    @Tag("long")
    void shouldLetABrokerWithRandomIdsGoOnByAWindowOrTheNextDayAtLength()
    {
        goOnWithRandomIds(CAPACITY);
    }

    private void goOnWithRandomIds(final long capacity)
    {
        final SmallVenue full = new SmallVenue(capacity, 2 * capacity);
        final int counting = full.addTrader();
        final int broker = full.addTrader();
        final int accepted = acceptedUntil(CL_ORD_IDS_FULL, () -> full.buy(broker, 100, IOC, full.randomId()));
        assertTrue(accepted > capacity * 0.6 / 12, "accepted " + accepted);
        assertEquals(NONE, full.buy(counting, 100, IOC));

        assertEquals(NONE, full.window(broker, 1_000));
        assertEquals(NONE, full.buy(broker, 100, IOC, "newest"));
        full.restart();
        assertEquals(DUPLICATE_CL_ORD_ID, full.buy(broker, 100, IOC, "newest"));
        for (int i = 0; i < 3_000; i++)
        {
            assertEquals(NONE, full.buy(broker, 100, IOC, full.randomId()));
        }
        assertTrue(full.venue().participants().idBlocks().bytes() < 30_000);
        assertEquals(NONE, full.buy(broker, 100, IOC, "newest"));

        assertEquals(NONE, full.send(OPERATOR, full.encoder.closeDay(full.seq(OPERATOR))));
        assertEquals(0, full.venue().participants().idBlocks().peakBytes());
    }

    @Test
    void shouldKnowTheIdsOfTheMorningOnTheDayOfTheActivation()
    {
        final SmallVenue old = new SmallVenue(Behaviour.FIFTH - 1);
        final int trader = old.addTrader();
        assertEquals(NONE, old.buy(trader, 100, IOC, "morning1"));
        assertEquals(RejectReason.INVALID_LIMIT, old.window(trader, 10));
        old.notice(new NodeNotice(CAPACITY, CAPACITY, true, NodeNotice.NO_RESTORE));
        assertEquals(0, old.venue().capacity().bytes());

        old.exchange.onNewLeadershipTerm(1, Behaviour.FIFTH, Restores.NONE);
        assertEquals(NONE, old.send(OPERATOR,
            new AdminEncoder(old.encoder).activateBehaviour(old.seq(OPERATOR), Behaviour.FIFTH, Behaviour.FIFTH)));
        assertEquals(NONE, old.buy(trader, 100, IOC, "noon1"));
        old.restart();
        assertEquals(DUPLICATE_CL_ORD_ID, old.buy(trader, 100, IOC, "morning1"));
        assertEquals(DUPLICATE_CL_ORD_ID, old.buy(trader, 100, IOC, "noon1"));
        assertEquals(NONE, old.send(OPERATOR, old.encoder.closeDay(old.seq(OPERATOR))));
        assertEquals(NONE, old.buy(trader, 100, IOC, "morning1"));
        assertEquals(NONE, old.buy(trader, 100, IOC, "noon1"));
    }

    @Test
    void shouldTakeOnlyCancelsAndReductionsWhileTheDiskIsNearlyFull()
    {
        final int trader = small.addTrader();
        small.order.lots = 5;
        assertEquals(NONE, small.buy(trader, 100, GTC, "open"));
        small.notice(new NodeNotice(CAPACITY, CAPACITY, true, NodeNotice.NO_RESTORE));
        small.restart();

        assertEquals(DISK_FULL, small.buy(trader, 100, IOC));
        assertEquals(DISK_FULL, small.send(trader, small.encoder.replace(small.seq(trader), 0, "open", "", 5, 101)));
        assertEquals(NONE, small.send(trader, small.encoder.replace(small.seq(trader), 0, "open", "", 4, 100)));
        assertEquals(NONE, small.send(trader, small.encoder.cancel(small.seq(trader), 0, "open")));
        small.notice(new NodeNotice(CAPACITY, CAPACITY, false, NodeNotice.NO_RESTORE));
        assertEquals(NONE, small.buy(trader, 100, IOC));
    }

    @Test
    void shouldBoundTheLevelsThatOneCascadeOfStopsMakes()
    {
        final int trader = small.addTrader();
        small.send(OPERATOR, small.encoder.adjustBalance(small.seq(OPERATOR), small.order.account, 2, 1));
        small.order.side = Side.SELL;
        small.order.price = 1L << 36;
        small.order.clOrdId = "ask";
        assertEquals(NONE, small.send(trader, small.encoder.newOrder(small.seq(trader), small.order)));
        small.order.type = OrdType.STOP_LIMIT;
        small.order.stop = 1L << 36;
        for (long i = 1; i <= 10_000; i++)
        {
            assertEquals(NONE, small.buy(trader, i << 20, GTC));
        }
        small.order.type = OrdType.LIMIT;
        small.order.stop = 0;
        assertEquals(NONE, small.buy(trader, 1L << 36, IOC));

        final Capacity capacity = small.venue().capacity();
        capacity.measure(small.venue());
        assertTrue(capacity.heldBytes(Table.PRICE_LEVELS) <= capacity.shareBytes(Table.PRICE_LEVELS));
        assertTrue(small.venue().orders().openCount() > 1_000 && small.venue().orders().openCount() < 10_000);
    }

    @Test
    @Tag("long")
    void shouldFillEachTableUnderACappedHeapAndRestartFromASnapshot(@TempDir final Path directory) throws Exception
    {
        final String output = new Jvm(FullVenue.class, "-Xmx" + FullVenue.HEAP_MIB + "m", "-Xmn4m",
            "-XX:TieredStopAtLevel=4").process(directory).run(Duration.ofHours(1));
        System.out.println(output);
        assertEquals(Table.values().length + 1, output.lines().filter((line) -> line.endsWith("restarted")).count());
    }
}
