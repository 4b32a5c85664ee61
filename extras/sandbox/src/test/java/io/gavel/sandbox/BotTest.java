package io.gavel.sandbox;

import io.gavel.schema.ExecType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.junit.jupiter.api.Assertions.assertEquals;

class BotTest
{
    @RegisterExtension
    static final TestVenue venue = TestVenue.with(Market.of("AAPL").mid("320.00").spread("0.02").depth(500));

    @Test
    void shouldOwnTheSharesWhenTheCancelComesTooLate()
    {
        final Trader alice = venue.trader("alice");
        venue.outcomes().next(Outcome.fillBeforeCancel());

        final long orderId = alice.buy("AAPL", 100, "319.99").join().orderId();

        assertEquals(ExecType.CANCEL_REJECTED, alice.client().cancelOrder(orderId).join().execType());
        assertEquals(10_100, alice.balance("AAPL").intValue());
    }
}
