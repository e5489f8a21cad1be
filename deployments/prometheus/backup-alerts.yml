# Alerts on the backups of an Engram cluster. Check: promtool check rules <this file>;
# test: promtool test rules backup-alerts.test.yml.
#
# Nodes know of the snapshots on their own disks. Whether one was also exported, and is whole where it lies, only the
# place of the backups can say: content/operations/distributed-backup-restore/schedule-and-retention.md asks it every
# hour. So silence here is no proof of a backup, but without a snapshot there is none.
#
# 26 hours are that page's limit: a snapshot every night, and some patience. A value of 0 is a node without a snapshot;
# it has just joined, or has not read its disk since it started. A window of 26 hours instead of the last value: what a
# node said that is gone, or that restarts, still counts. Both alerts want a cluster that holds spaces now, so one that
# is empty or was taken away fires neither.
groups:
  - name: engram_backups
    # Whoever has taken a backup waits this long for the alert to end.
    interval: 1m
    rules:
      - alert: EngramSnapshotStale
        expr: |
          time() - max by (cluster) (max_over_time(engram_snapshot_last_success_timestamp_seconds{job="engram"}[26h]) > 0) > 26 * 3600
          and
          max by (cluster) (engram_cluster_spaces_per_node{job="engram"}) > 0
        for: 5m
        labels:
          # Not critical: clients notice nothing, and the snapshots that are there stay.
          severity: warning
        annotations:
          summary: The latest Engram snapshot is too old
          description: >-
            No snapshot has completed for {{ $value | humanizeDuration }}; one is due every night. If all copies
            fail, writes since then are lost. Clients and older backups are not affected.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-snapshot-stale
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-2d&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

      - alert: EngramSnapshotMissing
        # It held spaces 26 hours ago already, so a night has passed.
        expr: |
          max by (cluster) (max_over_time(engram_snapshot_last_success_timestamp_seconds{job="engram"}[26h])) == 0
          and
          max by (cluster) (engram_cluster_spaces_per_node{job="engram"} offset 26h) > 0
          and
          max by (cluster) (engram_cluster_spaces_per_node{job="engram"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Engram has no snapshot at all
          description: >-
            The cluster has held spaces for more than 26 hours, and no node had a complete snapshot in that time. If
            all copies fail, the data is lost. Clients are not affected.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-snapshot-missing
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-2d&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"
