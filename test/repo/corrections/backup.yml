- id: 4e
  where: cluster/cli/backup/export.ts
  how: An export runs on the node whose files it carries, takes the node's id from its configuration, and refuses a place that holds another node's export.
- id: 4g
  where: cluster/cli/backup/prune.ts
  how: What may go is older than a stated age and not among a stated number of the newest snapshots that can be restored; a dry run says what that is.
- id: 4j
  where: ops/commands/backup/snapshots.ts
  how: Waiting for a snapshot has a deadline and ends with an error when the snapshot failed or is not known.
- id: 4m
  where: cluster/cli/backup/verify.ts
  how: Every file is read, and its checksum, its sequence and the root hash of its content are computed again.
- id: 4n
  where: cluster/node/snapshots/snapshot-parts.ts
  how: Copies are compared at the entry that cuts their log, where they have to be equal byte by byte, and not at whatever moment someone asks.
- id: 4o
  where: cluster/backup/export-manifest.ts
  how: Every export has the manifest of the whole cluster in it, and the catalog's file from each node that holds it.
- id: 4q
  where: cluster/backup/manifest.ts
  how: A second snapshot within one second gets a suffix.
- id: 4h
  where: content/operations/distributed-backup-restore/snapshot-and-export.md
  step: take-snapshot
  how: The id is captured from the answer and used by every later step.
- id: 4l
  where: content/operations/distributed-backup-restore/snapshot-and-export.md
  step: take-snapshot
  how: The id and the timestamp of the sample are what a cluster answers in the run, so they cannot tell different times.
- id: 4a
  where: content/operations/distributed-backup-restore/point-in-time-recovery.md
  step: choose-snapshot
  how: The nodes are compared with those of the snapshot; a restored cluster has a new epoch, and a node that was left out is refused by the others and says so.
- id: 4b
  where: content/operations/distributed-backup-restore/point-in-time-recovery.md
  step: all-stopped
  how: Nodes are stopped by their supervisor, every one is seen to be inactive before the first is touched, and the command refuses a folder that a process works with.
- id: 4c
  where: content/operations/distributed-backup-restore/point-in-time-recovery.md
  step: archive-rest
  how: The end of the logs is archived first, the old folder is moved aside and kept, and the rollback exchanges the two.
- id: 4d
  where: cluster/backup/replay.ts
  how: Every space is replayed from the sequence at which the snapshot cut it, from the most advanced log of a majority, and a target that cannot be reached is refused.
- id: 4f
  where: cluster/cli/wal/backup.ts
  how: Records are copied by their numbers, whatever the time of the last run was, on every node into a folder for each log; a gap is reported and fails the run.
- id: 4i
  where: content/operations/distributed-backup-restore/point-in-time-recovery.md
  step: choose-snapshot
  how: The newest snapshot before the target that has a copy of every space is taken, and its id is captured.
- id: 4p
  where: content/operations/distributed-backup-restore/point-in-time-recovery.md
  step: dry-run
  how: The command reads the written time itself, and its plan shows the moment, so no `date` of any system is needed.
