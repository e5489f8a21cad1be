- id: R2
  where: content/operations/partition-handling/manual-intervention.md
  step: list-conflicts
  how: Writes have one primary per epoch and cannot be in conflict; only patterns can, and the rehearsal makes such a conflict.
- id: R3
  where: content/operations/partition-handling/automatic-recovery.md
  step: verify-baseline
  how: A write is acknowledged after a majority of copies has it on disk, and every scenario looks each of them up.
- id: R6
  where: content/operations/partition-handling/automatic-recovery.md
  how: The success metric is 99 % of the writes of a split of five minutes; the longer objective is another number of another page.
- id: R8
  where: content/operations/partition-handling/automatic-recovery.md
  step: await-convergence
  how: Healing starts a comparison at once. The target is 60 s, an alert is due at 2 minutes, a full sync by hand has 120 s.
- id: 3a
  where: content/operations/partition-handling/manual-intervention.md
  step: try-resolution
  how: A snapshot and the saved versions come first, then a dry run; the page says how to decide one conflict or space at a time.
- id: 3b
  where: content/operations/partition-handling/split-brain.md
  step: freeze
  how: Writes are stopped and the losing side's data is kept before the network is fixed; the majority decides, and writes that are missing are stored again from the copy.
- id: 3c
  where: content/operations/partition-handling/split-brain.md
  step: unfreeze
  how: DELETE takes the forced mode back, and the page executes it.
- id: 3d
  where: content/operations/partition-handling/automatic-recovery.md
  step: take-baseline
  how: The page finds a node of the majority itself, and needs no value that a reader could forget to set.
- id: 3e
  where: content/operations/partition-handling/detect-a-partition.md
  step: ask-all
  how: All nodes are asked. A node that does not answer is missing, nodes that answer on several sides are a split.
- id: 3f
  where: content/operations/partition-handling/automatic-recovery.md
  step: verify-baseline
  how: All acknowledged writes count, those of the time of the split as well.
- id: 3g
  where: test/ops/proof/partitions.process.test.ts
  how: With one direction cut between two nodes, nobody is given up.
- id: 3h
  where: test/ops/proof/partitions.process.test.ts
  how: Nodes drop out one after the other until a bare majority is left, and sides are chosen so that each space keeps two copies.
- id: 3i
  where: content/operations/partition-handling/detect-a-partition.md
  how: The guide says what partition means here; data is spread by spaces.
- id: 3j
  where: cluster/contract/status.ts
  how: The partition status has `members`.
- id: R14
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  how: 5 to 6 minutes for each node, thirty for five nodes, and the soak on top of it.
- id: 5a
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  step: drain
  how: The node is stopped only when the cluster says that it is drained and safe to stop.
- id: 5b
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  step: await-return
  how: The next node waits until this one is alive and no space is under-replicated.
- id: 5c
  where: content/operations/rolling-upgrades/roll-back-before-finalize.md
  step: roll-back
  how: Releases lie side by side, are checked by sha256 and switched by renaming a link; the way back is a page of its own and is executed.
- id: 5d
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  step: swap
  how: The unit is stopped with systemctl, nothing races with a supervisor.
- id: 5e
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  step: await-return
  how: The cluster must show the node alive with the target release.
- id: 5f
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  step: choose-order
  how: Versions are set in one step that compares them with what every node runs; the order comes from the API.
- id: 5g
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  step: plan-upgrade
  how: The plan refuses incompatible releases, as engram-ops version check and scripts/check_version_compatibility.sh do.
- id: 5h
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  step: swap
  how: systemctl restart waits until the unit has ended; no process is looked for by name.
- id: 5i
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  step: finalize
  how: Finalizing comes after a soak, refuses while releases differ, and names the version that it made final.
- id: 5j
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  step: choose-order
  how: Fewest primaries first, the coordinator last; the page says that primaries come back with the next rebalance.
- id: 5k
  where: content/operations/rolling-upgrades/rolling-upgrade.md
  how: EngramNodeDown is silenced for one node and ten minutes; the step is marked as not run, because the test cluster has no Alertmanager.
