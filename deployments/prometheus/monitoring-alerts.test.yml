# Unit tests of monitoring-alerts.yml: promtool test rules <this file>
rule_files:
  - monitoring-alerts.yml

evaluation_interval: 30s

tests:
  - name: the write probes stop, the read probes go on, and an alert names what is missing
    interval: 15s
    input_series:
      - series: up{job="engram", cluster="a", instance="node-1:7432"}
        values: 1x60
      - series: probe_success{job="engram-probe", cluster="a", instance="node-1:7432", probe="engram_recall"}
        values: 1x60
      - series: probe_success{job="engram-probe", cluster="a", instance="node-1:7432", probe="engram_store"}
        values: 1x20 stale
    alert_rule_test:
      - eval_time: 4m
        alertname: EngramAvailabilityNoData
        exp_alerts: []
      - eval_time: 12m
        alertname: EngramAvailabilityNoData
        exp_alerts:
          - exp_labels: { severity: critical, cluster: a, missing: the write probes }
            exp_annotations:
              summary: Engram availability is not being measured
              description: >-
                Prometheus has no samples from the write probes. The SLOs are not being monitored, so their alerts cannot fire.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-no-data
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=a

  - name: probes that come back end the alert
    interval: 15s
    input_series:
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x60
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_recall"}
        values: stale _x20 1x40
      - series: probe_success{job="engram-probe", instance="node-1:7432", probe="engram_store"}
        values: stale _x20 1x40
    alert_rule_test:
      - eval_time: 3m
        alertname: EngramAvailabilityNoData
        exp_alerts:
          - exp_labels: { severity: critical, missing: the read probes }
            exp_annotations:
              summary: Engram availability is not being measured
              description: >-
                Prometheus has no samples from the read probes. The SLOs are not being monitored, so their alerts cannot fire.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-no-data
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
          - exp_labels: { severity: critical, missing: the write probes }
            exp_annotations:
              summary: Engram availability is not being measured
              description: >-
                Prometheus has no samples from the write probes. The SLOs are not being monitored, so their alerts cannot fire.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-no-data
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now
      - eval_time: 8m
        alertname: EngramAvailabilityNoData
        exp_alerts: []

  - name: without any target nobody watches the nodes
    interval: 15s
    input_series:
      - series: up{job="something-else", instance="web-1:80"}
        values: 1x40
    alert_rule_test:
      - eval_time: 5m
        alertname: EngramAvailabilityNoData
        exp_alerts:
          - exp_labels: { severity: critical, job: engram, missing: the nodes }
            exp_annotations:
              summary: Engram availability is not being measured
              description: >-
                Prometheus has no samples from the nodes. The SLOs are not being monitored, so their alerts cannot fire.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-no-data
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now

  - name: the blackbox exporter is down, one host exporter of two is not worth an alert
    interval: 30s
    input_series:
      - series: up{job="engram-probe", cluster="a", instance="node-1:7432", probe="engram_recall"}
        values: 1x3 0x20
      - series: up{job="engram-probe", cluster="a", instance="node-1:7432", probe="engram_store"}
        values: 1x3 0x20
      - series: up{job="node", cluster="a", instance="node-1:9100"}
        values: 0x20
      - series: up{job="node", cluster="a", instance="node-2:9100"}
        values: 1x20
    alert_rule_test:
      - eval_time: 3m30s
        alertname: EngramExporterDown
        exp_alerts: []
      - eval_time: 4m
        alertname: EngramExporterDown
        exp_alerts:
          - exp_labels: { severity: warning, cluster: a, job: engram-probe }
            exp_annotations:
              summary: No exporter in job engram-probe is responding
              description: >-
                Prometheus cannot reach any target in job engram-probe. Job `engram-probe` is the blackbox exporter; job `node` is the
                exporters on the hosts.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-exporter-down?job=engram-probe
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=a

  - name: the pager refuses notifications, the channel still works
    interval: 15s
    input_series:
      - series: alertmanager_notifications_failed_total{job="alertmanager", cluster="a", instance="alertmanager:9093", integration="pagerduty"}
        values: 0x20 1+1x20
      - series: alertmanager_notifications_failed_total{job="alertmanager", cluster="a", instance="alertmanager:9093", integration="slack"}
        values: 0x40
      - series: prometheus_notifications_alertmanagers_discovered{job="prometheus", cluster="a", instance="localhost:9090"}
        values: 1x40
    alert_rule_test:
      - eval_time: 5m
        alertname: EngramAlertsUndelivered
        exp_alerts: []
      - eval_time: 8m
        alertname: EngramAlertsUndelivered
        exp_alerts:
          - exp_labels: { severity: critical, cluster: a, integration: pagerduty }
            exp_annotations:
              summary: Alerts are not being delivered
              description: >-
                Prometheus cannot send alerts to Alertmanager, or Alertmanager cannot deliver them via pagerduty.
                If you received this, another route still works.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-alerts-undelivered
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now&var-cluster=a

  - name: the watchdog fires in a healthy cluster
    interval: 30s
    input_series:
      - series: up{job="engram", instance="node-1:7432"}
        values: 1x4
    alert_rule_test:
      - eval_time: 1m
        alertname: EngramWatchdog
        exp_alerts:
          - exp_labels: { severity: info }
            exp_annotations:
              summary: The alerting pipeline is working
              description: >-
                This alert always fires. If it stops arriving, alerts are not being evaluated or delivered.
              runbook_url: https://docs.engram.example/operations/runbooks/engram-watchdog
              dashboard_url: https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now

  - name: the jobs of kube-prometheus-stack count too
    interval: 10s
    input_series:
      - series: prometheus_notifications_alertmanagers_discovered{job="kube-prometheus-stack-prometheus"}
        values: 0x30
      - series: alertmanager_notifications_failed_total{job="kube-prometheus-stack-alertmanager", integration="slack"}
        values: 0+1x30
      - series: up{job="node-exporter"}
        values: 0x30
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing", alertname=~"EngramAlertsUndelivered|EngramExporterDown"})
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EngramAlertsUndelivered"}', value: 2 }
          - { labels: '{alertname="EngramExporterDown"}', value: 1 }
