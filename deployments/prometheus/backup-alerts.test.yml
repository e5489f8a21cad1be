# Unit tests of backup-alerts.yml: promtool test rules <this file>. They begin at Unix time 0, so the value of a snapshot
# that was cut at 2h is 7200.
rule_files:
  - backup-alerts.yml

evaluation_interval: 5m

tests:
  - name: a night without a snapshot fires once for the cluster, and the next snapshot ends it
    interval: 1m
    input_series:
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 0x119 7200x1619 104400x60
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-2:7432"}
        values: 0x119 7200x1619 104400x60
      - series: engram_cluster_spaces_per_node{job="engram", instance="node-1:7432", node="node-1"}
        values: 1x1800
    alert_rule_test:
      # Cut at 2h, so 26 hours are over at 28h.
      - eval_time: 28h9m
        alertname: EngramSnapshotStale
        exp_alerts: []
      - eval_time: 28h10m
        alertname: EngramSnapshotStale
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The latest Engram snapshot is too old
              description: >-
                No snapshot has completed for 1d 2h 10m 0s; one is due every night. If all copies
                fail, writes since then are lost. Clients and older backups are not affected.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-snapshot-stale
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-2d&to=now
      - eval_time: 28h10m
        alertname: EngramSnapshotMissing
        exp_alerts: []
      # The snapshot of 29h.
      - eval_time: 29h1m
        alertname: EngramSnapshotStale
        exp_alerts: []

  # The timer may be ten minutes late (RandomizedDelaySec): 2h, 26h10m, 50h.
  - name: a schedule that is kept is never an alert
    interval: 1m
    input_series:
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 0x119 7200x1449 94200x1429 180000x100
      - series: engram_cluster_spaces_per_node{job="engram", instance="node-1:7432", node="node-1"}
        values: 1x3100
    alert_rule_test:
      - { eval_time: 26h9m, alertname: EngramSnapshotStale, exp_alerts: [] }
      - { eval_time: 28h10m, alertname: EngramSnapshotStale, exp_alerts: [] }
      - { eval_time: 49h59m, alertname: EngramSnapshotStale, exp_alerts: [] }
      - { eval_time: 49h59m, alertname: EngramSnapshotMissing, exp_alerts: [] }

  - name: a node that is down, one that missed the last night and one that is new are none, as long as another has it
    interval: 1m
    input_series:
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 0x119 7200x1439 93600x300
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-2:7432"}
        values: 0x119 7200x60 _x1700
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-3:7432"}
        values: 0x119 7200x1800
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-4:7432"}
        values: _x1500 0x300
      - series: engram_cluster_spaces_per_node{job="engram", instance="node-1:7432", node="node-1"}
        values: 1x1800
    alert_rule_test:
      - { eval_time: 29h, alertname: EngramSnapshotStale, exp_alerts: [] }
      - { eval_time: 29h, alertname: EngramSnapshotMissing, exp_alerts: [] }

  - name: a snapshot that went with its node is too old until a day has passed, and then there is none
    interval: 1m
    input_series:
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 0x119 7200x1080
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-2:7432"}
        values: _x900 0x2000
      - series: engram_cluster_spaces_per_node{job="engram", instance="node-1:7432", node="node-1"}
        values: 1x1200
      - series: engram_cluster_spaces_per_node{job="engram", instance="node-2:7432", node="node-2"}
        values: _x900 1x2000
    alert_rule_test:
      - eval_time: 45h50m
        alertname: EngramSnapshotStale
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The latest Engram snapshot is too old
              description: >-
                No snapshot has completed for 1d 19h 50m 0s; one is due every night. If all copies
                fail, writes since then are lost. Clients and older backups are not affected.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-snapshot-stale
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-2d&to=now
      - { eval_time: 45h50m, alertname: EngramSnapshotMissing, exp_alerts: [] }
      - { eval_time: 46h10m, alertname: EngramSnapshotStale, exp_alerts: [] }
      - eval_time: 46h10m
        alertname: EngramSnapshotMissing
        exp_alerts: &missing
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Engram has no snapshot at all
              description: >-
                The cluster has held spaces for more than 26 hours, and no node had a complete snapshot in that time. If
                all copies fail, the data is lost. Clients are not affected.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-snapshot-missing
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-2d&to=now

  # Spaces from 1h on, the first snapshot at 28h. Nobody reached a node from 10h to 10h20m.
  - name: a cluster that has held spaces for a day and never had a snapshot fires, and the first snapshot ends it
    interval: 1m
    input_series:
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 0x599 _x20 0x1059 100800x60
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-2:7432"}
        values: 0x599 _x20 0x1120
      - series: engram_cluster_spaces_per_node{job="engram", instance="node-1:7432", node="node-1"}
        values: 0x59 1x539 _x20 1x1120
    alert_rule_test:
      - { eval_time: 27h4m, alertname: EngramSnapshotMissing, exp_alerts: [] }
      - { eval_time: 27h6m, alertname: EngramSnapshotMissing, exp_alerts: *missing }
      # No snapshot is not one of 1970.
      - { eval_time: 27h6m, alertname: EngramSnapshotStale, exp_alerts: [] }
      - { eval_time: 28h1m, alertname: EngramSnapshotMissing, exp_alerts: [] }

  - name: a cluster that holds no space has nothing to lose
    interval: 1m
    input_series:
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 0x2400
      - series: engram_cluster_spaces_per_node{job="engram", instance="node-1:7432", node="node-1"}
        values: 0x2400
    alert_rule_test:
      - { eval_time: 40h, alertname: EngramSnapshotMissing, exp_alerts: [] }
      - { eval_time: 40h, alertname: EngramSnapshotStale, exp_alerts: [] }

  # All nodes start at 30h, and have not read their disks for ten minutes.
  - name: nodes that have just started have not lost their snapshots
    interval: 1m
    input_series:
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 0x119 7200x1439 93600x239 0x10 93600x60
      - series: engram_cluster_spaces_per_node{job="engram", instance="node-1:7432", node="node-1"}
        values: 1x1900
    alert_rule_test:
      - { eval_time: 30h9m, alertname: EngramSnapshotMissing, exp_alerts: [] }
      - { eval_time: 30h9m, alertname: EngramSnapshotStale, exp_alerts: [] }

  # One ended at 10h, with a snapshot of 2h; the targets are gone since.
  - name: a cluster that was taken away has no schedule to keep
    interval: 1m
    input_series:
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 0x119 7200x480
      - series: engram_cluster_spaces_per_node{job="engram", instance="node-1:7432", node="node-1"}
        values: 1x600
    alert_rule_test:
      - { eval_time: 29h, alertname: EngramSnapshotStale, exp_alerts: [] }
      - { eval_time: 29h, alertname: EngramSnapshotMissing, exp_alerts: [] }

  - name: nor has one that never had a snapshot
    interval: 1m
    input_series:
      - series: engram_snapshot_last_success_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 0x600
      - series: engram_cluster_spaces_per_node{job="engram", instance="node-1:7432", node="node-1"}
        values: 1x600
    alert_rule_test:
      - { eval_time: 29h, alertname: EngramSnapshotMissing, exp_alerts: [] }
