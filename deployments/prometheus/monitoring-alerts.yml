# Alerts on the monitoring itself: without it, all other alerts are silent whatever happens.
# Check: promtool check rules <this file>; test: promtool test rules monitoring-alerts.test.yml.
groups:
  - name: engram_monitoring
    # As for the alerts on nodes: part of the minute in which a page arrives.
    interval: 5s
    rules:
      - alert: EngramAvailabilityNoData
        # Without probes the alerts on availability are silent; without targets those on nodes are. Each kind of probe
        # counts for itself: reads say nothing about writes.
        expr: |
          label_replace(
            group by (cluster) (up{job="engram"}) unless group by (cluster) (probe_success{job="engram-probe", probe="engram_recall"}),
            "missing", "the read probes", "", ""
          )
          or
          label_replace(
            group by (cluster) (up{job="engram"}) unless group by (cluster) (probe_success{job="engram-probe", probe="engram_store"}),
            "missing", "the write probes", "", ""
          )
          or
          label_replace(absent(up{job="engram"}), "missing", "the nodes", "", "")
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: Engram availability is not being measured
          description: >-
            Prometheus has no samples from {{ $labels.missing }}. The SLOs are not being monitored, so their alerts cannot fire.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-availability-no-data
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

      - alert: EngramExporterDown
        expr: max by (cluster, job) (up{job=~"engram-probe|node|node-exporter"}) == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: No exporter in job {{ $labels.job }} is responding
          description: >-
            Prometheus cannot reach any target in job {{ $labels.job }}. Job `engram-probe` is the blackbox exporter; job `node` is the
            exporters on the hosts.
          runbook_url: "https://docs.engram.example/operations/runbooks/engram-exporter-down?job={{ $labels.job | urlquery }}"
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

      - alert: EngramAlertsUndelivered
        # The first two concern the way to Alertmanager, the third the way from there to people.
        # kube-prometheus-stack puts the name of its release before these jobs.
        expr: |
          prometheus_notifications_alertmanagers_discovered{job=~"(.+-)?prometheus"} == 0
          or
          rate(prometheus_notifications_errors_total{job=~"(.+-)?prometheus"}[5m]) > 0
          or
          sum by (cluster, integration) (rate(alertmanager_notifications_failed_total{job=~"(.+-)?alertmanager"}[5m])) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: Alerts are not being delivered
          description: >-
            Prometheus cannot send alerts to Alertmanager, or Alertmanager cannot deliver them{{ with $labels.integration }} via {{ . }}{{ end }}.
            If you received this, another route still works.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-alerts-undelivered
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

      - alert: EngramWatchdog
        # Always fires. A service outside of this installation expects it, and calls when it stays away.
        expr: vector(1)
        labels:
          severity: info
        annotations:
          summary: The alerting pipeline is working
          description: >-
            This alert always fires. If it stops arriving, alerts are not being evaluated or delivered.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-watchdog
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"
