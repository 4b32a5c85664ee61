package io.gavel.client;

import io.gavel.venue.OrderParties;

/**
 * Learns what became of the commands of {@link RawOrders}: each ends in one report or one failure. It is called on the
 * client's thread. What it throws goes to {@link GavelClient.Context#errorHandler}, and changes nothing.
 */
public interface RawListener
{
    /**
     * Every execution report of the connection, once each and in order, as an {@link ExecutionListener} gets them. Also
     * the answer to a raw command that had to be reconstructed, whose reportSeq is 0.
     */
    void onReport(RawReport report);

    /** As {@link ExecutionListener#onExecution(ExecutionReport, OrderParties)}. A reconstructed report has none. */
    default void onReport(final RawReport report, final OrderParties parties)
    {
        onReport(report);
    }

    /**
     * No report will answer a command.
     *
     * @param cause what its future would have failed with, which says whether it may have been executed.
     */
    void onFailure(CommandKind kind, long clOrdId, Throwable cause);
}
