package io.gavel.broker.maker;

import io.gavel.schema.Side;

/** Decides where to quote. The maker does the rest: feed, checks, orders, timer and audit. */
@FunctionalInterface
public interface Strategy
{
    /** Takes the quotes that a strategy wants to have. */
    @FunctionalInterface
    interface Quotes
    {
        /** A side that gets no call, or no lots, has no quote. */
        void set(Side side, long priceTicks, long lots);
    }

    /**
     * Is called on the maker's thread after each tick and report, and at least ten times a second, while the market
     * can be quoted. It should neither block nor allocate. What it throws ends the maker.
     */
    void quote(Situation now, Quotes quotes);
}
