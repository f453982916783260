# These are alert rules for Prometheus: name this file in its rule_files.
# Give each cluster one job, with "folkmoot" in its name.
groups:
  - name: folkmoot
    rules:
      - alert: FolkmootNodeDown
        expr: up{job=~".*folkmoot.*"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} does not answer.'
          runbook: moot runbook replication-lag

      - alert: FolkmootNotReady
        expr: folkmoot_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} is not ready.'
          runbook: moot status

      - alert: FolkmootNoLeader
        expr: max by (job, group) (folkmoot_raft_role{role="leader"}) < 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: 'The group {{ $labels.group }} has no leader.'
          runbook: moot runbook split-brain

      - alert: FolkmootFrequentElections
        expr: sum by (job, group) (increase(folkmoot_raft_elections_won_total[10m])) > 5
        labels: { severity: warning }
        annotations:
          summary: 'The group {{ $labels.group }} has had more than 5 elections in 10 minutes.'
          runbook: moot runbook replication-lag

      - alert: FolkmootSlowDisk
        expr: histogram_quantile(0.99, rate(folkmoot_journal_fsync_latency_seconds_bucket[5m])) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'More than 1 % of the disk syncs of {{ $labels.instance }} take over 100 ms.'
          runbook: moot runbook replication-lag

      - alert: FolkmootDiskHangs
        expr: folkmoot_disk_hanging == 1
        labels: { severity: critical }
        annotations:
          summary: 'The disk of {{ $labels.instance }} hangs.'
          runbook: moot runbook replication-lag

      - alert: FolkmootSlowNode
        expr: folkmoot_raft_slow_node == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has a slow disk, or gets too little processor time.'
          runbook: moot runbook replication-lag

      - alert: FolkmootFollowerLags
        expr: max by (job, peer) (folkmoot_raft_follower_lag_entries) > 10000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.peer }} lacks more than 10000 entries of a group.'
          runbook: moot runbook replication-lag

      - alert: FolkmootRequestsFail
        expr: |
          sum by (job, instance) (rate(folkmoot_http_requests_total{route!~"/health/.*|/metrics",status=~"429|5.."}[5m]))
          / sum by (job, instance) (rate(folkmoot_http_requests_total{route!~"/health/.*|/metrics"}[5m])) > 0.05
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'More than 5 % of the requests to {{ $labels.instance }} end with 429 or 5xx.'
          runbook: moot runbook replication-lag

      - alert: FolkmootDiskFills
        expr: folkmoot_disk_free_bytes < 2 * 1024^3
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has less than 2 GiB of free disk space.'
          runbook: docs/disks.md

      - alert: FolkmootCrdtMemoryFills
        expr: folkmoot_crdt_memory_bytes >= 0.8 * folkmoot_crdt_memory_limit_bytes
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'The CRDT values at {{ $labels.instance }} take 80 % or more of their memory budget.'
          runbook: moot runbook capacity

      - alert: FolkmootCertificateExpires
        expr: folkmoot_tls_expires_seconds < 14 * 86400
        labels: { severity: warning }
        annotations:
          summary: 'A certificate of {{ $labels.instance }} expires within 14 days.'
          runbook: docs/tls.md

      - alert: FolkmootTlsFilesRefused
        expr: folkmoot_tls_files_usable == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has refused the new files in TLS_DIR.'
          runbook: docs/tls.md

      - alert: FolkmootClockJumped
        expr: increase(folkmoot_clock_jumps_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: 'The clock of {{ $labels.instance }} has jumped.'
          runbook: docs/clocks.md

      - alert: FolkmootAccessFileRefused
        expr: folkmoot_access_file_usable == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has refused its new ACCESS_FILE, so the former tokens still work.'
          runbook: docs/access.md

      - alert: FolkmootNoBackup
        expr: |
          count by (job) (folkmoot_build_info offset 26h)
          unless time() - max by (job) (max_over_time(folkmoot_export_finished_seconds[26h])) < 26 * 3600
        labels: { severity: warning }
        annotations:
          summary: 'No backup has read a partition for 26 hours.'
          runbook: docs/backup.md

      - alert: FolkmootArchiveLags
        expr: max by (job) (folkmoot_alert{name="archive_lag"}) == 1
        labels: { severity: warning }
        annotations:
          summary: 'The archive gets no new points, or a node cannot see them.'
          runbook: moot runbook archive

      - alert: FolkmootMonitorCritical
        expr: max by (job, name) (folkmoot_alert{name=~"order_violation|split_brain|write_lost|copy_differs|minority|no_leader|disk_hangs|disk_low"}) == 1
        labels: { severity: critical }
        annotations:
          summary: 'A node raises the alert {{ $labels.name }}.'
          runbook: docs/monitoring.md#alerts

      - alert: FolkmootMonitorWarning
        expr: max by (job, name) (folkmoot_alert{name!~"order_violation|split_brain|write_lost|copy_differs|minority|no_leader|disk_hangs|disk_low",name!="archive_lag"}) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'A node raises the alert {{ $labels.name }}.'
          runbook: docs/monitoring.md#alerts
