package io.gavel.sandbox;

import io.gavel.client.Collar;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.util.Map;

import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ReplaceSymbolTest
{
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotCountInTheTicksOfAnotherSymbol(final boolean isByOrderId)
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            sandbox.list(Market.of("ACME"));
            done(sandbox.operator().addAsset("FINE", 0));
            done(sandbox.operator().addInstrument(
                "FINE", "FINE", "USD", new BigDecimal("0.001"), BigDecimal.ONE, Collar.NONE));
            final Trader ann = sandbox.trader("ann", Map.of("USD", new BigDecimal(1_000)));
            final long id = ann.place(NewOrder.limit("ACME", Side.BUY, 1, "10").clOrdId("a")).join().orderId();
            final ReplaceOrder replace =
                (isByOrderId ? ReplaceOrder.of(id) : ReplaceOrder.ofClOrdId("a")).price("11").quantity(1);

            final RejectReason reason = ann.client().replaceOrder(replace.symbol("FINE")).join().rejectReason();

            assertEquals(new BigDecimal("10.00"), ann.client().openOrders(0).join().get(0).price());
            assertEquals(RejectReason.INSTRUMENT_CHANGED, reason);
            assertEquals(new BigDecimal("11.00"), ann.client().replaceOrder(replace.symbol("ACME")).join().price());
        }
    }
}
