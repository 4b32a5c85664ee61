package io.gavel.cluster;

import io.gavel.cluster.config.Seat;
import io.gavel.monitoring.MonitorServer;

import java.util.Map;
import java.util.function.Function;

/** What a running node needs of the process that keeps it. Any thread may call. */
@FunctionalInterface
interface NodeHost
{
    /** The node's present seat. Its list may be newer than the one that the node was started with. */
    Seat seat();

    /** For how long the standby region has lacked something that this node had committed; -1 without such a region. */
    default long standbyLagMs()
    {
        return -1;
    }

    /** Further pages of the status port, by their paths. Each is given the request's body. */
    default Map<String, Function<String, MonitorServer.Page>> pages()
    {
        return Map.of();
    }
}
