global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [rules.yml]
alerting:
  alertmanagers:
    - static_configs: [{ targets: ["alertmanager:9093"] }]
scrape_configs:
  - job_name: etcd
    scheme: https
    tls_config: { ca_file: etcd/ca.pem, cert_file: etcd/client.pem, key_file: etcd/client.key }
    static_configs: [{ targets: ["etcd-1:2379", "etcd-2:2379", "etcd-3:2379"] }]
    relabel_configs: [{ source_labels: [__address__], regex: '(.+):\d+', target_label: host }]
