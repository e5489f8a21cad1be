// Takes a snapshot of the whole cluster, and exports it. A backup and an upgrade both begin with this.

import * as shlex from 'shlex';
import type { ResponseOf } from '../../../cluster/contract.ts';
import { Failure } from '../../cli/failure.ts';
import { waitFor } from '../../client/cluster-client.ts';
import type { Connection } from '../../client/connection.ts';
import { getPath, send } from '../../client/node-api.ts';
import { answering } from '../../client/targets.ts';
import type { Within } from '../cluster-state.ts';
import { listLines, readOn, runOn } from './on-node.ts';

export type TakenSnapshot = {
  readonly snapshot: string;
  /** The nodes that have a part of it. A node without copies has none. */
  readonly nodes: readonly string[];
  /** The nodes that hold copies, and were not available. */
  readonly absent: readonly string[];
};

type Status = ResponseOf<'getSnapshotStatus'>;

const snapshotPath = '/api/v1/cluster/backup/snapshot';

/** Takes a snapshot and waits until it is complete. */
export async function takeSnapshot(
  connection: Connection,
  description: string,
  within: Within,
): Promise<TakenSnapshot> {
  const targets = await connection.targets();
  const { url } = await answering(targets);
  const started = await send<ResponseOf<'createSnapshot'>>(url, 'POST', snapshotPath, {
    description,
  });
  const snapshot = started.snapshot_id;
  let status: Status | undefined;
  const isOver = async (): Promise<boolean> => {
    // The node that accepted the request may go down while the snapshot is taken.
    const node = await answering(targets);
    status = await getPath<Status>(node.url, `${snapshotPath}/${snapshot}/status`);
    return status.status !== 'in_progress';
  };
  await waitFor(isOver, within.ms, () => `${snapshot} is not complete after ${within.words}`);
  if (status?.status !== 'complete')
    throw new Failure(
      'check-failed',
      `${snapshot} failed: ${status?.reason ?? 'no reason was given'}`,
      { hint: 'take another snapshot' },
    );
  const nodes = [...new Set(status.groups.flatMap((row) => row.nodes))].sort();
  return { snapshot, nodes, absent: status.absent };
}

/** Exports the part of every node, and then reads all files back. `say` gets a line for each of these. */
export async function exportSnapshot(
  connection: Connection,
  { snapshot, nodes }: Pick<TakenSnapshot, 'snapshot' | 'nodes'>,
  destination: string,
  say: (line: string) => void,
): Promise<void> {
  for (const node of nodes) {
    const folder = `${destination.replace(/\/$/, '')}/${snapshot}/${node}`;
    const command = `engram backup export --snapshot ${snapshot} --destination ${shlex.quote(folder)}`;
    const { code, out, err } = await runOn(node, command, connection);
    if (code !== 0)
      throw new Failure('check-failed', `${node} did not export ${snapshot}; nothing was pruned`, {
        hint: `fix the cause and run \`${command}\` on ${node}, or the whole backup again`,
        details: listLines(err),
      });
    say(out.trimEnd());
  }
  // This runs on a node: the files in a destination folder belong to root there, and this host may not see the folder.
  const [reader = ''] = nodes;
  await readOn(reader, ['verify', '--source', destination, '--snapshot', snapshot], connection);
  say(`verified in ${destination}`);
}
