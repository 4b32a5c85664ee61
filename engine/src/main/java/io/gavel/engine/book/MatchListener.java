package io.gavel.engine.book;

/** Decides on each execution of a match, and is then told of the execution. */
public interface MatchListener
{
    /** Answer of {@link #decide(int, long, int)}: the listener took the resting order out; the match goes on. */
    int TAKEN_OUT = -1;

    /**
     * How many of the next execution's lots may trade.
     *
     * @param lots that would trade, &gt; 0.
     * @return 1..lots to trade; 0 ends the match; or {@link #TAKEN_OUT}.
     */
    int decide(int restingOrder, long priceTicks, int lots);

    /**
     * Lots have traded. The resting order's open quantity is already lower by those lots. A filled order is out of the
     * book. Its slot is freed after this call, unless the listener rests the order again.
     */
    void onExecution(int restingOrder, long priceTicks, int lots);
}
