# Unit tests of host-alerts.yml: promtool test rules <this file>. They begin at Unix time 0.
rule_files:
  - host-alerts.yml

evaluation_interval: 1m

tests:
  - name: a disk that loses a tenth an hour is reported before it is full, one that is half full and stays so is not
    interval: 1m
    input_series:
      - series: engram_disk_size_bytes{job="engram", instance="node-1:7432"}
        values: 1000x600
      - series: engram_disk_free_bytes{job="engram", instance="node-1:7432"}
        values: 600-1x550
      - series: engram_disk_size_bytes{job="engram", instance="node-2:7432"}
        values: 1000x600
      - series: engram_disk_free_bytes{job="engram", instance="node-2:7432"}
        values: 450x600
    alert_rule_test:
      # 500 left.
      - eval_time: 100m
        alertname: EngramDiskFillingUp
        exp_alerts: []
      - eval_time: 112m
        alertname: EngramDiskFillingUp
        exp_alerts:
          - exp_labels: { severity: warning, job: engram, instance: "node-1:7432", node: node-1 }
            exp_annotations: &filling-up
              summary: The disk on node-1:7432 is filling up
              description: >-
                The volume of the data directory on node-1:7432 has less than 20% free, or will
                be full within a day. A node with a full disk stops accepting writes.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-disk-filling-up?node=node-1
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now&var-node=node-1

  - name: a fifth left is too little, however long it stays so
    interval: 1m
    input_series:
      - series: engram_disk_size_bytes{job="engram", instance="node-1:7432"}
        values: 1000x60
      - series: engram_disk_free_bytes{job="engram", instance="node-1:7432"}
        values: 190x60
      - series: engram_disk_size_bytes{job="engram", instance="node-2:7432"}
        values: 1000x60
      - series: engram_disk_free_bytes{job="engram", instance="node-2:7432"}
        values: 210x60
    alert_rule_test:
      - eval_time: 40m
        alertname: EngramDiskFillingUp
        exp_alerts:
          - exp_labels: { severity: warning, job: engram, instance: "node-1:7432", node: node-1 }
            exp_annotations: *filling-up

  - name: three starts in a quarter of an hour are a crash loop, the restart of an upgrade is none
    interval: 1m
    input_series:
      - series: process_start_time_seconds{job="engram", instance="node-1:7432"}
        values: 0x10 600 660 720 780x60
      - series: process_start_time_seconds{job="engram", instance="node-2:7432"}
        values: 0x10 600x60
    alert_rule_test:
      - eval_time: 12m
        alertname: EngramNodeCrashLoop
        exp_alerts: []
      - eval_time: 14m
        alertname: EngramNodeCrashLoop
        exp_alerts:
          - exp_labels: { severity: warning, job: engram, instance: "node-1:7432", node: node-1 }
            exp_annotations:
              summary: Engram on node-1:7432 keeps restarting
              description: >-
                The process on node-1:7432 has started 4 times in 15 minutes. Its copies never catch up,
                so losing a second node can stop writes.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-node-crash-loop?node=node-1
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-node=node-1
      - eval_time: 45m
        alertname: EngramNodeCrashLoop
        exp_alerts: []

  # The first value of each series is the time of its scrape; node-1 is a minute behind.
  - name: a clock that is a minute behind is wrong, one second is not
    interval: 1m
    input_series:
      - series: engram_clock_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: -60+60x30
      - series: engram_clock_timestamp_seconds{job="engram", instance="node-2:7432"}
        values: 1+60x30
    alert_rule_test:
      - eval_time: 10m
        alertname: EngramClockSkew
        exp_alerts:
          - exp_labels: { severity: warning, job: engram, instance: "node-1:7432", node: node-1 }
            exp_annotations:
              summary: The clock on node-1:7432 is wrong
              description: >-
                The clock on node-1:7432 differs by 1m 0s from the Prometheus clock. Writes are
                safe, but timestamps in logs, snapshots and memories are wrong.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-clock-skew?node=node-1
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-node=node-1

  - name: a certificate is renewed two weeks before its end
    interval: 1m
    input_series:
      - series: engram_certificate_expiry_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 1209000x20
      - series: engram_certificate_expiry_timestamp_seconds{job="engram", instance="node-2:7432"}
        values: 1300000x20
    alert_rule_test:
      - eval_time: 10m
        alertname: EngramCertificateExpiring
        exp_alerts:
          - exp_labels: { severity: warning, job: engram, instance: "node-1:7432", node: node-1 }
            exp_annotations:
              summary: The certificate of node-1:7432 expires soon
              description: >-
                The TLS certificate of node-1:7432 is valid for another 13d 23h 40m 0s. After that, neither
                clients nor other nodes can connect to it.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-certificate-expiring?node=node-1
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-node=node-1

  - name: maintenance takes an hour, a drain of three hours was forgotten
    interval: 1m
    input_series:
      - series: engram_node_draining{job="engram", instance="node-1:7432"}
        values: 0x10 1x60 0x200
      - series: engram_node_draining{job="engram", instance="node-2:7432"}
        values: 0x10 1x200
    alert_rule_test:
      - eval_time: 2h
        alertname: EngramDrainForgotten
        exp_alerts: []
      - eval_time: 3h
        alertname: EngramDrainForgotten
        exp_alerts:
          - exp_labels: { severity: warning, job: engram, instance: "node-2:7432", node: node-2 }
            exp_annotations:
              summary: node-2:7432 has been drained for two hours
              description: >-
                node-2:7432 is up but takes no primaries, as during maintenance. The other nodes are carrying its load.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-drain-forgotten?node=node-2
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now&var-node=node-2

  - name: an upgrade that stopped halfway is reported, for its cluster only
    interval: 1m
    input_series:
      - series: engram_build_info{job="engram", cluster="a", instance="a-1:7432", version="0.3.0"}
        values: 1x200
      - series: engram_build_info{job="engram", cluster="a", instance="a-2:7432", version="0.2.0"}
        values: 1x200
      - series: engram_build_info{job="engram", cluster="b", instance="b-1:7432", version="0.3.0"}
        values: 1x200
    alert_rule_test:
      - eval_time: 1h
        alertname: EngramVersionMismatch
        exp_alerts: []
      - eval_time: 3h
        alertname: EngramVersionMismatch
        exp_alerts:
          - exp_labels: { severity: warning, cluster: a }
            exp_annotations:
              summary: Engram nodes are running different versions
              description: >-
                For two hours, the nodes of one cluster have run 2 different versions. New features stay off until the
                upgrade is complete.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-version-mismatch
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now&var-cluster=a

  - name: a rebalance that one node calls stuck, and conflicts on two nodes, are one alert each
    interval: 1m
    input_series:
      - series: engram_cluster_rebalance_stuck{job="engram", instance="node-1:7432"}
        values: 1x100
      - series: engram_cluster_rebalance_stuck{job="engram", instance="node-2:7432"}
        values: 0x100
      - series: engram_cluster_conflicts_unresolved{job="engram", instance="node-1:7432"}
        values: 1x100
      - series: engram_cluster_conflicts_unresolved{job="engram", instance="node-2:7432"}
        values: 2x100
    alert_rule_test:
      - eval_time: 4m
        alertname: EngramRebalanceStuck
        exp_alerts: []
      - eval_time: 6m
        alertname: EngramRebalanceStuck
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: An Engram rebalance is stuck
              description: >-
                No copy has made progress for minutes. Clients are not affected, but a node that is being decommissioned must stay on.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-rebalance-stuck
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
      - eval_time: 30m
        alertname: EngramConflictsUnresolved
        exp_alerts: []
      - eval_time: 70m
        alertname: EngramConflictsUnresolved
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Some patterns have conflicting versions
              description: >-
                3 patterns diverged during a network partition, and nobody has decided which
                version to keep. Both versions are kept until then.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-conflicts-unresolved
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now
