package io.gavel.trading.service;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.ReplaceOrder;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.RecordsReader;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Names an order by one of its two ids.
 *
 * @param orderId the venue's; 0 where the client's names it.
 * @param clOrdId the client's; null where the venue's names it.
 */
public record OrderId(long orderId, String clOrdId)
{
    /** By the venue's id. */
    public static OrderId of(final long orderId)
    {
        return new OrderId(orderId, null);
    }

    /** By the client's id. */
    public static OrderId ofClient(final String clOrdId)
    {
        return new OrderId(0, clOrdId);
    }

    /** A replace of this order, without terms. */
    public ReplaceOrder toReplace()
    {
        return clOrdId == null ? ReplaceOrder.of(orderId) : ReplaceOrder.ofClOrdId(clOrdId);
    }

    @Override
    public String toString()
    {
        return clOrdId == null ? "orderId " + orderId : "clOrdId " + clOrdId;
    }

    /** Finds a participant's order in the records. */
    public Optional<Attributed> findIn(final RecordsReader reader, final int participantId)
    {
        return clOrdId == null ? reader.attributedOrder(participantId, orderId) :
            reader.attributedOrder(participantId, clOrdId);
    }

    CompletableFuture<ExecutionReport> cancelBy(final GavelClient trader)
    {
        return clOrdId == null ? trader.cancelOrder(orderId) : trader.cancelOrderByClOrdId(clOrdId);
    }
}
