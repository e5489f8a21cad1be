// `partition freeze` and `partition unfreeze`: observe the sides, and carry out the plan.
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { Failure } from '../../../cli/failure.ts';
import type { Connection } from '../../../client/connection.ts';
import { send } from '../../../client/node-api.ts';
import { connect } from '../../../connect/connect.ts';
import { runProcedure } from '../../../procedures/frame.ts';
import {
  type FreezeOutcome,
  type FreezeState,
  type FreezeTask,
  freezeRules,
  listSaves,
  nameCopy,
  type Partition,
  type UnfreezeTask,
  unfreezeRules,
} from '../../../procedures/partition/freeze.ts';
import type { Access } from '../../../procedures/rules.ts';
import { openTerminal, type WorkOptions } from '../../../procedures/terminal.ts';
import { askNodes } from '../ask.ts';
import { toStandpoint } from '../overview.ts';
import { copyFiles, hasFolder, readDataFolder } from './files.ts';
import { saveRecords } from './records.ts';

/** `urls` has the address of each node that answers, by its id. */
type Reachable = { readonly urls: ReadonlyMap<string, string> };

const freezePath = '/api/v1/cluster/force-minority-mode';

export async function freezeSide(side: string, options: WorkOptions): Promise<void> {
  const { connection, named } = await prepare(side, options);
  const hostOf = (node: string) => ({ node, environment: connection.environment });
  const access: Access<FreezeState & Reachable, FreezeTask, FreezeOutcome> = {
    observe: async (earlier) => {
      const partition = await readPartition(connection);
      const present = named.filter((node) => partition.urls.has(node));
      // Measuring a large directory takes time, in which the side goes on accepting writes.
      const folders = present.map(
        (node) =>
          earlier?.folders.find((folder) => folder.node === node) ??
          readDataFolder(node, connection),
      );
      const now = Math.floor(Date.now() / 1_000);
      return { ...partition, folders: await Promise.all(folders), home: homedir(), now };
    },
    act: async (task, { state, tell }) => {
      if (task.kind === 'freeze')
        await Promise.all(named.map((node) => send(findUrl(state, node), 'POST', freezePath, {})));
      else if (task.kind === 'save-records')
        tell(await saveRecords(findUrl(state, task.node), task.target));
      else await copyFiles(hostOf(task.node), task.source, task.target);
    },
    measure: async (before) => {
      const copies: string[] = [];
      for (const task of listSaves(before)) {
        const exists =
          task.kind === 'save-records'
            ? existsSync(task.target)
            : await hasFolder(hostOf(task.node), task.target);
        if (exists) copies.push(nameCopy(task));
      }
      return { ...(await readPartition(connection)), copies };
    },
  };
  await runProcedure<FreezeState & Reachable, FreezeTask, FreezeOutcome>(
    { rules: freezeRules(named, side), access },
    openTerminal(connection),
    options,
  );
}

export async function unfreezeSide(side: string, options: WorkOptions): Promise<void> {
  const { connection, named } = await prepare(side, options);
  const access: Access<Partition & Reachable, UnfreezeTask, Partition> = {
    observe: () => readPartition(connection),
    act: ({ node }, { state }) => send(findUrl(state, node), 'DELETE', freezePath, undefined),
    measure: () => readPartition(connection),
  };
  await runProcedure<Partition & Reachable, UnfreezeTask, Partition>(
    { rules: unfreezeRules(named, side), access },
    openTerminal(connection),
    options,
  );
}

async function prepare(side: string, options: WorkOptions) {
  const connection = await connect({ ...options, seesOtherClusters: true });
  const words = side.split(/[\s,]+/).filter((word) => word !== '');
  return { connection, named: [...new Set(words.map(connection.requireNode))].sort() };
}

async function readPartition(connection: Connection): Promise<Partition & Reachable> {
  const views = await askNodes(connection);
  const nodes = views.flatMap(({ status, ...view }) =>
    typeof status === 'string' ? [] : { ...toStandpoint({ ...view, status }), url: view.url },
  );
  return {
    nodes,
    silent: views.flatMap(({ node, status }) =>
      typeof status === 'string' ? { id: node, reason: status } : [],
    ),
    pinnedId: connection.clusterId ?? null,
    urls: new Map(nodes.map(({ id, url }) => [id, url])),
  };
}

function findUrl({ urls }: Reachable, node: string): string {
  const url = urls.get(node);
  if (url === undefined) throw new Failure('could-not', `${node} does not answer`);
  return url;
}
