# Alerts on what clients notice, before an error budget is at stake. Check: promtool check rules <this file>;
# test: promtool test rules service-alerts.test.yml.
groups:
  - name: engram_latency
    interval: 10s
    rules:
      - record: engram:operation_duration_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (cluster, operation, le) (rate(engram_memory_operation_duration_seconds_bucket{job="engram"}[5m])))
      - record: engram:operation_duration_seconds:p99_1h
        expr: histogram_quantile(0.99, sum by (cluster, operation, le) (rate(engram_memory_operation_duration_seconds_bucket{job="engram"}[1h])))
      # Operations above their objective: recall 100 ms, store and delete 50 ms. Both edges are buckets.
      - record: engram:operations_late:increase1m
        expr: |
          sum by (cluster, operation) (increase(engram_memory_operation_duration_seconds_bucket{job="engram", operation="recall", le="+Inf"}[1m]))
          - sum by (cluster, operation) (increase(engram_memory_operation_duration_seconds_bucket{job="engram", operation="recall", le="0.1"}[1m]))
          or
          sum by (cluster, operation) (increase(engram_memory_operation_duration_seconds_bucket{job="engram", operation=~"store|delete", le="+Inf"}[1m]))
          - sum by (cluster, operation) (increase(engram_memory_operation_duration_seconds_bucket{job="engram", operation=~"store|delete", le="0.05"}[1m]))

      - alert: EngramLatencySLOBreach
        # A query reads a whole space and has no objective. Five late operations in the last minute: in a quiet cluster, one
        # is P99 already, and an outage that is over is no news.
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
        annotations:
          summary: Engram latency is high for {{ $labels.operation }}
          description: >-
            P99 latency of {{ $labels.operation }} was {{ $value | humanizeDuration }} in the last hour and is still too high. The
            objective is 100 ms for recall, 50 ms for store and delete.
          runbook_url: "https://docs.engram.example/operations/runbooks/engram-latency-slo-breach?operation={{ $labels.operation | urlquery }}"
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

  - name: engram_consolidation
    interval: 10s
    rules:
      # A run that finds nothing to do succeeds, and so does the start of a node.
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
        annotations:
          summary: Consolidation on {{ $labels.instance }} is stale
          description: >-
            The last successful consolidation on {{ $labels.instance }} was {{ $value | humanizeDuration }} ago;
            one is due every 5 minutes. Stores and recalls still work, but patterns are going stale.
          runbook_url: 'https://docs.engram.example/operations/runbooks/engram-consolidation-stale?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'
          dashboard_url: 'https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'

  - name: engram_probes
    interval: 10s
    rules:
      - alert: EngramNodeNotServing
        # The node answers Prometheus, and requests through it fail. Clients that use another node notice nothing.
        expr: |
          min by (cluster, instance) (probe_success{job="engram-probe"}) == 0
          and
          max by (cluster, instance) (up{job="engram"}) == 1
        for: 5m
        keep_firing_for: 1m
        labels:
          severity: warning
          node: '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
        annotations:
          summary: Requests through {{ $labels.instance }} are failing
          description: >-
            For five minutes, the read or write probe through {{ $labels.instance }} has been failing, although the node
            is up. Clients connected to it are not being served.
          # runbook ignore check/alert-query: the page examines all nodes, and the key only tells incidents apart
          runbook_url: 'https://docs.engram.example/operations/runbooks/engram-node-not-serving?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'
          dashboard_url: 'https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'
