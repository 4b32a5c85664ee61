package io.gavel.trading.fix;

import io.gavel.client.ExecutionReport;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.Liquidity;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.Terms;
import org.junit.jupiter.api.Test;

import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

class KnownOrdersTest
{
    @Test
    void shouldForgetTheOldestOrdersOnceTheSharedRoomIsUsedUp()
    {
        final Semaphore room = new Semaphore(100);
        try (KnownOrders busy = new KnownOrders(1, room); KnownOrders other = new KnownOrders(2, room))
        {
            IntStream.rangeClosed(1, 1_000).forEach(id -> busy.onExecution(order(id, OrdStatus.NEW)));
            IntStream.rangeClosed(1_001, 2_000).forEach(id -> other.onExecution(order(id, OrdStatus.NEW)));

            assertNull(busy.open("o836"));
            assertNotNull(busy.open("o837"));
            assertNull(other.open("o1936"));
            assertNotNull(other.open("o1937"));

            busy.onExecution(order(1_000, OrdStatus.CANCELED));
            assertEquals(1, room.availablePermits());
        }
        assertEquals(100, room.availablePermits());
    }

    private static Attributed order(final int id, final OrdStatus status)
    {
        final ExecutionReport report = new ExecutionReport(id, 0, 0, 1, 1, 1, id, "o" + id, "", 0, 100, 1, 0, 0, 0,
            status == OrdStatus.NEW ? 1 : 0, RejectReason.NONE, ExecType.NEW, status, Side.BUY, OrdType.LIMIT,
            TimeInForce.DAY, CancelReason.NONE, 0, 0, Liquidity.NULL_VAL, null);
        final OrderRecord order = new OrderRecord(id, 0, report, 0, 0, Terms.NONE);
        return new Attributed(new Execution(report, order, null, null, null));
    }
}
