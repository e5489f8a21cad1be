- id: R12
  where: content/operations/distributed-troubleshooting/rebalance-stuck.md
  step: verify-balance
  how: The published imbalance counts what is above the rounded-up mean, so a cluster with few spaces can pass; the threshold is the cluster's own.
- id: R23
  where: content/operations/distributed-troubleshooting/escalation.md
  how: One table maps SEV, the alerts' label, budget burn, answer time and P levels to each other.
- id: 8a
  where: content/operations/distributed-troubleshooting/node-cannot-join.md
  step: diagnose
  how: Values are shell variables that the page checks before it uses them; there is no placeholder that a shell would take for a redirection.
- id: 8b
  where: content/operations/distributed-troubleshooting/node-cannot-join.md
  step: diagnose
  how: doctor sends a real SWIM ping over UDP in both directions; the page says why a TCP check proves nothing.
- id: 8c
  where: content/operations/distributed-troubleshooting/replication-lag.md
  step: large-batches
  how: Larger batches for throughput. A scenario has the lag grow with small ones, and the page says that the setting holds for the cluster and over restarts.
- id: 8d
  where: content/operations/distributed-troubleshooting/replication-lag.md
  step: replace-replica
  how: Replacing a slow replica and making a replica the primary are two requests; one that lags is refused with 409.
- id: 8e
  where: content/operations/distributed-troubleshooting/rebalance-stuck.md
  step: await-end
  how: The states of a rebalance stand in a table with what to do.
- id: 8f
  where: cluster/config/schema.ts
  how: seed_nodes is an array of strings, in the file and in the answer.
- id: 8g
  where: content/reference/http-api.md
  how: The reference is made from the contract and says of each endpoint whether it answers an array or an object.
- id: 8h
  where: content/operations/distributed-troubleshooting/disk-full.md
  how: One scale everywhere, plan at 70 %, act at 80 %, emergency at 90 %.
- id: 8i
  where: content/operations/distributed-troubleshooting/copies-do-not-converge.md
  step: full-sync
  how: A full sync has a status with terminal states and reasons, and the command waits for it.
- id: 8j
  where: content/operations/distributed-troubleshooting/rebalance-stuck.md
  how: The cluster's own counters of bytes are shown; no interface name is assumed and no root is needed.
- id: 8k
  where: content/operations/distributed-troubleshooting/decision-trees.md
  how: Four trees, service unavailability, performance, data integrity and resource exhaustion; their questions are commands that run.
- id: 8l
  where: content/operations/distributed-troubleshooting/index-of-issues.md
  how: Codes that the nodes really log are listed with their pages; the page for joining finds one by its code.
- id: 9m
  where: content/operations/monitoring/slis-and-slos.md
  how: What only people can judge is listed as such, with who looks at what; no command claims it.
- id: 9a
  where: ops/load/fill.ts
  how: An own generator stores every key before the load reads it.
- id: 9b
  where: ops/load/summary.ts
  how: Figures come as one JSON document with named fields; nothing is searched for in text.
- id: 9c
  where: ops/load/tally.ts
  how: Recorded in microseconds and published in milliseconds, converted in one place.
- id: 9d
  where: ops/load/open-loop.ts
  how: An open loop at a fixed rate; latency counts from the moment an operation was due, so there is no number of threads to get wrong.
- id: 9e
  where: ops/load/windows.ts
  how: Reads, writes, errors and replication lag have their figures for each window of a run, and limits that every window has to keep.
- id: 9f
  where: ops/bin/engram-ops
  how: The interpreter line is the first line.
- id: 9g
  where: ops/testbed/supervisor/bring-up.ts
  how: The test cluster is part of the project, and its start has a deadline.
- id: 9h
  where: ops/load/summary.ts
  how: The verdict names its reason, 99 % of the rate is needed and said so, and a run without any acknowledged operation is a failure.
- id: 9i
  where: lab/state/store.ts
  how: A cluster ends with its supervisor, by itself after its time, and leftovers are swept by the next command; folders have names of their own.
- id: 9j
  where: test/ops/health/checks.test.ts
  how: The health check is tested in TypeScript, as a pure function and with real processes; "All checks passed" stays its last line.
- id: 9k
  where: test/ops/proof/upgrade.process.test.ts
  how: Nodes leave in good order after a hand-over, and the upgrade runs under load with every acknowledged write checked.
- id: 9l
  where: test/cluster/node/membership/partition.test.ts
  how: A strict majority of the voters decides; neither half of an even split has one.
