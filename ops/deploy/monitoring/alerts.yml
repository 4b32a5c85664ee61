# Alert rules for Prometheus. They expect the job and the label "venue" of prometheus.yml.
groups:
  - name: gavel
    rules:
      - alert: GavelNoLeader
        expr: count by (venue) (up{job="gavel"}) unless on (venue) gavel_cluster_role{role="leader"} == 1
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: Venue {{ $labels.venue }} has no leader and takes no orders.
          action: Run gavel status, and start the nodes that are down. Delete no data.

      - alert: GavelProcessDown
        expr: up{job="gavel"} == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: Process {{ $labels.instance }} does not answer.
          action: Read the last lines of its log, and start it again.

      - alert: GavelNotReady
        expr: gavel_ready == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The {{ $labels.process }} at {{ $labels.instance }} cannot do its work.
          action: Run gavel status. A process that catches up needs only time.

      - alert: GavelNodeBehind
        expr: gavel_cluster_commit_position_bytes < on (venue) group_left max by (venue) (gavel_cluster_commit_position_bytes offset 1m)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} is more than a minute behind.
          action: Look at its disk and network. Stop no other node meanwhile.

      - alert: GavelFrequentElections
        expr: max by (venue) (delta(gavel_cluster_term[10m]) and process_uptime_seconds > 900) > 3
        labels: {severity: warning}
        annotations:
          summary: Venue {{ $labels.venue }} changed its leader more than three times in ten minutes.
          action: Run gavel doctor on each machine, and look for long pauses.

      - alert: GavelNodeErrors
        expr: increase(gavel_node_errors_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} has errors.
          action: Read its log.

      - alert: GavelEventsDiffer
        expr: gavel_feed_mismatches_total > 0
        labels: {severity: critical}
        annotations:
          summary: Process {{ $labels.instance }} got different events from two nodes.
          action: Run gavel hash, and keep the files of all nodes.

      - alert: GavelSnapshotOld
        expr: process_uptime_seconds{process="node"} > 26 * 3600 unless gavel_snapshot_age_seconds < 26 * 3600
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} has no snapshot of the last day, so its next start is slow.
          action: Run gavel snapshot.

      - alert: GavelDiskFilling
        expr: gavel_disk_free_bytes / gavel_disk_size_bytes < 0.05 or predict_linear(gavel_disk_free_bytes[30m], 4 * 3600) < 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The disk of {{ $labels.instance }} is nearly full, or will be in four hours.
          action: Make room. On a node, run gavel snapshot and gavel purge.

      - alert: GavelDiskSlow
        expr: gavel_disk_sync_seconds >= 0.1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: The disk of node {{ $labels.instance }} needs {{ $value | humanizeDuration }} for a sync.
          action: Find what else uses that disk. See docs/operating/runbooks.md#a-disk-is-slow.

      - alert: GavelRetentionHeld
        expr: gavel_retention_failing > 0 or gavel_retention_held_bytes > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} keeps what it should delete, or has a damaged cold file.
          action: Run gavel status, which names the consumer or the file.

      - alert: GavelTableFilling
        expr: max by (venue, table) (gavel_engine_table_rows / gavel_engine_table_capacity_rows) > 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Table {{ $labels.table }} is more than 80 % full.
          action: Find who fills it. Commands are rejected once it is full.

      - alert: GavelCapacityFilling
        expr: max by (venue) (gavel_capacity_needed_bytes / (gavel_capacity_bytes > 0)) >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The venue is more than 80 % full, and refuses its heaviest participants first.
          action: See ./gavel capacity show. Raise the capacity, or limit that participant.

      - alert: GavelMemberThrottled
        expr: max by (venue) (gavel_throttled_participants) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A member floods venue {{ $labels.venue }} with useless messages, and is throttled.
          action: See ./gavel status for his name, and ask him to stop his program.

      - alert: GavelBoundNear
        expr: max by (venue, bound) (gavel_bound_left_seconds and gavel_bound_near == 1)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The bound {{ $labels.bound }} is near. The time left is {{ if lt $value 0.0 }}unknown{{ else }}{{ $value | humanizeDuration }}{{ end }}.
          action: See ./gavel capacity show, and the runbook "A bound is near".

      - alert: GavelSessionsFilling
        expr: max by (venue) (gavel_sessions / gavel_sessions_capacity) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Venue {{ $labels.venue }} has few places for sessions left.
          action: Raise gavel.sessions.max, and enlarge /dev/shm if the node asks for that at its start. Take one node at a time.

      - alert: GavelSlowAnswers
        expr: gavel_command_stage_seconds{stage="answer", percentile="99"} > 0.05
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Leader {{ $labels.instance }} takes more than 50 ms for one answer in a hundred.
          action: Compare the stages. Commit points to network, disk or overload, and execute to the engine.

      - alert: GavelEgressDropped
        expr: rate(gavel_egress_dropped_total[1m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A client of {{ $labels.instance }} does not take its reports in time.
          action: Tell the brokers. They get the reports by resuming.

      - alert: GavelPasswordGuessing
        expr: increase(gavel_logons_failed_total[5m]) > 50
        labels: {severity: warning}
        annotations:
          summary: Many logons fail at {{ $labels.instance }}.
          action: Read failedLogonsByName in the node's status.

      - alert: GavelFeedLagging
        expr: gavel_feed_lag_seconds > 2
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Process {{ $labels.instance }} gets its events more than two seconds late.
          action: Look at its CPU and its clock, or add a gateway.

      - alert: GavelItchFeedBehind
        expr: gavel_itch_unsent_bytes > 100000 or gavel_itch_live == 0 and gavel_itch_next_sequence > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The ITCH line of gateway {{ $labels.instance }} is silent, or sends late.
          action: Read the gateway's log. If gavel_itch_unsent_bytes is high, raise the feed's rate.

      - alert: GavelOutsideFeedStale
        expr: avg_over_time(gavel_outside_live[2m]) < 0.5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Gateway {{ $labels.instance }} has lost the feed of {{ $labels.feed }}.
          action: Read the problem at /v1/feeds, and the gateway's log.

      - alert: GavelOutsideSymbolsStale
        expr: gavel_outside_stale_symbols > 0 and gavel_outside_live == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Gateway {{ $labels.instance }} has no current book of some symbols of {{ $labels.feed }}.
          action: Read the stale symbols and the problem at /v1/feeds.

      - alert: GavelOutsideFeedLagging
        expr: gavel_outside_lag_seconds > 2
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Gateway {{ $labels.instance }} gets the updates of {{ $labels.feed }} more than two seconds late.
          action: Look at its CPU and its clock, or follow fewer symbols.

      # A reporter that stops and is started again is seen only now and then.
      - alert: GavelReporterStalled
        expr: max_over_time(gavel_database_event_seq{process="reporter"}[10m]) < on (venue) group_left max by (venue) (gavel_engine_event_seq offset 10m)
        labels: {severity: critical}
        annotations:
          summary: Reporter {{ $labels.instance }} is ten minutes behind, and stops for good once the nodes purge what it lacks.
          action: Read its log. It pauses while its disk has less than --space-min free.

      - alert: GavelDatabaseBehind
        expr: gavel_database_event_seq < on (venue) group_left max by (venue) (gavel_engine_event_seq offset 1m)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The database of {{ $labels.instance }} is more than a minute behind.
          action: Read its log, and look at its disk or its database server.

      - alert: GavelCertificateEnds
        expr: gavel_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: The certificate of {{ $labels.instance }} ends within 30 days.
          action: Run ./gavel certificate renew, and copy the new files to the hosts.

      - alert: GavelCertificateEndsNow
        expr: gavel_certificate_expiry_timestamp_seconds - time() < 3 * 86400
        labels: {severity: critical}
        annotations:
          summary: The certificate of {{ $labels.instance }} ends within 3 days, or has ended.
          action: Run ./gavel certificate renew, and copy the new files to the hosts.

      - alert: GavelAuthorityEnds
        expr: gavel_certificate_authority_expiry_timestamp_seconds - time() < 180 * 86400
        labels: {severity: warning}
        annotations:
          summary: The authority behind the certificate of {{ $labels.instance }} ends within 180 days.
          action: Run ./gavel certificate authority, send members the new certificates.pem, and renew.

      - alert: GavelCertificateRefused
        expr: gavel_certificate_refused == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The server at {{ $labels.instance }} cannot use its new certificate files, and serves the old certificate.
          action: Its log says why. Mend the files before it restarts.

      - alert: GavelKafkaLagging
        expr: gavel_kafka_lag_seconds > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Kafka lacks more than a minute of the events that {{ $labels.instance }} exports.
          action: Read the exporter's log, and look at the brokers. The nodes keep the events meanwhile.

      - alert: GavelBackupLagging
        expr: gavel_backup_lag_bytes > 64 * 1024 * 1024
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Backup {{ $labels.instance }} lacks more than 64 MiB.
          action: Look at its link and its disk.

      - alert: GavelBackupStalled
        expr: gavel_backup_stalled_seconds > 120
        labels: {severity: warning}
        annotations:
          summary: Backup {{ $labels.instance }} is behind, and makes no progress.
          action: Run gavel doctor on its machine, and read its last line.

      - alert: GavelBackupFailed
        expr: max_over_time(gavel_backup_failed_copies[1m]) > 0
        labels: {severity: critical}
        annotations:
          summary: Backup {{ $labels.instance }} no longer copies every shard.
          action: Read its log, which names the shard and the reason.

      - alert: GavelBackupUnsealed
        expr: gavel_backup_unsealed > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Backup {{ $labels.instance }} cannot copy all that a new machine would need.
          action: Read its log, which gives the reason behind NOT SEALED.

      - alert: GavelNetworkStalled
        expr: gavel_network_stalled_hosts > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: Data makes no progress between node {{ $labels.instance }} and another machine.
          action: Run gavel status to see which, and gavel doctor on both.

      - alert: GavelClockAhead
        expr: gavel_clock_ahead_seconds > 5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The venue's time is {{ $value | humanizeDuration }} ahead of the clock of {{ $labels.instance }}.
          action: Set the machines' clocks right. Then see docs/operating/runbooks.md#clocks.

      - alert: GavelClockWrong
        expr: abs(gavel_clock_machine_seconds - timestamp(gavel_clock_machine_seconds)) > 15
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The clock of {{ $labels.instance }} differs from that of Prometheus.
          action: Set it right and restart the node, before it is elected.

      - alert: GavelStandbyLagging
        expr: min by (venue) (gavel_standby_lag_seconds) > 30
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The standby region of venue {{ $labels.venue }} is behind or silent.
          action: Run gavel members list, and start its nodes or mend the link.

      - alert: GavelEmergencyLogon
        expr: max by (venue) (gavel_emergency_logon) > 0
        labels: {severity: critical}
        annotations:
          summary: The emergency logon of venue {{ $labels.venue }} was used.
          action: Find out who used it, read the audit trail, and change its password.

      - alert: GavelStaffLogonLoosened
        expr: max by (venue) (gavel_staff_logon_loosened) > 0
        labels: {severity: critical}
        annotations:
          summary: A safeguard of staff logons was loosened at venue {{ $labels.venue }}.
          action: Read the audit trail, and ask those whom it names.

      - alert: GavelWithdrawalStuck
        expr: max by (venue, status) (gavel_withdrawal_wait_seconds{status="requested"}) > 3600 or max by (venue, status) (gavel_withdrawal_wait_seconds) > 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A withdrawal at venue {{ $labels.venue }} has had the status {{ $labels.status }} for {{ $value | humanizeDuration }}.
          action: Find it by gavel funding list. Check the custodian's program, or have staff decide it.

      - alert: GavelBrokerIncident
        expr: increase(gavel_broker_incidents_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: The retail broker at {{ $labels.instance }} has a new incident.
          action: Read /v1/staff/incidents, which says what to do.

      - alert: GavelBrokerSuspense
        expr: gavel_broker_suspense_assets > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The retail broker at {{ $labels.instance }} keeps something that it could not book.
          action: Read its incidents. Then book the notice, or release the amount.

      # Processes that share a notifier's database show the same queues. The retail broker has queues of its own.
      # Dead letters stay until they are sent again, so only new ones count.
      - alert: GavelNotifierDeadLetters
        expr: max by (venue, process, channel) (gavel_notifier_dead_letters - min_over_time(gavel_notifier_dead_letters[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: The notifier of the {{ $labels.process }} has given up {{ $labels.channel }} messages in the last hour.
          action: Read their errors in the console's view Notifier. Mend the cause, and send them again.

      - alert: GavelNotifierLate
        expr: max by (venue, process, channel) (gavel_notifier_overdue_seconds) > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The notifier of the {{ $labels.process }} has {{ $labels.channel }} messages that are five minutes overdue.
          action: Read its log. Mend the mail server, or raise the channel's rate. Nothing is lost while the queue has room.

      - alert: GavelNotifierDatabaseAway
        expr: gavel_notifier_database_up == 0 or gavel_alerts_database_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Process {{ $labels.instance }} cannot use the database of the notifier or the price alerts, so people are not told.
          action: Read its log, and look at its disk or its database server.

      - alert: GavelAlertsUnwatched
        expr: sum by (venue) (gavel_alerts_parts) < 32
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No gateway of venue {{ $labels.venue }} watches the price alerts of some instruments.
          action: Read the market data gateways' logs, and look at their database. The alerts trigger late, and miss no trade.

      # The processes of shard 1 of venue V have the label venue="V/shard1". These rules compare the shards of V.
      - alert: GavelShardRestored
        expr: max by (venue, shard) (gavel_shard_restored) == 1
        labels: {severity: critical}
        annotations:
          summary: Shard {{ $labels.shard }} was restored, and refuses orders and payments.
          action: Start all shards, then run gavel shard reconcile.

      - alert: GavelNoCourier
        expr: min by (venue) (label_replace(gavel_shard_courier_silence_seconds, "venue", "$1", "venue", "(.*)/shard[0-9]+")) > 30
        labels: {severity: critical}
        annotations:
          summary: Venue {{ $labels.venue }} has no courier, so funds and reference data stay on their shards.
          action: Start gavel courier.

      - alert: GavelShardLacksChanges
        expr: max by (venue, shard) (label_replace(gavel_shard_copies, "venue", "$1", "venue", "(.*)/shard[0-9]+")) < on (venue) group_left max by (venue) (gavel_shard_copies{shard="0"} offset 1m)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Shard {{ $labels.shard }} of venue {{ $labels.venue }} lacks changes of reference data.
          action: Run gavel status, and read the courier's log.

      - alert: GavelFundsInTransit
        expr: max by (venue, route) (label_replace(gavel_shard_funds_received, "venue", "$1", "venue", "(.*)/shard[0-9]+")) < max by (venue, route) (label_replace(gavel_shard_funds_sent offset 1m, "venue", "$1", "venue", "(.*)/shard[0-9]+"))
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Funds on the route {{ $labels.route }} of venue {{ $labels.venue }} do not arrive.
          action: Run gavel shard list, and read the courier's log.

      - alert: GavelMoveUnfinished
        expr: max by (venue) (gavel_shard_moving{shard="0"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: An asset of venue {{ $labels.venue }} is between two shards, and does not trade.
          action: Run gavel status, and repeat gavel shard move.

      - alert: GavelShardDebts
        expr: max by (venue, shard) (gavel_shard_assets_owed) > 0
        labels: {severity: warning}
        annotations:
          summary: Accounts have debts on shard {{ $labels.shard }} since a restore or a reversed deposit.
          action: List them by gavel account debts, and collect each by gavel account settle.
