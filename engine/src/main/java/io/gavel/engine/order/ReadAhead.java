package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.Exposures;

/**
 * Reads the places in memory that a command is about to need, so that the processor waits for them together and not
 * one after the other. It decides and changes nothing.
 */
final class ReadAhead
{
    // About what a core's own cache holds of orders, or of exposures and their balances.
    private static final int CACHED_ROWS = 4_096;

    private final Venue venue;
    private final OrderPool pool;
    private final Exposures accountExposures;
    // Keeps the compiler from leaving the reads out. The value has no meaning.
    private long sum;

    ReadAhead(final Venue venue)
    {
        this.venue = venue;
        pool = venue.pool();
        accountExposures = venue.accountExposures();
    }

    /** False while the venue is so small that nothing has to be waited for, and reading ahead only takes time. */
    boolean isWorthwhile()
    {
        return pool.slotCount() + accountExposures.rowCount() > CACHED_ROWS;
    }

    /**
     * What a new order needs. The side and the price are not checked yet. The rows are guessed, as a search would have
     * the processor guess a branch, and go back if the guess is wrong.
     */
    void newOrder(final Candidate candidate, final int participantId)
    {
        final int instrumentId = candidate.instrumentId;
        final Exposures ofAccounts = venue.accountExposures();
        final Exposures ofParticipants = venue.participantExposures();
        final Ledger ledger = venue.accounts().balances();
        final Instrument instrument = candidate.instrument;
        final int row = ofAccounts.likelyRow((int)candidate.accountId, instrumentId);
        final long rest = ofParticipants.readAhead(ofParticipants.likelyRow(participantId, instrumentId)) ^
            venue.orders().readAhead(candidate.clOrdId) ^ ofAccounts.readAhead(row) ^ instrument.trading().feeClass;
        final long balances = ofAccounts.balances(row);
        sum = rest ^ ledger.readAhead((int)balances) ^ ledger.readPositionAhead((int)(balances >>> Integer.SIZE)) ^
            instrument.book().readAhead(candidate.side, candidate.priceTicks);
    }

    /** What an order needs to be cancelled, or to take another price if priceTicks is not 0. */
    void openOrder(final Order order, final long priceTicks)
    {
        final OrderBook book = order.instrument.book();
        sum = rows(order) ^ venue.pool().readAround(order.slot) ^ (0 == priceTicks ?
            book.readAhead() ^ venue.orders().readAhead(order.slot) : book.readAhead(order.side(), priceTicks));
    }

    /** What a resting order needs to trade. */
    void tradedOrder(final Order order)
    {
        sum = rows(order) ^ venue.orders().readAhead(order.slot) ^
            venue.accounts().balances().held(order.quoteRow ^ order.baseRow ^ order.heldRow());
    }

    private long rows(final Order order)
    {
        return venue.accounts().balances().held(order.heldRow()) ^
            venue.accountExposures().readAhead(order.accountExposure) ^
            venue.participantExposures().readAhead(order.participantExposure);
    }
}
