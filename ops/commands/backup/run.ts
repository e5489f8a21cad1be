// What a timer runs: `backup run`, from the snapshot to pruning, and `backup archive` for the logs in between.
import type { ResponseOf } from '../../../cluster/contract.ts';
import { report, verdictOf } from '../../cli/check-list.ts';
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import type { ProcessResult } from '../../cli/run-program.ts';
import { quoteWord } from '../../cli/shell-quote.ts';
import { waitFor } from '../../client/cluster-client.ts';
import { findClusterId } from '../../client/cluster-id.ts';
import type { Connection, ConnectOptions } from '../../client/connection.ts';
import { listNodes } from '../../client/maintenance/nodes.ts';
import { getPath, send } from '../../client/node-api.ts';
import { runOverSsh } from '../../client/ssh.ts';
import { answering, type Target } from '../../client/targets.ts';
import { connect } from '../../connect/connect.ts';
import { listOwnExports } from './exports.ts';

export type BackupRunOptions = ConnectOptions & {
  readonly destination: string;
  readonly description: string;
  readonly within: string;
  readonly keepLast?: string;
  readonly olderThan?: string;
};

type Status = ResponseOf<'getSnapshotStatus'>;

const backupPath = '/api/v1/cluster/backup';
/** Timeout of one export or verification. Ends a hung network share, but not a large export. */
const carryMs = 4 * 3_600_000;

export async function backupRun(options: BackupRunOptions): Promise<number> {
  const within = parseDuration(options.within, '--within');
  if ((options.keepLast === undefined) !== (options.olderThan === undefined)) {
    throw new Failure('usage', 'Expected both `--keep-last` and `--older-than`, or neither', {
      hint: 'without them nothing is pruned',
    });
  }
  const say = (line: string): void => {
    if (!options.json) print(line);
  };
  const connection = await connect(options);
  const targets = await connection.targets();
  const { snapshot_id: snapshot, groups, absent } = await takeSnapshot(targets, options, within);
  // A node without copies has nothing to export.
  const nodes = [...new Set(groups.flatMap((row) => row.nodes))].sort();
  const away =
    absent.length === 0 ? '' : `; ${absent.join(', ')} was not available and has no part`;
  say(`${snapshot} is complete on ${nodes.join(', ')}${away}`);
  for (const node of nodes) say(await exportOn(node, snapshot, { options, connection }));
  // Runs on a node: the files in a destination folder belong to root there, and this host may not see the folder.
  const [reader = ''] = nodes;
  const engram = (words: readonly string[]) => readOn(reader, words, connection);
  await engram(['verify', '--source', options.destination, '--snapshot', snapshot]);
  say(`verified in ${options.destination}`);
  const pruned = await prune(options, connection, nodes);
  if (pruned !== undefined) say(`pruned ${pruned.removed.length}, kept ${pruned.kept.length}`);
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
  const pruning = options.prune ? ` --prune-for ${quoteWord(destination)}` : '';
  const command = `engram wal-backup --to ${quoteWord(`${destination}/wal`)}${pruning}`;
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

/** Takes a snapshot and waits until it is complete. */
async function takeSnapshot(
  targets: readonly Target[],
  { description, within: words }: BackupRunOptions,
  within: number,
): Promise<Status> {
  const { url } = await answering(targets);
  const body = { description };
  const { snapshot_id: snapshot } = await send<ResponseOf<'createSnapshot'>>(
    url,
    'POST',
    `${backupPath}/snapshot`,
    body,
  );
  let status: Status | undefined;
  const isOver = async (): Promise<boolean> => {
    // The node that accepted the request may go down while the snapshot is taken.
    const node = await answering(targets);
    status = await getPath<Status>(node.url, `${backupPath}/snapshot/${snapshot}/status`);
    return status.status !== 'in_progress';
  };
  await waitFor(isOver, within, () => `${snapshot} is not complete after ${words}`);
  if (status?.status === 'complete') return status;
  throw failed(
    `${snapshot} failed: ${status?.reason ?? 'no reason was given'}`,
    'take another snapshot',
  );
}

/** Returns the line that the node's `engram` prints. The node's environment has the destination's credentials. */
async function exportOn(
  node: string,
  snapshot: string,
  {
    options: { destination },
    connection,
  }: { readonly options: BackupRunOptions; readonly connection: Connection },
): Promise<string> {
  const folder = `${destination.replace(/\/$/, '')}/${snapshot}/${node}`;
  const command = `engram backup export --snapshot ${snapshot} --destination ${quoteWord(folder)}`;
  const { code, out, err } = await runOn(node, command, connection);
  if (code === 0) return out.trimEnd();
  throw failed(
    `${node} did not export ${snapshot}; nothing was pruned`,
    `fix the cause and run \`${command}\` on ${node}, or the whole backup again`,
    err,
  );
}

async function prune(
  { destination, keepLast, olderThan }: BackupRunOptions,
  connection: Connection,
  nodes: readonly string[],
) {
  if (keepLast === undefined || olderThan === undefined) return undefined;
  const rule = ['--keep-last', keepLast, '--older-than', olderThan];
  const [reader = ''] = nodes;
  const run = (words: readonly string[]) =>
    runOn(reader, `engram backup ${words.map(quoteWord).join(' ')}`, connection);
  const { scope } = await listOwnExports(run, destination, {
    clusterId: await findClusterId(connection),
    nodes,
  });
  const text = await readOn(
    reader,
    ['prune', '--source', destination, ...scope, ...rule, '--json'],
    connection,
  );
  return JSON.parse(text) as { readonly removed: string[]; readonly kept: string[] };
}

/** Runs an `engram backup` subcommand that reads or prunes the destination, and returns its output. */
async function readOn(
  node: string,
  words: readonly string[],
  connection: Connection,
): Promise<string> {
  const command = ['engram', 'backup', ...words].map(quoteWord).join(' ');
  const { code, out, err } = await runOn(node, command, connection);
  if (code === 0) return out;
  const what = `\`${command}\` failed on ${node}`;
  throw failed(
    what,
    'an older backup is never pruned before the new one is verified',
    `${out}${err}`,
  );
}

function runOn(node: string, command: string, connection: Connection): Promise<ProcessResult> {
  const { statefulSet, environment } = connection;
  if (statefulSet) return statefulSet.exec(node, ['sh', '-c', command], carryMs);
  // Only `engram` runs as root, so that the user of a scheduled job needs no other sudo rights.
  return runOverSsh(node, `sudo -n ${command}`, environment, carryMs);
}

function failed(message: string, hint: string, output = ''): Failure {
  const details = output.split('\n').filter((line) => line.trim() !== '');
  return new Failure('check-failed', message, { hint, details });
}
