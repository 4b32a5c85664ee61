package io.gavel.client;

import io.gavel.venue.OrderParties;

/** Receives every execution report of a connection, once each, in the order of their report sequence. */
@FunctionalInterface
public interface ExecutionListener
{
    /**
     * A report. Called on the client's thread, before the future of the command that it answers completes: hand long
     * work to another thread. What it throws goes to {@link GavelClient.Context#errorHandler}, and changes nothing.
     *
     * @param report immutable, may be kept.
     */
    void onExecution(ExecutionReport report);

    /**
     * The client calls this one. Override it to get the parties of the report's order too. They are
     * {@link OrderParties#NONE} where it has none, and for a bust, a correction or a rejected cancel.
     */
    default void onExecution(final ExecutionReport report, final OrderParties parties)
    {
        onExecution(report);
    }
}
