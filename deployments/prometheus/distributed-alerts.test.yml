# Unit tests of distributed-alerts.yml: promtool test rules <this file>
rule_files:
  - distributed-alerts.yml

evaluation_interval: 30s

tests:
  - name: a node that stays down fires once, for itself alone, with a link to its runbook
    interval: 30s
    input_series:
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x20
      - series: up{job="engram", instance="node-2:7432"}
        values: 1x3 0x16
    alert_rule_test:
      # Down from 2m on; the delay has not passed.
      - eval_time: 2m30s
        alertname: EngramNodeDown
        exp_alerts: []
      - eval_time: 3m
        alertname: EngramNodeDown
        exp_alerts:
          - exp_labels:
              job: engram
              instance: node-2:7432
              node: node-2
              severity: warning
            exp_annotations:
              summary: Engram node node-2:7432 is down
              description: >-
                Prometheus has not reached node-2:7432 for more than a minute. Spaces whose primary was there
                have failed over; spaces with a copy there have one copy fewer until the node or a replacement is back.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-node-down?node=node-2
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-node=node-2

  - name: a restart within the delay is not an alert
    interval: 30s
    input_series:
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x3 0 0 1x16
    alert_rule_test:
      - eval_time: 2m30s
        alertname: EngramNodeDown
        exp_alerts: []
      - eval_time: 3m
        alertname: EngramNodeDown
        exp_alerts: []
      - eval_time: 5m
        alertname: EngramNodeDown
        exp_alerts: []

  - name: the alert ends when the node answers again
    interval: 30s
    input_series:
      - series: up{job="engram", instance="node-1:7432"}
        values: 0x5 1x10
    alert_rule_test:
      - eval_time: 2m30s
        alertname: EngramNodeDown
        exp_alerts:
          - exp_labels:
              job: engram
              instance: node-1:7432
              node: node-1
              severity: warning
            exp_annotations:
              summary: Engram node node-1:7432 is down
              description: >-
                Prometheus has not reached node-1:7432 for more than a minute. Spaces whose primary was there
                have failed over; spaces with a copy there have one copy fewer until the node or a replacement is back.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-node-down?node=node-1
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-node=node-1
      # It goes on for a minute, in case the node comes and goes.
      - eval_time: 4m
        alertname: EngramNodeDown
        exp_alerts: []

  - name: other exporters on the same host are not Engram nodes
    interval: 30s
    input_series:
      - series: up{job="node", instance="node-1:9100"}
        values: 0x20
    alert_rule_test:
      - eval_time: 10m
        alertname: EngramNodeDown
        exp_alerts: []

  - name: two of three nodes see nobody, so no node has a majority, whatever Prometheus itself still reaches
    interval: 30s
    input_series:
      - series: engram_cluster_partition_reachable{job="engram", instance="node-1:7432"}
        values: 3x3 1x6 3x10
      - series: engram_cluster_partition_total{job="engram", instance="node-1:7432"}
        values: 3x20
      - series: engram_cluster_partition_reachable{job="engram", instance="node-2:7432"}
        values: 3x3 1x6 3x10
      - series: engram_cluster_partition_total{job="engram", instance="node-2:7432"}
        values: 3x20
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x20
      - series: up{job="engram", instance="node-2:7432"}
        values: 1x20
    alert_rule_test:
      - eval_time: 2m
        alertname: EngramMajorityLost
        exp_alerts: []
      - eval_time: 2m30s
        alertname: EngramMajorityLost
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: &majority-lost
              summary: No Engram node has a majority
              description: >-
                No node can reach more than half of the voters. All spaces are read-only until a majority is back; acknowledged
                writes are safe on disk. Nodes that Prometheus cannot reach: none
              runbook_url: https://docs.engram.example/operations/runbooks/engram-majority-lost
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
      - eval_time: 7m
        alertname: EngramMajorityLost
        exp_alerts: []

  - name: half of the nodes is no majority, more than half is
    interval: 30s
    input_series:
      - series: engram_cluster_partition_reachable{job="engram", instance="node-1:7432"}
        values: 2x10 3x10
      - series: engram_cluster_partition_total{job="engram", instance="node-1:7432"}
        values: 4x20
    alert_rule_test:
      - eval_time: 3m
        alertname: EngramMajorityLost
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: *majority-lost
      - eval_time: 8m
        alertname: EngramMajorityLost
        exp_alerts: []

  - name: all nodes gone is a majority lost, although nobody is left to say so
    interval: 30s
    input_series:
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x3 0x10
      - series: up{job="engram", instance="node-2:7432"}
        values: 1x3 0x10
      - series: up{job="engram", instance="node-3:7432"}
        values: 1x3 0x10
    alert_rule_test:
      - eval_time: 1m30s
        alertname: EngramMajorityLost
        exp_alerts: []
      - eval_time: 3m
        alertname: EngramMajorityLost
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No Engram node has a majority
              description: >-
                No node can reach more than half of the voters. All spaces are read-only until a majority is back; acknowledged
                writes are safe on disk. Nodes that Prometheus cannot reach: node-1:7432, node-2:7432, node-3:7432
              runbook_url: https://docs.engram.example/operations/runbooks/engram-majority-lost
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now

  - name: scrapes that fail are no lost majority, while a node that answers has one
    interval: 30s
    input_series:
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x20
      - series: up{job="engram", instance="node-2:7432"}
        values: 0x20
      - series: up{job="engram", instance="node-3:7432"}
        values: 0x20
      - series: engram_cluster_partition_reachable{job="engram", instance="node-1:7432"}
        values: 3x20
      - series: engram_cluster_partition_total{job="engram", instance="node-1:7432"}
        values: 3x20
    alert_rule_test:
      - eval_time: 5m
        alertname: EngramMajorityLost
        exp_alerts: []

  - name: a healthy cluster does not hide one that is dead
    interval: 30s
    input_series:
      - series: up{job="engram", cluster="a", instance="a-1:7432"}
        values: 0x20
      - series: up{job="engram", cluster="b", instance="b-1:7432"}
        values: 1x20
      - series: up{job="engram", cluster="b", instance="b-2:7432"}
        values: 1x20
    alert_rule_test:
      - eval_time: 5m
        alertname: EngramMajorityLost
        exp_alerts:
          - exp_labels: { severity: critical, cluster: a }
            exp_annotations:
              summary: No Engram node has a majority
              description: >-
                No node can reach more than half of the voters. All spaces are read-only until a majority is back; acknowledged
                writes are safe on disk. Nodes that Prometheus cannot reach: a-1:7432
              runbook_url: https://docs.engram.example/operations/runbooks/engram-majority-lost
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=a

  - name: a node that belongs to no cluster yet has lost nothing
    interval: 30s
    input_series:
      - series: engram_cluster_partition_reachable{job="engram", instance="node-1:7432"}
        values: 0x20
      - series: engram_cluster_partition_total{job="engram", instance="node-1:7432"}
        values: 0x20
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x20
    alert_rule_test:
      - eval_time: 5m
        alertname: EngramMajorityLost
        exp_alerts: []

  - name: a space without quorum counts when every node says so, and no longer when one sees its copies
    interval: 30s
    input_series:
      - series: engram_cluster_spaces_without_quorum{job="engram", instance="node-1:7432"}
        values: 0x3 2x6 0x10
      - series: engram_cluster_spaces_without_quorum{job="engram", instance="node-5:7432"}
        values: 0x3 4x6 4x10
      - series: up{job="engram", instance="node-2:7432"}
        values: 1x3 0x6 1x10
    alert_rule_test:
      - eval_time: 2m
        alertname: EngramSpaceWithoutQuorum
        exp_alerts: []
      - eval_time: 2m30s
        alertname: EngramSpaceWithoutQuorum
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Some spaces have lost the majority of their copies
              description: >-
                2 spaces have too few live copies for a primary. Writes there are refused, although the rest
                of the cluster works. Bring back a node that holds a copy. Nodes that Prometheus cannot reach: node-2:7432
              runbook_url: https://docs.engram.example/operations/runbooks/engram-space-without-quorum
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
      - eval_time: 7m
        alertname: EngramSpaceWithoutQuorum
        exp_alerts: []

  - name: a split fires once for the cluster, and ends when it is healed
    interval: 30s
    input_series:
      - series: engram_cluster_partitioned{job="engram", instance="node-1:7432"}
        values: 0x3 1x6 0x10
      - series: engram_cluster_partitioned{job="engram", instance="node-3:7432"}
        values: 0x3 1x6 0x10
      - series: engram_cluster_partition_reachable{job="engram", instance="node-1:7432"}
        values: 3x3 2x6 3x10
      - series: engram_cluster_partition_reachable{job="engram", instance="node-3:7432"}
        values: 3x3 1x6 3x10
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x20
      - series: up{job="engram", instance="node-2:7432"}
        values: 1x20
      - series: up{job="engram", instance="node-3:7432"}
        values: 1x20
    alert_rule_test:
      - eval_time: 2m
        alertname: EngramClusterPartitioned
        exp_alerts: []
      - eval_time: 2m30s
        alertname: EngramClusterPartitioned
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Engram nodes are up but cannot reach each other
              description: >-
                Some nodes answer Prometheus but not each other. The side with a majority keeps working; every other side is
                read-only until the partition heals.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-cluster-partitioned
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
      - eval_time: 7m
        alertname: EngramClusterPartitioned
        exp_alerts: []

  - name: a crash is no split, although the others count as partitioned
    interval: 30s
    input_series:
      - series: engram_cluster_partitioned{job="engram", instance="node-1:7432"}
        values: 1x20
      - series: engram_cluster_partition_reachable{job="engram", instance="node-1:7432"}
        values: 2x20
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x20
      - series: up{job="engram", instance="node-2:7432"}
        values: 1x20
      - series: up{job="engram", instance="node-3:7432"}
        values: 0x20
    alert_rule_test:
      - eval_time: 5m
        alertname: EngramClusterPartitioned
        exp_alerts: []

  - name: a node that waits to be taken in is no split
    interval: 30s
    input_series:
      - series: engram_cluster_partitioned{job="engram", instance="node-1:7432"}
        values: 0x20
      - series: engram_cluster_partition_reachable{job="engram", instance="node-1:7432"}
        values: 1x20
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x20
      - series: up{job="engram", instance="node-2:7432"}
        values: 1x20
    alert_rule_test:
      - eval_time: 5m
        alertname: EngramClusterPartitioned
        exp_alerts: []

  - name: missing copies of all nodes are added up, and a restart is shorter than the delay
    interval: 30s
    input_series:
      - series: engram_cluster_under_replicated_spaces{job="engram", instance="node-1:7432"}
        values: 0x3 2x16 0x5
      - series: engram_cluster_under_replicated_spaces{job="engram", instance="node-2:7432"}
        values: 0x3 1x16 0x5
    alert_rule_test:
      - eval_time: 6m30s
        alertname: EngramUnderReplicated
        exp_alerts: []
      - eval_time: 7m
        alertname: EngramUnderReplicated
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Some spaces have too few copies
              description: >-
                3 spaces have fewer copies than configured. Losing another node can stop their writes.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-under-replicated
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
      - eval_time: 11m
        alertname: EngramUnderReplicated
        exp_alerts: []

  - name: two late samples in a hundred of one space are one alert for their node, half a sample is none
    interval: 30s
    input_series:
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="orders", replica="node-2", le="1"}
        values: 0+98x40 3920+100x40
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="orders", replica="node-2", le="2"}
        values: 0+100x40 4000+100x40
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="orders", replica="node-2", le="+Inf"}
        values: 0+100x40 4000+100x40
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="default", replica="node-2", le="1"}
        values: 0+199x80
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="default", replica="node-2", le="2"}
        values: 0+200x80
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="default", replica="node-2", le="+Inf"}
        values: 0+200x80
    alert_rule_test:
      - eval_time: 2m
        alertname: EngramReplicationLagHigh
        exp_alerts: []
      - eval_time: 15m
        alertname: EngramReplicationLagHigh
        exp_alerts:
          - exp_labels: { severity: warning, slo: replication-lag, replica: node-2, node: node-2 }
            exp_annotations:
              summary: The copies on node-2 are lagging
              description: >-
                P99 replication lag in the node's worst space is 1.5s; the objective is 1s.
                Acknowledged writes are safe on a majority; only the spare copy is behind.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-replication-lag-high?node=node-2
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-node=node-2
      - eval_time: 30m
        alertname: EngramReplicationLagHigh
        exp_alerts: []

  - name: a lag that is over is no alert, although the last five minutes remember it
    interval: 15s
    input_series:
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="orders", replica="node-2", le="1"}
        values: 0+100x20 2000+0x5 2100+100x40
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="orders", replica="node-2", le="+Inf"}
        values: 0+100x20 2100+100x5 2700+100x40
    alert_rule_test:
      - { eval_time: 8m, alertname: EngramReplicationLagHigh, exp_alerts: [] }
      - { eval_time: 10m, alertname: EngramReplicationLagHigh, exp_alerts: [] }

  - name: copies that differ for two minutes are an alert, those that differ between two rounds are none
    interval: 30s
    input_series:
      - series: engram_cluster_divergence_count{job="engram", instance="node-1:7432"}
        values: 0x2 1x2 0x2 4x8 0x6
      - series: engram_cluster_divergence_count{job="engram", instance="node-2:7432"}
        values: 0x24
    alert_rule_test:
      - eval_time: 2m30s
        alertname: EngramGossipNotConverged
        exp_alerts: []
      - eval_time: 7m
        alertname: EngramGossipNotConverged
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Some copies differ from the newest copy of their space
              description: >-
                4 copies have differed at every comparison for two minutes. Gossip and replication should have
                synchronized them within a minute.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-gossip-not-converged
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
      - eval_time: 10m
        alertname: EngramGossipNotConverged
        exp_alerts: []
