# Unit tests of distributed-alerts.yml for nodes that went without a crash: promtool test rules <this file>
rule_files:
  - distributed-alerts.yml

evaluation_interval: 30s

tests:
  - name: a node that refuses its peers after a restart is named, with who misses whom
    interval: 30s
    input_series:
      - { series: 'up{job="engram", cluster="eu", instance="db-a:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-b"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-c"}',
          values: 3x10,
        }
      - { series: 'up{job="engram", cluster="eu", instance="db-b:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-b"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-c"}',
          values: 3x10,
        }
      - { series: 'up{job="engram", cluster="eu", instance="db-c:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 1x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 1x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-c:7432", member="db-a"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-c:7432", member="db-b"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-c:7432", member="db-c"}',
          values: 0x10,
        }
    alert_rule_test:
      - eval_time: 2m
        alertname: EngramClusterPartitioned
        exp_alerts:
          - exp_labels: { severity: critical, cluster: eu }
            exp_annotations:
              summary: "Engram nodes are up but cannot reach each other; cut off: db-c"
              description: >-
                Some nodes answer Prometheus but not each other. The side with a majority keeps working; every other side is
                read-only until the partition heals. db-a:7432 cannot reach db-c. db-b:7432 cannot reach db-c.
                db-c:7432 cannot reach db-a, db-b.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-cluster-partitioned
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=eu
      - { eval_time: 2m, alertname: EngramNodeDown, exp_alerts: [] }

  - name: a node that is back without its data and knows nobody is named, although no node counts as partitioned
    interval: 30s
    input_series:
      - { series: 'up{job="engram", cluster="eu", instance="db-a:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-b"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-c"}',
          values: 3x10,
        }
      - { series: 'up{job="engram", cluster="eu", instance="db-b:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-b"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-c"}',
          values: 3x10,
        }
      - { series: 'up{job="engram", cluster="eu", instance="db-c:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 1x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 1x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 1x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-c:7432", member="db-c"}',
          values: 0x10,
        }
    alert_rule_test:
      - eval_time: 2m
        alertname: EngramClusterPartitioned
        exp_alerts:
          - exp_labels: { severity: critical, cluster: eu }
            exp_annotations:
              summary: "Engram nodes are up but cannot reach each other; cut off: db-c"
              description: >-
                Some nodes answer Prometheus but not each other. The side with a majority keeps working; every other side is
                read-only until the partition heals. db-a:7432 cannot reach db-c. db-b:7432 cannot reach db-c.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-cluster-partitioned
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=eu
      - { eval_time: 2m, alertname: EngramNodeDown, exp_alerts: [] }

  - name: a drained node that restarts pages nobody, although Prometheus still reaches it
    interval: 30s
    input_series:
      - { series: 'up{job="engram", cluster="eu", instance="db-a:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-b"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-c"}',
          values: 4x10,
        }
      - { series: 'up{job="engram", cluster="eu", instance="db-b:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-b"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-c"}',
          values: 4x10,
        }
      - { series: 'up{job="engram", cluster="eu", instance="db-c:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 1x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 1x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-c:7432"}',
          values: 1x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-c:7432", member="db-c"}',
          values: 0x10,
        }
    alert_rule_test:
      - { eval_time: 2m, alertname: EngramClusterPartitioned, exp_alerts: [] }
      - { eval_time: 2m, alertname: EngramMajorityLost, exp_alerts: [] }
      - { eval_time: 2m, alertname: EngramNodeDown, exp_alerts: [] }

  - name: a node for which Prometheus has no target is down if the others miss it
    interval: 30s
    input_series:
      - { series: 'up{job="engram", cluster="eu", instance="db-a:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-b"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-c"}',
          values: 2x10,
        }
      - { series: 'up{job="engram", cluster="eu", instance="db-b:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-b"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-c"}',
          values: 2x10,
        }
    alert_rule_test:
      - eval_time: 2m
        alertname: EngramNodeDown
        exp_alerts:
          - exp_labels:
              { job: engram, cluster: eu, instance: "db-c", node: db-c, severity: warning }
            exp_annotations:
              summary: Engram node db-c is down
              description: >-
                Prometheus has not reached db-c for more than a minute. Spaces whose primary was there
                have failed over; spaces with a copy there have one copy fewer until the node or a replacement is back.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-node-down?node=db-c
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=eu&var-node=db-c

  - name: a node that was stopped cleanly is down once, and no split
    interval: 30s
    input_series:
      - { series: 'up{job="engram", cluster="eu", instance="db-a:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-b"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-c"}',
          values: 3x10,
        }
      - { series: 'up{job="engram", cluster="eu", instance="db-b:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-b:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-b"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-b:7432", member="db-c"}',
          values: 3x10,
        }
      - { series: 'up{job="engram", cluster="eu", instance="db-c:7432"}', values: 0x10 }
    alert_rule_test:
      - eval_time: 2m
        alertname: EngramNodeDown
        exp_alerts:
          - exp_labels:
              { job: engram, cluster: eu, instance: "db-c:7432", node: db-c, severity: warning }
            exp_annotations:
              summary: Engram node db-c:7432 is down
              description: >-
                Prometheus has not reached db-c:7432 for more than a minute. Spaces whose primary was there
                have failed over; spaces with a copy there have one copy fewer until the node or a replacement is back.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-node-down?node=db-c
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=eu&var-node=db-c
      - { eval_time: 2m, alertname: EngramClusterPartitioned, exp_alerts: [] }

  - name: a lost majority names the nodes that have no target
    interval: 30s
    input_series:
      - { series: 'up{job="engram", cluster="eu", instance="db-a:7432"}', values: 1x10 }
      - {
          series: 'engram_cluster_partitioned{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 1x10,
        }
      - {
          series: 'engram_cluster_partition_reachable{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 1x10,
        }
      - {
          series: 'engram_cluster_partition_total{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_voters{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-a"}',
          values: 0x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-b"}',
          values: 3x10,
        }
      - {
          series: 'engram_cluster_member_state{job="engram", cluster="eu", instance="db-a:7432", member="db-c"}',
          values: 2x10,
        }
      - {
          series: 'engram_cluster_spaces_without_quorum{job="engram", cluster="eu", instance="db-a:7432"}',
          values: 1x10,
        }
    alert_rule_test:
      - eval_time: 2m
        alertname: EngramMajorityLost
        exp_alerts:
          - exp_labels: { severity: critical, cluster: eu }
            exp_annotations:
              summary: No Engram node has a majority
              description: >-
                No node can reach more than half of the voters. All spaces are read-only until a majority is back; acknowledged
                writes are safe on disk. Nodes that Prometheus cannot reach: none. db-a:7432 cannot reach db-b, db-c
              runbook_url: https://docs.engram.example/operations/runbooks/engram-majority-lost
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=eu
      - eval_time: 2m
        alertname: EngramSpaceWithoutQuorum
        exp_alerts:
          - exp_labels: { severity: critical, cluster: eu }
            exp_annotations:
              summary: Some spaces have lost the majority of their copies
              description: >-
                One space has too few live copies for a primary. Writes there are refused, although the rest
                of the cluster works. Bring back a node that holds a copy. Nodes that Prometheus cannot reach: none.
                Nodes that no other node can reach: db-b, db-c
              runbook_url: https://docs.engram.example/operations/runbooks/engram-space-without-quorum
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=eu
