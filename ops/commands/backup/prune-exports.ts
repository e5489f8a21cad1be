// `backup prune --source`: deletes old exports from the backup location, while nobody else works on the cluster.
import { Failure } from '../../cli/failure.ts';
import { print } from '../../cli/output.ts';
import { findClusterId } from '../../client/cluster-id.ts';
import type { Connection } from '../../client/connection.ts';
import { Lock } from '../../procedures/lock.ts';
import { readOn } from '../../procedures/snapshot/on-node.ts';
import { note, openTerminal, type WorkOptions } from '../../procedures/terminal.ts';

export type ExportRule = {
  readonly source: string;
  readonly keepLast: string;
  readonly olderThan: string;
};

/** The node decides what goes, because only it can read the exports. Its `--dry-run` is the plan. */
export async function pruneExports(
  connection: Connection,
  rule: ExportRule,
  { dryRun, json, during }: WorkOptions,
): Promise<void> {
  const [reader] = await connection.serving();
  if (reader === undefined) throw new Failure('could-not', 'No node is serving');
  const nodes = (await connection.all()).map(({ id }) => id);
  const work = { why: 'prune snapshots', nodes, isRepair: true };
  const lock = new Lock(openTerminal(connection).marks, work, during);
  const words = [
    ...(await composePruning(connection, rule)),
    ...(dryRun ? ['--dry-run'] : []),
    ...(json ? ['--json'] : []),
  ];
  try {
    await (dryRun ? lock.check() : lock.take());
    print((await readOn(reader.id, words, connection)).trimEnd());
  } finally {
    await lock.release('done');
    for (const line of lock.notes) note(line);
  }
}

/** The arguments of `engram backup` that prune the exports of this cluster, and of no other. */
export async function composePruning(
  connection: Connection,
  { source, keepLast, olderThan }: ExportRule,
): Promise<readonly string[]> {
  const clusterId = await findClusterId(connection);
  const scope = clusterId === undefined ? [] : ['--cluster-id', clusterId];
  return [
    'prune',
    '--source',
    source,
    '--keep-last',
    keepLast,
    '--older-than',
    olderThan,
    ...scope,
  ];
}
