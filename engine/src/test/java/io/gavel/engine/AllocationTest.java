package io.gavel.engine;

import com.sun.management.ThreadMXBean;
import io.gavel.engine.id.Restores;
import io.gavel.engine.participant.ClOrdIdHistory;
import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.LimitType;
import io.gavel.schema.OrdType;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.Map;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Once warm, an order command costs no garbage: not one byte. */
class AllocationTest
{
    private static final int ROUNDS = 20_000;

    private final long[] heard = new long[2];
    private final Exchange exchange = new Exchange(new EngineOutput()
    {
        @Override
        public void onEventBatch(
            final long firstSeq, final long lastSeq, final DirectBuffer buffer, final int offset, final int length)
        {
            heard[0] = lastSeq;
        }

        @Override
        public void onSessionMessage(
            final long sessionId, final DirectBuffer buffer, final int offset, final int length)
        {
            heard[1]++;
        }
    }, Behaviour.NEWEST);
    private final CommandEncoder encoder = new CommandEncoder();
    private final OrderSpec amount = new OrderSpec();
    private final OrderSpec trailing = new OrderSpec();
    private final OrderSpec either = new OrderSpec();
    private long seq;
    private final StringBuilder text = new StringBuilder();
    private long clOrdId;
    private long nowNs;

    @Test
    @Tag("long")
    void shouldAllocateNothingOnOrderCommandsOnceWarm()
    {
        setUp();
        // There is room for the day's client order ids before it counts.
        final ClOrdIdHistory history = exchange.venue().participants().get(1).clOrdIds();
        while (!history.isFull())
        {
            history.add(history.count());
        }
        history.beginDay();
        assertRoundsAllocateNothing();
        assertTrue(history.count() > ROUNDS, "ids must have been used");
    }

    @Test
    void shouldAllocateNothingUnderTheNewestRulesWithCapacityLimitsAndFees()
    {
        exchange.onNewLeadershipTerm(++nowNs, Behaviour.NEWEST, Restores.NONE);
        exchange.venue().capacity().bytes(1L << 30);
        setUp();
        final AdminEncoder admin = new AdminEncoder(encoder);
        send(1, admin.setLimit(8, Scope.PARTICIPANT, 1, 0, LimitType.MAX_POSITION_LOTS, 1L << 60, 0));
        send(1, admin.setLimit(9, Scope.ACCOUNT, 1, 1, LimitType.MAX_DAY_NOTIONAL, 1L << 60, 0));
        send(1, admin.setFeeAccount(10, 1));
        send(1, admin.setFees(11, -1, 0, 10, 30, 30));
        send(1, admin.setLimit(12, Scope.PARTICIPANT, 1, 0, LimitType.CL_ORD_ID_WINDOW, ROUNDS, 0));
        send(1, worthLimit(13, "ACCOUNT", "MAX_DAY_WORTH"));
        send(1, worthLimit(14, "PARTICIPANT", "MAX_OPEN_WORTH"));
        assertRoundsAllocateNothing();
        assertEquals(7, exchange.venue().participantLimits().rowCount() + exchange.venue().accountLimits().rowCount());
        assertTrue(exchange.venue().fees().isSet(-1, 0));
        assertEquals(ROUNDS, exchange.venue().participants().get(1).usedIds().generation(1).count());
    }

    @Test
    void shouldAllocateNothingForOrdersWithRequiredParties()
    {
        exchange.onNewLeadershipTerm(++nowNs, Behaviour.NEWEST, Restores.NONE);
        setUp();
        send(1, new AdminEncoder(encoder).setLimit(8, Scope.PARTICIPANT, 1, 0, LimitType.CL_ORD_ID_WINDOW, ROUNDS, 0));
        send(1, SchemaMessage.named("SetRequiredTerms")
            .encode(encoder, 9, Map.of("participantId", "1", "requiredTerms", "15")));
        encoder.parties = SomeParties.ALL;
        assertRoundsAllocateNothing();
        assertTrue(exchange.venue().participants().get(1).isRestricted() && exchange.venue().matchId() > ROUNDS);
    }

    private int worthLimit(final long clientSeq, final String scope, final String type)
    {
        return SchemaMessage.named("SetWorthLimit").encode(encoder, clientSeq,
            Map.of("scope", scope, "worthType", type, "ownerId", "1", "assetId", "1", "valueMinor", "" + (1L << 60)));
    }

    private void assertRoundsAllocateNothing()
    {
        amount.type = OrdType.MARKET;
        amount.lots = 0;
        amount.amount = 30_000;
        // Its exit is triggered at once.
        amount.stopLoss = 200;
        trailing.type = OrdType.STOP;
        trailing.side = Side.SELL;
        trailing.trail = 1;
        either.type = OrdType.ONE_CANCELS_OTHER;
        either.price = 90;
        either.stop = 103;
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long thread = Thread.currentThread().threadId();
        // Tables grow up to their bounds first, so one attempt without a byte is enough.
        for (int i = 0; i < ROUNDS; i++)
        {
            round();
        }
        long least = Long.MAX_VALUE;
        for (int attempt = 0; attempt < 5 && least > 0; attempt++)
        {
            final long eventsBefore = exchange.eventSeq();
            final long before = threads.getThreadAllocatedBytes(thread);
            final long idle = threads.getThreadAllocatedBytes(thread);
            for (int i = 0; i < ROUNDS; i++)
            {
                round();
            }
            final long after = threads.getThreadAllocatedBytes(thread);
            least = Math.min(least, after - idle - (idle - before));
            assertTrue(exchange.eventSeq() > eventsBefore + ROUNDS * 10L, "the rounds must trade");
        }
        assertEquals(0, least, "bytes allocated by " + ROUNDS + " rounds");
        assertEquals(heard[0], exchange.eventSeq());
    }

    private void setUp()
    {
        exchange.onSessionOpened(1, 0, BY_PASSWORD, 0);
        send(1, encoder.resume(0, 0));
        send(1, encoder.addAsset(1, "USD", 4));
        send(1, encoder.addAsset(2, "AAPL", 0));
        send(1, encoder.addInstrument(3, "AAPL", 2, 1, 100 * CommandEncoder.TICK, 1));
        send(1, encoder.addParticipant(4, "alice", Role.TRADER, 4096));
        send(1, encoder.addAccount(5, 1));
        send(1, encoder.adjustBalance(6, 1, 1, 1L << 50));
        send(1, encoder.adjustBalance(7, 1, 2, 1L << 50));
        exchange.onSessionOpened(2, 1, BY_PASSWORD, 0);
        send(2, encoder.resume(0, 0));
    }

    // Rests, reduces, moves, trades, rejects and cancels; leaves the book as it was.
    private void round()
    {
        final long first = order(Side.BUY, 10, 100, TimeInForce.GTC);
        if (0 != exchange.venue().instruments().get(1).trading().lastTicks)
        {
            // What trades next triggers both.
            special(trailing);
            special(either);
        }
        order(Side.SELL, 20, 105 + (clOrdId & 7), TimeInForce.DAY);
        send(2, encoder.replace(++seq, 0, clOrdId, 0, 15, 105 + (clOrdId & 7)));
        send(2, encoder.replace(++seq, 0, clOrdId, 0, 16, 103));
        order(Side.SELL, 4, 100, TimeInForce.IOC);
        order(Side.BUY, 4, 0, TimeInForce.DAY);
        special(amount);
        order(Side.BUY, 400, 110, TimeInForce.FOK);
        order(Side.BUY, -1, 110, TimeInForce.DAY);
        send(2, encoder.cancel(++seq, 0, first));
        order(Side.BUY, 12, 103, TimeInForce.IOC);
    }

    private void special(final OrderSpec order)
    {
        order.clOrdId = NumberedIds.write(++clOrdId, text);
        send(2, encoder.newOrder(++seq, order));
    }

    private long order(final Side side, final long lots, final long price, final TimeInForce tif)
    {
        send(2, encoder.newOrder(++seq, 1, ++clOrdId, 1, side, lots, price, tif));
        return clOrdId;
    }

    private void send(final long session, final int length)
    {
        exchange.onMessage(session, encoder.buffer, 0, length, ++nowNs);
    }
}
