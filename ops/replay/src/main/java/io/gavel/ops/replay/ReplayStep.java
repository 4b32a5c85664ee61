package io.gavel.ops.replay;

import io.gavel.schema.Side;

/**
 * One command of a replay. The first participant enters, reduces and cancels the recorded orders, the second one sweeps
 * them. Prices are in 1/10,000 of the currency, quantities in shares.
 */
public sealed interface ReplayStep
{
    /** The first participant's limit order, good till cancelled. */
    record Enter(long reference, Side side, long shares, long priceMinor) implements ReplayStep
    {
        /** Whether it is no order of the file, and only there for the next sweep to trade at its price. */
        boolean isForPrint()
        {
            return reference < 0;
        }
    }

    /**
     * The first participant's order gets a smaller quantity and keeps its place.
     *
     * @param totalShares new total, the traded part included.
     * @param priceMinor  its limit, as it was.
     */
    record Reduce(long reference, long totalShares, long priceMinor) implements ReplayStep
    {
    }

    /** The first participant's order is cancelled. */
    record Cancel(long reference) implements ReplayStep
    {
    }

    /**
     * The second participant's immediate-or-cancel order.
     *
     * @param side       of the sweeping order: the other one than that of the orders it meets.
     * @param priceMinor limit: that of the last order it meets.
     */
    record Sweep(Side side, long shares, long priceMinor, int executions) implements ReplayStep
    {
    }

    /** A command of the operator. */
    sealed interface OfOperator extends ReplayStep
    {
    }

    /** The instrument is halted: it takes only cancels. */
    record Halt() implements OfOperator
    {
    }

    /** The halt ends, in continuous trading or in an auction that collects orders until the next halt. */
    record Resume(boolean isAuction) implements OfOperator
    {
    }

    /**
     * A trade is void.
     *
     * @param sweep which of the replay's sweeps made it, from 0.
     * @param fill  which of that sweep's trades it is, from 0.
     */
    record Bust(int sweep, int fill) implements OfOperator
    {
    }

    /** The client's id of a recorded order. */
    static String clOrdId(final long reference)
    {
        return Long.toString(reference, Character.MAX_RADIX);
    }

    /** Reads what {@link #clOrdId(long)} made. */
    static long reference(final String clOrdId)
    {
        return Long.parseLong(clOrdId, Character.MAX_RADIX);
    }
}
