# Alerts for Prometheus. The scrape job of a cluster is called "jofka", or begins with it: one job for each cluster.
# alerts-test.yaml has a case for each: promtool test rules alerts-test.yaml
# Each alert links to the manual on the node whose address is the external label jofka_url.
groups:
  - name: jofka
    rules:
      - alert: JofkaNodeDown
        # a pod that is pending has no address, so only the controller knows of it
        expr: >-
          up{job=~"jofka.*"} == 0
          or (max by (job, node_id) (jofka_node_fenced) == 1 unless on (job) up == 0)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ or $labels.instance $labels.node_id }} does not respond"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaNodeDown'
          description: Other nodes lead its partitions. Start it again before a second one fails.

      - alert: JofkaClusterDown
        # a job whose targets have all vanished counts as down for three days
        expr: >-
          (max by (job) (up{job=~"jofka.*"}) or 0 * max by (job) (last_over_time(up{job=~"jofka.*"}[3d]))) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No node of {{ $labels.job }} responds"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaClusterDown'
          description: The cluster is down, its pods are gone, or Prometheus cannot reach it or log in. No other alert can fire.

      - alert: JofkaNoActiveController
        expr: sum by (job) (jofka_controller_active) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no active controller"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaNoActiveController'
          description: >-
            Most controllers are down or cannot reach each other. Partitions continue with their leaders, but no topic
            can be changed and no new leader elected. Start the controllers.

      - alert: JofkaPartitionsOffline
        expr: sum by (job) (jofka_partitions{state="offline"}) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} have no leader"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaPartitionsOffline'
          description: >-
            They cannot be read or written. Start the nodes that have their in-sync replicas, or elect a leader.

      - alert: JofkaPartitionsUnderMinIsr
        expr: sum by (job) (jofka_partitions{state="under_min_isr"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} reject writes with acks=all"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaPartitionsUnderMinIsr'
          description: Fewer replicas are in sync than min.insync.replicas requires. Start the nodes that are down.

      - alert: JofkaPartitionsUnderReplicated
        expr: sum by (job) (jofka_partitions{state="under_replicated"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} have replicas that are not in sync"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaPartitionsUnderReplicated'
          description: A node is down, or its disk or network is too slow to keep up.

      - alert: JofkaPartitionsWithOneReplica
        expr: sum by (job) (jofka_partitions{state="single_replica"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} have only one replica"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaPartitionsWithOneReplica'
          description: The loss of one disk destroys them. "jofka topic list" names them, "jofka topic replicate" adds replicas.

      - alert: JofkaCannotLoseNode
        expr: max by (job) (jofka_resilience_critical_nodes) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} nodes whose loss it would not survive"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaCannotLoseNode'
          description: The command "jofka node resilience" names the reasons, and with --repair it repairs the topics.

      - alert: JofkaVotersDifferFromSettings
        expr: jofka_controller_voters_mismatch > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The voters are not the controllers that {{ $labels.instance }} lists"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaVotersDifferFromSettings'
          description: Finish the change of controllers. Sent to that node, "jofka node resilience" names the difference.

      - alert: JofkaCertificateExpires
        expr: jofka_tls_certificate_days < 14
        labels: {severity: critical}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanize }} days"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaCertificateExpires'
          description: Clients and other nodes will refuse it. Renew it.

      - alert: JofkaDiskLow
        expr: jofka_disk_free_bytes / jofka_disk_total_bytes and jofka_disk_low == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaDiskLow'
          description: A full disk rejects writes. Reduce the retention of large topics, move replicas or add space.

      - alert: JofkaDiskFullWithinADay
        expr: predict_linear(jofka_disk_free_bytes[6h], 86400) < 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full within a day"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaDiskFullWithinADay'
          description: It fills as fast as in the last six hours. Check which topics grow, and their retention.

      - alert: JofkaDiskOffline
        expr: jofka_log_directory_offline == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} accepts no more writes after a disk fault"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaDiskOffline'
          description: A write or flush failed. Replace the disk if necessary, and restart the node.

      - alert: JofkaDamageFound
        expr: increase(jofka_log_damage_found_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found damaged records"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaDamageFound'
          description: They are repaired from other replicas. Check the disk; the event log.damaged names the file.

      - alert: JofkaDamageNotRepaired
        expr: jofka_log_damaged_ranges > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot repair damaged records"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaDamageNotRepaired'
          description: Start the other replicas. If none has the records, see docs/operate/damage.md.

      - alert: JofkaStoreUnavailable
        expr: jofka_tier_store_failing == 1 and on (job) sum by (job) (jofka_tier_partitions) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot use the object store"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaStoreUnavailable'
          description: Older records cannot be read, and the disks fill. The command "jofka tier status" says why.

      - alert: JofkaBackupOverdue
        expr: max by (job) (jofka_backup_age_seconds and jofka_backup_overdue == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The last complete backup of {{ $labels.job }} is {{ $value | humanizeDuration }} old"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaBackupOverdue'
          description: A restore would lose everything since. The command "jofka backup status" says why.

      - alert: JofkaLinkBehind
        expr: max by (job) (jofka_links_lag_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A copy in {{ $labels.job }} is {{ $value | humanizeDuration }} behind its source"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaLinkBehind'
          description: A failover would lose everything since. The command "jofka link status NAME" says why.

      - alert: JofkaLinkFailing
        expr: max by (job) (jofka_links_errors) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A link of {{ $labels.job }} cannot copy everything"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaLinkFailing'
          description: Schemas, ACLs or the offsets of groups may be out of date. The command "jofka link status NAME" says why.

      - alert: JofkaLinkStopped
        expr: max by (job) (jofka_links_stopped_topics) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} topics in {{ $labels.job }} do not follow their source"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaLinkStopped'
          description: They are stopped or skipped, and keep their records. The command "jofka link status NAME" says why.

      - alert: JofkaPromotedTopicWritten
        expr: max by (job) (jofka_links_promoted_source_offsets) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The source of a link of {{ $labels.job }} has records that a promoted topic lacks"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaPromotedTopicWritten'
          description: A producer has not moved, or a failover has left them behind. The command "jofka link status NAME" names the topics.

      - alert: JofkaUploadsOverdue
        expr: jofka_tier_overdue_seconds > 900
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Uploads of {{ $labels.instance }} are {{ $value | humanizeDuration }} overdue"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaUploadsOverdue'
          description: Check "jofka tier status", jofka.tier.upload-rate, and transactions that stay open.

      - alert: JofkaUploadsFillDisk
        expr: jofka_tier_pending_bytes > on (job, instance) jofka_disk_free_bytes
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has more bytes to upload than free disk space"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaUploadsFillDisk'
          description: Records stay on disk until they are uploaded. Repair the store, or raise jofka.tier.upload-rate.

      - alert: JofkaRemoteReadsFail
        expr: rate(jofka_tier_read_failures_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read records from the object store"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaRemoteReadsFail'
          description: Consumers wait at these records. The event tier.read.failed names the object and the reason.

      - alert: JofkaObjectsDamaged
        expr: jofka_tier_damaged_objects > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has found {{ $value }} missing or damaged objects"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaObjectsDamaged'
          description: The event tier.object.damaged names them. Restore them from a copy or an earlier version of the bucket.

      - alert: JofkaBalancingWaits
        expr: max by (job) (jofka_balance_moves_proposed) > 0 and max by (job) (jofka_balance_moves_ongoing) == 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} planned moves of {{ $labels.job }} have not started"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaBalancingWaits'
          description: The balancer only proposes them, or waits for a node. See docs/operate/balancing.md.

      - alert: JofkaMovesKeepFailing
        expr: sum by (job) (increase(jofka_balance_moves_cancelled_total[30m])) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The balancer of {{ $labels.job }} keeps cancelling moves"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaMovesKeepFailing'
          description: The event balance.cancelled says why. Check the disk and network of the receiving node.

      - alert: JofkaRequestsRejected
        expr: sum by (job, instance, limit) (rate(jofka_rest_data_refusals_total{limit=~"requests|bodyBytes|longPolls|tails"}[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects requests at its limit of {{ $labels.limit }}"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaRequestsRejected'
          description: Clients get 429 or 503. Spread them over more nodes, or raise the limit (docs/reference/limits.md).

      - alert: JofkaTransactionHangs
        expr: sum by (job) (jofka_transactions_hanging) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} transactions of {{ $labels.job }} are open, and no coordinator will end them"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaTransactionHangs'
          description: >-
            Readers of committed records wait behind them. Decide whether to abort them as docs/internals/transactions.md shows.

      - alert: JofkaTransactionCannotEnd
        expr: sum by (job, instance) (rate(jofka_transactions_markers_repeated_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write the outcome of a transaction to all partitions"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaTransactionCannotEnd'
          description: >-
            Readers of committed records and the producer wait. A partition has no leader or too few in-sync replicas:
            start the nodes that are down.

      # the coordinator of a group may move to another node
      - alert: JofkaGroupLagGrows
        expr: >-
          deriv((max by (job, group, topic) (jofka_group_lag))[5m:30s]) > 0
          and max by (job, group, topic) (jofka_group_lag) > 1000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} falls behind in {{ $labels.topic }}"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaGroupLagGrows'
          description: >-
            Its lag has grown for 15 minutes. Add consumers, up to the number of partitions, or delete the group if
            it is no longer used.

      - alert: JofkaQueueBlocked
        expr: max by (job, queue) (jofka_queue_blocked) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Queue {{ $labels.queue }} cannot go on"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaQueueBlocked'
          description: The command "jofka queue describe" says why.

      - alert: JofkaQueueHasDeadRecords
        expr: max by (job, queue) (jofka_queue_records{state="dead"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Queue {{ $labels.queue }} has dead records"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaQueueHasDeadRecords'
          description: Redrive or discard them. Until then, they can keep retention from deleting later records.

      - alert: JofkaQueueRecordsExpired
        expr: max by (job, queue) (jofka_queue_expired) > min by (job, queue) (min_over_time(jofka_queue_expired[1h]))
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Records of queue {{ $labels.queue }} were deleted before they were done"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaQueueRecordsExpired'
          description: A topic was deleted or truncated, or the queue did not hold them. See queue.hold.records and queue.hold.dead.ms.

      - alert: JofkaPushFailing
        expr: max by (job, queue) (jofka_queue_push_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The endpoint of queue {{ $labels.queue }} keeps failing"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaPushFailing'
          description: The command "jofka queue attempts" shows its responses.

      - alert: JofkaQueueWaits
        expr: max by (job, queue) (jofka_queue_oldest_seconds) > 900
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Records of queue {{ $labels.queue }} wait for more than 15 minutes"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaQueueWaits'
          description: Start more workers, or check whether the queue is paused or its webhook fails.

      - alert: JofkaNodeRestarts
        expr: changes(process_start_time_seconds{job=~"jofka.*"}[30m]) > 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} restarted {{ $value }} times in 30 minutes"
          runbook_url: '{{ or $externalLabels.jofka_url "http://localhost:8080" }}/docs/operate/troubleshooting.html#JofkaNodeRestarts'
          description: The last lines of its log before each start say why.
