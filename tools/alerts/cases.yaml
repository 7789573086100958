# Tests of deploy/prometheus/alerts.yaml for promtool. A series has one value a minute.
# Each check lists all alerts that fire at its time. AlertRulesIT checks that the product exports the series in this file.
rule_files: [../../deploy/prometheus/alerts.yaml]
tests:
  - name: a member loses its leader
    interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{instance="a"}', values: 1 0 1 1 0x9}
    promql_expr_test:
      - {expr: &firing 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 1m, exp_samples: []}
      - {expr: *firing, eval_time: 6m, exp_samples: [{labels: '{alertname="CornerstoneMemberWithoutLeader"}', value: 1}]}

  - name: a member restarts, and later stays down
    interval: 1m
    input_series:
      - {series: 'etcd_network_active_peers{Local="a", Remote="b", instance="a"}', values: 1x20}
      - {series: 'etcd_network_active_peers{Local="a", Remote="c", instance="a"}', values: 1 0 0 0 1x5 0x10}
      - {series: 'etcd_network_active_peers{Local="b", Remote="c", instance="b"}', values: 1 0 0 0 1x5 0x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 3m, exp_samples: []}
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - {expr: *firing, eval_time: 16m, exp_samples: [{labels: '{alertname="CornerstoneMemberDown"}', value: 1}]}

  - name: a member is replaced, and later all members are down
    interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{instance="a"}', values: 1x2 stale}
      - {series: 'etcd_server_has_leader{instance="b"}', values: _x2 1x10 stale}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 16m, exp_samples: [{labels: '{alertname="CornerstoneClusterDown"}', value: 1}]}
      - {expr: *firing, eval_time: 600m, exp_samples: [{labels: '{alertname="CornerstoneClusterDown"}', value: 1}]}

  - name: a voter is gone, and two zones alone are no reason
    interval: 1m
    input_series:
      - {series: 'cornerstone_failure_tolerance{of="voters", instance="a"}', values: 1x19 0x20}
      - {series: 'cornerstone_failure_tolerance{of="zones", instance="a"}', values: 0x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 25m, exp_samples: []}
      - {expr: *firing, eval_time: 31m, exp_samples: [{labels: '{alertname="CornerstoneNoFailureTolerance"}', value: 1}]}

  - name: a disk hangs
    interval: 1m
    input_series:
      - {series: 'etcd_server_healthcheck{name="not_stalled", type="readyz", instance="a"}', values: 1 0x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 3m, exp_samples: []}
      - {expr: *firing, eval_time: 7m, exp_samples: [{labels: '{alertname="CornerstoneMemberNotReady"}', value: 1}]}

  - name: the leader changes in a rolling restart, and later all the time
    interval: 1m
    input_series:
      - {series: 'etcd_server_leader_changes_seen_total{instance="a"}', values: 1+1x5 6x33 7+1x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 25m, exp_samples: []}
      - {expr: *firing, eval_time: 70m, exp_samples: [{labels: '{alertname="CornerstoneLeaderChangesOften"}', value: 1}]}

  - name: syncs become slow
    interval: 1m
    input_series:
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{le="0.004", instance="a"}', values: 0+100x20 2000x19}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{le="1.024", instance="a"}', values: 0+100x40}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf", instance="a"}', values: 0+100x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - {expr: *firing, eval_time: 40m, exp_samples: [{labels: '{alertname="CornerstoneSlowDisk"}', value: 1}]}

  - name: the store fills
    interval: 1m
    input_series:
      - {series: 'etcd_mvcc_db_total_size_in_bytes{instance="a"}', values: 80x14 90x15}
      - {series: 'etcd_server_quota_backend_bytes{instance="a"}', values: 100x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 14m, exp_samples: []}
      - {expr: *firing, eval_time: 26m, exp_samples: [{labels: '{alertname="CornerstoneStoreNearlyFull"}', value: 1}]}

  - name: two members report one alarm
    interval: 1m
    input_series:
      - {series: 'etcd_debugging_server_alarms{alarm_type="NOSPACE", server_id="7", instance="a"}', values: _ _ 1}
      - {series: 'etcd_debugging_server_alarms{alarm_type="NOSPACE", server_id="7", instance="b"}', values: _ _ 1}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - {expr: *firing, eval_time: 2m, exp_samples: [{labels: '{alertname="CornerstoneAlarm"}', value: 1}]}

  - name: a backlog grows and is drained, beside an instance that no longer measures
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_queue_waiting_age_seconds{name="photos", instance="a"}', values: 0+60x14 0x9}
      - {series: 'etcd_recipes_queue_waiting_age_seconds{name="photos", instance="b"}', values: 0+60x11 NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - {expr: *firing, eval_time: 11m, exp_samples: [{labels: '{alertname="CornerstoneWorkOverdue"}', value: 1}]}
      - {expr: *firing, eval_time: 14m, exp_samples: [{labels: '{alertname="CornerstoneWorkOverdue"}', value: 1}]}
      - {expr: *firing, eval_time: 16m, exp_samples: []}

  - name: there is no consumer, and the producer measures only when it puts
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_queue_waiting_age_seconds{name="photos", instance="a"}', values: 0 NaN NaN NaN NaN NaN 360 NaN NaN NaN NaN NaN 720 NaN NaN}
    promql_expr_test:
      - {expr: *firing, eval_time: 14m, exp_samples: [{labels: '{alertname="CornerstoneWorkOverdue"}', value: 1}]}

  - name: free handlers take an item that was due a year ago
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_queue_waiting_age_seconds{name="photos", instance="a"}', values: 0 31536000 0x20}
      - {series: 'etcd_recipes_queue_items{name="photos", state="taken", instance="a"}', values: 0 0 1x4 0x15}
      - {series: 'etcd_recipes_queue_oldest_age_seconds{name="photos", instance="a"}', values: 0 31536000+60x5 0x15}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - {expr: *firing, eval_time: 6m, exp_samples: []}
      - {expr: *firing, eval_time: 20m, exp_samples: []}

  - name: a long run is no backlog although other items wait briefly, but it must end
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_queue_items{name="photos", state="waiting", instance="a"}', values: 1x80}
      - {series: 'etcd_recipes_queue_waiting_age_seconds{name="photos", instance="a"}', values: 1x80}
      - {series: 'etcd_recipes_queue_items{name="photos", state="taken", instance="a"}', values: 8x80}
      - {series: 'etcd_recipes_queue_oldest_age_seconds{name="photos", instance="a"}', values: 0+60x80}
    promql_expr_test:
      - {expr: *firing, eval_time: 12m, exp_samples: []}
      - {expr: *firing, eval_time: 60m, exp_samples: []}
      - {expr: *firing, eval_time: 77m, exp_samples: [{labels: '{alertname="CornerstoneWorkUnfinished"}', value: 1}]}

  - name: a slow backlog is no reason for a restart
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_queue_items{name="photos", state="waiting", instance="a"}', values: 9000-100x20}
      - {series: 'etcd_recipes_queue_waiting_age_seconds{name="photos", instance="a"}', values: 3700+60x20}
      - {series: 'etcd_recipes_queue_items{name="photos", state="taken", instance="a"}', values: 8x20}
      - {series: 'etcd_recipes_queue_oldest_age_seconds{name="photos", instance="a"}', values: 3700+60x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 18m, exp_samples: [{labels: '{alertname="CornerstoneWorkOverdue"}', value: 1}]}

  - name: the last instance stops while items are left
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_queue_items{name="photos", state="delayed", instance="a"}', values: 3x5 stale}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="CornerstoneWorkUnattended"}', value: 1}]}
      - {expr: *firing, eval_time: 300m, exp_samples: [{labels: '{alertname="CornerstoneWorkUnattended"}', value: 1}]}

  - name: the last instance stops measuring while items are left
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_queue_items{name="photos", state="waiting", instance="a"}', values: 3x5 NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN}
    promql_expr_test:
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="CornerstoneWorkUnattended"}', value: 1}]}

  - name: a drained queue is no longer used
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_queue_items{name="photos", state="waiting", instance="a"}', values: 3 3 0 0 stale}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}

  - name: a deployment replaces the only instance
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_queue_items{name="photos", state="delayed", instance="a"}', values: 3x5 stale}
      - {series: 'etcd_recipes_queue_items{name="photos", state="delayed", instance="b"}', values: _x9 3x20}
      - {series: 'etcd_recipes_leading{name="scheduler", instance="a"}', values: 1x5 stale}
      - {series: 'etcd_recipes_leading{name="scheduler", instance="b"}', values: _x9 0 1x19}
    promql_expr_test:
      - {expr: *firing, eval_time: 8m, exp_samples: []}
      - {expr: *firing, eval_time: 20m, exp_samples: []}

  - name: two instances report one dead letter
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_queue_items{name="photos", state="dead", instance="a"}', values: 0 1}
      - {series: 'etcd_recipes_queue_items{name="photos", state="dead", instance="b"}', values: 0 1}
    promql_expr_test:
      - {expr: *firing, eval_time: 0m, exp_samples: []}
      - {expr: *firing, eval_time: 1m, exp_samples: [{labels: '{alertname="CornerstoneDeadLetters"}', value: 1}]}

  - name: the first run of a handler fails
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_handlers_seconds_count{kind="queue", name="photos", outcome="failed", instance="a"}', values: _x20 1x20}
      - {series: 'etcd_recipes_handlers_seconds_count{kind="queue", name="photos", outcome="ok", instance="a"}', values: _x20 0x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 22m, exp_samples: []}
      - {expr: *firing, eval_time: 26m, exp_samples: [{labels: '{alertname="CornerstoneWorkFails"}', value: 1}]}
      - {expr: *firing, eval_time: 40m, exp_samples: []}

  - name: a handler that has worked now only fails
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_handlers_seconds_count{kind="queue", name="photos", outcome="failed", instance="a"}', values: 0x19 1+1x30}
      - {series: 'etcd_recipes_handlers_seconds_count{kind="queue", name="photos", outcome="ok", instance="a"}', values: 1+1x19 20x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 30m, exp_samples: []}
      - {expr: *firing, eval_time: 45m, exp_samples: [{labels: '{alertname="CornerstoneWorkFails"}', value: 1}]}

  - name: a retry succeeds on another instance
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_handlers_seconds_count{kind="queue", name="photos", outcome="failed", instance="a"}', values: _x20 1x20}
      - {series: 'etcd_recipes_handlers_seconds_count{kind="queue", name="photos", outcome="ok", instance="b"}', values: _x21 1x19}
    promql_expr_test:
      - {expr: *firing, eval_time: 26m, exp_samples: []}

  - name: a job misses its due time
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_job_overdue_seconds{name="invoices", instance="a"}', values: 6600+60x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="CornerstoneJobWithoutSuccess"}', value: 1}]}

  - name: no candidate leads
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_leading{name="scheduler", instance="a"}', values: 1x9 0x9}
      - {series: 'etcd_recipes_leading{name="scheduler", instance="b"}', values: 0x19}
      - {series: 'etcd_recipes_candidates{name="scheduler", instance="a"}', values: 1x19}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - {expr: *firing, eval_time: 16m, exp_samples: [{labels: '{alertname="CornerstoneElectionWithoutLeader"}', value: 1}]}

  - name: the only task has been closed
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_leading{name="scheduler", instance="a"}', values: 0 1 0x20}
      - {series: 'etcd_recipes_candidates{name="scheduler", instance="a"}', values: 1 1 0x20}
      - {series: 'etcd_recipes_leader_changes_total{name="scheduler", instance="a"}', values: 1 2x21}
    promql_expr_test:
      - {expr: *firing, eval_time: 7m, exp_samples: []}
      - {expr: *firing, eval_time: 20m, exp_samples: []}

  - name: a task fails as soon as it leads
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_leading{name="scheduler", instance="a"}', values: 0x10}
      - {series: 'etcd_recipes_candidates{name="scheduler", instance="a"}', values: 0x10}
      - {series: 'etcd_recipes_leader_changes_total{name="scheduler", instance="a"}', values: 1+50x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 8m, exp_samples: [{labels: '{alertname="CornerstoneElectionWithoutLeader"}', value: 1}]}

  - name: the holder of a lock hangs
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_held_oldest_age_seconds{kind="lock", name="report", instance="a"}', values: 3540+60x3}
    promql_expr_test:
      - {expr: *firing, eval_time: 0m, exp_samples: []}
      - {expr: *firing, eval_time: 2m, exp_samples: [{labels: '{alertname="CornerstoneLockHeldTooLong"}', value: 1}]}

  - name: some scrapes fail long after a loss
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_losses_total{cause="KEY_DELETED", kind="lock", name="report", instance="a"}', values: 1x30 stale _x2 1x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 47m, exp_samples: []}

  - name: the election for one order has ended
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_leading{name="orders/*", instance="a"}', values: 1 0x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}

  - name: a lock is lost for the first time, and later again
    interval: 1m
    input_series:
      - {series: 'etcd_recipes_losses_total{cause="KEY_DELETED", kind="lock", name="report", instance="a"}', values: _x20 1x29 2x5}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: [{labels: '{alertname="CornerstoneHoldsLost"}', value: 1}]}
      - {expr: *firing, eval_time: 45m, exp_samples: []}
      - {expr: *firing, eval_time: 51m, exp_samples: [{labels: '{alertname="CornerstoneHoldsLost"}', value: 1}]}
