package io.gavel.broker.maker;

import io.gavel.schema.ExecType;
import io.gavel.schema.Side;

import java.util.concurrent.TimeUnit;

/** One side's order at the venue. It has at most one command under way, so its open lots are never more than known. */
final class Quote
{
    // After a reject, so that an order without funds is not sent in a loop.
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    final Side side;
    // What the strategy wants; no lots for no quote.
    long wantedTicks;
    long wantedLots;
    // As last sent.
    long clOrdId;
    long priceTicks;
    long openLots;
    // The command that has no answer yet, or null.
    Row pending;
    // What the audit has last heard; null for none.
    Checks.Refusal refusal;

    // A replace counts what has traded, and could make the order grow for ever.
    private boolean hasTraded;
    private boolean isAtWrongPrice;
    private long pausedUntilNs;

    Quote(final Side side)
    {
        this.side = side;
    }

    boolean isOpen()
    {
        return openLots > 0;
    }

    /** Whether nothing of it can trade. */
    boolean isGone()
    {
        return !isOpen() && pending == null;
    }

    /** Whether the order may stay. What is left after a fill keeps its place in the queue. */
    boolean isAsWanted()
    {
        return isOpen() && !isAtWrongPrice && priceTicks == wantedTicks &&
            (hasTraded ? openLots <= wantedLots : openLots == wantedLots);
    }

    /** Whether a replace can make the order as wanted. Else it has to be cancelled first. */
    boolean isMovable()
    {
        return !hasTraded && !isAtWrongPrice && priceTicks != wantedTicks;
    }

    boolean isPaused(final long nowNs)
    {
        return nowNs < pausedUntilNs;
    }

    /** Whether the wanted price would meet the other side's order. */
    boolean wouldCross(final Quote other)
    {
        return other.isOpen() && (side == Side.BUY ? wantedTicks >= other.priceTicks : wantedTicks <= other.priceTicks);
    }

    /** The wanted order is under way, as a new one or as a replace. */
    void onSent()
    {
        priceTicks = wantedTicks;
        openLots = wantedLots;
        hasTraded = false;
        isAtWrongPrice = false;
    }

    void onReport(final Reports.Report report)
    {
        switch (report.type)
        {
            case REJECTED ->
            {
                openLots = 0;
                pausedUntilNs = report.receivedNs + PAUSE_NS;
            }
            case REPLACE_REJECTED, CANCEL_REJECTED -> isAtWrongPrice = true;
            case CANCELED, EXPIRED -> openLots = 0;
            default -> openLots = report.leavesLots;
        }
        hasTraded |= report.type == ExecType.TRADE;
    }
}
