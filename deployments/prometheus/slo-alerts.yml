# Service level objectives: what is recorded, and which alerts watch their budgets.
# Written by `npm run reference` from scripts/monitoring/objectives.ts. Change it there.
# Check: promtool check rules <this file>; test: promtool test rules slo-*.test.yml
#
# `slo:sli_error:ratio_<window>` is the share of bad events in that window, 0 to 1, with the labels `slo` and `cluster`.
# The budgets look back 30 days: start Prometheus with --storage.tsdb.retention.time=40d.
groups:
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
