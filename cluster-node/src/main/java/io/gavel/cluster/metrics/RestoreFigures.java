package io.gavel.cluster.metrics;

import io.gavel.engine.Venue;

/** What a restore has left for an operator, noted by the service's thread and read by any. */
public final class RestoreFigures
{
    private volatile boolean isClosed;
    private volatile boolean awaitsReview;

    public void look(final Venue venue)
    {
        isClosed = venue.afterRestore().isClosed();
        awaitsReview = venue.afterRestore().awaitsReview;
    }

    public boolean isClosed()
    {
        return isClosed;
    }

    public boolean awaitsReview()
    {
        return awaitsReview;
    }
}
