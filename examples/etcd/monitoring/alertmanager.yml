route:
  receiver: chat
  group_by: [alertname]
  group_wait: 5s
  group_interval: 15s
  routes: [{ matchers: [severity=critical], receiver: pager }]
inhibit_rules:
  - source_matchers: [alertname=EtcdNoLeader]
    target_matchers: [alertname=EtcdMemberDown]
receivers:
  - name: pager
    pagerduty_configs: [{ routing_key_file: /etc/prometheus/pagerduty-key }]
  - name: chat
    slack_configs: [{ api_url_file: /etc/prometheus/slack-url }]
