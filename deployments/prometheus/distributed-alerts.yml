# Alerts on the members of an Engram cluster. Check: promtool check rules <this file>;
# test: promtool test rules distributed-alerts.test.yml. The runbook pages show expression, delay and severity from here.
#
# Job `engram` scrapes every node. Clusters that share a Prometheus differ by the label `cluster` of their targets.
# Critical alerts have a delay of 30s: with the shipped intervals (prometheus.yml) and the time in which nodes notice a
# failure, they are delivered within a minute; test/deployments/delivery.test.ts computes it.
#
# `keep_firing_for` bridges the gaps of a fault that comes and goes: one alert instead of many. Alerts that silence others
# go on until the figures of those have recovered.
groups:
  - name: engram_distributed_health
    # Part of the minute in which a page arrives.
    interval: 5s
    rules:
      - alert: EngramNodeDown
        # Prometheus itself could not scrape the node. The job label keeps other exporters on the same host out.
        # Or it has no target for a node that all others miss: a pod without an address, or a host that was never listed.
        expr: |
          up{job="engram"} == 0
          or
          max without (member) (
            label_replace(min by (cluster, job, member) (engram_cluster_member_state{job="engram"}) > 0, "instance", "$1", "member", "(.+)")
            unless on (cluster, member)
            (
              label_replace(up{job="engram"}, "member", "$1", "instance", "([^:.]+).*")
              or
              label_replace(up{job="engram"}, "member", "$1", "instance", "([^:]+).*")
            )
            and on (cluster)
            max by (cluster) (engram_cluster_voters{job="engram"}) > count by (cluster) (up{job="engram"})
          )
        # Longer than a restart, shorter than a coffee: a node that comes back within a minute needs nobody.
        for: 1m
        keep_firing_for: 1m
        labels:
          # Not critical: the cluster promotes the lost node's primaries by itself and goes on acknowledging writes
          # with the remaining majority. What an operator must do is bring back the missing copies before a second
          # node is lost. `critical` is kept for the alert that says that copies or the majority are lost.
          severity: warning
          # The name of the host: what the runbook asks for.
          node: '{{ reReplaceAll ":[0-9]+$" "" $labels.instance }}'
        annotations:
          summary: Engram node {{ $labels.instance }} is down
          description: >-
            Prometheus has not reached {{ $labels.instance }} for more than a minute. Spaces whose primary was there
            have failed over; spaces with a copy there have one copy fewer until the node or a replacement is back.
          runbook_url: 'https://docs.engram.example/operations/runbooks/engram-node-down?node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'
          dashboard_url: 'https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ reReplaceAll ":[0-9]+$" "" $labels.instance | urlquery }}'

      - alert: EngramMajorityLost
        # The nodes know best: none of them reaches more than half of the voters; half is not enough. If no node is left
        # to answer, or Prometheus reaches half of them or fewer and none of those has a majority, it is lost as well.
        expr: |
          max by (cluster) (2 * engram_cluster_partition_reachable{job="engram"} - (engram_cluster_partition_total{job="engram"} > 0)) <= 0
          or
          (
            2 * sum by (cluster) (up{job="engram"}) <= count by (cluster) (up{job="engram"})
            unless
            max by (cluster) (2 * engram_cluster_partition_reachable{job="engram"} - (engram_cluster_partition_total{job="engram"} > 0)) > 0
          )
        for: 30s
        keep_firing_for: 90s
        labels:
          severity: critical
        annotations:
          summary: No Engram node has a majority
          description: >-
            No node can reach more than half of the voters. All spaces are read-only until a majority is back; acknowledged
            writes are safe on disk. Nodes that Prometheus cannot reach:
            {{ range $i, $node := query (printf "up{job='engram', cluster='%s'} == 0" $labels.cluster) | sortByLabel "instance" }}{{ if $i }}, {{ end }}{{ $node.Labels.instance }}{{ else }}none{{ end }}{{ range query (printf "count by (instance) (engram_cluster_member_state{job='engram', cluster='%s'} > 0)" $labels.cluster) | sortByLabel "instance" }}. {{ .Labels.instance }} cannot reach
            {{ range $i, $missed := query (printf "engram_cluster_member_state{job='engram', cluster='%s', instance='%s'} > 0" $labels.cluster .Labels.instance) | sortByLabel "member" }}{{ if $i }}, {{ end }}{{ $missed.Labels.member }}{{ end }}{{ end }}
          runbook_url: https://docs.engram.example/operations/runbooks/engram-majority-lost
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

      - alert: EngramSpaceWithoutQuorum
        # `min`: nodes in a minority see more copies missing than there are.
        expr: min by (cluster) (engram_cluster_spaces_without_quorum{job="engram"}) > 0
        for: 30s
        keep_firing_for: 1m
        labels:
          severity: critical
        annotations:
          summary: Some spaces have lost the majority of their copies
          description: >-
            {{ if eq $value 1.0 }}One space has{{ else }}{{ $value }} spaces have{{ end }} too few live copies for a primary. Writes there are refused, although the rest
            of the cluster works. Bring back a node that holds a copy. Nodes that Prometheus cannot reach:
            {{ range $i, $node := query (printf "up{job='engram', cluster='%s'} == 0" $labels.cluster) | sortByLabel "instance" }}{{ if $i }}, {{ end }}{{ $node.Labels.instance }}{{ else }}none{{ end }}{{ with query (printf "min by (member) (engram_cluster_member_state{job='engram', cluster='%s'}) > 0" $labels.cluster) }}. Nodes that no other node can reach:
            {{ range $i, $node := sortByLabel "member" . }}{{ if $i }}, {{ end }}{{ $node.Labels.member }}{{ end }}{{ end }}
          runbook_url: https://docs.engram.example/operations/runbooks/engram-space-without-quorum
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

      - alert: EngramClusterPartitioned
        # A node that Prometheus reaches and another node does not: a cut, and not a crash. After a crash the nodes count
        # as partitioned as well, but then Prometheus does not reach more nodes than they do. One alert for the cluster.
        # State 3: a node that was stopped is up again and stays away. One that was drained first is being upgraded.
        expr: |
          max by (cluster) (engram_cluster_partitioned{job="engram"} or engram_cluster_member_state{job="engram"} == 3) > 0
          and
          sum by (cluster) (up{job="engram"}) > min by (cluster) (engram_cluster_partition_reachable{job="engram"})
        for: 30s
        keep_firing_for: 90s
        labels:
          severity: critical
        annotations:
          # Names the nodes that are missed by at least half of those that report.
          summary: >-
            Engram nodes are up but cannot reach each other{{ range $i, $node := query (printf "avg by (member) (engram_cluster_member_state{job='engram', cluster='%s'} > bool 0) >= 0.5" $labels.cluster) | sortByLabel "member" }}{{ if $i }},{{ else }}; cut off:{{ end }}
            {{ $node.Labels.member }}{{ end }}
          description: >-
            Some nodes answer Prometheus but not each other. The side with a majority keeps working; every other side is
            read-only until the partition heals{{ range query (printf "count by (instance) (engram_cluster_member_state{job='engram', cluster='%s'} > 0)" $labels.cluster) | sortByLabel "instance" }}. {{ .Labels.instance }} cannot reach
            {{ range $i, $missed := query (printf "engram_cluster_member_state{job='engram', cluster='%s', instance='%s'} > 0" $labels.cluster .Labels.instance) | sortByLabel "member" }}{{ if $i }}, {{ end }}{{ $missed.Labels.member }}{{ end }}{{ end }}.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-cluster-partitioned
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

  - name: engram_copies
    interval: 10s
    rules:
      - alert: EngramUnderReplicated
        expr: sum by (cluster) (engram_cluster_under_replicated_spaces{job="engram"}) > 0
        # A planned restart leaves copies behind for a moment; the next step of an upgrade waits for them anyway.
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Some spaces have too few copies
          description: >-
            {{ $value }} spaces have fewer copies than configured. Losing another node can stop their writes.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-under-replicated
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"

      - alert: EngramReplicationLagHigh
        # One alert for each node whose copies are late, however many spaces it holds. The short window ends it soon after
        # the node has caught up. A replica that does not answer is sampled every second, so it cannot hide.
        expr: |
          max by (cluster, replica) (
            histogram_quantile(0.99, sum by (cluster, replica, space, le) (rate(engram_replication_lag_seconds_bucket{job="engram"}[5m])))
          ) > 1
          and
          max by (cluster, replica) (
            histogram_quantile(0.99, sum by (cluster, replica, space, le) (rate(engram_replication_lag_seconds_bucket{job="engram"}[1m])))
          ) > 1
        for: 2m
        labels:
          severity: warning
          slo: replication-lag
          node: "{{ $labels.replica }}"
        annotations:
          summary: The copies on {{ $labels.replica }} are lagging
          description: >-
            P99 replication lag in the node's worst space is {{ $value | humanizeDuration }}; the objective is 1s.
            Acknowledged writes are safe on a majority; only the spare copy is behind.
          runbook_url: "https://docs.engram.example/operations/runbooks/engram-replication-lag-high?node={{ $labels.replica | urlquery }}"
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}&var-node={{ $labels.replica | urlquery }}"

      - alert: EngramGossipNotConverged
        # The coordinator compares every 10 s. Copies differ for a moment after each write and each consolidation; for
        # two minutes, twice the time that convergence may take after a split has healed, they do not.
        expr: max by (cluster) (engram_cluster_divergence_count{job="engram"}) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: Some copies differ from the newest copy of their space
          description: >-
            {{ $value }} copies have differed at every comparison for two minutes. Gossip and replication should have
            synchronized them within a minute.
          runbook_url: https://docs.engram.example/operations/runbooks/engram-gossip-not-converged
          dashboard_url: "https://grafana.engram.example/d/engram-cluster-overview?from=now-1h&to=now{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}"
