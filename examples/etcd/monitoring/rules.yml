groups:
  - name: etcd
    rules:
      - alert: EtcdMemberDown
        expr: up{job="etcd"} == 0 or etcd_server_has_leader == 0
        for: 30s
        labels: { severity: warning }
        annotations:
          summary: The etcd member on {{ $labels.host }} does not serve.
          runbook_url: https://sre.example/etcd/operations/runbooks/etcd-member-down?host={{ $labels.host | urlquery }}
      - alert: EtcdNoLeader
        expr: absent(etcd_server_is_leader == 1)
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: etcd has no leader, and refuses writes.
          runbook_url: https://sre.example/etcd/operations/runbooks/etcd-no-leader
      - alert: EtcdDatabaseFull
        expr: max(etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes) > 0.8
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: The etcd database has used more than 80% of its quota.
          runbook_url: https://sre.example/etcd/operations/runbooks/etcd-database-full
