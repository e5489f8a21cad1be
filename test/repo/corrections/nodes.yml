- id: X1
  where: content/operations/distributed-deployment/fresh-three-node-cluster.md
  step: verify-members
  how: Pipelines fail when their first part does, curl fails for an error status, and an empty answer is no JSON document, so no gate passes while a server is down.
- id: X2
  where: runner/run/run-plan.ts
  how: The runner and the guide stop at the first step that does not hold; loops over nodes end at the first that fails.
- id: R1
  where: content/operations/cluster-management/unplanned-node-failure.md
  how: Two limits, one for detection and one for promotion after it, and a faster profile with numbers of its own.
- id: 1a
  where: content/operations/distributed-deployment/fresh-three-node-cluster.md
  step: write-configuration
  how: The configuration is written to its file and read back before any service starts.
- id: 1b
  where: content/operations/distributed-deployment/fresh-three-node-cluster.md
  step: check-configuration
  how: All nodes have the same whole list of seeds.
- id: 1f
  where: content/operations/distributed-deployment/fresh-three-node-cluster.md
  step: check-configuration
  how: The id of a node is the name of its host.
- id: 1g
  where: cluster/config/schema.ts
  how: One file, named by --config or ENGRAM_CONFIG; a key that is not known is an error.
- id: 1l
  where: content/operations/distributed-deployment/fresh-three-node-cluster.md
  step: verify-members
  how: Members have to be alive, not only listed.
- id: 1n
  where: content/operations/distributed-deployment/fresh-three-node-cluster.md
  step: verify-members
  how: A step is repeated until it holds, with a deadline; nothing sleeps.
- id: 1o
  where: content/operations/distributed-deployment/fresh-three-node-cluster.md
  step: verify-members
  how: Waiting has an end and a verdict, where a watch has neither.
- id: 1p
  where: content/operations/distributed-deployment/fresh-three-node-cluster.md
  step: initialize
  how: Initializing names the number of nodes that it expects, and the page says that it can be repeated.
- id: 2e
  where: content/operations/cluster-management/unplanned-node-failure.md
  step: await-host
  how: A dead node is fenced by the epochs of its spaces; a node whose data is gone is rebuilt or replaced, and its empty copies do not vote until they are filled.
- id: 2f
  where: content/operations/cluster-management/unplanned-node-failure.md
  step: verify-alert
  how: No filter is needed; `doctor` and `alert check` measure the cluster themselves.
- id: 2h
  where: content/operations/monitoring/high-latency.md
  step: find-slow
  how: The metric is a histogram; means come from its sum and count, quantiles from Prometheus.
- id: 2m
  where: content/operations/cluster-management/replace-a-failed-node.md
  step: verify-health
  how: What is expected at the end is that every space has all its copies.
- id: R4
  where: content/operations/cluster-management/add-a-node.md
  step: add-node
  how: The cluster rebalances by itself, and the step waits until the new node has its share.
- id: R5
  where: content/operations/cluster-management/add-a-node.md
  how: No node is restarted when one is added, and the page says that only a single node that becomes a cluster has to be, once.
- id: R10
  where: content/operations/cluster-management/add-a-node.md
  how: The space is what is placed; partitions are another name for the same units.
- id: R20
  where: content/operations/cluster-management/unplanned-node-failure.md
  how: Every procedure is a page of its own, the failure of a node like the others.
- id: 1q
  where: content/guides/runbook-format.md
  how: What contains fences stands between four backticks, and a test runs the examples.
- id: 2g
  where: ops/commands/node/add/access.ts
  how: The id must be another than that from before. The time follows from the bytes, and the step has a deadline.
- id: 2i
  where: content/operations/cluster-management/add-a-node.md
  step: record-latency
  how: How fast stores are is written down before anything changes.
- id: 2o
  where: content/operations/cluster-management/unplanned-node-failure.md
  step: start-service
  how: The unit is called engram on every host.
- id: R9
  where: content/operations/cluster-management/remove-a-node.md
  how: Draining gives the offices away and keeps copies, decommissioning makes the copies anew elsewhere and leaves, forgetting strikes a dead node; one table says which is for what.
- id: 2b
  where: content/operations/cluster-management/remove-a-node.md
  step: await-empty
  how: No space may name the node as primary or replica, and all spaces have all copies, before anything is stopped.
- id: 2c
  where: content/operations/cluster-management/remove-a-node.md
  how: In Kubernetes the highest ordinal is decommissioned and the number of replicas lowered; deleting the pod is said to be useless.
- id: 2d
  where: ops/commands/node/retire/leave.ts
  how: Removing a node also disables and stops its unit, so that it cannot come back.
- id: 2k
  where: content/operations/cluster-management/remove-a-node.md
  step: update-seeds
  how: Seed lists name all nodes, so it does not matter whether a seed goes; it is taken out of the lists afterwards.
- id: 2l
  where: cluster/contract/node-life.ts
  how: A shutdown names its node, and any node passes it on. A decommissioned node stops by itself.
- id: 2n
  where: cluster/contract/node-life.ts
  how: DELETE calls a decommission off, and the page for removing a node says how.
- id: R21
  where: content/operations/cluster-management/replace-a-failed-node.md
  step: confirm-dead
  how: Replacing a dead node is a procedure of its own. It wants a majority, and not that all nodes are alive.
