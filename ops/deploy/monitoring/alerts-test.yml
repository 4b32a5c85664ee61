# promtool test rules alerts-test.yml
rule_files: [alerts.yml]
tests:
  - name: node b stalls after five minutes, and the leader a dies after ten
    interval: 1m
    input_series:
      - {series: 'up{job="gavel", venue="v", instance="a"}', values: 1+0x10 0+0x5}
      - {series: 'gavel_cluster_role{venue="v", instance="a", role="leader"}', values: 1+0x10 stale}
      - {series: 'gavel_cluster_role{venue="v", instance="b", role="leader"}', values: 0+0x15}
      - {series: 'gavel_cluster_commit_position_bytes{venue="v", instance="a"}', values: 10+100x10 stale}
      - {series: 'gavel_cluster_commit_position_bytes{venue="v", instance="b"}', values: 0+100x5 500+0x10}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 5m, exp_samples: []}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="GavelNodeBehind", instance="b"}', value: 1}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="GavelNoLeader"}', value: 1}
          - {labels: '{alertname="GavelProcessDown", instance="a"}', value: 1}
  - name: reporter r stops after two minutes, and is seen once more
    interval: 1m
    input_series:
      - {series: 'gavel_engine_event_seq{venue="v"}', values: 0+100x15}
      - {series: 'gavel_database_event_seq{venue="v", instance="r", process="reporter"}', values: 0+100x2 stale _x4 200 stale}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 11m, exp_samples: []}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="GavelReporterStalled", instance="r"}', value: 1}
  - name: venue v fills up, and venue w has no capacity yet
    interval: 1m
    input_series:
      - {series: 'gavel_capacity_needed_bytes{venue="v"}', values: 70+5x5}
      - {series: 'gavel_capacity_bytes{venue="v"}', values: 100+0x5}
      - {series: 'gavel_capacity_needed_bytes{venue="w"}', values: 70+0x5}
      - {series: 'gavel_capacity_bytes{venue="w"}', values: 0+0x5}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 1m, exp_samples: []}
      - expr: count by (alertname, venue) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="GavelCapacityFilling", venue="v"}', value: 1}
  - name: participants run out in an hour, epochs are nearly used up, and accounts are far from that
    interval: 1m
    input_series:
      - {series: 'gavel_bound_near{venue="v", bound="participants"}', values: 0 1+0x4}
      - {series: 'gavel_bound_left_seconds{venue="v", bound="participants"}', values: 3600+0x5}
      - {series: 'gavel_bound_near{venue="v", bound="epochs"}', values: 0 1+0x4}
      - {series: 'gavel_bound_left_seconds{venue="v", bound="epochs"}', values: -1+0x5}
      - {series: 'gavel_bound_near{venue="v", bound="accounts"}', values: 0+0x5}
      - {series: 'gavel_bound_left_seconds{venue="v", bound="accounts"}', values: 900000+0x5}
    alert_rule_test:
      - {alertname: GavelBoundNear, eval_time: 1m, exp_alerts: []}
      - alertname: GavelBoundNear
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, venue: v, bound: participants}
            exp_annotations:
              summary: The bound participants is near. The time left is 1h 0m 0s.
              action: See ./gavel capacity show, and the runbook "A bound is near".
          - exp_labels: {severity: warning, venue: v, bound: epochs}
            exp_annotations:
              summary: The bound epochs is near. The time left is unknown.
              action: See ./gavel capacity show, and the runbook "A bound is near".
  - name: the broker of exporter k is gone after two minutes
    interval: 1m
    input_series:
      - {series: 'gavel_kafka_lag_seconds{venue="v", instance="k"}', values: 0+0x2 60+60x3}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 3m, exp_samples: []}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="GavelKafkaLagging", instance="k"}', value: 1}
  - name: feed K is lost after two minutes, and feed B is late and lacks a book
    interval: 1m
    input_series:
      - {series: 'gavel_outside_live{feed="K"}', values: 1+0x2 0+0x17}
      - {series: 'gavel_outside_stale_symbols{feed="K"}', values: 0+0x2 9+0x17}
      - {series: 'gavel_outside_live{feed="B"}', values: 1+0x20}
      - {series: 'gavel_outside_stale_symbols{feed="B"}', values: 1+0x20}
      - {series: 'gavel_outside_lag_seconds{feed="B"}', values: 0+0x2 3+0x17}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: count by (alertname, feed) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="GavelOutsideFeedStale", feed="K"}', value: 1}
          - {labels: '{alertname="GavelOutsideSymbolsStale", feed="B"}', value: 1}
          - {labels: '{alertname="GavelOutsideFeedLagging", feed="B"}', value: 1}
  - name: the certificate of a ends in 29 days, b's in 2 and c's in 31, d has none, and e's files are wrong for a minute
    interval: 1m
    input_series:
      - {series: 'gavel_certificate_expiry_timestamp_seconds{instance="a"}', values: 2505600+0x5}
      - {series: 'gavel_certificate_expiry_timestamp_seconds{instance="b"}', values: 172800+0x5}
      - {series: 'gavel_certificate_expiry_timestamp_seconds{instance="c"}', values: 2678400+0x5}
      - {series: 'gavel_certificate_expiry_timestamp_seconds{instance="d"}', values: NaN NaN NaN NaN NaN}
      - {series: 'gavel_certificate_authority_expiry_timestamp_seconds{instance="a"}', values: 15465600+0x5}
      - {series: 'gavel_certificate_authority_expiry_timestamp_seconds{instance="c"}', values: 15638400+0x5}
      - {series: 'gavel_certificate_refused{instance="c"}', values: 1+0x5}
      - {series: 'gavel_certificate_refused{instance="e"}', values: 0 0 0 0 1 0}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="GavelCertificateEnds", instance="a"}', value: 1}
          - {labels: '{alertname="GavelCertificateEnds", instance="b"}', value: 1}
          - {labels: '{alertname="GavelCertificateEndsNow", instance="b"}', value: 1}
          - {labels: '{alertname="GavelAuthorityEnds", instance="a"}', value: 1}
          - {labels: '{alertname="GavelCertificateRefused", instance="c"}', value: 1}
  - name: ITCH line a is too slow, b is silent, and c is off
    interval: 1m
    input_series:
      - {series: 'gavel_itch_unsent_bytes{instance="a"}', values: 131100+0x5}
      - {series: 'gavel_itch_live{instance="b"}', values: 0+0x5}
      - {series: 'gavel_itch_next_sequence{instance="b"}', values: 7+0x5}
      - {series: 'gavel_itch_live{instance="c"}', values: 0+0x5}
      - {series: 'gavel_itch_next_sequence{instance="c"}', values: 0+0x5}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="GavelItchFeedBehind", instance="a"}', value: 1}
          - {labels: '{alertname="GavelItchFeedBehind", instance="b"}', value: 1}
  - name: broker a has an incident that leaves money in suspense, and b only an old one
    interval: 1m
    input_series:
      - {series: 'gavel_broker_incidents_total{instance="a"}', values: 0+0x9 1+0x10}
      - {series: 'gavel_broker_suspense_assets{instance="a"}', values: 0+0x2 1+0x17}
      - {series: 'gavel_broker_incidents_total{instance="b"}', values: 3+0x20}
      - {series: 'gavel_broker_suspense_assets{instance="b"}', values: 0+0x20}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="GavelBrokerIncident", instance="a"}', value: 1}
          - {labels: '{alertname="GavelBrokerSuspense", instance="a"}', value: 1}
  - name: the disk of node a is slow; that of node b was for a moment
    interval: 1m
    input_series:
      - {series: 'gavel_disk_sync_seconds{instance="a"}', values: 0.002 0.12 0.12 3}
      - {series: 'gavel_disk_sync_seconds{instance="b"}', values: 0.002 0.002 0.002 0.25}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="GavelDiskSlow", instance="a"}', value: 1}
  - name: a path, a backup and a standby region make no progress; those of venue b do
    interval: 1m
    input_series:
      - {series: 'gavel_network_stalled_hosts{instance="a"}', values: 1+0x5}
      - {series: 'gavel_network_stalled_hosts{instance="b"}', values: 0+0x5}
      - {series: 'gavel_backup_stalled_seconds{instance="a"}', values: 0+60x5}
      - {series: 'gavel_backup_stalled_seconds{instance="b"}', values: 1+0x5}
      - {series: 'gavel_backup_failed_copies{instance="a"}', values: 0 0 1 1 1}
      - {series: 'gavel_backup_failed_copies{instance="b"}', values: 1 0 0 0 0}
      - {series: 'gavel_backup_unsealed{instance="a"}', values: 1+0x5}
      - {series: 'gavel_backup_unsealed{instance="b"}', values: 0 0 0 1 0}
      - {series: 'gavel_standby_lag_seconds{venue="a"}', values: 0+60x5}
      - {series: 'gavel_standby_lag_seconds{venue="b"}', values: 1+0x5}
    promql_expr_test:
      - expr: count by (alertname, instance, venue) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="GavelNetworkStalled", instance="a"}', value: 1}
          - {labels: '{alertname="GavelBackupStalled", instance="a"}', value: 1}
          - {labels: '{alertname="GavelBackupFailed", instance="a"}', value: 1}
          - {labels: '{alertname="GavelBackupUnsealed", instance="a"}', value: 1}
          - {labels: '{alertname="GavelStandbyLagging", venue="a"}', value: 1}
  - name: the clock of machine a is eight hours ahead, and so is the venue's time
    interval: 1m
    input_series:
      - {series: 'gavel_clock_machine_seconds{instance="a"}', values: 28800+60x5}
      - {series: 'gavel_clock_machine_seconds{instance="b"}', values: 1+60x5}
      - {series: 'gavel_clock_ahead_seconds{instance="a"}', values: 0+0x5}
      - {series: 'gavel_clock_ahead_seconds{instance="b"}', values: 28800+0x5}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="GavelClockWrong", instance="a"}', value: 1}
          - {labels: '{alertname="GavelClockAhead", instance="b"}', value: 1}
  - name: the courier of venue v dies after five minutes, and shard 1 is restored after ten
    interval: 1m
    input_series:
      - {series: 'gavel_shard_courier_silence_seconds{venue="v", shard="0"}', values: 0+0x5 60+60x10}
      - {series: 'gavel_shard_courier_silence_seconds{venue="v/shard1", shard="1"}', values: 0+60x16}
      - {series: 'gavel_shard_copies{venue="v", shard="0"}', values: 10+10x16}
      - {series: 'gavel_shard_copies{venue="v/shard1", shard="1"}', values: 9+10x5 59+0x10}
      - {series: 'gavel_shard_funds_sent{venue="v/shard1", route="1>0"}', values: 10+10x16}
      - {series: 'gavel_shard_funds_received{venue="v", route="1>0"}', values: 9+10x5 59+0x10}
      - {series: 'gavel_shard_restored{venue="v/shard1", shard="1"}', values: 0+0x10 1+0x5}
      - {series: 'gavel_shard_assets_owed{venue="v/shard1", shard="1"}', values: 0+0x10 1+0x5}
      - {series: 'gavel_shard_moving{venue="v", shard="0"}', values: 1+0x16}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: count by (alertname, venue) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="GavelNoCourier", venue="v"}', value: 1}
          - {labels: '{alertname="GavelShardLacksChanges", venue="v"}', value: 1}
          - {labels: '{alertname="GavelFundsInTransit", venue="v"}', value: 1}
          - {labels: '{alertname="GavelMoveUnfinished", venue="v"}', value: 1}
          - {labels: '{alertname="GavelShardRestored", venue="v/shard1"}', value: 1}
          - {labels: '{alertname="GavelShardDebts", venue="v/shard1"}', value: 1}
  - name: the notifier and the price alerts of venue a fail; venue b has old dead letters, and a short takeover
    interval: 1m
    input_series:
      - {series: 'gavel_notifier_dead_letters{venue="a", instance="a1", channel="email"}', values: 0+0x4 1+0x70}
      - {series: 'gavel_notifier_dead_letters{venue="a", instance="a2", channel="email"}', values: 0+0x4 1+0x70}
      - {series: 'gavel_notifier_dead_letters{venue="b", instance="b1", channel="email"}', values: 7+0x4 NaN 7 3+0x68}
      - {series: 'gavel_notifier_overdue_seconds{venue="a", instance="a1", channel="email"}', values: 0+60x10}
      - {series: 'gavel_notifier_overdue_seconds{venue="b", instance="b1", channel="email"}', values: 20+0x10}
      - {series: 'gavel_notifier_database_up{venue="a", instance="a2"}', values: 1+0x4 0+0x5}
      - {series: 'gavel_alerts_database_up{venue="a", instance="a1"}', values: 1+0x4 0+0x5}
      - {series: 'gavel_alerts_database_up{venue="a", instance="a2"}', values: 1+0x4 0+0x5}
      - {series: 'gavel_notifier_database_up{venue="b", instance="b1"}', values: 1+0x9 0}
      - {series: 'gavel_alerts_parts{venue="a", instance="a1"}', values: 16+0x10}
      - {series: 'gavel_alerts_parts{venue="a", instance="a2"}', values: 16+0x4 0+0x5}
      - {series: 'gavel_alerts_parts{venue="b", instance="b1"}', values: 16+0x10}
      - {series: 'gavel_alerts_parts{venue="b", instance="b2"}', values: 16+0x9 0}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: count by (alertname, venue) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="GavelNotifierDeadLetters", venue="a"}', value: 1}
          - {labels: '{alertname="GavelNotifierLate", venue="a"}', value: 1}
          - {labels: '{alertname="GavelNotifierDatabaseAway", venue="a"}', value: 2}
          - {labels: '{alertname="GavelAlertsUnwatched", venue="a"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 70m, exp_samples: []}
  - name: somebody uses the emergency logon
    interval: 1m
    input_series:
      - {series: 'gavel_emergency_logon{venue="a", instance="a1"}', values: 0 0 1 1}
      - {series: 'gavel_emergency_logon{venue="a", instance="a2"}', values: 0 0 1 1}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: count by (alertname, venue) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="GavelEmergencyLogon", venue="a"}', value: 1}
  - name: a member is throttled
    interval: 1m
    input_series:
      - {series: 'gavel_throttled_participants{venue="a", instance="a1"}', values: 0 1 1 1}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: count by (alertname, venue) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="GavelMemberThrottled", venue="a"}', value: 1}
  - name: somebody resets a colleague's second factor
    interval: 1m
    input_series:
      - {series: 'gavel_staff_logon_loosened{venue="a", instance="a1"}', values: 0 0 1 1}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: count by (alertname, venue) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="GavelStaffLogonLoosened", venue="a"}', value: 1}
  - name: nobody takes or approves the withdrawals of venue a; a taken one has a day, and that of venue b ends
    interval: 1m
    input_series:
      - {series: 'gavel_withdrawal_wait_seconds{venue="a", instance="a1", status="requested"}', values: 3500+60x10}
      - {series: 'gavel_withdrawal_wait_seconds{venue="a", instance="a2", status="requested"}', values: 3500+60x10}
      - {series: 'gavel_withdrawal_wait_seconds{venue="a", instance="a1", status="awaiting_approval"}', values: 86300+60x10}
      - {series: 'gavel_withdrawal_wait_seconds{venue="a", instance="a1", status="taken"}', values: 7200+60x10}
      - {series: 'gavel_withdrawal_wait_seconds{venue="b", instance="b1", status="taken"}', values: 86300+60x8 0 0}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: count by (alertname, venue, status) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="GavelWithdrawalStuck", venue="a", status="requested"}', value: 1}
          - {labels: '{alertname="GavelWithdrawalStuck", venue="a", status="awaiting_approval"}', value: 1}
