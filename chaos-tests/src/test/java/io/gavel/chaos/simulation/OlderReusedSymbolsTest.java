package io.gavel.chaos.simulation;

import io.gavel.client.NewOrder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gavel.schema.RejectReason.DUPLICATE_CL_ORD_ID;
import static io.gavel.schema.RejectReason.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Under behaviour 17 a symbol may go to another shard's asset, so the SDK looks for the first try. */
class OlderReusedSymbolsTest extends TwoShards
{
    @Override
    int behaviour()
    {
        return 17;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRefuseARestartedClientsRetryWhoseSymbolHasGoneToAnotherShard(final boolean restartsFirst)
    {
        final NewOrder order = sell("BBB").clOrdId("one");
        assertEquals(NONE, place(order));
        if (restartsFirst)
        {
            restartTrader();
        }
        rename("BBB", "OLD");
        rename("AAA", "BBB");
        if (!restartsFirst)
        {
            restartTrader();
        }

        assertEquals(DUPLICATE_CL_ORD_ID, place(order));
        assertEquals(NONE, place(sell("BBB").clOrdId("two")));
    }

    private void rename(final String asset, final String symbol)
    {
        load.done(load.admin().corporateActions().changeSymbol(asset, symbol, 0));
        scene.pass(VirtualTime.SECOND);
    }

    private static NewOrder sell(final String symbol)
    {
        return NewOrder.limit(symbol, Side.SELL, 1, "0.50").account(1);
    }

    private RejectReason place(final NewOrder order)
    {
        return await(trader().placeOrder(order)).rejectReason();
    }
}
