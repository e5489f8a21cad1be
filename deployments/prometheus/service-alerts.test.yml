# Unit tests of service-alerts.yml: promtool test rules <this file>
rule_files:
  - service-alerts.yml

evaluation_interval: 30s

tests:
  # 60 of 100 recalls take 50 to 100 ms, 2 of 100 stores 50 to 100 ms: the same duration is fine for one of them only.
  - name: stores have 50 ms, recalls 100 ms
    interval: 15s
    input_series:
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="recall", le="0.05"}
        values: 0+40x100
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="recall", le="0.1"}
        values: 0+100x100
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="recall", le="+Inf"}
        values: 0+100x100
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="store", le="0.05"}
        values: 0+98x60 5978+100x40
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="store", le="0.1"}
        values: 0+100x100
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="store", le="+Inf"}
        values: 0+100x100
    alert_rule_test:
      - eval_time: 15m
        alertname: EngramLatencySLOBreach
        exp_alerts:
          - exp_labels: { severity: warning, slo: latency, operation: store }
            exp_annotations:
              summary: Engram latency is high for store
              description: >-
                P99 latency of store was 75ms in the last hour and is still too high. The
                objective is 100 ms for recall, 50 ms for store and delete.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-latency-slo-breach?operation=store
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
      # Fast again since 15m: the short window ends the alert, although the long one still remembers.
      - eval_time: 22m
        alertname: EngramLatencySLOBreach
        exp_alerts: []

  - name: slow queries have no objective, slow recalls have one
    interval: 15s
    input_series:
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="query", le="0.1"}
        values: 0x60
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="query", le="1"}
        values: 0+10x60
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="query", le="+Inf"}
        values: 0+10x60
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="recall", le="0.1"}
        values: 0+96x60
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="recall", le="0.2"}
        values: 0+100x60
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="recall", le="+Inf"}
        values: 0+100x60
    alert_rule_test:
      - eval_time: 10m
        alertname: EngramLatencySLOBreach
        exp_alerts:
          - exp_labels: { severity: warning, slo: latency, operation: recall }
            exp_annotations:
              summary: Engram latency is high for recall
              description: >-
                P99 latency of recall was 175ms in the last hour and is still too high. The
                objective is 100 ms for recall, 50 ms for store and delete.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-latency-slo-breach?operation=recall
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now

  # `time()` begins at 0 here. Node 1 runs every 5 minutes, node 2 ran once, node 3 has only just started (0).
  - name: a node whose consolidation stands still is an alert, for that node and until it runs again
    interval: 15s
    input_series:
      - series: engram_consolidation_last_success_timestamp_seconds{job="engram", instance="node-1:7432"}
        values: 1x19 300x19 600x19 900x40
      - series: engram_consolidation_last_success_timestamp_seconds{job="engram", instance="node-2:7432"}
        values: 15x59 885x40
      - series: engram_consolidation_last_success_timestamp_seconds{job="engram", instance="node-3:7432"}
        values: 0x100
    alert_rule_test:
      # Stale from 7m45s on.
      - eval_time: 8m30s
        alertname: EngramConsolidationStale
        exp_alerts: []
      - eval_time: 9m
        alertname: EngramConsolidationStale
        exp_alerts:
          - exp_labels:
              { severity: warning, slo: consolidation, instance: "node-2:7432", node: node-2 }
            exp_annotations:
              summary: Consolidation on node-2:7432 is stale
              description: >-
                The last successful consolidation on node-2:7432 was 8m 45s ago;
                one is due every 5 minutes. Stores and recalls still work, but patterns are going stale.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-consolidation-stale?node=node-2
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-node=node-2
      - eval_time: 16m
        alertname: EngramConsolidationStale
        exp_alerts: []

  - name: one slow store a minute is P99 of a quiet cluster, and no alert
    interval: 15s
    input_series:
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="store", le="0.05"}
        values: 0+0.75x60
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="store", le="0.1"}
        values: 0+1x60
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", instance="node-1:7432", operation="store", le="+Inf"}
        values: 0+1x60
    promql_expr_test:
      - expr: engram:operation_duration_seconds:p99_5m{operation="store"} > bool 0.05
        eval_time: 9m
        exp_samples:
          - labels: '{operation="store"}'
            value: 1
    alert_rule_test:
      - eval_time: 9m
        alertname: EngramLatencySLOBreach
        exp_alerts: []

  - name: a node that is up and serves nobody is named, one that is down has an alert of its own
    interval: 30s
    input_series:
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x20
      - series: up{job="engram", instance="node-2:7432"}
        values: 0x20
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_recall"}
        values: 1x20
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_store"}
        values: 0x20
      - series: probe_success{job="engram-probe", instance="node-2:7432", probe="engram_recall"}
        values: 0x20
    alert_rule_test:
      - eval_time: 4m
        alertname: EngramNodeNotServing
        exp_alerts: []
      - eval_time: 6m
        alertname: EngramNodeNotServing
        exp_alerts:
          - exp_labels: { severity: warning, instance: "node-1:7432", node: node-1 }
            exp_annotations:
              summary: Requests through node-1:7432 are failing
              description: >-
                For five minutes, the read or write probe through node-1:7432 has been failing, although the node
                is up. Clients connected to it are not being served.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-node-not-serving?node=node-1
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-node=node-1
