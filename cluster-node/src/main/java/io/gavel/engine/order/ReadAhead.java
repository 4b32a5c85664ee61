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
    private final Venue venue;
    // Keeps the compiler from leaving the reads out. It has no meaning.
    private long sum;

    ReadAhead(final Venue venue)
    {
        this.venue = venue;
    }

    /** What a new order needs besides its {@link OrderRows}. Side and price may be any. */
    void newOrder(
        final int participantId, final Instrument instrument, final Side side, final long priceTicks,
        final ClOrdId clOrdId)
    {
        sum ^= venue.orders().readAhead(clOrdId) ^
            venue.participantExposures().readAhead(participantId, instrument.instrumentId()) ^
            terms(participantId, instrument, side, priceTicks);
    }

    /** What the rows lead to. */
    void rows(final OrderRows rows)
    {
        final Ledger ledger = venue.accounts().balances();
        sum ^= ledger.held(rows.quote) ^ ledger.held(rows.base);
    }

    /** What an order needs to be cancelled. */
    void openOrder(final int slot)
    {
        final Orders orders = venue.orders();
        final Instrument instrument = venue.instruments().get(orders.instrumentId(slot));
        sum ^= venue.pool().readAround(slot) ^ orders.readAhead(slot) ^
            venue.accounts().balances().held(orders.heldRow(slot)) ^
            venue.accountExposures().readAhead(orders.accountExposure(slot)) ^
            venue.participantExposures().readAhead(orders.participantExposure(slot)) ^
            instrument.trading().lastTicks ^ instrument.book().readAhead();
    }

    /** What an order needs besides that to take another price. */
    void movedOrder(final int slot, final long priceTicks)
    {
        final Orders orders = venue.orders();
        sum ^= terms(orders.participantId(slot), venue.instruments().get(orders.instrumentId(slot)), orders.side(slot),
            priceTicks);
    }

    /** What a resting order needs to trade. */
    void tradedOrder(final int slot)
    {
        final Orders orders = venue.orders();
        final Ledger ledger = venue.accounts().balances();
        sum ^= orders.readAhead(slot) ^ ledger.held(orders.quoteRow(slot)) ^ ledger.held(orders.baseRow(slot)) ^
            venue.accountExposures().readAhead(orders.accountExposure(slot)) ^
            venue.participantExposures().readAhead(orders.participantExposure(slot));
    }

    private long terms(final int participantId, final Instrument instrument, final Side side, final long priceTicks)
    {
        return instrument.book().readAhead(side, priceTicks) ^ instrument.trading().collar.referenceTicks() ^
            venue.accounts().balances().position(participantId, instrument.baseAssetId());
    }
}
