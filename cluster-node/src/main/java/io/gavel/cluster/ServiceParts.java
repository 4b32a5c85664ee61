package io.gavel.cluster;

import io.gavel.cluster.events.EventPeers;
import io.gavel.cluster.logon.OpenSessions;
import io.gavel.cluster.storage.NodeFormat;
import java.util.function.Supplier;

/**
 * What a node gives to the service that runs in it.
 *
 * @param loaded      what the newest snapshot holds; taken where the cluster starts from that one.
 * @param emptyStates gives another one where it does not.
 * @param logEnd      where the node's log ended when it started.
 */
record ServiceParts(
    VenueState loaded,
    Supplier<VenueState> emptyStates,
    OpenSessions sessions,
    NodeStats figures,
    NodeErrors errors,
    EventPeers peers,
    NodeFormat format,
    NodeRoom room,
    SnapshotTaker snapshots,
    PowerCutRecovery powerCuts,
    long logEnd)
{
}
