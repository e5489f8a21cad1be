// `backup prune`: deletes old snapshots from the nodes' own disks, or with `--source` their exports.
import { Failure } from '../../cli/failure.ts';
import { clusterClient } from '../../client/cluster-client.ts';
import type { Connection } from '../../client/connection.ts';
import { readHostSettings, runAsRoot } from '../../client/host-data.ts';
import type { Host } from '../../client/host-file.ts';
import { connect } from '../../connect/connect.ts';
import {
  type NodeSnapshots,
  type PruneState,
  type PruneTask,
  pruneRules,
} from '../../procedures/backup/prune.ts';
import { runProcedure } from '../../procedures/frame.ts';
import type { Access } from '../../procedures/rules.ts';
import { openTerminal, type WorkOptions } from '../../procedures/terminal.ts';
import { pruneExports } from './prune-exports.ts';

type Options = WorkOptions & {
  readonly keepLast: string;
  readonly source?: string;
  readonly olderThan?: string;
};

/** Other names in the folder are somebody else's. */
const snapshotId = /^snap_[\d_]+$/;

export async function pruneSnapshots(options: Options): Promise<void> {
  if (!/^[1-9]\d*$/.test(options.keepLast))
    throw new Failure(
      'usage',
      `Unexpected --keep-last \`${options.keepLast}\`, expected a number from 1`,
    );
  const { keepLast, source, olderThan } = options;
  if ((source === undefined) !== (olderThan === undefined))
    throw new Failure('usage', 'Expected both `--source` and `--older-than`, or neither', {
      hint: "without them, the snapshots on the nodes' own disks are pruned",
    });
  const connection = await connect(options);
  if (source !== undefined && olderThan !== undefined)
    return await pruneExports(connection, { source, keepLast, olderThan }, options);
  if (connection.statefulSet)
    throw new Failure('usage', 'Pods have no ssh', {
      hint: 'delete old folders in `snapshots` with `kubectl exec`',
    });
  const rules = pruneRules({ keepLast: Number(options.keepLast) });
  await runProcedure({ rules, access: accessPrune(connection) }, openTerminal(connection), options);
}

function accessPrune(
  connection: Connection,
): Access<PruneState, PruneTask, readonly NodeSnapshots[]> {
  const { environment } = connection;
  const listAll = (nodes: readonly string[]) =>
    Promise.all(nodes.map((node) => listSnapshots({ node, environment })));
  return {
    observe: async () => {
      const nodes = (await connection.serving()).map(({ id }) => id);
      const listed = await clusterClient(connection).get<'listSnapshots'>('/backup/snapshots');
      return {
        snapshots: listed.map(({ snapshot_id: id, status, description }) => ({
          id,
          status,
          description,
        })),
        hosts: await listAll(nodes),
        absent: (await connection.all()).map(({ id }) => id).filter((id) => !nodes.includes(id)),
      };
    },
    act: async ({ node, ids }) => {
      const host = { node, environment };
      const words = [await findFolder(host), ...ids];
      await runAsRoot(host, 'remove the snapshots', 'cd "$1"; shift; rm -r -- "$@"', words);
    },
    measure: ({ hosts }) => listAll(hosts.map(({ node }) => node)),
  };
}

async function findFolder(host: Host): Promise<string> {
  const { dataRoot, find } = await readHostSettings(host);
  return find('backup.dir') ?? `${dataRoot}/snapshots`;
}

async function listSnapshots(host: Host): Promise<NodeSnapshots> {
  const folder = await findFolder(host);
  const names = await runAsRoot(host, `read ${folder}`, '[ ! -d "$1" ] || ls "$1"', [folder]);
  return { node: host.node, ids: names.split('\n').filter((name) => snapshotId.test(name)) };
}
