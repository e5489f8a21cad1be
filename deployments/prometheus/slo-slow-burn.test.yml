# Unit tests of the windows of days in slo-alerts.yml: promtool test rules <this file>. Rules of one group read what others
# record, in any order, so evaluations must be closer together than the five minutes for which a sample counts.
rule_files:
  - slo-alerts.yml

evaluation_interval: 2m

tests:
  - name: a burn of 2 fires the slow alert alone, not before it has gone on for hours, and ends within six hours after its cause
    interval: 1m
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432"}
        values: 0.998x720 1x500
    alert_rule_test:
      - eval_time: 5h
        alertname: EngramAvailabilitySlowBurn
        exp_alerts: []
      - eval_time: 12h
        alertname: EngramAvailabilityMediumBurn
        exp_alerts: []
      - eval_time: 12h
        alertname: EngramAvailabilitySlowBurn
        exp_alerts:
          - exp_labels: { severity: info, slo: availability, burn_rate: slow }
            exp_annotations:
              summary: Engram is burning its availability budget slowly
              description: >-
                For 0.2% of the last three days, no node served reads, or none served writes. At this rate the objective will
                be missed: 99.9 % of the time, clients can read and write.
              response_time: next business day
              runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-slow-burn
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-3d&to=now
      - eval_time: 19h
        alertname: EngramAvailabilitySlowBurn
        exp_alerts: []

  - name: half of the budget is what the budget is for
    interval: 1m
    input_series:
      - series: probe_success{job="engram-probe", instance="node-1:7432"}
        values: 0.9995x720
    alert_rule_test:
      - eval_time: 11h
        alertname: EngramAvailabilitySlowBurn
        exp_alerts: []
