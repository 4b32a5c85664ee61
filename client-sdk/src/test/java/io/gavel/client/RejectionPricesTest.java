package io.gavel.client;

import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.Liquidity;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RejectionPricesTest
{
    private static final Listing AAPL =
        new Listing(1, "AAPL", new Asset(2, "AAPL", 0), new Asset(1, "USD", 2), 1_000_000, 1);

    @Test
    void shouldNotGiveLackingFundsAsPrices()
    {
        assertEquals(AAPL.price(0), rejection(RejectReason.NEEDS_FUNDS, 5).lastPx());
        assertEquals(AAPL.price(0), rejection(RejectReason.NEEDS_FUNDS, 5).stopPrice());
    }

    @Test
    void shouldKeepTheStopPriceOfARejectionWithoutAmounts()
    {
        assertEquals(AAPL.price(3), rejection(RejectReason.NEEDS_FUNDS, 0).stopPrice());
        assertEquals(AAPL.price(3), rejection(RejectReason.SHARD_NOT_READY, 2).stopPrice());
    }

    private static ExecutionReport rejection(final RejectReason reason, final long lastPxTicks)
    {
        return new ExecutionReport(1, 1, 1, 1, 1, 1, 0, "a", "", 0, 900, 1, lastPxTicks, 0, 0, 0, reason,
            ExecType.REJECTED, OrdStatus.REJECTED, Side.BUY, OrdType.STOP_LIMIT, TimeInForce.DAY, CancelReason.NONE,
            0, 3, Liquidity.NULL_VAL, AAPL, 0);
    }
}
