package io.gavel.cluster;

import io.aeron.AeronCounters;
import io.aeron.cluster.service.Cluster;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.logon.CallerNotes;
import io.gavel.cluster.logon.OpenSessions;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.MonitorServer;
import io.gavel.monitoring.MonitorServer.Page;
import io.gavel.monitoring.Monitored;
import io.gavel.venue.Members;
import io.gavel.venue.ShardPage;
import tools.jackson.databind.node.JsonNodeFactory;

import java.io.IOException;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** A node's status, health and metrics over HTTP. Reads only, and never waits for the service. */
record NodeMonitor(
    NodeContext context, NodeStatus status, NodeStats figures, OpenSessions sessions, CallerNotes notes,
    NodeErrors errors, NodeHost host)
    implements Monitored
{
    MonitorServer serve()
    {
        final Members.Node node = context.node();
        try
        {
            return new MonitorServer(context.statusAddress(), "node", this, Map.of(
                "/status", this::statusPage,
                ShardPage.PATH, this::shardsPage,
                "/health", this::healthPage,
                "/health/leader", () -> Page.health(isReady() && "LEADER".equals(status.role()))), host.pages());
        }
        catch (final IOException e)
        {
            throw new NodeException("TCP port " + node.statusPort() + " (status of node " + node.nodeId() +
                ") cannot be bound (" + e.getMessage() + "): stop what uses it, or change " +
                NodeSetting.MEMBERS.key(), e);
        }
    }

    private Page statusPage()
    {
        final String json = status.json();
        return null == json ? Page.error(503, "STOPPING", "the node is stopping") : Page.json(200, json);
    }

    private Page shardsPage()
    {
        // Until it has caught up, the node may have noted a map of the log that it replays.
        final boolean isCurrent = isReady() && figures.hasCaughtUp();
        return figures.shards().map().map((map) -> new Page(200, "text/plain; charset=utf-8",
            map.text() + ShardPage.ELECTED + "=" + isCurrent + "\n"))
            .orElseGet(() -> Page.error(503, "STARTING", "the node has not loaded its state yet"));
    }

    private Page healthPage()
    {
        final boolean isUp = isReady();
        return Page.json(isUp ? 200 : 503, JsonNodeFactory.instance.objectNode().put("status", isUp ? "UP" : "DOWN")
            .put("failedLogons", figures.failedLogons().count()).put("egressDropped", figures.egressDroppedCount())
            .put("errors", errors.count()).toString());
    }

    @Override
    public boolean isLive()
    {
        return null == errors.failure() && status.hasBuffers();
    }

    @Override
    public boolean isReady()
    {
        return isLive() && status.isElected();
    }

    @Override
    public void register(final Meters meters)
    {
        registerCluster(meters);
        registerStorage(meters);
        registerSessions(meters);
        figures.results().register(meters);
        figures.tables().register(meters);
        figures.capacity().register(meters);
        figures.shards().register(meters);
        meters.gauge("gavel_throttled_participants", "Participants who flood the venue with useless messages.",
            figures.budgets()::throttledCount);
        meters.gauge("gavel_emergency_logon", "1 while an emergency logon has a session, and for an hour after.",
            () -> figures.emergency().isInUse(figures.logClock().timeNs()) ? 1 : 0);
        meters.gauge("gavel_staff_logon_loosened",
            "1 for an hour after a reset of staff, a new exemption, or the end of the demand or of two-person control.",
            () -> figures.emergency().wasLoosened(figures.logClock().timeNs()) ? 1 : 0);
        figures.funding().register(meters, () -> figures.logClock().timeNs());
        figures.commandTimes().register(meters);
        meters.counter("gavel_engine_messages_total", "Commands, queries and resumes.", figures::commandCount);
        meters.counter("gavel_engine_trades_total", "Trades.", figures::trades);
        meters.gauge("gavel_engine_event_seq", "Number of the last event.", figures::eventSeq);
        meters.gauge("gavel_engine_behaviour_version", "The behaviour version in force.", figures::behaviourVersion);
        meters.counter("gavel_node_errors_total", "Errors of any thread.", errors::count);
        meters.gauge("gavel_node_id", "The node's id.", context.node()::nodeId, "version", NodeBuild.version());
    }

    private void registerCluster(final Meters meters)
    {
        final Supplier<String> current = meters.perScrape(status::role);
        for (final Cluster.Role role : Cluster.Role.values())
        {
            meters.flag("gavel_cluster_role", "1 for the role that the node has.",
                () -> role.name().equals(current.get()), "role", Meters.label(role));
        }
        meters.gauge("gavel_cluster_term", "Leadership term.",
            counter(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID));
        meters.counter("gavel_cluster_elections_total", "Elections that the node took part in.",
            counter(AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID));
        meters.flag("gavel_cluster_log_in_doubt", "1 while a power cut may have taken entries from the node's log.",
            status::isLogInDoubt);
        meters.gauge("gavel_clock_ahead_seconds", "How far the venue's time is ahead of the machine's clock.",
            () -> figures.logClock().aheadMs() / 1e3);
        meters.gauge("gavel_clock_machine_seconds", "The machine's clock, since 1970.",
            () -> System.currentTimeMillis() / 1e3);
        meters.gauge("gavel_network_stalled_hosts", "Hosts with which a stream makes no progress.",
            () -> status.stalledHosts().size());
        meters.gauge("gavel_standby_lag_seconds", "For how long the standby region has lacked what the node has.",
            () -> seconds(host.standbyLagMs()));
        meters.gauge("gavel_cluster_log_position_bytes", "Log position that the node has.", status::logPosition);
        meters.gauge("gavel_cluster_commit_position_bytes", "Log position that a majority has.",
            counter(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID));
        meters.gauge("gavel_cluster_service_position_bytes", "Log position executed.", figures::serviceLogPosition);
    }

    private void registerStorage(final Meters meters)
    {
        meters.disk(context.dataDisk());
        meters.gauge("gavel_disk_sync_seconds", "How long the disk of the data directory takes for a sync.",
            () -> seconds(status.diskSyncMs()));
        status.retention().register(meters);
        meters.counter("gavel_snapshots_total", "Snapshots taken.",
            counter(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID));
        meters.gauge("gavel_snapshot_age_seconds", "Age of the newest snapshot.",
            () -> seconds(status.snapshotAgeMs()));
        meters.gauge("gavel_snapshot_pause_seconds", "How long the newest snapshot held the service up.",
            () -> seconds(figures.snapshotTimes().pauseMs()));
        meters.counter("gavel_archive_written_bytes_total", "Log, events and snapshots written.",
            counter(AeronCounters.ARCHIVE_RECORDER_TOTAL_WRITE_BYTES_TYPE_ID));
        meters.counter("gavel_archive_write_seconds_total", "Time that writing took.",
            () -> status.counter(AeronCounters.ARCHIVE_RECORDER_TOTAL_WRITE_TIME_TYPE_ID, 0) / 1e9);
        meters.gauge("gavel_archive_replays", "Replays that run, for gateways, backups and other nodes.",
            counter(AeronCounters.ARCHIVE_REPLAY_SESSION_COUNT_TYPE_ID));
        meters.gauge("gavel_archive_event_position_bytes", "Events recorded.", figures::eventRecordedPosition);
    }

    private void registerSessions(final Meters meters)
    {
        meters.gauge("gavel_sessions", "Open sessions.", figures::sessions);
        meters.gauge("gavel_sessions_capacity", "Limit of open sessions.", sessions::capacity);
        meters.counter("gavel_sessions_ended_total", "Sessions closed as they sent garbage.",
            figures::sessionsEndedCount);
        meters.counter("gavel_logons_failed_total", "Wrong names or passwords.", figures.failedLogons()::count);
        meters.counter("gavel_logons_without_place_total", "Logons refused for lack of a place.", sessions::refused);
        meters.counter("gavel_frames_refused_total", "Frames that were forged, replayed or malformed.",
            notes::refusedFrames);
        meters.counter("gavel_egress_dropped_total", "Messages that a client did not take in time.",
            figures::egressDroppedCount);
    }

    private DoubleSupplier counter(final int typeId)
    {
        return () -> status.counter(typeId, 0);
    }

    private static double seconds(final long durationMs)
    {
        return durationMs < 0 ? Double.NaN : durationMs / 1e3;
    }
}
