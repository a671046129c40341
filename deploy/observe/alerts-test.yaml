# For each alert a case that fires and one that does not, or not yet: promtool test rules alerts-test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 30s
tests:
  - name: a node is down for more than a minute
    interval: 30s
    external_labels: {jofka_url: 'https://example.com/jofka'}
    input_series:
      - {series: 'up{job="jofka", instance="a"}', values: '1 1 0x20'}
      - {series: 'up{job="jofka", instance="b"}', values: '1x8 0x20'}
      - {series: 'up{job="other", instance="c"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 2m
        alertname: JofkaNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: jofka, instance: a}
            exp_annotations:
              summary: Node a does not respond
              runbook_url: https://example.com/jofka/docs/operate/troubleshooting.html#JofkaNodeDown
              description: Other nodes lead its partitions. Start it again before a second one fails.
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 5m, exp_samples: [{labels: '{alertname="JofkaNodeDown", instance="a"}', value: 1}]}

  - name: all nodes of a cluster are down
    interval: 30s
    input_series:
      - {series: 'up{job="jofka", instance="a"}', values: '1 1 0x20'}
      - {series: 'up{job="jofka-2", instance="b"}', values: '1 1 0x20'}
      - {series: 'up{job="jofka-2", instance="c"}', values: '1x22'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing", severity="critical"})', eval_time: 5m, exp_samples: [{labels: '{alertname="JofkaClusterDown", job="jofka"}', value: 1}]}

  - name: one pod has vanished
    interval: 30s
    input_series:
      - {series: 'up{job="jofka", instance="a"}', values: '1x20'}
      - {series: 'up{job="jofka", instance="b"}', values: '1 1 stale'}
      - {series: 'jofka_node_fenced{job="jofka", instance="a", node_id="0"}', values: '0x20'}
      - {series: 'jofka_node_fenced{job="jofka", instance="a", node_id="1"}', values: '0 0 1x18'}
      - {series: 'up{job="jofka-2", instance="c"}', values: '1x20'}
      - {series: 'up{job="jofka-2", instance="d"}', values: '1 1 0x18'}
      - {series: 'jofka_node_fenced{job="jofka-2", instance="c", node_id="1"}', values: '0 0 1x18'}
    alert_rule_test:
      - eval_time: 3m
        alertname: JofkaNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: jofka, node_id: "1"}
            exp_annotations:
              summary: Node 1 does not respond
              runbook_url: http://localhost:8080/docs/operate/troubleshooting.html#JofkaNodeDown
              description: Other nodes lead its partitions. Start it again before a second one fails.
          - exp_labels: {severity: warning, job: jofka-2, instance: d}
            exp_annotations:
              summary: Node d does not respond
              runbook_url: http://localhost:8080/docs/operate/troubleshooting.html#JofkaNodeDown
              description: Other nodes lead its partitions. Start it again before a second one fails.

  - name: all pods of a cluster have vanished, and those of another have new addresses
    interval: 30s
    input_series:
      - {series: 'up{job="jofka", instance="a"}', values: '1 1 stale'}
      - {series: 'up{job="jofka-2", instance="b"}', values: '1 1 stale'}
      - {series: 'up{job="jofka-2", instance="c"}', values: '_ _ _ 1x120'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 1h, exp_samples: [{labels: '{alertname="JofkaClusterDown", job="jofka"}', value: 1}]}

  - name: partitions have one replica for longer than it takes to add more
    interval: 30s
    input_series:
      - {series: 'jofka_partitions{job="jofka", instance="a", state="single_replica"}', values: '2x40'}
      - {series: 'jofka_partitions{job="jofka-2", instance="b", state="single_replica"}', values: '2x10 0x30'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 17m, exp_samples: [{labels: '{alertname="JofkaPartitionsWithOneReplica", job="jofka"}', value: 1}]}

  - name: a change of controllers is left unfinished
    interval: 30s
    input_series:
      - {series: 'jofka_resilience_critical_nodes{job="jofka", instance="a"}', values: '1x40'}
      - {series: 'jofka_controller_voters_mismatch{job="jofka", instance="a"}', values: '1x40'}
      - {series: 'jofka_resilience_critical_nodes{job="jofka-2", instance="b"}', values: '2x10 0x30'}
      - {series: 'jofka_controller_voters_mismatch{job="jofka-2", instance="b"}', values: '1x10 0x30'}
    promql_expr_test:
      - expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})'
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="JofkaCannotLoseNode", job="jofka"}', value: 1}
          - {labels: '{alertname="JofkaVotersDifferFromSettings", job="jofka"}', value: 1}

  - name: a certificate expires within two weeks
    interval: 30s
    input_series:
      - {series: 'jofka_tls_certificate_days{job="jofka", instance="a"}', values: '13x5'}
      - {series: 'jofka_tls_certificate_days{job="jofka", instance="b"}', values: '15x5'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 1m, exp_samples: [{labels: '{alertname="JofkaCertificateExpires", instance="a"}', value: 1}]}

  - name: no controller is active for more than 30 seconds
    interval: 10s
    input_series:
      - {series: 'jofka_controller_active{job="jofka", instance="a"}', values: '1 1 0x30'}
      - {series: 'jofka_controller_active{job="jofka", instance="b"}', values: '0x30'}
      - {series: 'jofka_controller_active{job="jofka-2", instance="c"}', values: '1x10 0x30'}
      - {series: 'jofka_controller_active{job="jofka-2", instance="d"}', values: '0x40'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 2m, exp_samples: [{labels: '{alertname="JofkaNoActiveController", job="jofka"}', value: 1}]}

  - name: partitions have no leader for longer than an election takes
    interval: 10s
    input_series:
      - {series: 'jofka_partitions{job="jofka", instance="a", state="offline"}', values: '0 0 3x30'}
      - {series: 'jofka_partitions{job="jofka-2", instance="b", state="offline"}', values: '0x10 3x30'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 2m, exp_samples: [{labels: '{alertname="JofkaPartitionsOffline", job="jofka"}', value: 1}]}

  - name: partitions are under their minimum of in-sync replicas for more than a minute
    interval: 30s
    input_series:
      - {series: 'jofka_partitions{job="jofka", instance="a", state="under_min_isr"}', values: '0 1x20'}
      - {series: 'jofka_partitions{job="jofka-2", instance="b", state="under_min_isr"}', values: '0x6 1x20'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 4m, exp_samples: [{labels: '{alertname="JofkaPartitionsUnderMinIsr", job="jofka"}', value: 1}]}

  - name: replicas are not in sync for more than ten minutes, which a restart does not take
    interval: 30s
    input_series:
      - {series: 'jofka_partitions{job="jofka", instance="a", state="under_replicated"}', values: '0 8x40'}
      - {series: 'jofka_partitions{job="jofka-2", instance="b", state="under_replicated"}', values: '0x5 8x40'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: [{labels: '{alertname="JofkaPartitionsUnderReplicated", job="jofka"}', value: 1}]}

  - name: a node says that its disk is low
    interval: 30s
    input_series:
      - {series: 'jofka_disk_low{job="jofka", instance="a"}', values: '1x20'}
      - {series: 'jofka_disk_low{job="jofka", instance="b"}', values: '0x20'}
      - {series: 'jofka_disk_low{job="jofka", instance="unknown"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
      - {series: 'jofka_disk_free_bytes{job="jofka", instance="a"}', values: '14x20'}
      - {series: 'jofka_disk_total_bytes{job="jofka", instance="a"}', values: '100x20'}
      - {series: 'jofka_disk_free_bytes{job="jofka", instance="b"}', values: '16x20'}
      - {series: 'jofka_disk_total_bytes{job="jofka", instance="b"}', values: '100x20'}
      - {series: 'jofka_disk_free_bytes{job="jofka", instance="unknown"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
      - {series: 'jofka_disk_total_bytes{job="jofka", instance="unknown"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 6m, exp_samples: [{labels: '{alertname="JofkaDiskLow", instance="a"}', value: 1}]}

  - name: at this rate a disk is full in 13 hours, and another one in more than a day
    interval: 10m
    input_series:
      - {series: 'jofka_disk_free_bytes{job="jofka", instance="a"}', values: '10000-100x42'}
      - {series: 'jofka_disk_free_bytes{job="jofka", instance="b"}', values: '10000-25x42'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 3h, exp_samples: [{labels: '{alertname="JofkaDiskFullWithinADay", instance="a"}', value: 1}]}

  - name: a disk is offline
    interval: 30s
    input_series:
      - {series: 'jofka_log_directory_offline{job="jofka", instance="a"}', values: '0 1x5'}
      - {series: 'jofka_log_directory_offline{job="jofka", instance="b"}', values: '0x6'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 1m, exp_samples: [{labels: '{alertname="JofkaDiskOffline", instance="a"}', value: 1}]}

  - name: damage is found, and on one node it stays for minutes
    interval: 30s
    input_series:
      - {series: 'jofka_log_damage_found_total{job="jofka", instance="a"}', values: '0 1x20'}
      - {series: 'jofka_log_damage_found_total{job="jofka", instance="c"}', values: '0x21'}
      - {series: 'jofka_log_damaged_ranges{job="jofka", instance="a"}', values: '0 1 0x19'}
      - {series: 'jofka_log_damaged_ranges{job="jofka", instance="b"}', values: '0 1x20'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 8m, exp_samples: [{labels: '{alertname="JofkaDamageFound", instance="a"}', value: 1}, {labels: '{alertname="JofkaDamageNotRepaired", instance="b"}', value: 1}]}

  - name: a node rejects requests at a limit for minutes, and others only too large bodies or for a moment
    interval: 30s
    input_series:
      - {series: 'jofka_rest_data_refusals_total{job="jofka", instance="a", limit="requests"}', values: '0+10x40'}
      - {series: 'jofka_rest_data_refusals_total{job="jofka", instance="b", limit="body"}', values: '0+10x40'}
      - {series: 'jofka_rest_data_refusals_total{job="jofka", instance="c", limit="requests"}', values: '0 0 0 0 5x36'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance, limit) (ALERTS{alertstate="firing"})', eval_time: 6m30s, exp_samples: [{labels: '{alertname="JofkaRequestsRejected", instance="a", limit="requests"}', value: 1}]}

  - name: a partition has a transaction that no coordinator knows
    interval: 30s
    input_series:
      - {series: 'jofka_transactions_hanging{job="jofka", instance="a"}', values: '0 0 1x5'}
      - {series: 'jofka_transactions_hanging{job="jofka-2", instance="b"}', values: '0x8'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 2m, exp_samples: [{labels: '{alertname="JofkaTransactionHangs", job="jofka"}', value: 1}]}

  - name: a coordinator repeats markers for minutes, and another one only while a leader changes
    interval: 30s
    input_series:
      - {series: 'jofka_transactions_markers_repeated_total{job="jofka", instance="a"}', values: '0+30x40'}
      - {series: 'jofka_transactions_markers_repeated_total{job="jofka", instance="b"}', values: '0 0 0 0 5x36'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: [{labels: '{alertname="JofkaTransactionCannotEnd", instance="a"}', value: 1}]}

  - name: a group falls behind while its coordinator moves, one keeps up and one catches up every ten minutes
    interval: 30s
    input_series:
      - {series: 'jofka_group_lag{job="jofka", instance="a", group="slow", topic="t"}', values: '1000+50x20 _x40'}
      - {series: 'jofka_group_lag{job="jofka", instance="b", group="slow", topic="t"}', values: '_x21 2050+50x40'}
      - {series: 'jofka_group_lag{job="jofka", instance="a", group="steady", topic="t"}', values: '5000x60'}
      - {series: 'jofka_group_lag{job="jofka", instance="a", group="batch", topic="t"}', values: '0+500x19 0+500x19 0+500x19'}
    promql_expr_test:
      - {expr: 'count by (alertname, group) (ALERTS{alertstate="firing"})', eval_time: 25m, exp_samples: [{labels: '{alertname="JofkaGroupLagGrows", group="slow"}', value: 1}]}

  - name: a queue is blocked, records wait in another one, and a third one keeps up
    interval: 1m
    input_series:
      - {series: 'jofka_queue_blocked{job="jofka", instance="a", queue="full"}', values: '0 1x9'}
      - {series: 'jofka_queue_oldest_seconds{job="jofka", instance="a", queue="slow"}', values: '900+60x10'}
      - {series: 'jofka_queue_oldest_seconds{job="jofka", instance="a", queue="fast"}', values: '2x10'}
    promql_expr_test:
      - expr: 'count by (alertname, queue) (ALERTS{alertstate="firing"})'
        eval_time: 8m
        exp_samples: [{labels: '{alertname="JofkaQueueBlocked", queue="full"}', value: 1}, {labels: '{alertname="JofkaQueueWaits", queue="slow"}', value: 1}]

  - name: a queue has dead and expired records and a failing endpoint, and another one lost records long ago
    interval: 1m
    input_series:
      - {series: 'jofka_queue_records{job="jofka", instance="a", queue="bad", state="dead"}', values: '1x10'}
      - {series: 'jofka_queue_push_failing{job="jofka", instance="a", queue="bad"}', values: '1x10'}
      - {series: 'jofka_queue_expired{job="jofka", instance="a", queue="bad"}', values: '0 3x9'}
      - {series: 'jofka_queue_expired{job="jofka", instance="a", queue="old"}', values: '3x10'}
    promql_expr_test:
      - expr: 'count by (alertname, queue) (ALERTS{alertstate="firing"})'
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="JofkaQueueHasDeadRecords", queue="bad"}', value: 1}
          - {labels: '{alertname="JofkaQueueRecordsExpired", queue="bad"}', value: 1}
          - {labels: '{alertname="JofkaPushFailing", queue="bad"}', value: 1}

  - name: a node restarts again and again, and another one once
    interval: 1m
    input_series:
      - {series: 'process_start_time_seconds{job="jofka", instance="a"}', values: '100 100 200 200 300 300 400 400 400'}
      - {series: 'process_start_time_seconds{job="jofka", instance="b"}', values: '100 100 200 200 200 200 200 200 200'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 8m, exp_samples: [{labels: '{alertname="JofkaNodeRestarts", instance="a"}', value: 1}]}

  - name: the store of a cluster with tiered topics stays unavailable
    interval: 30s
    input_series:
      - {series: 'jofka_tier_store_failing{job="jofka", instance="a"}', values: '1x20'}
      - {series: 'jofka_tier_store_failing{job="jofka", instance="b"}', values: '0x10 1x10'}
      - {series: 'jofka_tier_store_failing{job="jofka-2", instance="c"}', values: '1x20'}
      - {series: 'jofka_tier_partitions{job="jofka", instance="b"}', values: '3x20'}
      - {series: 'jofka_tier_partitions{job="jofka-2", instance="c"}', values: '0x20'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="JofkaStoreUnavailable", instance="a"}', value: 1}]}

  - name: a scheduled backup is overdue
    interval: 30s
    input_series:
      - {series: 'jofka_backup_age_seconds{job="jofka", instance="a"}', values: '5000x20'}
      - {series: 'jofka_backup_overdue{job="jofka", instance="a"}', values: '1x20'}
      - {series: 'jofka_backup_age_seconds{job="jofka-2", instance="b"}', values: '5000x20'}
      - {series: 'jofka_backup_overdue{job="jofka-2", instance="b"}', values: '0x20'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="JofkaBackupOverdue", job="jofka"}', value: 1}]}

  - name: a copy is far behind its source
    interval: 30s
    input_series:
      - {series: 'jofka_links_lag_seconds{job="jofka", instance="a"}', values: '900x20'}
      - {series: 'jofka_links_lag_seconds{job="jofka-2", instance="b"}', values: '10x20'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="JofkaLinkBehind", job="jofka"}', value: 1}]}

  - name: a link has errors
    interval: 30s
    input_series:
      - {series: 'jofka_links_errors{job="jofka", instance="a"}', values: '1x20'}
      - {series: 'jofka_links_errors{job="jofka-2", instance="b"}', values: '1x3 0x16'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="JofkaLinkFailing", job="jofka"}', value: 1}]}

  - name: a copy has stopped
    interval: 30s
    input_series:
      - {series: 'jofka_links_stopped_topics{job="jofka", instance="a"}', values: '1x20'}
      - {series: 'jofka_links_stopped_topics{job="jofka-2", instance="b"}', values: '0x20'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="JofkaLinkStopped", job="jofka"}', value: 1}]}

  - name: a producer writes to the source of a promoted topic
    interval: 30s
    input_series:
      - {series: 'jofka_links_promoted_source_offsets{job="jofka", instance="a"}', values: '5x20'}
      - {series: 'jofka_links_promoted_source_offsets{job="jofka-2", instance="b"}', values: '0x20'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="JofkaPromotedTopicWritten", job="jofka"}', value: 1}]}

  - name: uploads are long overdue
    interval: 30s
    input_series:
      - {series: 'jofka_tier_overdue_seconds{job="jofka", instance="a"}', values: '901+30x20'}
      - {series: 'jofka_tier_overdue_seconds{job="jofka", instance="b"}', values: '0+30x20'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="JofkaUploadsOverdue", instance="a"}', value: 1}]}

  - name: pending uploads exceed the free space
    interval: 30s
    input_series:
      - {series: 'jofka_tier_pending_bytes{job="jofka", instance="a"}', values: '200x20'}
      - {series: 'jofka_tier_pending_bytes{job="jofka", instance="b"}', values: '50x20'}
      - {series: 'jofka_disk_free_bytes{job="jofka", instance="a"}', values: '100x20'}
      - {series: 'jofka_disk_free_bytes{job="jofka", instance="b"}', values: '100x20'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="JofkaUploadsFillDisk", instance="a"}', value: 1}]}

  - name: remote reads keep failing
    interval: 30s
    input_series:
      - {series: 'jofka_tier_read_failures_total{job="jofka", instance="a"}', values: '0+1x30'}
      - {series: 'jofka_tier_read_failures_total{job="jofka", instance="b"}', values: '0x18 5x12'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: [{labels: '{alertname="JofkaRemoteReadsFail", instance="a"}', value: 1}]}

  - name: a damaged object is not uploaded again
    interval: 30s
    input_series:
      - {series: 'jofka_tier_damaged_objects{job="jofka", instance="a"}', values: '1x40'}
      - {series: 'jofka_tier_damaged_objects{job="jofka", instance="b"}', values: '1x4 0x36'}
    promql_expr_test:
      - {expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 17m, exp_samples: [{labels: '{alertname="JofkaObjectsDamaged", instance="a"}', value: 1}]}

  - name: moves are planned, and none runs
    interval: 1m
    input_series:
      - {series: 'jofka_balance_moves_proposed{job="jofka", instance="a"}', values: '5x70'}
      - {series: 'jofka_balance_moves_ongoing{job="jofka", instance="a"}', values: '0x70'}
      - {series: 'jofka_balance_moves_proposed{job="jofka-2", instance="a"}', values: '5x70'}
      - {series: 'jofka_balance_moves_ongoing{job="jofka-2", instance="a"}', values: '4x70'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 65m, exp_samples: [{labels: '{alertname="JofkaBalancingWaits", job="jofka"}', value: 1}]}

  - name: moves are cancelled again and again
    interval: 1m
    input_series:
      - {series: 'jofka_balance_moves_cancelled_total{job="jofka", instance="a"}', values: '0 1x20 2x20 3x20 4x10'}
      - {series: 'jofka_balance_moves_cancelled_total{job="jofka-2", instance="a"}', values: '0x50 8x20'}
    promql_expr_test:
      - {expr: 'count by (alertname, job) (ALERTS{alertstate="firing"})', eval_time: 65m, exp_samples: [{labels: '{alertname="JofkaMovesKeepFailing", job="jofka"}', value: 1}]}
