# Alerts on the hosts of an Engram cluster, and on what was left half done. Nobody is paged: clients notice nothing yet.
# Check: promtool check rules <this file>; test: promtool test rules host-alerts.test.yml.
#
# All figures come from the nodes themselves, so a host needs no other exporter.
groups:
  - name: engram_hosts
    interval: 30s
    rules:
      - alert: EngramDiskFillingUp
        # A fifth is left, or it will be full in a day at the pace of the last six hours.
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
          node: &node '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
        annotations:
          summary: The disk on {{ $labels.instance }} is filling up
          description: >-
            The volume of the data directory on {{ $labels.instance }} has less than 20% free, or will
            be full within a day. A node with a full disk stops accepting writes.
          runbook_url: 'https://docs.engram.example/operations/runbooks/engram-disk-filling-up?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'
          dashboard_url: 'https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'

      - alert: EngramNodeCrashLoop
        # An upgrade restarts a node once. One that ends before it was ever scraped is down for Prometheus.
        expr: changes(process_start_time_seconds{job="engram"}[15m]) >= 3
        keep_firing_for: 5m
        labels:
          severity: warning
          node: *node
        annotations:
          summary: Engram on {{ $labels.instance }} keeps restarting
          description: >-
            The process on {{ $labels.instance }} has started {{ $value }} times in 15 minutes. Its copies never catch up,
            so losing a second node can stop writes.
          runbook_url: 'https://docs.engram.example/operations/runbooks/engram-node-crash-loop?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'
          dashboard_url: 'https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'

      - alert: EngramClockSkew
        # `timestamp` is Prometheus' own time of the scrape, which itself may take up to 5 s.
        expr: abs(engram_clock_timestamp_seconds{job="engram"} - timestamp(engram_clock_timestamp_seconds{job="engram"})) > 5
        for: 5m
        labels:
          severity: warning
          node: *node
        annotations:
          summary: The clock on {{ $labels.instance }} is wrong
          description: >-
            The clock on {{ $labels.instance }} differs by {{ $value | humanizeDuration }} from the Prometheus clock. Writes are
            safe, but timestamps in logs, snapshots and memories are wrong.
          runbook_url: 'https://docs.engram.example/operations/runbooks/engram-clock-skew?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'
          dashboard_url: 'https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'

      - alert: EngramCertificateExpiring
        expr: engram_certificate_expiry_timestamp_seconds{job="engram"} - time() < 14 * 24 * 3600
        for: 5m
        labels:
          severity: warning
          node: *node
        annotations:
          summary: The certificate of {{ $labels.instance }} expires soon
          description: >-
            The TLS certificate of {{ $labels.instance }} is valid for another {{ $value | humanizeDuration }}. After that, neither
            clients nor other nodes can connect to it.
          runbook_url: 'https://docs.engram.example/operations/runbooks/engram-certificate-expiring?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'
          dashboard_url: 'https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'

  - name: engram_left_half_done
    interval: 30s
    rules:
      - alert: EngramDrainForgotten
        expr: engram_node_draining{job="engram"} == 1
        for: 2h
        labels:
          severity: warning
          node: *node
        annotations:
          summary: "{{ $labels.instance }} has been drained for two hours"
          description: >-
            {{ $labels.instance }} is up but takes no primaries, as during maintenance. The other nodes are carrying its load.
          runbook_url: 'https://docs.engram.example/operations/runbooks/engram-drain-forgotten?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'
          dashboard_url: 'https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'

      - alert: EngramVersionMismatch
        expr: count by (cluster) (count by (cluster, version) (engram_build_info{job="engram"})) > 1
        # A rolling upgrade takes five minutes for each node.
        for: 2h
        labels:
          severity: warning
        annotations:
          summary: Engram nodes are running different versions
          description: >-
            For two hours, the nodes of one cluster have run {{ $value }} different versions. New features stay off until the
            upgrade is complete.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-version-mismatch
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

      - alert: EngramRebalanceStuck
        expr: max by (cluster) (engram_cluster_rebalance_stuck{job="engram"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: An Engram rebalance is stuck
          description: >-
            No copy has made progress for minutes. Clients are not affected, but a node that is being decommissioned must stay on.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-rebalance-stuck
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

      - alert: EngramConflictsUnresolved
        expr: sum by (cluster) (engram_cluster_conflicts_unresolved{job="engram"}) > 0
        # Consolidation resolves most of them by itself.
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Some patterns have conflicting versions
          description: >-
            {{ $value }} patterns diverged during a network partition, and nobody has decided which
            version to keep. Both versions are kept until then.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-conflicts-unresolved
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"
