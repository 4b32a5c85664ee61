package io.gavel.trading.records;

import io.gavel.venue.OrderParties;

/** An execution, whose its order was then, and how that came. An order's newest one says how the order stands. */
public record Attributed(Execution execution, OrderParties parties, OrderOrigin origin)
{
    /** Of an order without parties and origin. */
    public Attributed(final Execution execution)
    {
        this(execution, OrderParties.NONE, OrderOrigin.NONE);
    }

    public OrderRecord order()
    {
        return execution.order();
    }
}
