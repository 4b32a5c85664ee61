package io.gavel.trading.records;

import io.gavel.venue.OrderParties;

/** An execution, and whose its order was then. An order's newest one says how the order stands. */
public record Attributed(Execution execution, OrderParties parties)
{
    public OrderRecord order()
    {
        return execution.order();
    }
}
