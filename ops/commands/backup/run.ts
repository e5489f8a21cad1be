// What a timer runs: `backup run`, from the snapshot to pruning, and `backup archive` for the logs in between.

import * as shlex from 'shlex';
import { report, verdictOf } from '../../cli/check-list.ts';
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import type { Connection, ConnectOptions } from '../../client/connection.ts';
import { listNodes } from '../../client/maintenance/nodes.ts';
import { describeReading, isBlocking, readMarks } from '../../client/maintenance/store.ts';
import { connect } from '../../connect/connect.ts';
import { readOn, runOn } from '../../procedures/snapshot/on-node.ts';
import { exportSnapshot, takeSnapshot } from '../../procedures/snapshot/take.ts';
import { note } from '../../procedures/terminal.ts';
import { composePruning } from './prune-exports.ts';

export type BackupRunOptions = ConnectOptions & {
  readonly destination: string;
  readonly description: string;
  readonly within: string;
  readonly keepLast?: string;
  readonly olderThan?: string;
  readonly keepLocal?: string;
};

type Pruned = {
  readonly removed: readonly string[];
  readonly kept: readonly string[];
  readonly spared: readonly { readonly snapshot_id: string; readonly reason: string }[];
};

export async function backupRun(options: BackupRunOptions): Promise<number> {
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  if ((options.keepLast === undefined) !== (options.olderThan === undefined)) {
    throw new Failure('usage', 'Expected both `--keep-last` and `--older-than`, or neither', {
      hint: 'without them nothing is pruned',
    });
  }
  if (options.keepLocal !== undefined && !/^[1-9]\d{0,3}$/.test(options.keepLocal))
    throw new Failure(
      'usage',
      `Unexpected --keep-local \`${options.keepLocal}\`, expected a number from 1`,
    );
  const say = (line: string): void => {
    if (!options.json) print(line);
  };
  const connection = await connect(options);
  const taken = await takeSnapshot(connection, options.description, within);
  const { snapshot, nodes, absent } = taken;
  const away =
    absent.length === 0 ? '' : `; ${absent.join(', ')} was not available and has no part`;
  say(`${snapshot} is complete on ${nodes.join(', ')}${away}`);
  await exportSnapshot(connection, taken, options.destination, say);
  const mayPrune = await isFreeToPrune(options, connection, nodes);
  const pruned = mayPrune ? await prune(options, connection, nodes) : undefined;
  for (const { snapshot_id, reason } of pruned?.spared ?? [])
    say(`${snapshot_id} stays: ${reason}`);
  if (pruned !== undefined) say(`pruned ${pruned.removed.length}, kept ${pruned.kept.length}`);
  if (mayPrune) for (const line of await pruneNodes(options, connection, nodes)) say(line);
  if (options.json) {
    printJson({ snapshot_id: snapshot, nodes, absent, verified: true, pruned: pruned ?? null });
  } else {
    print(`The backup ${snapshot} is whole`);
  }
  return 0;
}

/** Tries every node, because the logs of a majority are enough for a restore. */
export async function backupArchive(
  options: ConnectOptions & { readonly destination: string; readonly prune: boolean },
): Promise<number> {
  const connection = await connect(options);
  const destination = options.destination.replace(/\/$/, '');
  const pruning = options.prune ? ` --prune-for ${shlex.quote(destination)}` : '';
  const command = `engram wal-backup --to ${shlex.quote(`${destination}/wal`)}${pruning}`;
  // Hosts are known while their nodes are stopped. Pods are asked from the cluster, because the CronJob's role cannot list them.
  const nodes = connection.statefulSet
    ? (await connection.all()).map(({ id }) => id)
    : await listNodes(connection);
  const checks = nodes.map(async (id) => {
    const { code, out, err } = await runOn(id, command, connection);
    const said = `${out}${err}`.trim().split('\n');
    return verdictOf(id, code === 0 ? [] : said, said.join('; '));
  });
  return report(await Promise.all(checks), options, 'All logs are archived');
}

/**
 * A restore or an upgrade may need an old snapshot, so nothing is pruned while anybody holds a mark. The job sets none
 * itself, because its user may run nothing as root but `engram backup`.
 */
async function isFreeToPrune(
  { keepLast, keepLocal }: BackupRunOptions,
  connection: Connection,
  nodes: readonly string[],
): Promise<boolean> {
  if (keepLast === undefined && keepLocal === undefined) return false;
  const readings = await readMarks(connection, nodes);
  for (const reading of readings) if (reading.state === 'unknown') note(describeReading(reading));
  const blocking = readings.find((reading) => isBlocking(reading, undefined));
  if (blocking) note(`nothing is pruned this time: ${describeReading(blocking)}`);
  return blocking === undefined;
}

/** Returns a line for each node. */
async function pruneNodes(
  { keepLocal }: BackupRunOptions,
  connection: Connection,
  nodes: readonly string[],
): Promise<readonly string[]> {
  if (keepLocal === undefined) return [];
  const words = ['prune-local', '--keep-last', keepLocal];
  const pruneOn = async (node: string) =>
    `${node} ${(await readOn(node, words, connection)).trim()}`;
  return await Promise.all(nodes.map(pruneOn));
}

async function prune(
  { destination, keepLast, olderThan }: BackupRunOptions,
  connection: Connection,
  nodes: readonly string[],
) {
  if (keepLast === undefined || olderThan === undefined) return undefined;
  const [reader = ''] = nodes;
  const words = await composePruning(connection, { source: destination, keepLast, olderThan });
  const text = await readOn(reader, [...words, '--json'], connection);
  return JSON.parse(text) as Pruned;
}
