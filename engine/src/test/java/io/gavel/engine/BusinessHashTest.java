package io.gavel.engine;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gavel.engine.id.Restores;
import org.junit.jupiter.api.Test;

/** The hash that proves a restore: the same however often one asks, and another one where anything was moved. */
class BusinessHashTest
{
    private static final long ASKING = 1_000_001;

    private final RecordedOutput output = new RecordedOutput();
    private final CommandEncoder encoder = new CommandEncoder();
    private long nowNs;

    private Exchange trade()
    {
        final Exchange exchange = new Exchange(output, BehaviourTest.NEXT);
        final RandomFlow flow = new RandomFlow(11, new DirectInput(exchange), exchange, output);
        flow.setUp();
        for (int i = 0; i < 3_000; i++)
        {
            flow.step();
        }
        nowNs = flow.nowNs();
        return exchange;
    }

    private void send(final Exchange exchange, final long sessionId, final int length)
    {
        exchange.onMessage(sessionId, encoder.buffer, 0, length, ++nowNs);
    }

    private static long seq(final Exchange exchange)
    {
        return exchange.venue().participants().get(0).connection(0).outcomes().last() + 1;
    }

    @Test
    void shouldStaySoThroughQuestionsLogonsElectionsAndARestore()
    {
        final Exchange exchange = trade();
        final long business = exchange.businessHash();
        long state = exchange.stateHash();
        for (long session = ASKING; session < ASKING + 3; session++)
        {
            exchange.onSessionOpened(session, 0, BY_PASSWORD, ++nowNs);
            send(exchange, session, encoder.resume(0, 0));
            send(exchange, session, encoder.hashState(seq(exchange)));
            exchange.onSessionClosed(session, ++nowNs);
            exchange.onNewLeadershipTerm(++nowNs, BehaviourTest.NEXT, Restores.NONE);
            assertEquals(business, exchange.businessHash());
            assertNotEquals(state, exchange.stateHash());
            state = exchange.stateHash();
        }
        assertEquals(business,
            RecordedOutput.restore(RecordedOutput.snapshot(exchange), new RecordedOutput()).businessHash());
    }

    @Test
    void shouldChangeWithOneCent()
    {
        final Exchange exchange = trade();
        final long business = exchange.businessHash();
        exchange.onSessionOpened(ASKING, 0, BY_PASSWORD, ++nowNs);
        send(exchange, ASKING, encoder.resume(0, 0));
        assertEquals(business, exchange.businessHash());
        send(exchange, ASKING, encoder.adjustBalance(seq(exchange), 1, 1, 1));
        assertNotEquals(business, exchange.businessHash());
    }
}
