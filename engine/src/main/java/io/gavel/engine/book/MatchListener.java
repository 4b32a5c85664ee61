package io.gavel.engine.book;

/** Asked before each execution of a match, and told of it. */
public interface MatchListener
{
    /** Answer of {@link #decide(int, long, int)}: the listener took the resting order out; the match goes on. */
    int TAKEN_OUT = -1;

    /**
     * How much of what would trade next may.
     *
     * @param lots that would trade, &gt; 0.
     * @return 1..lots to trade; 0 stops the match; or {@link #TAKEN_OUT}.
     */
    int decide(int restingOrder, long priceTicks, int lots);

    /**
     * Lots have traded. The resting order's open quantity is already lower by them; where none is left, it is out of
     * the book, and its slot is freed after this returns, unless the listener has it rest again.
     */
    void onExecution(int restingOrder, long priceTicks, int lots);
}
