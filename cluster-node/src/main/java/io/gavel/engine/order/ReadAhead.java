package io.gavel.engine.order;

import io.gavel.engine.ClOrdId;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.OrderRows;
import io.gavel.schema.Side;

/**
 * Reads the places in memory that a command is about to need, so that the processor waits for them together and not
 * one after the other. It decides and changes nothing.
 */
final class ReadAhead
{
    // About what a core's own cache holds of orders, or of exposures and their balances.
    private static final int CACHED_ROWS = 4_096;

    private final Venue venue;
    // Keeps the compiler from leaving the reads out. It has no meaning.
    private long sum;

    ReadAhead(final Venue venue)
    {
        this.venue = venue;
    }

    /** False while the venue is so small that nothing has to be waited for, and reading ahead only takes time. */
    boolean isWorthwhile()
    {
        return venue.pool().slotCount() + venue.accountExposures().rowCount() > CACHED_ROWS;
    }

    /** What a new order needs besides its {@link OrderRows}. Side and price may be any. */
    void newOrder(final Instrument instrument, final Side side, final long priceTicks, final ClOrdId clOrdId)
    {
        sum = venue.orders().readAhead(clOrdId) ^ instrument.book().readAhead(side, priceTicks);
    }

    /** What the rows lead to. */
    void rows(final OrderRows rows)
    {
        final Ledger ledger = venue.accounts().balances();
        sum ^= ledger.held(rows.quote) ^ ledger.held(rows.base);
    }

    /** What an order needs to be cancelled. */
    void openOrder(final Order order)
    {
        sum = venue.pool().readAround(order.slot) ^ rows(order) ^ order.instrument.book().readAhead();
    }

    /** What an order needs besides that to take another price. */
    void movedOrder(final Order order, final long priceTicks)
    {
        sum ^= order.instrument.book().readAhead(order.side(), priceTicks);
    }

    /** What a resting order needs to trade. */
    void tradedOrder(final Order order)
    {
        sum = rows(order) ^ venue.accounts().balances().held(order.quoteRow ^ order.baseRow ^ order.heldRow());
    }

    private long rows(final Order order)
    {
        return venue.orders().readAhead(order.slot) ^ venue.accounts().balances().held(order.heldRow()) ^
            venue.accountExposures().readAhead(order.accountExposure) ^
            venue.participantExposures().readAhead(order.participantExposure);
    }
}
