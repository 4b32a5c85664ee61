package io.gavel.cluster;

import io.aeron.cluster.service.ClusteredService;

/** What a node runs: the exchange, or something to compare it with. */
interface NodeService extends ClusteredService
{
    /** A duty cycle has had work. Unlike in {@link #doBackgroundWork}, the service may send to sessions. */
    default void afterWork()
    {
    }
}
