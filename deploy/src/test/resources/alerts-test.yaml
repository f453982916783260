# Each rule must fire for the job folkmoot-bad, and not for folkmoot-good. Samples are a minute apart.
rule_files: [../../main/dist/share/alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - series: 'up{job="folkmoot-bad"}'
        values: 0x30
      - series: 'up{job="folkmoot-good"}'
        values: 1x19 0 1x9
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootNodeDown",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_ready{job="folkmoot-bad"}'
        values: 0x30
      - series: 'folkmoot_ready{job="folkmoot-good"}'
        values: 1x16 0x9
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootNotReady",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_raft_role{job="folkmoot-bad",group="default.1.0",role="leader"}'
        values: 0x30
      - series: 'folkmoot_raft_role{job="folkmoot-bad",group="default.1.0",role="follower"}'
        values: 1x30
      - series: 'folkmoot_raft_role{job="folkmoot-good",group="default.1.0",role="leader"}'
        values: 1x30
      - series: 'folkmoot_raft_role{job="folkmoot-good",group="default.1.0",role="follower"}'
        values: 0x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootNoLeader",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_raft_elections_won_total{job="folkmoot-bad",group="default.1.0"}'
        values: 0+0.6x30
      - series: 'folkmoot_raft_elections_won_total{job="folkmoot-good",group="default.1.0"}'
        values: 100+0.4x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootFrequentElections",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_journal_fsync_latency_seconds_bucket{job="folkmoot-bad",le="0.05"}'
        values: 0+95x30
      - series: 'folkmoot_journal_fsync_latency_seconds_bucket{job="folkmoot-bad",le="1.0"}'
        values: 0+100x30
      - series: 'folkmoot_journal_fsync_latency_seconds_bucket{job="folkmoot-bad",le="+Inf"}'
        values: 0+100x30
      - series: 'folkmoot_journal_fsync_latency_seconds_bucket{job="folkmoot-good",le="0.05"}'
        values: 0+100x30
      - series: 'folkmoot_journal_fsync_latency_seconds_bucket{job="folkmoot-good",le="1.0"}'
        values: 0+100x30
      - series: 'folkmoot_journal_fsync_latency_seconds_bucket{job="folkmoot-good",le="+Inf"}'
        values: 0+100x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootSlowDisk",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_raft_follower_lag_entries{job="folkmoot-bad",group="default.1.0",peer="node-2"}'
        values: 10001x30
      - series: 'folkmoot_raft_follower_lag_entries{job="folkmoot-good",group="default.1.0",peer="node-2"}'
        values: 10000x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootFollowerLags",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_http_requests_total{job="folkmoot-bad",method="PUT",route="/key/{key}",status="404"}'
        values: 0+94x30
      - series: 'folkmoot_http_requests_total{job="folkmoot-bad",method="PUT",route="/key/{key}",status="429"}'
        values: 0+3x30
      - series: 'folkmoot_http_requests_total{job="folkmoot-bad",method="PUT",route="/key/{key}",status="503"}'
        values: 0+3x30
      - series: 'folkmoot_http_requests_total{job="folkmoot-bad",method="GET",route="/health/ready",status="503"}'
        values: 0+99x30
      - series: 'folkmoot_http_requests_total{job="folkmoot-good",method="PUT",route="/key/{key}",status="404"}'
        values: 0+96x30
      - series: 'folkmoot_http_requests_total{job="folkmoot-good",method="PUT",route="/key/{key}",status="429"}'
        values: 0+2x30
      - series: 'folkmoot_http_requests_total{job="folkmoot-good",method="PUT",route="/key/{key}",status="503"}'
        values: 0+2x30
      - series: 'folkmoot_http_requests_total{job="folkmoot-good",method="GET",route="/health/ready",status="503"}'
        values: 0+99x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootRequestsFail",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_disk_free_bytes{job="folkmoot-bad"}'
        values: 2100000000x30
      - series: 'folkmoot_disk_free_bytes{job="folkmoot-good"}'
        values: 2200000000x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootDiskFills",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_tls_expires_seconds{job="folkmoot-bad"}'
        values: 1200000x30
      - series: 'folkmoot_tls_expires_seconds{job="folkmoot-good"}'
        values: 1300000x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootCertificateExpires",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_tls_files_usable{job="folkmoot-bad"}'
        values: 0x30
      - series: 'folkmoot_tls_files_usable{job="folkmoot-good"}'
        values: 1x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootTlsFilesRefused",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_clock_jumps_total{job="folkmoot-bad"}'
        values: 0x15 1x15
      - series: 'folkmoot_clock_jumps_total{job="folkmoot-good"}'
        values: 1x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootClockJumped",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_access_file_usable{job="folkmoot-bad"}'
        values: 0x30
      - series: 'folkmoot_access_file_usable{job="folkmoot-good"}'
        values: 1x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootAccessFileRefused",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_build_info{job="folkmoot-bad",commit="c",level="6",version="v"}'
        values: 1x1620
      - series: 'folkmoot_export_finished_seconds{job="folkmoot-bad",group="default.1.0"}'
        values: 60x1620
      - series: 'folkmoot_build_info{job="folkmoot-good",commit="c",level="6",version="v"}'
        values: 1x1620
      - series: 'folkmoot_export_finished_seconds{job="folkmoot-good",group="default.1.0"}'
        values: _x120 7200x10 stale
      - series: 'folkmoot_build_info{job="folkmoot-never",commit="c",level="6",version="v"}'
        values: 1x1620
      - series: 'folkmoot_build_info{job="folkmoot-young",commit="c",level="6",version="v"}'
        values: _x600 1x1020
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootNoBackup",alertstate="firing"})
        eval_time: 27h
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }, { labels: '{job="folkmoot-never"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_crdt_memory_bytes{job="folkmoot-bad"}'
        values: 81x30
      - series: 'folkmoot_crdt_memory_limit_bytes{job="folkmoot-bad"}'
        values: 100x30
      - series: 'folkmoot_crdt_memory_bytes{job="folkmoot-good"}'
        values: 79x30
      - series: 'folkmoot_crdt_memory_limit_bytes{job="folkmoot-good"}'
        values: 100x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootCrdtMemoryFills",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_alert{job="folkmoot-bad",name="minority"}'
        values: 1x30
      - series: 'folkmoot_alert{job="folkmoot-bad",name="hot_key"}'
        values: 0x30
      - series: 'folkmoot_alert{job="folkmoot-good",name="minority"}'
        values: 0x30
      - series: 'folkmoot_alert{job="folkmoot-good",name="hot_key"}'
        values: 1x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootMonitorCritical",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_alert{job="folkmoot-bad",name="hot_key"}'
        values: 1x30
      - series: 'folkmoot_alert{job="folkmoot-bad",name="minority"}'
        values: 0x30
      - series: 'folkmoot_alert{job="folkmoot-good",name="hot_key"}'
        values: 0x30
      - series: 'folkmoot_alert{job="folkmoot-good",name="minority"}'
        values: 1x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootMonitorWarning",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_alert{job="folkmoot-bad",name="archive_lag"}'
        values: 1x30
      - series: 'folkmoot_alert{job="folkmoot-good",name="archive_lag"}'
        values: 0x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootArchiveLags",alertstate="firing"})
        eval_time: 1m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_disk_hanging{job="folkmoot-bad"}'
        values: 1x30
      - series: 'folkmoot_disk_hanging{job="folkmoot-good"}'
        values: 0x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootDiskHangs",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]

  - interval: 1m
    input_series:
      - series: 'folkmoot_raft_slow_node{job="folkmoot-bad"}'
        values: 1x30
      - series: 'folkmoot_raft_slow_node{job="folkmoot-good"}'
        values: 0x16 1x9
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="FolkmootSlowNode",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="folkmoot-bad"}', value: 1 }]
