# Alert rules for Prometheus. The chart makes a PrometheusRule of them.
#
# critical: requests are failing or data is at risk; page someone. warning: investigate during working hours. info: may need no action.
# runbook_url is a path in Covey's repository.
groups:
  - name: covey-availability
    rules:
      # Stopped nodes report nothing, so the alerts below need at least one running node.
      - alert: CoveyDown
        expr: sum by (job) (up{job="covey"}) == 0 or absent(up{job="covey"})
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: No node is responding
          description: Prometheus cannot read the metrics of any node.
          runbook_url: docs/runbooks/CoveyDown.md
      - alert: CoveyMajorityLost
        expr: max by (job) (covey_topology_groups_without_majority) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Partitions have lost their majority
          description: "{{ $value }} partitions cannot be read or written because a majority of their replicas is unreachable."
          runbook_url: docs/runbooks/CoveyMajorityLost.md
      - alert: CoveyMajorityAtRisk
        expr: max by (job) (covey_topology_groups_at_risk) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Losing one more node would make partitions unavailable
          description: "{{ $value }} partitions have a bare majority of their replicas."
          runbook_url: docs/runbooks/CoveyMajorityAtRisk.md
      - alert: CoveyNodeDown
        expr: up{job="covey"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          description: Prometheus cannot read the metrics of {{ $labels.instance }}.
          runbook_url: docs/runbooks/CoveyNodeDown.md
      - alert: CoveyNodeNotReady
        expr: covey_ready == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          description: "{{ $labels.instance }} is running but has not been ready for 10 minutes."
          runbook_url: docs/runbooks/CoveyNodeNotReady.md
      - alert: CoveyRequestsWaitForLeader
        expr: covey_partitions_waiting_for_leader > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Requests are waiting for an election
          description: "On {{ $labels.instance }}, {{ $value }} partitions have had requests but no leader for a minute."
          runbook_url: docs/runbooks/CoveyRequestsWaitForLeader.md
  - name: covey-requests
    rules:
      - alert: CoveyRequestsFail
        expr: |
          sum by (job) (rate(covey_request_errors_total{protocol!="regions",code=~"InternalServerError|ServiceUnavailable"}[5m]))
            / sum by (job) (rate(covey_request_duration_seconds_count{protocol!="regions"}[5m])) > 0.01
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: More than 1% of requests are failing
          description: "{{ $value | humanizePercentage }} of requests are failing, not counting client errors."
          runbook_url: docs/runbooks/CoveyRequestsFail.md
      - alert: CoveyRequestsThrottled
        expr: |
          sum by (job) (rate(covey_request_errors_total{protocol!="regions",code="ThrottlingException"}[5m]))
            / sum by (job) (rate(covey_request_duration_seconds_count{protocol!="regions"}[5m])) > 0.01
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: More than 1% of requests are throttled
          description: "{{ $value | humanizePercentage }} of requests are being rejected because a limit was reached."
          runbook_url: docs/runbooks/CoveyRequestsThrottled.md
      - alert: CoveyRequestsSlow
        expr: |
          histogram_quantile(0.99, sum by (job, operation, le) (
            rate(covey_request_duration_seconds_bucket{operation=~"GetItem|PutItem|UpdateItem|DeleteItem"}[5m])
          )) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.operation }} is slow"
          description: "The slowest 1% of {{ $labels.operation }} requests take more than {{ $value | humanizeDuration }}."
          runbook_url: docs/runbooks/CoveyRequestsSlow.md
      - alert: CoveyEventLoopSlow
        expr: nodejs_eventloop_lag_p99_seconds{job="covey"} > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is overloaded"
          description: "The event loop of {{ $labels.instance }} lags by {{ $value | humanizeDuration }}."
          runbook_url: docs/runbooks/CoveyEventLoopSlow.md
      - alert: CoveyShortOfCpu
        expr: rate(covey_cpu_shortage_seconds_total[5m]) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is short of CPU ({{ $labels.cause }})"
          description: "{{ $labels.instance }} has work but no core for {{ $value | humanizePercentage }} of the time."
          runbook_url: docs/runbooks/CoveyShortOfCpu.md
  - name: covey-disks
    rules:
      - alert: CoveyDiskNotResponding
        expr: covey_disk_silent_seconds > 10
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The disk of {{ $labels.instance }} is not responding
          description: "A write to the disk of {{ $labels.instance }} has been waiting for {{ $value | humanizeDuration }}."
          runbook_url: docs/runbooks/CoveyDiskNotResponding.md
      - alert: CoveyDiskSlow
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(covey_disk_sync_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The disk of {{ $labels.instance }} is slow
          description: "The slowest 1% of syncs on {{ $labels.instance }} take more than {{ $value | humanizeDuration }}."
          runbook_url: docs/runbooks/CoveyDiskSlow.md
      - alert: CoveyDiskFilling
        expr: covey_disk_available_bytes / covey_disk_size_bytes < 0.25
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The disk of {{ $labels.instance }} is filling up
          description: "{{ $value | humanizePercentage }} of the disk of {{ $labels.instance }} is free."
          runbook_url: docs/runbooks/CoveyDiskFilling.md
      - alert: CoveyDiskAlmostFull
        expr: covey_disk_available_bytes / covey_disk_size_bytes < 0.1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The disk of {{ $labels.instance }} is almost full
          description: "{{ $value | humanizePercentage }} of the disk of {{ $labels.instance }} is free. Writes are refused before it is full."
          runbook_url: docs/runbooks/CoveyDiskFilling.md
      - alert: CoveyDiskRefusesWrites
        expr: covey_disk_refusing_writes == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Writes are refused because the disk of {{ $labels.instance }} is almost full
          description: "In the partitions of {{ $labels.instance }}, items can only be read or deleted."
          runbook_url: docs/runbooks/CoveyDiskFilling.md
      - alert: CoveyCompactionBehind
        expr: covey_store_writes_slowed > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Writes on {{ $labels.instance }} are waiting for compactions
          description: RocksDB on {{ $labels.instance }} is throttling writes because compactions are behind.
          runbook_url: docs/runbooks/CoveyCompactionBehind.md
      - alert: CoveyCorruptionFound
        expr: increase(covey_partitions_quarantined_total[1h]) + increase(covey_scrub_rows_different_total[1h]) > 0 or (covey_partitions_quarantined_total > 0 unless covey_partitions_quarantined_total offset 1h)
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} found corrupt data"
          description: Data read from disk differs from what was written. Covey repairs it from other replicas.
          runbook_url: docs/runbooks/CoveyCorruptionFound.md
  - name: covey-replication
    rules:
      - alert: CoveyReplicaBehind
        expr: covey_hints_oldest_age_seconds > 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A node has been missing writes for an hour
          description: "{{ $labels.instance }} has kept writes for another node for {{ $value | humanizeDuration }}."
          runbook_url: docs/runbooks/CoveyReplicaBehind.md
      - alert: CoveyReplicasIncomplete
        expr: covey_partitions_incomplete > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Replicas on {{ $labels.instance }} have no vote
          description: "{{ $value }} replicas on {{ $labels.instance }} have been waiting for a copy of their partition for an hour."
          runbook_url: docs/runbooks/CoveyReplicasIncomplete.md
      - alert: CoveyTopologiesDiffer
        # Epochs change quickly while partitions move, so nodes scraped at different times always differ.
        expr: covey_topology_epoch < on (job) group_left () max by (job) (covey_topology_epoch offset 5m)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has an old topology"
          description: "{{ $labels.instance }} has been behind the other nodes' topology for more than 10 minutes."
          runbook_url: docs/runbooks/CoveyTopologiesDiffer.md
      - alert: CoveySplitStalled
        expr: max by (job) (covey_topology_splitting) == 1 and max by (job) (changes(covey_topology_partitions[10m])) == 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: A split does not get ahead
          description: A split is under way, but no partition has split for 30 minutes.
          runbook_url: docs/runbooks/CoveySplitStalled.md
      - alert: CoveyNodesSuspected
        expr: max by (job) (increase(covey_gossip_events_total{event="recovered"}[15m])) > 5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Healthy nodes are suspected of having failed
          description: "In 15 minutes, a node wrongly suspected live nodes {{ $value | humanize }} times."
          runbook_url: docs/runbooks/CoveyNodesSuspected.md
      - alert: CoveyClocksDiffer
        expr: abs(covey_clock_offset_seconds) > 5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Node clocks differ
          description: "The clocks of {{ $labels.instance }} and node {{ $labels.peer }} differ by {{ $value | humanizeDuration }}."
          runbook_url: docs/runbooks/CoveyClocksDiffer.md
      # There is only clockStepDelay to correct the time, so this does not wait.
      - alert: CoveyClocksJumped
        expr: min by (job) (abs(covey_clock_step_seconds)) > 0
        labels:
          severity: critical
        annotations:
          summary: The cluster's clocks have jumped
          description: "The time has jumped by {{ $value | humanizeDuration }}. Unless it is corrected, items and stream records will expire by it."
          runbook_url: docs/runbooks/CoveyClocksDiffer.md
  - name: covey-indexes-and-streams
    rules:
      - alert: CoveyIndexBehind
        expr: max by (job, instance) (covey_outbox_age_seconds) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A global index is behind
          description: "Changes on {{ $labels.instance }} have waited for a global index for {{ $value | humanizeDuration }}."
          runbook_url: docs/runbooks/CoveyIndexBehind.md
      - alert: CoveyVectorMemoryFull
        expr: rate(covey_vector_row_scans_total[10m]) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Vector indexes do not fit in memory
          description: "Searches on {{ $labels.instance }} read vectors from the store, because vectorMemory is too small."
          runbook_url: docs/runbooks/CoveyVectorMemoryFull.md
      - alert: CoveyStreamReadersBehind
        expr: |
          histogram_quantile(0.9, sum by (job, table, le) (rate(covey_stream_read_age_seconds_bucket[10m]))) > 3600
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Readers of the stream of {{ $labels.table }} are behind
          description: "They are reading records that are {{ $value | humanizeDuration }} old. Records are deleted after 24 hours."
          runbook_url: docs/runbooks/CoveyStreamReadersBehind.md
      - alert: CoveyJobFailing
        expr: covey_job_failing_seconds > 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The background job {{ $labels.name }} keeps failing
          description: "A task of {{ $labels.name }} on {{ $labels.instance }} has failed for {{ $value | humanizeDuration }}."
          runbook_url: docs/runbooks/CoveyJobFailing.md
  # One node reports each trigger and sink. Most rules drop `instance`, because that node can change.
  - name: covey-triggers-and-sinks
    rules:
      - alert: CoveySubscriptionStopped
        expr: max by (job, table, kind, name, id) (covey_subscription_workers == 0 and covey_subscription_enabled == 1)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.name }} on {{ $labels.table }} has no worker"
          description: "Its changes wait in the stream, and expire after 24 hours."
          runbook_url: docs/runbooks/CoveySubscriptionStopped.md
      - alert: CoveySubscriptionBehind
        expr: max by (job, table, kind, name, id) (covey_subscription_lag_seconds > 900 and covey_subscription_enabled == 1)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.name }} on {{ $labels.table }} is behind"
          description: "Its oldest change has waited for {{ $value | humanizeDuration }}."
          runbook_url: docs/runbooks/CoveySubscriptionBehind.md
      - alert: CoveySubscriptionExpiring
        expr: max by (job, table, kind, name, id) (covey_subscription_lag_seconds) > 43200
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.name }} on {{ $labels.table }} is about to lose changes"
          description: "Its oldest change has waited for {{ $value | humanizeDuration }}, and expires after 24 hours."
          runbook_url: docs/runbooks/CoveySubscriptionBehind.md
      - alert: CoveySubscriptionFailures
        expr: max by (job, table, kind, name, id) (covey_subscription_failures) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.name }} on {{ $labels.table }} has given up records"
          description: "{{ $value }} records wait to be replayed or deleted."
          runbook_url: docs/runbooks/CoveySubscriptionFailures.md
      - alert: CoveySubscriptionLost
        expr: time() - max by (job, table, kind, name, id) (covey_subscription_lost_timestamp_seconds) < 86400
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.name }} on {{ $labels.table }} has lost changes"
          description: "They expired before they were delivered."
          runbook_url: docs/runbooks/CoveySubscriptionLost.md
      - alert: CoveySubscriptionUnknown
        expr: covey_subscription_unknown == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The status of {{ $labels.name }} on {{ $labels.table }} is unknown"
          description: "{{ $labels.instance }} cannot read it, so its other alerts cannot fire."
          runbook_url: docs/runbooks/CoveySubscriptionUnknown.md
  - name: covey-backups
    rules:
      - alert: CoveyBackupStoreUnusable
        expr: covey_backup_store_unusable == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A node cannot use the object store
          description: "{{ $labels.instance }} does not see the object store, so new backups are refused."
          runbook_url: docs/runbooks/CoveyBackupStoreUnusable.md
      # A node that is cut off has an old figure, so use the lowest.
      - alert: CoveyBackupBehind
        expr: min by (job) (covey_backup_lag_seconds) > 300
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Changes are not being archived
          description: "The latest restorable time is {{ $value | humanizeDuration }} ago."
          runbook_url: docs/runbooks/CoveyBackupBehind.md
      - alert: CoveyBackupBacklogFilling
        expr: covey_backup_backlog_bytes / (covey_backup_backlog_limit_bytes > 0) > 0.5
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Changes will be deleted before they are archived
          description: "The backlog on {{ $labels.instance }} is at {{ $value | humanizePercentage }} of its limit."
          runbook_url: docs/runbooks/CoveyBackupBehind.md
      - alert: CoveyBackupGap
        expr: time() - max by (job, table) (covey_backup_gap_end_timestamp_seconds) < 3600
        labels:
          severity: warning
        annotations:
          summary: Point-in-time recovery of {{ $labels.table }} has a gap
          description: "The table cannot be restored to a period that still lasts, or that ended in the last hour."
          runbook_url: docs/runbooks/CoveyBackupGap.md
      - alert: CoveyBackupFailed
        expr: max by (job, kind) (covey_backup_jobs_failed{kind=~"backup|restore"}) > 0
        labels:
          severity: warning
        annotations:
          summary: A {{ $labels.kind }} has failed
          description: "{{ $value }} of them failed in the last 24 hours."
          runbook_url: docs/runbooks/CoveyBackupFailed.md
      - alert: CoveyBackupDamaged
        expr: max by (job) (covey_backup_damage_reports) > 0
        labels:
          severity: critical
        annotations:
          summary: A backup is damaged
          description: "An object in the backup bucket is missing or was changed, so some backups cannot be restored."
          runbook_url: docs/runbooks/CoveyBackupDamaged.md
      - alert: CoveyRestoreTestLate
        expr: min by (job) (covey_backup_restore_test_late_seconds) > 86400
        labels:
          severity: warning
        annotations:
          summary: No restore test has passed for too long
          description: "A restore test has been due for {{ $value | humanizeDuration }}, so a new cluster may be unable to restore the backups."
          runbook_url: docs/runbooks/CoveyBackupDamaged.md
  - name: covey-regions
    rules:
      # A node that is cut off has an old watermark, so use the lowest age. Without a watermark, the age is +Inf.
      - alert: CoveyRegionBehind
        expr: max without (direction) (min by (job, table, peer_region, direction) (covey_global_watermark_age_seconds)) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Replication of {{ $labels.table }} with {{ $labels.peer_region }} is behind
          description: One region may lack more than 5 minutes of the other's writes.
          runbook_url: docs/runbooks/CoveyRegionBehind.md
      - alert: CoveyRegionGap
        expr: max by (job, table, peer_region) (covey_global_gap) == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.table }} no longer replicates with {{ $labels.peer_region }}"
          description: That region has missed deletions. The two differ until you resync the table or remove the region.
          runbook_url: docs/runbooks/CoveyRegionGap.md
      - alert: CoveyRegionClocksDiffer
        expr: max by (job, peer_region) (abs(covey_global_clock_offset_seconds)) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The clocks of {{ $labels.peer_region }} differ from this region's
          description: "They are {{ $value | humanizeDuration }} apart, so an earlier write can win a conflict."
          runbook_url: docs/runbooks/CoveyRegionClocksDiffer.md
      - alert: CoveyRegionConflicts
        expr: sum by (job, table) (increase(covey_global_conflicts_total[1h])) > 0
        labels:
          severity: info
        annotations:
          summary: Writes to {{ $labels.table }} have lost conflicts
          description: "In the last hour, other regions replaced about {{ $value | humanize }} writes that they had not seen."
          runbook_url: docs/runbooks/CoveyRegionConflicts.md
  - name: covey-security
    rules:
      - alert: CoveyInsecure
        expr: covey_insecure == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: A node is running in insecure mode
          description: "Anyone who reaches {{ $labels.instance }} may be able to read and change all data."
          runbook_url: docs/runbooks/CoveyInsecure.md
      - alert: CoveyProviderUnreachable
        expr: covey_auth_provider_failing == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: A node cannot fetch the keys of {{ $labels.provider }}
          description: "{{ $labels.instance }} will refuse this provider's tokens once the provider changes its key or the node restarts."
          runbook_url: docs/runbooks/CoveyProviderUnreachable.md
