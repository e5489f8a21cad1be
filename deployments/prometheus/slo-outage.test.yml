# Unit tests of slo-alerts.yml: promtool test rules <this file>. Each fault begins after a healthy hour.
rule_files:
  - slo-alerts.yml

evaluation_interval: 10s

tests:
  - name: an outage without a known cause pages after 30 seconds
    interval: 10s
    input_series:
      - series: probe_success{job="engram-probe"}
        values: 1x359 0x30
    promql_expr_test:
      - expr: &paged max by (alertname) (max_over_time(ALERTS{burn_rate="fast", alertstate="firing"}[10m]))
        eval_time: 60m20s
        exp_samples: []
      - expr: *paged
        eval_time: 60m30s
        exp_samples: [{ labels: '{alertname="EngramAvailabilityFastBurn"}', value: 1 }]

  - name: an outage of 20 seconds pages nobody
    interval: 10s
    input_series:
      - series: probe_success{job="engram-probe"}
        values: 1x359 0 0 1x30
    promql_expr_test:
      - expr: *paged
        eval_time: 64m
        exp_samples: []

  - name: a pending cause comes first, but cannot prevent the page
    interval: 10s
    input_series:
      - series: probe_success{job="engram-probe"}
        values: 1x359 0x30
      - series: ALERTS{alertname="EngramClusterPartitioned", alertstate="pending"}
        values: _x361 1x30
    promql_expr_test:
      - expr: *paged
        eval_time: 61m30s
        exp_samples: []
      - expr: *paged
        eval_time: 62m30s
        exp_samples: [{ labels: '{alertname="EngramAvailabilityFastBurn"}', value: 1 }]

  - name: a fifth of the operations failing pages after 20 seconds
    interval: 10s
    input_series:
      - series: engram_operations_total{job="engram"}
        values: 0+1000x400
      - series: engram_operation_errors_total{job="engram"}
        values: 0x359 200+200x30
    promql_expr_test:
      - expr: *paged
        eval_time: 60m10s
        exp_samples: []
      - expr: *paged
        eval_time: 60m20s
        exp_samples: [{ labels: '{alertname="EngramErrorRateHigh"}', value: 1 }]

  - name: the errors of a failover page nobody
    interval: 10s
    input_series:
      - series: engram_operations_total{job="engram"}
        values: 0+1000x400
      - series: engram_operation_errors_total{job="engram"}
        values: 0x359 300 600 900x30
      - series: ALERTS{alertname="EngramNodeDown", alertstate="pending"}
        values: _x360 1x5 stale
    promql_expr_test:
      - expr: *paged
        eval_time: 64m
        exp_samples: []
