// The access to hosts with which a restore and a revert observe, act and measure.
import { describeReason, Failure } from '../../cli/failure.ts';
import { waitFor } from '../../client/cluster-client.ts';
import type { Connection } from '../../client/connection.ts';
import { remoteOn } from '../../client/ssh.ts';
import { chooseReader, findRestore } from '../../procedures/backup/nodes.ts';
import {
  chooseEpoch,
  isRestored,
  type RestoreState,
  type RestoreTask,
  type StartTask,
} from '../../procedures/backup/restore.ts';
import type { RevertState, RevertTask } from '../../procedures/backup/revert.ts';
import type { Hosts, NodeOutcome, RestoreRequest } from '../../procedures/backup/state.ts';
import { awaitAllCopies, type Within } from '../../procedures/cluster-state.ts';
import type { Access } from '../../procedures/rules.ts';
import { note } from '../../procedures/terminal.ts';
import { askBackups, countWrites, splitError, tryRestore } from './ask-engram.ts';
import { listRestoreWords, type RunEngram } from './engram-words.ts';
import { askHealth, measureHosts, observeHosts, runEngramOnHosts } from './hosts.ts';

type Context = {
  readonly connection: Connection;
  readonly request: RestoreRequest;
  readonly within: Within;
  readonly run: RunEngram;
};

export function accessRestore(
  connection: Connection,
  request: RestoreRequest,
  within: Within,
): Access<RestoreState, RestoreTask, readonly NodeOutcome[]> {
  const context = { connection, request, within, run: runEngramOnHosts(connection, within.ms) };
  return {
    observe: async (earlier) => {
      const seen = await observeHosts(connection, request.without);
      // Reading the backups takes as long as the restore itself, so it is repeated only if a host has changed.
      const isSame = JSON.stringify(earlier?.hosts) === JSON.stringify(seen.hosts);
      const { backup, trials } = earlier && isSame ? earlier : await tryBackups(context, seen);
      return {
        ...seen,
        backup,
        trials,
        counts: await countWrites(context.run, request, seen.hosts),
      };
    },
    act: (task) => act(context, task),
    measure: (before) => measureHosts(connection, before),
  };
}

export function accessRevert(
  connection: Connection,
  request: RestoreRequest,
  within: Within,
): Access<RevertState, RevertTask, readonly NodeOutcome[]> {
  const context = { connection, request, within, run: runEngramOnHosts(connection, within.ms) };
  return {
    observe: async () => {
      const seen = await observeHosts(connection, request.without);
      const restored = seen.hosts.filter((host) => findRestore(host, request.targetMs));
      return { ...seen, counts: await countWrites(context.run, request, restored) };
    },
    act: (task) => act(context, task),
    measure: (before) => measureHosts(connection, before),
  };
}

async function tryBackups(
  { request, run }: Context,
  { hosts, unreachable }: Hosts,
): Promise<Pick<RestoreState, 'backup' | 'trials'>> {
  const reader = chooseReader(hosts);
  if (reader === undefined || unreachable.length > 0 || isRestored(request, hosts))
    return { backup: undefined, trials: [] };
  const clusterId = request.clusterId ?? reader.clusterId;
  const backup = await askBackups(run, reader.node, { ...request, clusterId });
  if (backup.chosen === undefined || backup.chosen.problem !== undefined)
    return { backup, trials: [] };
  const epoch = chooseEpoch(request, hosts, backup);
  const words = listRestoreWords(request, { ...backup.chosen, epoch });
  return {
    backup,
    trials: await tryRestore(
      run,
      hosts.map(({ node }) => node),
      words,
    ),
  };
}

async function act(context: Context, task: RestoreTask | RevertTask): Promise<void> {
  const { request } = context;
  switch (task.kind) {
    case 'stop':
      return await controlService(context, task.nodes, 'stop');
    case 'archive':
      // The trial has shown that the archive is enough for this restore, so a node whose log is damaged does not stop it.
      return await onEach(task.nodes, (node) =>
        runOrThrow(context, node, ['wal-backup', '--to', `${request.source}/wal`]).catch(
          (error: unknown) => note(`${describeReason(error)}; its data directory keeps the log`),
        ),
      );
    case 'restore':
      return await onEach(task.nodes, (node) =>
        runOrThrow(context, node, listRestoreWords(request, task)),
      );
    case 'revert':
      return await onEach(task.swaps, async ({ node, epochs }) => {
        for (const epoch of epochs)
          await runOrThrow(context, node, ['restore', '--revert', `${epoch}`]);
      });
    case 'start':
      await controlService(context, task.nodes, 'start');
      return await awaitNodes(context, task);
  }
}

async function awaitNodes({ connection, within }: Context, { nodes, isWhole }: StartTask) {
  if (isWhole) return await awaitAllCopies(connection, within);
  let alone = nodes;
  const areTogether = async (): Promise<boolean> => {
    const answers = await askHealth(connection);
    alone = nodes.filter(
      (node) => (answers.get(node)?.partition.reachable_nodes ?? 0) < nodes.length,
    );
    return alone.length === 0;
  };
  const describe = () => `${alone.join(', ')} did not see all other nodes within ${within.words}`;
  await waitFor(areTogether, within.ms, describe);
}

function controlService(
  { connection }: Context,
  nodes: readonly string[],
  verb: 'stop' | 'start',
): Promise<void> {
  return onEach(nodes, (node) =>
    remoteOn(node, connection.environment).runOrThrow(
      `sudo systemctl ${verb} engram`,
      `did not ${verb}`,
    ),
  );
}

/** Works on all nodes at once, and waits for every one of them before it reports a failure. */
async function onEach<Item>(
  items: readonly Item[],
  work: (item: Item) => Promise<unknown>,
): Promise<void> {
  const results = await Promise.allSettled(items.map(work));
  const failed = results.find((result) => result.status === 'rejected');
  if (failed) throw failed.reason;
}

async function runOrThrow({ run }: Context, node: string, words: readonly string[]): Promise<void> {
  const result = await run(node, words);
  if (result.code === 0) return;
  const { lines, hint } = splitError(result);
  throw new Failure('check-failed', `\`engram ${words[0]}\` has failed on ${node}`, {
    details: lines,
    hint,
  });
}
