# Unit tests of slo-alerts.yml: promtool test rules <this file>.
# Written by `npm run reference` from scripts/monitoring/objectives.ts. Change it there.
rule_files:
  - slo-alerts.yml
evaluation_interval: 2m
tests:
  - name: EngramAvailabilityFastBurn fires when more than 14.4 budgets burn
    interval: 15s
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_store"}
        values: 0.982x200
    alert_rule_test:
      - eval_time: 30m
        alertname: EngramAvailabilityFastBurn
        exp_alerts:
          - exp_labels:
              severity: critical
              slo: availability
              burn_rate: fast
            exp_annotations:
              summary: Engram is burning its availability budget fast
              description: For 1.8% of the last hour, no node served reads, or none served writes. At this rate the 30-day budget will be gone in 2 days.
              response_time: 5 minutes
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
              runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-fast-burn
  - name: EngramAvailabilityFastBurn is silent when less than 14.4 budgets burn
    interval: 15s
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_store"}
        values: 0.9885x200
    alert_rule_test:
      - eval_time: 30m
        alertname: EngramAvailabilityFastBurn
        exp_alerts: []
  - name: EngramAvailabilityMediumBurn fires when more than 6 budgets burn
    interval: 1m
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_store"}
        values: 0.9925x200
    alert_rule_test:
      - eval_time: 50m
        alertname: EngramAvailabilityMediumBurn
        exp_alerts:
          - exp_labels:
              severity: warning
              slo: availability
              burn_rate: medium
            exp_annotations:
              summary: Engram is burning its availability budget
              description: For 0.75% of the last six hours, no node served reads, or none served writes. At this rate the 30-day budget will be gone in 5 days.
              response_time: 30 minutes
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now
              runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-medium-burn
  - name: EngramAvailabilityMediumBurn is silent when less than 6 budgets burn
    interval: 1m
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_store"}
        values: 0.9952x200
    alert_rule_test:
      - eval_time: 50m
        alertname: EngramAvailabilityMediumBurn
        exp_alerts: []
  - name: EngramAvailabilitySlowBurn fires when more than 1 budgets burn
    interval: 10m
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_store"}
        values: 0.99875x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramAvailabilitySlowBurn
        exp_alerts:
          - exp_labels:
              severity: info
              slo: availability
              burn_rate: slow
            exp_annotations:
              summary: Engram is burning its availability budget slowly
              description: "For 0.125% of the last three days, no node served reads, or none served writes. At this rate the objective will be missed: 99.9 % of the time, clients can read and write."
              response_time: next business day
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now
              runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-slow-burn
  - name: EngramAvailabilitySlowBurn is silent when less than 1 budgets burn
    interval: 10m
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_store"}
        values: 0.9992x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramAvailabilitySlowBurn
        exp_alerts: []
  - name: EngramErrorRateHigh fires when more than 14.4 budgets burn
    interval: 15s
    input_series:
      - series: engram_operation_errors_total{job="engram", instance="node-1:7432", operation="store", error_type="timeout"}
        values: 0+180x200
      - series: engram_operations_total{job="engram", instance="node-1:7432", operation="store"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 30m
        alertname: EngramErrorRateHigh
        exp_alerts:
          - exp_labels:
              severity: critical
              slo: error-rate
              burn_rate: fast
            exp_annotations:
              summary: Engram is burning its error budget fast
              description: 1.8% of operations in the last hour failed with server-side errors. At this rate the 30-day budget will be gone in 2 days.
              response_time: 5 minutes
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
              runbook_url: https://docs.engram.example/operations/runbooks/engram-error-rate-high
  - name: EngramErrorRateHigh is silent when less than 14.4 budgets burn
    interval: 15s
    input_series:
      - series: engram_operation_errors_total{job="engram", instance="node-1:7432", operation="store", error_type="timeout"}
        values: 0+115x200
      - series: engram_operations_total{job="engram", instance="node-1:7432", operation="store"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 30m
        alertname: EngramErrorRateHigh
        exp_alerts: []
  - name: EngramErrorRateMediumBurn fires when more than 6 budgets burn
    interval: 1m
    input_series:
      - series: engram_operation_errors_total{job="engram", instance="node-1:7432", operation="store", error_type="timeout"}
        values: 0+75x200
      - series: engram_operations_total{job="engram", instance="node-1:7432", operation="store"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 50m
        alertname: EngramErrorRateMediumBurn
        exp_alerts:
          - exp_labels:
              severity: warning
              slo: error-rate
              burn_rate: medium
            exp_annotations:
              summary: Engram is burning its error budget
              description: 0.75% of operations in the last six hours failed with server-side errors. At this rate the 30-day budget will be gone in 5 days.
              response_time: 30 minutes
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-6h&to=now
              runbook_url: https://docs.engram.example/operations/runbooks/engram-error-rate-medium-burn
  - name: EngramErrorRateMediumBurn is silent when less than 6 budgets burn
    interval: 1m
    input_series:
      - series: engram_operation_errors_total{job="engram", instance="node-1:7432", operation="store", error_type="timeout"}
        values: 0+48x200
      - series: engram_operations_total{job="engram", instance="node-1:7432", operation="store"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 50m
        alertname: EngramErrorRateMediumBurn
        exp_alerts: []
  - name: EngramErrorRateSlowBurn fires when more than 1 budgets burn
    interval: 10m
    input_series:
      - series: engram_operation_errors_total{job="engram", instance="node-1:7432", operation="store", error_type="timeout"}
        values: 0+12.5x200
      - series: engram_operations_total{job="engram", instance="node-1:7432", operation="store"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramErrorRateSlowBurn
        exp_alerts:
          - exp_labels:
              severity: info
              slo: error-rate
              burn_rate: slow
            exp_annotations:
              summary: Engram is burning its error budget slowly
              description: "0.125% of operations in the last three days failed with server-side errors. At this rate the objective will be missed: 99.9 % of operations succeed."
              response_time: next business day
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now
              runbook_url: https://docs.engram.example/operations/runbooks/engram-error-rate-slow-burn
  - name: EngramErrorRateSlowBurn is silent when less than 1 budgets burn
    interval: 10m
    input_series:
      - series: engram_operation_errors_total{job="engram", instance="node-1:7432", operation="store", error_type="timeout"}
        values: 0+8x200
      - series: engram_operations_total{job="engram", instance="node-1:7432", operation="store"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramErrorRateSlowBurn
        exp_alerts: []
  - name: EngramReadLatencySlowBurn fires when more than 1 budgets burn
    interval: 10m
    input_series:
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", operation="recall", instance="node-1:7432", le="0.1"}
        values: 0+9875x200
      - series: engram_memory_operation_duration_seconds_count{job="engram", operation="recall", instance="node-1:7432"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramReadLatencySlowBurn
        exp_alerts:
          - exp_labels:
              severity: info
              slo: read-latency
              burn_rate: slow
            exp_annotations:
              summary: Engram is burning its read latency budget slowly
              description: "1.25% of recalls in the last three days took longer than 100 ms. At this rate the objective will be missed: 99 % of recalls take at most 100 ms."
              response_time: next business day
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now
              runbook_url: https://docs.engram.example/operations/runbooks/engram-read-latency-slow-burn
  - name: EngramReadLatencySlowBurn is silent when less than 1 budgets burn
    interval: 10m
    input_series:
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", operation="recall", instance="node-1:7432", le="0.1"}
        values: 0+9920x200
      - series: engram_memory_operation_duration_seconds_count{job="engram", operation="recall", instance="node-1:7432"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramReadLatencySlowBurn
        exp_alerts: []
  - name: EngramWriteLatencySlowBurn fires when more than 1 budgets burn
    interval: 10m
    input_series:
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", operation="store", instance="node-1:7432", le="0.05"}
        values: 0+9875x200
      - series: engram_memory_operation_duration_seconds_count{job="engram", operation="store", instance="node-1:7432"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramWriteLatencySlowBurn
        exp_alerts:
          - exp_labels:
              severity: info
              slo: write-latency
              burn_rate: slow
            exp_annotations:
              summary: Engram is burning its write latency budget slowly
              description: "1.25% of stores in the last three days took longer than 50 ms. At this rate the objective will be missed: 99 % of stores take at most 50 ms."
              response_time: next business day
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now
              runbook_url: https://docs.engram.example/operations/runbooks/engram-write-latency-slow-burn
  - name: EngramWriteLatencySlowBurn is silent when less than 1 budgets burn
    interval: 10m
    input_series:
      - series: engram_memory_operation_duration_seconds_bucket{job="engram", operation="store", instance="node-1:7432", le="0.05"}
        values: 0+9920x200
      - series: engram_memory_operation_duration_seconds_count{job="engram", operation="store", instance="node-1:7432"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramWriteLatencySlowBurn
        exp_alerts: []
  - name: EngramConsolidationSlowBurn fires when more than 1 budgets burn
    interval: 10m
    input_series:
      - series: engram:consolidation_stale:bool
        values: 0.0217x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramConsolidationSlowBurn
        exp_alerts:
          - exp_labels:
              severity: info
              slo: consolidation
              burn_rate: slow
            exp_annotations:
              summary: Engram is burning its consolidation budget slowly
              description: "Consolidation was stale for 2.17% of the last three days. At this rate the objective will be missed: the last successful run is at most 450 s old."
              response_time: next business day
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now
              runbook_url: https://docs.engram.example/operations/runbooks/engram-consolidation-slow-burn
  - name: EngramConsolidationSlowBurn is silent when less than 1 budgets burn
    interval: 10m
    input_series:
      - series: engram:consolidation_stale:bool
        values: 0.0139x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramConsolidationSlowBurn
        exp_alerts: []
  - name: EngramReplicationLagSlowBurn fires when more than 1 budgets burn
    interval: 10m
    input_series:
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="orders", replica="node-2", le="1"}
        values: 0+9875x200
      - series: engram_replication_lag_seconds_count{job="engram", instance="node-1:7432", space="orders", replica="node-2"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramReplicationLagSlowBurn
        exp_alerts:
          - exp_labels:
              severity: info
              slo: replication-lag
              burn_rate: slow
            exp_annotations:
              summary: Engram is burning its replication lag budget slowly
              description: "In 1.25% of samples in the last three days, a copy was more than 1 s behind. At this rate the objective will be missed: 99 % of the samples are at most 1 s."
              response_time: next business day
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now
              runbook_url: https://docs.engram.example/operations/runbooks/engram-replication-lag-slow-burn
  - name: EngramReplicationLagSlowBurn is silent when less than 1 budgets burn
    interval: 10m
    input_series:
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="orders", replica="node-2", le="1"}
        values: 0+9920x200
      - series: engram_replication_lag_seconds_count{job="engram", instance="node-1:7432", space="orders", replica="node-2"}
        values: 0+10000x200
    alert_rule_test:
      - eval_time: 6h20m
        alertname: EngramReplicationLagSlowBurn
        exp_alerts: []
