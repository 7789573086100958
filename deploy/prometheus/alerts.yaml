# Alerting rules for Prometheus; add this file to `rule_files`. docs/operations/production.md explains each alert.
groups:
  # Members serve these series at /metrics.
  - name: cornerstone-cluster
    rules:
      # The other members report this, so it also finds a member that Prometheus no longer knows.
      - alert: CornerstoneMemberDown
        expr: max by (job, Remote) (etcd_network_active_peers) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No member of {{ $labels.job }} reaches the member {{ $labels.Remote }}."
          action: "`cornerstone ctl member list` has its name. Start it, or replace it if its data is lost."

      # This needs one job for each cluster. It ends by itself after a day.
      - alert: CornerstoneClusterDown
        expr: count by (job) (last_over_time(etcd_server_has_leader[1d])) unless on (job) etcd_server_has_leader
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No member of {{ $labels.job }} reports any more."
          action: Start the members. If their processes run, read their logs, and look for full disks.

      - alert: CornerstoneMemberWithoutLeader
        expr: etcd_server_has_leader == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader, and cannot write."
          action: Start the members that are down, or repair the network.

      # The series for zones is left out, because it is always 0 with fewer than three zones.
      - alert: CornerstoneNoFailureTolerance
        expr: max by (job, of) (cornerstone_failure_tolerance{of=~"voters|hosts"}) < 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One more failure among the {{ $labels.of }} of {{ $labels.job }} stops the cluster."
          action: Run at least three instances, on different hosts.

      # The gauge has the results of the last request for /readyz, so something must probe that path.
      - alert: CornerstoneMemberNotReady
        expr: etcd_server_healthcheck{type="readyz"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} fails the readiness check {{ $labels.name }}."
          action: Read the member's log. If its disk hangs, replace the member.

      # A rolling restart changes the leader too, but not for this long.
      - alert: CornerstoneLeaderChangesOften
        expr: max by (job) (increase(etcd_server_leader_changes_seen_total[10m])) > 2
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: "The cluster {{ $labels.job }} keeps changing its leader."
          action: Look for a slow disk, CPU throttling or long pauses of the JVM.

      - alert: CornerstoneSlowDisk
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Syncs on {{ $labels.instance }} take {{ $value | humanizeDuration }}."
          action: Give the member a faster disk, or one of its own.

      # A member frees compacted space by itself soon after three quarters of its quota.
      # Without a retention, this alert precedes each pause in which a full member compacts.
      - alert: CornerstoneStoreNearlyFull
        expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.85
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its quota."
          action: Set `--auto-compaction-retention`, or shorten it, and run `cornerstone ctl defrag`. If the existing keys fill the store, delete some or raise the quota. A full member pauses writes while it compacts, or raises NOSPACE if it cannot.

      - alert: CornerstoneAlarm
        expr: max by (job, server_id, alarm_type) (etcd_debugging_server_alarms) > 0
        labels: {severity: critical}
        annotations:
          summary: "Member {{ $labels.server_id }} has raised the alarm {{ $labels.alarm_type }}."
          action: Free space after NOSPACE, or replace the member after CORRUPT. Then run `cornerstone ctl alarm disarm`.

  # Applications report these series through Micrometer. The rules combine all instances that use a name.
  # If unrelated applications use the same names, add a label that tells them apart to each `by` and `on`.
  - name: cornerstone-recipes
    rules:
      # Each instance reports the whole queue, so the rules for queues take the maximum. The comparison with 0
      # leaves out NaN, which is no measurement. An instance that only puts may measure with gaps, which `last_over_time` bridges.
      - alert: CornerstoneWorkOverdue
        expr: last_over_time((max by (name) (etcd_recipes_queue_waiting_age_seconds >= 0))[10m:1m]) > 300
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Work waits in {{ $labels.name }}, and the oldest has been due for {{ $value | humanizeDuration }}."
          action: "`cornerstone ctl recipes list --problems` names the busy instances. Restart those that hang, or add handlers."

      # Raise the threshold if a healthy run can take an hour. Behind a backlog every run is late, so this rule is silent then.
      - alert: CornerstoneWorkUnfinished
        expr: |
          max by (name) (etcd_recipes_queue_oldest_age_seconds > 3600)
            and on (name) etcd_recipes_queue_items{state="taken"} > 0
            unless on (name) etcd_recipes_queue_waiting_age_seconds > 300
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Work in {{ $labels.name }} was due {{ $value | humanizeDuration }} ago, and has not ended."
          action: "`cornerstone ctl recipes show` names the instance that runs it. If the run hangs, restart that instance, and give the handler a timeout."

      # The gauges end with the last instance that uses the queue.
      - alert: CornerstoneWorkUnattended
        expr: |
          last_over_time((max by (name) (etcd_recipes_queue_items{state!="dead"} >= 0))[6h:1m]) > 0
            unless on (name) etcd_recipes_queue_items >= 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} may have work left, and no instance reports it any more."
          action: "If `cornerstone ctl recipes show` finds work, start an instance with a handler, and check that it reaches the cluster."

      - alert: CornerstoneDeadLetters
        expr: max by (name) (etcd_recipes_queue_items{state="dead"} > 0)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} has dead letters: {{ $value }}."
          action: "`cornerstone ctl recipes dead-letters list` shows the errors. Remove the cause, then retry or drop the letters."

      # A counter appears with its first event, which `increase` does not see. `unless … offset` finds such a new series.
      - alert: CornerstoneWorkFails
        expr: |
          sum by (kind, name) (
            (etcd_recipes_handlers_seconds_count{outcome="failed"} unless last_over_time(etcd_recipes_handlers_seconds_count[15m] offset 15m))
              or increase(etcd_recipes_handlers_seconds_count{outcome="failed"}[15m])
          ) > 0
          unless sum by (kind, name) (
            (etcd_recipes_handlers_seconds_count{outcome="ok"} unless last_over_time(etcd_recipes_handlers_seconds_count[15m] offset 15m))
              or increase(etcd_recipes_handlers_seconds_count{outcome="ok"}[15m])
          ) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The work of {{ $labels.kind }} {{ $labels.name }} has failed or timed out, and no recent run has succeeded."
          action: Read the error in the application's log.

      # Raise the threshold if a healthy run, with its retries, can take two hours. A paused job fires the rule too.
      - alert: CornerstoneJobWithoutSuccess
        expr: min by (name) (etcd_recipes_job_overdue_seconds >= 0) > 2 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The job {{ $labels.name }} was due {{ $value | humanizeDuration }} ago, and has not succeeded since."
          action: "`cornerstone ctl recipes jobs list --problems` says why."

      # An election has ended if it has no candidate and no recent term; a task that keeps failing is no candidate between its terms.
      # The filter leaves out the elections with an id in their names, which share one series.
      - alert: CornerstoneElectionWithoutLeader
        expr: |
          sum by (name) (etcd_recipes_leading{name!~".*[*].*"}) == 0
            unless (
              sum by (name) (etcd_recipes_candidates) == 0
                unless sum by (name) (increase(etcd_recipes_leader_changes_total[4m])) > 0
            )
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The election {{ $labels.name }} has no leader."
          action: Read the candidates' logs. A leader's task that returns or throws gives up the leadership.

      - alert: CornerstoneLockHeldTooLong
        expr: etcd_recipes_held_oldest_age_seconds > 3600
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has held the {{ $labels.kind }} {{ $labels.name }} for {{ $value | humanizeDuration }}."
          action: End the hold with `cornerstone ctl recipes release`, and give the lock a hold timeout.

      - alert: CornerstoneHoldsLost
        expr: |
          sum by (kind, name, cause) (
            (etcd_recipes_losses_total unless last_over_time(etcd_recipes_losses_total[15m] offset 15m))
              or increase(etcd_recipes_losses_total[15m])
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: "A hold on the {{ $labels.kind }} {{ $labels.name }} was lost: {{ $labels.cause }}."
          action: Look for pauses or outages that outlast the session, and raise its TTL.
