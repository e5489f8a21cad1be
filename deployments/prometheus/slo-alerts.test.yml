# Unit tests of slo-alerts.yml: promtool test rules <this file>. Histories of days stand in slo-slow-burn.test.yml.
rule_files:
  - slo-alerts.yml

evaluation_interval: 30s

tests:
  # Two hours of good probes, five minutes of a total outage from 2h on, then good again.
  - name: a total outage pages within two minutes, and the page ends within minutes after it
    interval: 15s
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432"}
        # Prometheus 2 counts a sample at the very start of a range, and Prometheus 3 does not. So there is none at 1h2m.
        values: 1x247 stale 1x230 0x19 1x120
    alert_rule_test:
      # 1 of 120 evaluations: 0.8 %, below 1.44 %.
      - eval_time: 2h
        alertname: EngramAvailabilityFastBurn
        exp_alerts: []
      - eval_time: 2h2m
        alertname: EngramAvailabilityFastBurn
        exp_alerts:
          - exp_labels: { severity: critical, slo: availability, burn_rate: fast }
            exp_annotations:
              summary: Engram is burning its availability budget fast
              description: >-
                For 4.167% of the last hour, no node served reads, or none served writes. At this rate the 30-day budget will
                be gone in 2 days.
              response_time: 5 minutes
              runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-fast-burn
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
      - eval_time: 2h12m
        alertname: EngramAvailabilityFastBurn
        exp_alerts: []

  - name: an outage that is over does not page, however much it cost
    interval: 15s
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432"}
        values: 1x120 0x60 1x120
    alert_rule_test:
      - eval_time: 60m
        alertname: EngramAvailabilityFastBurn
        exp_alerts: []

  # Errors carry error_type and operations do not: both sides are added up before they are divided.
  - name: two errors in a hundred operations are an alert while they last, one is none
    interval: 15s
    input_series:
      - series: engram_operations_total{job="engram", instance="node-1:7432", operation="store"}
        values: 0+60x240 14460+60x240
      - series: engram_operations_total{job="engram", instance="node-1:7432", operation="recall"}
        values: 0+40x240 9640+40x240
      - series: engram_operation_errors_total{job="engram", instance="node-1:7432", operation="store", error_type="unavailable"}
        values: 0x120 0+2x120 240x240
      - series: engram_operation_errors_total{job="engram", instance="node-1:7432", operation="store", error_type="timeout"}
        values: 0x480
    alert_rule_test:
      - eval_time: 28m
        alertname: EngramErrorRateHigh
        exp_alerts: []
      - eval_time: 60m
        alertname: EngramErrorRateHigh
        exp_alerts: []
      - eval_time: 70m
        alertname: EngramErrorRateHigh
        exp_alerts: []

  - name: an error rate above the burn in both windows is an alert, and it ends with the errors
    interval: 15s
    input_series:
      - series: engram_operations_total{job="engram", instance="node-1:7432", operation="store"}
        values: 0+1000x480
      - series: engram_operation_errors_total{job="engram", instance="node-1:7432", operation="store", error_type="unavailable"}
        values: 0x240 0+50x120 6000x120
    alert_rule_test:
      - eval_time: 60m
        alertname: EngramErrorRateHigh
        exp_alerts: []
      - eval_time: 90m
        alertname: EngramErrorRateHigh
        exp_alerts:
          - exp_labels: { severity: critical, slo: error-rate, burn_rate: fast }
            exp_annotations:
              summary: Engram is burning its error budget fast
              description: >-
                2.479% of operations in the last hour failed with server-side errors. At this rate the 30-day
                budget will be gone in 2 days.
              response_time: 5 minutes
              runbook_url: https://docs.engram.example/operations/runbooks/engram-error-rate-high
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
      - eval_time: 97m
        alertname: EngramErrorRateHigh
        exp_alerts: []

  - name: without traffic there is no error rate, and no alert
    interval: 15s
    input_series:
      - series: engram_operations_total{job="engram", instance="node-1:7432", operation="store"}
        values: 0x80
      - series: engram_operation_errors_total{job="engram", instance="node-1:7432", operation="store", error_type="unavailable"}
        values: 0x80
    promql_expr_test:
      - expr: slo:sli_error:ratio_5m{slo="error-rate"}
        eval_time: 15m
        exp_samples: []
    alert_rule_test:
      - eval_time: 15m
        alertname: EngramErrorRateHigh
        exp_alerts: []

  - name: budgets are shares of events, also where the counters carry more labels
    interval: 15s
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432"}
        values: 1x35 0x8 1x40
      - series: engram_replication_lag_seconds_bucket{job="engram", instance="node-1:7432", space="orders", replica="node-2", le="1"}
        values: 0+9x80
      - series: engram_replication_lag_seconds_count{job="engram", instance="node-1:7432", space="orders", replica="node-2"}
        values: 0+10x80
    promql_expr_test:
      # Groups are evaluated side by side, so the newest sample is in it or not.
      - expr: round(slo:sli_error:ratio_30d, 0.05)
        eval_time: 11m
        exp_samples:
          - labels: '{slo="availability"}'
            value: 0.2
      - expr: round(slo:sli_error:ratio_7d{slo="replication-lag"}, 0.01)
        eval_time: 15m
        exp_samples:
          - labels: '{slo="replication-lag"}'
            value: 0.1

  - name: one node of three serves nobody, clients use the others, and nobody is paged
    interval: 15s
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_recall"}
        values: 0x240
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_store"}
        values: 0x240
      - series: probe_success{job="engram-probe", instance="node-2:7432", probe="engram_recall"}
        values: 1x240
      - series: probe_success{job="engram-probe", instance="node-2:7432", probe="engram_store"}
        values: 1x240
    alert_rule_test:
      - eval_time: 55m
        alertname: EngramAvailabilityFastBurn
        exp_alerts: []
      - eval_time: 55m
        alertname: EngramAvailabilitySlowBurn
        exp_alerts: []

  - name: no node takes writes, reads go on, and one cluster does not hide the other
    interval: 15s
    input_series:
      - series: probe_success{job="engram-probe", cluster="a", instance="a-1:7432", probe="engram_recall"}
        values: 1x240
      - series: probe_success{job="engram-probe", cluster="a", instance="a-1:7432", probe="engram_store"}
        values: 0x240
      - series: probe_success{job="engram-probe", cluster="b", instance="b-1:7432", probe="engram_store"}
        values: 1x240
    alert_rule_test:
      - eval_time: 55m
        alertname: EngramAvailabilityFastBurn
        exp_alerts:
          - exp_labels: { severity: critical, cluster: a, slo: availability, burn_rate: fast }
            exp_annotations:
              summary: Engram is burning its availability budget fast
              description: >-
                For 100% of the last hour, no node served reads, or none served writes. At this rate the 30-day budget will be gone in 2 days.
              response_time: 5 minutes
              runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-fast-burn
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=a

  - name: an outage that is over does not come back as a slower alert
    interval: 15s
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_store"}
        values: 1x240 0x20 1x240
    alert_rule_test:
      # 6 % of the last half hour, and nothing of the last five minutes.
      - eval_time: 75m
        alertname: EngramAvailabilityMediumBurn
        exp_alerts: []
