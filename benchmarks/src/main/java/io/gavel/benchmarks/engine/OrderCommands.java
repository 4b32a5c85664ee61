package io.gavel.benchmarks.engine;

import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.UUID;
import org.agrona.collections.Long2LongHashMap;

/** Encodes a flow's commands as brokers send them, each participant with client order ids and a sequence of its own. */
final class OrderCommands
{
    private final OrderFlow flow;
    private final VenueShape venue;
    private final VenueCommands commands;
    // By participant and client order id: the flow's number of the order.
    private final int[][] numbers;
    private final int[] clOrdIds;
    // By the flow's number.
    private final int[] accounts;
    private final long[] venueIds;
    private final boolean hasRandomIds;
    private final SplittableRandom random = new SplittableRandom(1);
    // Only with random ids, which say nothing of the flow's number.
    private final Long2LongHashMap numbersByVenueId = new Long2LongHashMap(0);

    OrderCommands(
        final OrderFlow flow, final VenueShape venue, final VenueCommands commands, final boolean hasRandomIds)
    {
        this.hasRandomIds = hasRandomIds;
        this.flow = flow;
        this.venue = venue;
        this.commands = commands;
        numbers = new int[venue.participants()][1_024];
        clOrdIds = new int[venue.participants()];
        accounts = new int[flow.orders() + 1];
        venueIds = new long[flow.orders() + 1];
    }

    /** The venue told its id of an order. */
    void accepted(final int order, final long orderId)
    {
        venueIds[order] = orderId;
        if (hasRandomIds)
        {
            numbersByVenueId.put(orderId, order);
        }
    }

    /** Which order a report is of. */
    int number(final ExecutionReportDecoder report)
    {
        if (hasRandomIds)
        {
            return (int)numbersByVenueId.get(report.orderId());
        }
        // Without a text for each.
        final int length = report.sbeRewind().clOrdIdLength();
        return numbers[report.participantId() - 1][report.buffer().parseNaturalIntAscii(report.limit() + 1, length)];
    }

    /** Encodes a command. */
    void encode(final int i)
    {
        final int order = flow.order(i);
        switch (flow.type(i))
        {
            case OrderFlow.CANCEL -> commands.cancel(venue.owner(accounts[order]), venueIds[order]);
            case OrderFlow.REDUCE, OrderFlow.REPLACE -> commands.replace(venue.owner(accounts[order]), venueIds[order],
                flow.price(i), flow.filledBefore(i) + (long)flow.quantity(i));
            default -> enter(i, order);
        }
    }

    private void enter(final int i, final int order)
    {
        final int account = venue.accountOfOrder(flow.book(i), order);
        final int owner = venue.owner(account);
        final int clOrdId = ++clOrdIds[owner];
        if (clOrdId == numbers[owner].length)
        {
            numbers[owner] = Arrays.copyOf(numbers[owner], 2 * clOrdId);
        }
        numbers[owner][clOrdId] = order;
        accounts[order] = account;
        final String text =
            hasRandomIds ? new UUID(random.nextLong(), random.nextLong()).toString() : Integer.toString(clOrdId);
        commands.order(owner, account + 1, text, flow.book(i) + 1, flow.isBuy(i) ? Side.BUY : Side.SELL,
            flow.price(i), flow.quantity(i), switch (flow.type(i))
            {
                case OrderFlow.ENTER -> TimeInForce.GTC;
                case OrderFlow.ENTER_IOC -> TimeInForce.IOC;
                default -> TimeInForce.FOK;
            });
    }
}
