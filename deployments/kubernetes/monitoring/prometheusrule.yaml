# Written by `npm run reference` from deployments/prometheus/*-alerts.yml. Change it there.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: engram
  namespace: engram
  labels:
    app.kubernetes.io/name: engram
spec:
  groups:
    - name: engram_backups
      interval: 1m
      rules:
        - alert: EngramSnapshotStale
          expr: |
            time() - max by (cluster) (max_over_time(engram_snapshot_last_success_timestamp_seconds{job="engram"}[26h]) > 0) > 26 * 3600
            and
            max by (cluster) (engram_cluster_spaces_per_node{job="engram"}) > 0
          for: 5m
          labels:
            severity: warning
            namespace: engram
          annotations:
            summary: The latest Engram snapshot is too old
            description: No snapshot has completed for {{ $value | humanizeDuration }}; one is due every night. If all copies fail, writes since then are lost. Clients and older backups are not affected.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-snapshot-stale
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-2d&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
        - alert: EngramSnapshotMissing
          expr: |
            max by (cluster) (max_over_time(engram_snapshot_last_success_timestamp_seconds{job="engram"}[26h])) == 0
            and
            max by (cluster) (engram_cluster_spaces_per_node{job="engram"} offset 26h) > 0
            and
            max by (cluster) (engram_cluster_spaces_per_node{job="engram"}) > 0
          for: 5m
          labels:
            severity: warning
            namespace: engram
          annotations:
            summary: Engram has no snapshot at all
            description: The cluster has held spaces for more than 26 hours, and no node had a complete snapshot in that time. If all copies fail, the data is lost. Clients are not affected.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-snapshot-missing
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-2d&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
    - name: engram_distributed_health
      interval: 5s
      rules:
        - alert: EngramNodeDown
          expr: |
            up{job="engram"} == 0
            or
            max without (member) (
              label_replace(min by (cluster, job, member) (engram_cluster_member_state{job="engram"}) > 0, "instance", "$1", "member", "(.+)")
              unless on (cluster, member)
              (
                label_replace(up{job="engram"}, "member", "$1", "instance", "([^:.]+).*")
                or
                label_replace(up{job="engram"}, "member", "$1", "instance", "([^:]+).*")
              )
              and on (cluster)
              max by (cluster) (engram_cluster_voters{job="engram"}) > count by (cluster) (up{job="engram"})
            )
          for: 1m
          keep_firing_for: 1m
          labels:
            severity: warning
            node: '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
            namespace: engram
          annotations:
            summary: Engram node {{ $labels.instance }} is down
            description: Prometheus has not reached {{ $labels.instance }} for more than a minute. Spaces whose primary was there have failed over; spaces with a copy there have one copy fewer until the node or a replacement is back.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-node-down?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
        - alert: EngramMajorityLost
          expr: |
            max by (cluster) (2 * engram_cluster_partition_reachable{job="engram"} - (engram_cluster_partition_total{job="engram"} > 0)) <= 0
            or
            (
              2 * sum by (cluster) (up{job="engram"}) <= count by (cluster) (up{job="engram"})
              unless
              max by (cluster) (2 * engram_cluster_partition_reachable{job="engram"} - (engram_cluster_partition_total{job="engram"} > 0)) > 0
            )
          for: 30s
          keep_firing_for: 90s
          labels:
            severity: critical
            namespace: engram
          annotations:
            summary: No Engram node has a majority
            description: "No node can reach more than half of the voters. All spaces are read-only until a majority is back; acknowledged writes are safe on disk. Nodes that Prometheus cannot reach: {{ range $i, $node := query (printf \"up{job='engram', cluster='%s'} == 0\" $labels.cluster) | sortByLabel \"instance\" }}{{ if $i }}, {{ end }}{{ $node.Labels.instance }}{{ else }}none{{ end }}{{ range query (printf \"count by (instance) (engram_cluster_member_state{job='engram', cluster='%s'} > 0)\" $labels.cluster) | sortByLabel \"instance\" }}. {{ .Labels.instance }} cannot reach {{ range $i, $missed := query (printf \"engram_cluster_member_state{job='engram', cluster='%s', instance='%s'} > 0\" $labels.cluster .Labels.instance) | sortByLabel \"member\" }}{{ if $i }}, {{ end }}{{ $missed.Labels.member }}{{ end }}{{ end }}"
            runbook_url: https://docs.engram.example/operations/runbooks/engram-majority-lost
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
        - alert: EngramSpaceWithoutQuorum
          expr: min by (cluster) (engram_cluster_spaces_without_quorum{job="engram"}) > 0
          for: 30s
          keep_firing_for: 1m
          labels:
            severity: critical
            namespace: engram
          annotations:
            summary: Some spaces have lost the majority of their copies
            description: "{{ if eq $value 1.0 }}One space has{{ else }}{{ $value }} spaces have{{ end }} too few live copies for a primary. Writes there are refused, although the rest of the cluster works. Bring back a node that holds a copy. Nodes that Prometheus cannot reach: {{ range $i, $node := query (printf \"up{job='engram', cluster='%s'} == 0\" $labels.cluster) | sortByLabel \"instance\" }}{{ if $i }}, {{ end }}{{ $node.Labels.instance }}{{ else }}none{{ end }}{{ with query (printf \"min by (member) (engram_cluster_member_state{job='engram', cluster='%s'}) > 0\" $labels.cluster) }}. Nodes that no other node can reach: {{ range $i, $node := sortByLabel \"member\" . }}{{ if $i }}, {{ end }}{{ $node.Labels.member }}{{ end }}{{ end }}"
            runbook_url: https://docs.engram.example/operations/runbooks/engram-space-without-quorum
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
        - alert: EngramClusterPartitioned
          expr: |
            max by (cluster) (engram_cluster_partitioned{job="engram"} or engram_cluster_member_state{job="engram"} == 3) > 0
            and
            sum by (cluster) (up{job="engram"}) > min by (cluster) (engram_cluster_partition_reachable{job="engram"})
          for: 30s
          keep_firing_for: 90s
          labels:
            severity: critical
            namespace: engram
          annotations:
            summary: Engram nodes are up but cannot reach each other{{ range $i, $node := query (printf "avg by (member) (engram_cluster_member_state{job='engram', cluster='%s'} > bool 0) >= 0.5" $labels.cluster) | sortByLabel "member" }}{{ if $i }},{{ else }}; cut off:{{ end }} {{ $node.Labels.member }}{{ end }}
            description: Some nodes answer Prometheus but not each other. The side with a majority keeps working; every other side is read-only until the partition heals{{ range query (printf "count by (instance) (engram_cluster_member_state{job='engram', cluster='%s'} > 0)" $labels.cluster) | sortByLabel "instance" }}. {{ .Labels.instance }} cannot reach {{ range $i, $missed := query (printf "engram_cluster_member_state{job='engram', cluster='%s', instance='%s'} > 0" $labels.cluster .Labels.instance) | sortByLabel "member" }}{{ if $i }}, {{ end }}{{ $missed.Labels.member }}{{ end }}{{ end }}.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-cluster-partitioned
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
    - name: engram_copies
      interval: 10s
      rules:
        - alert: EngramUnderReplicated
          expr: sum by (cluster) (engram_cluster_under_replicated_spaces{job="engram"}) > 0
          for: 5m
          labels:
            severity: warning
            namespace: engram
          annotations:
            summary: Some spaces have too few copies
            description: "{{ $value }} spaces have fewer copies than configured. Losing another node can stop their writes."
            runbook_url: https://docs.engram.example/operations/runbooks/engram-under-replicated
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
        - alert: EngramReplicationLagHigh
          expr: |
            max by (cluster, replica) (
              histogram_quantile(0.99, sum by (cluster, replica, space, le) (rate(engram_replication_lag_seconds_bucket{job="engram"}[5m])))
            ) > 1
            and
            max by (cluster, replica) (
              histogram_quantile(0.99, sum by (cluster, replica, space, le) (rate(engram_replication_lag_seconds_bucket{job="engram"}[1m])))
            ) > 1
          for: 2m
          labels:
            severity: warning
            slo: replication-lag
            node: "{{ $labels.replica }}"
            namespace: engram
          annotations:
            summary: The copies on {{ $labels.replica }} are lagging
            description: P99 replication lag in the node's worst space is {{ $value | humanizeDuration }}; the objective is 1s. Acknowledged writes are safe on a majority; only the spare copy is behind.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-replication-lag-high?node={{ $labels.replica | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ $labels.replica | urlquery }}
        - alert: EngramGossipNotConverged
          expr: max by (cluster) (engram_cluster_divergence_count{job="engram"}) > 0
          for: 2m
          labels:
            severity: warning
            namespace: engram
          annotations:
            summary: Some copies differ from the newest copy of their space
            description: "{{ $value }} copies have differed at every comparison for two minutes. Gossip and replication should have synchronized them within a minute."
            runbook_url: https://docs.engram.example/operations/runbooks/engram-gossip-not-converged
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
    - name: engram_hosts
      interval: 30s
      rules:
        - alert: EngramDiskFillingUp
          expr: |
            engram_disk_free_bytes{job="engram"} / engram_disk_size_bytes{job="engram"} < 0.2
            or
            (
              predict_linear(engram_disk_free_bytes{job="engram"}[6h], 24 * 3600) < 0
              and
              engram_disk_free_bytes{job="engram"} / engram_disk_size_bytes{job="engram"} < 0.5
            )
          for: 10m
          labels:
            severity: warning
            node: '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
            namespace: engram
          annotations:
            summary: The disk on {{ $labels.instance }} is filling up
            description: The volume of the data directory on {{ $labels.instance }} has less than 20% free, or will be full within a day. A node with a full disk stops accepting writes.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-disk-filling-up?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
        - alert: EngramNodeCrashLoop
          expr: changes(process_start_time_seconds{job="engram"}[15m]) >= 3
          keep_firing_for: 5m
          labels:
            severity: warning
            node: '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
            namespace: engram
          annotations:
            summary: Engram on {{ $labels.instance }} keeps restarting
            description: The process on {{ $labels.instance }} has started {{ $value }} times in 15 minutes. Its copies never catch up, so losing a second node can stop writes.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-node-crash-loop?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
        - alert: EngramClockSkew
          expr: abs(engram_clock_timestamp_seconds{job="engram"} - timestamp(engram_clock_timestamp_seconds{job="engram"})) > 5
          for: 5m
          labels:
            severity: warning
            node: '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
            namespace: engram
          annotations:
            summary: The clock on {{ $labels.instance }} is wrong
            description: The clock on {{ $labels.instance }} differs by {{ $value | humanizeDuration }} from the Prometheus clock. Writes are safe, but timestamps in logs, snapshots and memories are wrong.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-clock-skew?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
        - alert: EngramCertificateExpiring
          expr: engram_certificate_expiry_timestamp_seconds{job="engram"} - time() < 14 * 24 * 3600
          for: 5m
          labels:
            severity: warning
            node: '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
            namespace: engram
          annotations:
            summary: The certificate of {{ $labels.instance }} expires soon
            description: The TLS certificate of {{ $labels.instance }} is valid for another {{ $value | humanizeDuration }}. After that, neither clients nor other nodes can connect to it.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-certificate-expiring?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
    - name: engram_left_half_done
      interval: 30s
      rules:
        - alert: EngramDrainForgotten
          expr: engram_node_draining{job="engram"} == 1
          for: 2h
          labels:
            severity: warning
            node: '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
            namespace: engram
          annotations:
            summary: "{{ $labels.instance }} has been drained for two hours"
            description: "{{ $labels.instance }} is up but takes no primaries, as during maintenance. The other nodes are carrying its load."
            runbook_url: https://docs.engram.example/operations/runbooks/engram-drain-forgotten?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
        - alert: EngramVersionMismatch
          expr: count by (cluster) (count by (cluster, version) (engram_build_info{job="engram"})) > 1
          for: 2h
          labels:
            severity: warning
            namespace: engram
          annotations:
            summary: Engram nodes are running different versions
            description: For two hours, the nodes of one cluster have run {{ $value }} different versions. New features stay off until the upgrade is complete.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-version-mismatch
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
        - alert: EngramRebalanceStuck
          expr: max by (cluster) (engram_cluster_rebalance_stuck{job="engram"}) > 0
          for: 5m
          labels:
            severity: warning
            namespace: engram
          annotations:
            summary: An Engram rebalance is stuck
            description: No copy has made progress for minutes. Clients are not affected, but a node that is being decommissioned must stay on.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-rebalance-stuck
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
        - alert: EngramConflictsUnresolved
          expr: sum by (cluster) (engram_cluster_conflicts_unresolved{job="engram"}) > 0
          for: 1h
          labels:
            severity: warning
            namespace: engram
          annotations:
            summary: Some patterns have conflicting versions
            description: "{{ $value }} patterns diverged during a network partition, and nobody has decided which version to keep. Both versions are kept until then."
            runbook_url: https://docs.engram.example/operations/runbooks/engram-conflicts-unresolved
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
    - name: engram_monitoring
      interval: 5s
      rules:
        - alert: EngramAvailabilityNoData
          expr: |
            label_replace(
              group by (cluster) (up{job="engram"}) unless group by (cluster) (probe_success{job="engram-probe", probe="engram_recall"}),
              "missing", "the read probes", "", ""
            )
            or
            label_replace(
              group by (cluster) (up{job="engram"}) unless group by (cluster) (probe_success{job="engram-probe", probe="engram_store"}),
              "missing", "the write probes", "", ""
            )
            or
            label_replace(absent(up{job="engram"}), "missing", "the nodes", "", "")
          for: 30s
          labels:
            severity: critical
            namespace: engram
          annotations:
            summary: Engram availability is not being measured
            description: Prometheus has no samples from {{ $labels.missing }}. The SLOs are not being monitored, so their alerts cannot fire.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-no-data
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
        - alert: EngramExporterDown
          expr: max by (cluster, job) (up{job=~"engram-probe|node|node-exporter"}) == 0
          for: 2m
          labels:
            severity: warning
            namespace: engram
          annotations:
            summary: No exporter in job {{ $labels.job }} is responding
            description: Prometheus cannot reach any target in job {{ $labels.job }}. Job `engram-probe` is the blackbox exporter; job `node` is the exporters on the hosts.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-exporter-down?job={{ $labels.job | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
        - alert: EngramAlertsUndelivered
          expr: |
            prometheus_notifications_alertmanagers_discovered{job=~"(.+-)?prometheus"} == 0
            or
            rate(prometheus_notifications_errors_total{job=~"(.+-)?prometheus"}[5m]) > 0
            or
            sum by (cluster, integration) (rate(alertmanager_notifications_failed_total{job=~"(.+-)?alertmanager"}[5m])) > 0
          for: 30s
          labels:
            severity: critical
            namespace: engram
          annotations:
            summary: Alerts are not being delivered
            description: Prometheus cannot send alerts to Alertmanager, or Alertmanager cannot deliver them{{ with $labels.integration }} via {{ . }}{{ end }}. If you received this, another route still works.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-alerts-undelivered
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
        - alert: EngramWatchdog
          expr: vector(1)
          labels:
            severity: info
            namespace: engram
          annotations:
            summary: The alerting pipeline is working
            description: This alert always fires. If it stops arriving, alerts are not being evaluated or delivered.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-watchdog
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
    - name: engram_latency
      interval: 10s
      rules:
        - record: engram:operation_duration_seconds:p99_5m
          expr: histogram_quantile(0.99, sum by (cluster, operation, le) (rate(engram_memory_operation_duration_seconds_bucket{job="engram"}[5m])))
        - record: engram:operation_duration_seconds:p99_1h
          expr: histogram_quantile(0.99, sum by (cluster, operation, le) (rate(engram_memory_operation_duration_seconds_bucket{job="engram"}[1h])))
        - record: engram:operations_late:increase1m
          expr: |
            sum by (cluster, operation) (increase(engram_memory_operation_duration_seconds_bucket{job="engram", operation="recall", le="+Inf"}[1m]))
            - sum by (cluster, operation) (increase(engram_memory_operation_duration_seconds_bucket{job="engram", operation="recall", le="0.1"}[1m]))
            or
            sum by (cluster, operation) (increase(engram_memory_operation_duration_seconds_bucket{job="engram", operation=~"store|delete", le="+Inf"}[1m]))
            - sum by (cluster, operation) (increase(engram_memory_operation_duration_seconds_bucket{job="engram", operation=~"store|delete", le="0.05"}[1m]))
        - alert: EngramLatencySLOBreach
          expr: |
            (
              engram:operation_duration_seconds:p99_1h{operation="recall"} > 0.1
              and
              engram:operation_duration_seconds:p99_5m{operation="recall"} > 0.1
              or
              engram:operation_duration_seconds:p99_1h{operation=~"store|delete"} > 0.05
              and
              engram:operation_duration_seconds:p99_5m{operation=~"store|delete"} > 0.05
            )
            and
            engram:operations_late:increase1m >= 5
          for: 1m
          labels:
            severity: warning
            slo: latency
            namespace: engram
          annotations:
            summary: Engram latency is high for {{ $labels.operation }}
            description: P99 latency of {{ $labels.operation }} was {{ $value | humanizeDuration }} in the last hour and is still too high. The objective is 100 ms for recall, 50 ms for store and delete.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-latency-slo-breach?operation={{ $labels.operation | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
    - name: engram_consolidation
      interval: 10s
      rules:
        - record: engram:consolidation_age:seconds
          expr: time() - (engram_consolidation_last_success_timestamp_seconds{job="engram"} > 0)
        - record: engram:consolidation_stale:bool
          expr: max by (cluster) (engram:consolidation_age:seconds > bool 450)
        - alert: EngramConsolidationStale
          expr: max by (cluster, instance) (engram:consolidation_age:seconds) > 450
          for: 1m
          labels:
            severity: warning
            slo: consolidation
            node: '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
            namespace: engram
          annotations:
            summary: Consolidation on {{ $labels.instance }} is stale
            description: The last successful consolidation on {{ $labels.instance }} was {{ $value | humanizeDuration }} ago; one is due every 5 minutes. Stores and recalls still work, but patterns are going stale.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-consolidation-stale?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
    - name: engram_probes
      interval: 10s
      rules:
        - alert: EngramNodeNotServing
          expr: |
            min by (cluster, instance) (probe_success{job="engram-probe"}) == 0
            and
            max by (cluster, instance) (up{job="engram"}) == 1
          for: 5m
          keep_firing_for: 1m
          labels:
            severity: warning
            node: '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
            namespace: engram
          annotations:
            summary: Requests through {{ $labels.instance }} are failing
            description: For five minutes, the read or write probe through {{ $labels.instance }} has been failing, although the node is up. Clients connected to it are not being served.
            runbook_url: https://docs.engram.example/operations/runbooks/engram-node-not-serving?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}
    - name: engram_slo_fast
      interval: 10s
      rules:
        - record: engram:cluster_serves:bool
          expr: min by (cluster) (max by (cluster, probe) (probe_success{job="engram-probe"}))
        - record: slo:sli_error:ratio_5m
          expr: 1 - avg_over_time(engram:cluster_serves:bool[5m])
          labels:
            slo: availability
        - record: slo:sli_error:ratio_1h
          expr: 1 - avg_over_time(engram:cluster_serves:bool[1h])
          labels:
            slo: availability
        - record: slo:fast_burn:ratio_1h
          expr: |
            slo:sli_error:ratio_1h{slo="availability"} > (14.4 * 0.001)
            and on (cluster)
            slo:sli_error:ratio_5m{slo="availability"} > (14.4 * 0.001)
            and on (cluster)
            min_over_time(engram:cluster_serves:bool[1m]) < 1
          labels:
            slo: availability
        - alert: EngramAvailabilityFastBurn
          expr: |
            (slo:fast_burn:ratio_1h{slo="availability"} and slo:fast_burn:ratio_1h{slo="availability"} offset 1m)
            or
            (
              slo:sli_error:ratio_1h{slo="availability"}
              and on (cluster)
              engram:cluster_serves:bool == 0
              unless on (cluster)
              ALERTS{alertname=~"Engram(MajorityLost|SpaceWithoutQuorum|ClusterPartitioned|NodeDown)", alertstate="pending"}
            )
          for: 30s
          labels:
            severity: critical
            burn_rate: fast
            namespace: engram
          annotations:
            summary: Engram is burning its availability budget fast
            description: For {{ $value | humanizePercentage }} of the last hour, no node served reads, or none served writes. At this rate the 30-day budget will be gone in 2 days.
            response_time: 5 minutes
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
            runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-fast-burn
        - record: slo:sli_error:ratio_5m
          expr: (sum by (cluster) (rate(engram_operation_errors_total{job="engram"}[5m])) or 0 * sum by (cluster) (rate(engram_operations_total{job="engram"}[5m]))) / (sum by (cluster) (rate(engram_operations_total{job="engram"}[5m])) > 0)
          labels:
            slo: error-rate
        - record: slo:sli_error:ratio_1h
          expr: (sum by (cluster) (rate(engram_operation_errors_total{job="engram"}[1h])) or 0 * sum by (cluster) (rate(engram_operations_total{job="engram"}[1h]))) / (sum by (cluster) (rate(engram_operations_total{job="engram"}[1h])) > 0)
          labels:
            slo: error-rate
        - record: slo:fast_burn:ratio_1h
          expr: |
            slo:sli_error:ratio_1h{slo="error-rate"} > (14.4 * 0.001)
            and on (cluster)
            slo:sli_error:ratio_5m{slo="error-rate"} > (14.4 * 0.001)
            and on (cluster)
            sum by (cluster) (increase(engram_operation_errors_total{job="engram"}[1m])) >= 60
          labels:
            slo: error-rate
        - alert: EngramErrorRateHigh
          expr: |
            (slo:fast_burn:ratio_1h{slo="error-rate"} and slo:fast_burn:ratio_1h{slo="error-rate"} offset 1m)
            or
            (
              slo:sli_error:ratio_1h{slo="error-rate"}
              and on (cluster)
              sum by (cluster) (irate(engram_operation_errors_total{job="engram"}[1m])) >= clamp_min(0.1 * sum by (cluster) (irate(engram_operations_total{job="engram"}[1m])), 1)
              unless on (cluster)
              ALERTS{alertname=~"Engram(MajorityLost|SpaceWithoutQuorum|ClusterPartitioned|NodeDown)", alertstate="pending"}
            )
          for: 20s
          labels:
            severity: critical
            burn_rate: fast
            namespace: engram
          annotations:
            summary: Engram is burning its error budget fast
            description: "{{ $value | humanizePercentage }} of operations in the last hour failed with server-side errors. At this rate the 30-day budget will be gone in 2 days."
            response_time: 5 minutes
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
            runbook_url: https://docs.engram.example/operations/runbooks/engram-error-rate-high
    - name: engram_slo_medium
      interval: 30s
      rules:
        - record: slo:sli_error:ratio_30m
          expr: 1 - avg_over_time(engram:cluster_serves:bool[30m])
          labels:
            slo: availability
        - record: slo:sli_error:ratio_6h
          expr: 1 - avg_over_time(engram:cluster_serves:bool[6h])
          labels:
            slo: availability
        - alert: EngramAvailabilityMediumBurn
          expr: |
            slo:sli_error:ratio_6h{slo="availability"} > (6 * 0.001)
            and on (cluster)
            slo:sli_error:ratio_30m{slo="availability"} > (6 * 0.001)
            and on (cluster)
            last_over_time(slo:sli_error:ratio_30m{slo="availability"}[10m] offset 30m) >= 0
            and on (cluster)
            slo:sli_error:ratio_5m{slo="availability"} > 0
          labels:
            severity: warning
            burn_rate: medium
            namespace: engram
          annotations:
            summary: Engram is burning its availability budget
            description: For {{ $value | humanizePercentage }} of the last six hours, no node served reads, or none served writes. At this rate the 30-day budget will be gone in 5 days.
            response_time: 30 minutes
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
            runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-medium-burn
        - record: slo:sli_error:ratio_30m
          expr: (sum by (cluster) (rate(engram_operation_errors_total{job="engram"}[30m])) or 0 * sum by (cluster) (rate(engram_operations_total{job="engram"}[30m]))) / (sum by (cluster) (rate(engram_operations_total{job="engram"}[30m])) > 0)
          labels:
            slo: error-rate
        - record: slo:sli_error:ratio_6h
          expr: (sum by (cluster) (rate(engram_operation_errors_total{job="engram"}[6h])) or 0 * sum by (cluster) (rate(engram_operations_total{job="engram"}[6h]))) / (sum by (cluster) (rate(engram_operations_total{job="engram"}[6h])) > 0)
          labels:
            slo: error-rate
        - alert: EngramErrorRateMediumBurn
          expr: |
            slo:sli_error:ratio_6h{slo="error-rate"} > (6 * 0.001)
            and on (cluster)
            slo:sli_error:ratio_30m{slo="error-rate"} > (6 * 0.001)
            and on (cluster)
            last_over_time(slo:sli_error:ratio_30m{slo="error-rate"}[10m] offset 30m) >= 0
            and on (cluster)
            slo:sli_error:ratio_5m{slo="error-rate"} > 0
          labels:
            severity: warning
            burn_rate: medium
            namespace: engram
          annotations:
            summary: Engram is burning its error budget
            description: "{{ $value | humanizePercentage }} of operations in the last six hours failed with server-side errors. At this rate the 30-day budget will be gone in 5 days."
            response_time: 30 minutes
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
            runbook_url: https://docs.engram.example/operations/runbooks/engram-error-rate-medium-burn
    - name: engram_slo_slow
      interval: 2m
      rules:
        - record: slo:sli_error:ratio_3d
          expr: 1 - avg_over_time(engram:cluster_serves:bool[3d])
          labels:
            slo: availability
        - alert: EngramAvailabilitySlowBurn
          expr: |
            slo:sli_error:ratio_3d{slo="availability"} > (1 * 0.001)
            and on (cluster)
            slo:sli_error:ratio_6h{slo="availability"} > (1 * 0.001)
            and on (cluster)
            last_over_time(slo:sli_error:ratio_6h{slo="availability"}[10m] offset 6h) >= 0
          labels:
            severity: info
            burn_rate: slow
            namespace: engram
          annotations:
            summary: Engram is burning its availability budget slowly
            description: "For {{ $value | humanizePercentage }} of the last three days, no node served reads, or none served writes. At this rate the objective will be missed: 99.9 % of the time, clients can read and write."
            response_time: next business day
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
            runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-slow-burn
        - record: slo:sli_error:ratio_3d
          expr: (sum by (cluster) (rate(engram_operation_errors_total{job="engram"}[3d])) or 0 * sum by (cluster) (rate(engram_operations_total{job="engram"}[3d]))) / (sum by (cluster) (rate(engram_operations_total{job="engram"}[3d])) > 0)
          labels:
            slo: error-rate
        - alert: EngramErrorRateSlowBurn
          expr: |
            slo:sli_error:ratio_3d{slo="error-rate"} > (1 * 0.001)
            and on (cluster)
            slo:sli_error:ratio_6h{slo="error-rate"} > (1 * 0.001)
            and on (cluster)
            last_over_time(slo:sli_error:ratio_6h{slo="error-rate"}[10m] offset 6h) >= 0
          labels:
            severity: info
            burn_rate: slow
            namespace: engram
          annotations:
            summary: Engram is burning its error budget slowly
            description: "{{ $value | humanizePercentage }} of operations in the last three days failed with server-side errors. At this rate the objective will be missed: 99.9 % of operations succeed."
            response_time: next business day
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
            runbook_url: https://docs.engram.example/operations/runbooks/engram-error-rate-slow-burn
        - record: slo:sli_error:ratio_6h
          expr: 1 - sum by (cluster) (rate(engram_memory_operation_duration_seconds_bucket{job="engram", operation="recall", le="0.1"}[6h])) / (sum by (cluster) (rate(engram_memory_operation_duration_seconds_count{job="engram", operation="recall"}[6h])) > 0)
          labels:
            slo: read-latency
        - record: slo:sli_error:ratio_3d
          expr: 1 - sum by (cluster) (rate(engram_memory_operation_duration_seconds_bucket{job="engram", operation="recall", le="0.1"}[3d])) / (sum by (cluster) (rate(engram_memory_operation_duration_seconds_count{job="engram", operation="recall"}[3d])) > 0)
          labels:
            slo: read-latency
        - alert: EngramReadLatencySlowBurn
          expr: |
            slo:sli_error:ratio_3d{slo="read-latency"} > (1 * 0.01)
            and on (cluster)
            slo:sli_error:ratio_6h{slo="read-latency"} > (1 * 0.01)
            and on (cluster)
            last_over_time(slo:sli_error:ratio_6h{slo="read-latency"}[10m] offset 6h) >= 0
          labels:
            severity: info
            burn_rate: slow
            namespace: engram
          annotations:
            summary: Engram is burning its read latency budget slowly
            description: "{{ $value | humanizePercentage }} of recalls in the last three days took longer than 100 ms. At this rate the objective will be missed: 99 % of recalls take at most 100 ms."
            response_time: next business day
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
            runbook_url: https://docs.engram.example/operations/runbooks/engram-read-latency-slow-burn
        - record: slo:sli_error:ratio_6h
          expr: 1 - sum by (cluster) (rate(engram_memory_operation_duration_seconds_bucket{job="engram", operation="store", le="0.05"}[6h])) / (sum by (cluster) (rate(engram_memory_operation_duration_seconds_count{job="engram", operation="store"}[6h])) > 0)
          labels:
            slo: write-latency
        - record: slo:sli_error:ratio_3d
          expr: 1 - sum by (cluster) (rate(engram_memory_operation_duration_seconds_bucket{job="engram", operation="store", le="0.05"}[3d])) / (sum by (cluster) (rate(engram_memory_operation_duration_seconds_count{job="engram", operation="store"}[3d])) > 0)
          labels:
            slo: write-latency
        - alert: EngramWriteLatencySlowBurn
          expr: |
            slo:sli_error:ratio_3d{slo="write-latency"} > (1 * 0.01)
            and on (cluster)
            slo:sli_error:ratio_6h{slo="write-latency"} > (1 * 0.01)
            and on (cluster)
            last_over_time(slo:sli_error:ratio_6h{slo="write-latency"}[10m] offset 6h) >= 0
          labels:
            severity: info
            burn_rate: slow
            namespace: engram
          annotations:
            summary: Engram is burning its write latency budget slowly
            description: "{{ $value | humanizePercentage }} of stores in the last three days took longer than 50 ms. At this rate the objective will be missed: 99 % of stores take at most 50 ms."
            response_time: next business day
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
            runbook_url: https://docs.engram.example/operations/runbooks/engram-write-latency-slow-burn
        - record: slo:sli_error:ratio_6h
          expr: avg_over_time(engram:consolidation_stale:bool[6h])
          labels:
            slo: consolidation
        - record: slo:sli_error:ratio_3d
          expr: avg_over_time(engram:consolidation_stale:bool[3d])
          labels:
            slo: consolidation
        - alert: EngramConsolidationSlowBurn
          expr: |
            slo:sli_error:ratio_3d{slo="consolidation"} > (1 * 0.01736)
            and on (cluster)
            slo:sli_error:ratio_6h{slo="consolidation"} > (1 * 0.01736)
            and on (cluster)
            last_over_time(slo:sli_error:ratio_6h{slo="consolidation"}[10m] offset 6h) >= 0
          labels:
            severity: info
            burn_rate: slow
            namespace: engram
          annotations:
            summary: Engram is burning its consolidation budget slowly
            description: "Consolidation was stale for {{ $value | humanizePercentage }} of the last three days. At this rate the objective will be missed: the last successful run is at most 450 s old."
            response_time: next business day
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
            runbook_url: https://docs.engram.example/operations/runbooks/engram-consolidation-slow-burn
        - record: slo:sli_error:ratio_6h
          expr: 1 - sum by (cluster) (rate(engram_replication_lag_seconds_bucket{job="engram", le=~"1(\\.0)?"}[6h])) / (sum by (cluster) (rate(engram_replication_lag_seconds_count{job="engram"}[6h])) > 0)
          labels:
            slo: replication-lag
        - record: slo:sli_error:ratio_3d
          expr: 1 - sum by (cluster) (rate(engram_replication_lag_seconds_bucket{job="engram", le=~"1(\\.0)?"}[3d])) / (sum by (cluster) (rate(engram_replication_lag_seconds_count{job="engram"}[3d])) > 0)
          labels:
            slo: replication-lag
        - alert: EngramReplicationLagSlowBurn
          expr: |
            slo:sli_error:ratio_3d{slo="replication-lag"} > (1 * 0.01)
            and on (cluster)
            slo:sli_error:ratio_6h{slo="replication-lag"} > (1 * 0.01)
            and on (cluster)
            last_over_time(slo:sli_error:ratio_6h{slo="replication-lag"}[10m] offset 6h) >= 0
          labels:
            severity: info
            burn_rate: slow
            namespace: engram
          annotations:
            summary: Engram is burning its replication lag budget slowly
            description: "In {{ $value | humanizePercentage }} of samples in the last three days, a copy was more than 1 s behind. At this rate the objective will be missed: 99 % of the samples are at most 1 s."
            response_time: next business day
            dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}
            runbook_url: https://docs.engram.example/operations/runbooks/engram-replication-lag-slow-burn
    - name: engram_slo_budgets
      interval: 5m
      rules:
        - record: slo:sli_error:ratio_30d
          expr: 1 - avg_over_time(engram:cluster_serves:bool[30d])
          labels:
            slo: availability
        - record: slo:sli_error:ratio_30d
          expr: (sum by (cluster) (rate(engram_operation_errors_total{job="engram"}[30d])) or 0 * sum by (cluster) (rate(engram_operations_total{job="engram"}[30d]))) / (sum by (cluster) (rate(engram_operations_total{job="engram"}[30d])) > 0)
          labels:
            slo: error-rate
        - record: slo:sli_error:ratio_7d
          expr: 1 - sum by (cluster) (rate(engram_memory_operation_duration_seconds_bucket{job="engram", operation="recall", le="0.1"}[7d])) / (sum by (cluster) (rate(engram_memory_operation_duration_seconds_count{job="engram", operation="recall"}[7d])) > 0)
          labels:
            slo: read-latency
        - record: slo:sli_error:ratio_7d
          expr: 1 - sum by (cluster) (rate(engram_memory_operation_duration_seconds_bucket{job="engram", operation="store", le="0.05"}[7d])) / (sum by (cluster) (rate(engram_memory_operation_duration_seconds_count{job="engram", operation="store"}[7d])) > 0)
          labels:
            slo: write-latency
        - record: slo:sli_error:ratio_1d
          expr: avg_over_time(engram:consolidation_stale:bool[1d])
          labels:
            slo: consolidation
        - record: slo:sli_error:ratio_7d
          expr: 1 - sum by (cluster) (rate(engram_replication_lag_seconds_bucket{job="engram", le=~"1(\\.0)?"}[7d])) / (sum by (cluster) (rate(engram_replication_lag_seconds_count{job="engram"}[7d])) > 0)
          labels:
            slo: replication-lag
